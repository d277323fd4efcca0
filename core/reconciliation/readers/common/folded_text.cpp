#include "core/reconciliation/readers/common/folded_text.h"

#include <array>
#include <utility>

namespace tekil::reconciliation {

namespace {

// UTF-8 → plain letter. U+0307 is what Unicode's own lower-casing leaves of a dotted capital I.
constexpr std::array<std::pair<std::string_view, std::string_view>, 36> kPlain{{
    {"\xC4\xB0", "i"},     {"\xC4\xB1", "i"}, {"\xCC\x87", ""},  {"\xC5\x9E", "s"}, {"\xC5\x9F", "s"},
    {"\xC4\x9E", "g"},     {"\xC4\x9F", "g"}, {"\xC3\x9C", "u"}, {"\xC3\xBC", "u"}, {"\xC3\x96", "o"},
    {"\xC3\xB6", "o"},     {"\xC3\x87", "c"}, {"\xC3\xA7", "c"}, {"\xC3\x82", "a"}, {"\xC3\xA2", "a"},
    {"\xC3\x8E", "i"},     {"\xC3\xAE", "i"}, {"\xC3\x9B", "u"}, {"\xC3\xBB", "u"}, {"\xC3\xA9", "e"},
    {"\xC3\x89", "e"},     {"\xC3\xB3", "o"}, {"\xC3\x93", "o"}, {"\xC3\xA1", "a"}, {"\xC3\x81", "a"},
    {"\xC3\xAD", "i"},     {"\xC3\x8D", "i"}, {"\xC3\xBA", "u"}, {"\xC3\x9A", "u"}, {"\xC3\xB1", "n"},
    {"\xC3\x91", "n"},     {"\xC3\xA4", "a"}, {"\xC3\x84", "a"}, {"\xC2\xA0", " "}, {"\xC3\x9F", "ss"},
    {"\xE2\x80\xAF", " "},
}};

} // namespace

std::string folded(std::string_view text)
{
    std::string out;
    out.reserve(text.size());
    const auto blank = [&out] {
        if (!out.empty() && out.back() != ' ')
            out += ' ';
    };
    while (!text.empty()) {
        const char c = text.front();
        if (static_cast<unsigned char>(c) >= 0x80) {
            // A combining accent (U+0300 to U+033F), as macOS writes "ş".
            if (c == '\xCC' && text.size() > 1) {
                text.remove_prefix(2);
                continue;
            }
            bool known = false;
            for (const auto& [letter, plain] : kPlain) {
                if (!text.starts_with(letter))
                    continue;
                if (plain == " ")
                    blank();
                else
                    out += plain;
                text.remove_prefix(letter.size());
                known = true;
                break;
            }
            if (known)
                continue;
            out += c;
        } else if (c >= 'A' && c <= 'Z') {
            out += static_cast<char>(c - 'A' + 'a');
        } else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
            out += c;
        } else {
            blank();
        }
        text.remove_prefix(1);
    }
    if (!out.empty() && out.back() == ' ')
        out.pop_back();
    return out;
}

std::string wordOf(std::string_view text)
{
    std::string word = folded(text);
    return word.empty() ? std::string(trimmed(text)) : word;
}

std::string exactName(std::string_view text)
{
    constexpr std::string_view kPunctuation = R"(!"#$%&'()*+,-./:;<=>?@[\]^`{|}~)";
    std::string name = folded(text);
    for (const char c : text)
        if (kPunctuation.find(c) != std::string_view::npos)
            name += c;
    return name;
}

std::string upperCase(std::string_view text)
{
    std::string out(text);
    for (char& c : out)
        if (c >= 'a' && c <= 'z')
            c = static_cast<char>(c - 'a' + 'A');
    return out;
}

bool hasDigit(std::string_view text)
{
    return text.find_first_of("0123456789") != std::string_view::npos;
}

std::string_view trimmed(std::string_view text)
{
    constexpr std::string_view kNoBreak = "\xC2\xA0";
    for (bool again = true; again;) {
        again = true;
        if (!text.empty()
            && (text.front() == ' ' || text.front() == '\t' || text.front() == '\r' || text.front() == '\n'))
            text.remove_prefix(1);
        else if (text.starts_with(kNoBreak))
            text.remove_prefix(kNoBreak.size());
        else if (!text.empty()
                 && (text.back() == ' ' || text.back() == '\t' || text.back() == '\r' || text.back() == '\n'))
            text.remove_suffix(1);
        else if (text.ends_with(kNoBreak))
            text.remove_suffix(kNoBreak.size());
        else
            again = false;
    }
    return text;
}

} // namespace tekil::reconciliation
