#include "core/reconciliation/readers/common/storable.h"

#include "core/reconciliation/readers/common/charset.h"

namespace tekil::reconciliation {

std::string storable(std::string_view text, std::size_t most)
{
    if (text.size() <= most && text.find('\0') == std::string_view::npos && isUtf8(text))
        return std::string(text);
    std::string out;
    const bool readable = isUtf8(text);
    for (const char c : text.substr(0, most)) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte == 0 || (!readable && byte > 0x7E))
            out += '?';
        else
            out += c;
    }
    // Cut within a character: its first bytes go too.
    while (!out.empty() && !isUtf8(out))
        out.pop_back();
    return out;
}

} // namespace tekil::reconciliation
