// The bytes behind a request hash.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::payments {

// Fields of the encoding: a tag, the length in eight bytes, the bytes.
class HashEncoder {
public:
    void field(char tag, std::string_view bytes)
    {
        m_bytes += tag;
        for (int shift = 56; shift >= 0; shift -= 8)
            m_bytes += static_cast<char>(static_cast<std::uint64_t>(bytes.size()) >> shift & 0xFF);
        m_bytes += bytes;
    }
    void optionalField(char tag, const std::optional<std::string>& text)
    {
        if (text)
            field(tag, *text);
    }
    const std::string& bytes() const { return m_bytes; }

private:
    std::string m_bytes;
};

} // namespace tekil::payments
