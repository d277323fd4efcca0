// Bytes of the charsets that files come in, made UTF-8; invalid bytes are an error and never a replacement character.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

enum class Charset : std::uint8_t { Utf8, Utf16Le, Utf16Be, Windows1254, Latin5, Latin1, Windows1252 };
std::string_view nameOf(Charset charset);
std::optional<Charset> charsetOf(std::string_view name);

bool isAscii(std::string_view bytes);
bool isUtf8(std::string_view bytes);

// One charset's decoder. Whole characters only: a caller gives it lines.
class Decoder {
public:
    explicit Decoder(Charset charset);
    Charset charset() const { return m_charset; }
    std::optional<std::string> decode(std::string_view bytes) const;

private:
    std::optional<std::string> decodeUtf16(std::string_view bytes) const;

    Charset m_charset;
    std::vector<std::string> m_table; // of single bytes; "": no character
};

} // namespace tekil::reconciliation
