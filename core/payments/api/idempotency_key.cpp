#include "core/payments/api/idempotency_key.h"
#include "core/http/message.h"

namespace tekil::api {

namespace {

bool isPrintable(char c)
{
    return c >= 0x20 && c <= 0x7E;
}

Error invalid(const char* why)
{
    return Error{ErrorCode::KeyInvalid, why};
}

// RFC 8941, section 3.3.3: a string item, without parameters.
Result<std::string> readQuoted(std::string_view text)
{
    std::string key;
    std::size_t at = 1;
    while (at < text.size() && text[at] != '"') {
        char c = text[at++];
        if (!isPrintable(c))
            return invalid("the key may contain only printable ASCII characters");
        if (c == '\\') {
            if (at == text.size() || (text[at] != '"' && text[at] != '\\'))
                return invalid("in a quoted key, a backslash may escape only a quotation mark or a backslash");
            c = text[at++];
        }
        key += c;
    }
    if (at == text.size())
        return invalid("the quoted key is not terminated");
    if (at + 1 != text.size())
        return invalid("the header must contain one key, without parameters and not as a list");
    return key;
}

Result<std::string> readBare(std::string_view text)
{
    for (const char c : text) {
        if (!isPrintable(c))
            return invalid("the key may contain only printable ASCII characters");
        if (c == '"' || c == ',' || c == ';')
            return invalid("quote a key that contains a comma, a semicolon or a quotation mark");
    }
    return std::string(text);
}

} // namespace

Result<std::string> readIdempotencyKey(const std::vector<std::string_view>& lines)
{
    if (lines.empty())
        return Error{ErrorCode::KeyMissing, "send the header Idempotency-Key with a value that is unique to this "
                                            "operation, and reuse it for every retry"};
    if (lines.size() > 1)
        return invalid("send the header Idempotency-Key once");
    const std::string_view text = http::trimmed(lines.front());
    auto key = !text.empty() && text.front() == '"' ? readQuoted(text) : readBare(text);
    if (!key)
        return key;
    if (key->empty() || key->size() > kMaxKeyLength)
        return invalid("a key has 1 to 255 characters");
    return key;
}

} // namespace tekil::api
