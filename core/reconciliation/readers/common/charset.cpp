#include "core/reconciliation/readers/common/charset.h"

#include <QStringConverter>

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::array<std::pair<Charset, std::string_view>, 7> kNames{{
    {Charset::Utf8, "utf-8"},
    {Charset::Utf16Le, "utf-16le"},
    {Charset::Utf16Be, "utf-16be"},
    {Charset::Windows1254, "windows-1254"},
    {Charset::Latin5, "iso-8859-9"},
    {Charset::Latin1, "iso-8859-1"},
    {Charset::Windows1252, "windows-1252"},
}};

bool continues(std::string_view bytes, std::size_t at, std::size_t count)
{
    if (at + count >= bytes.size())
        return false;
    for (std::size_t i = 1; i <= count; ++i)
        if ((static_cast<unsigned char>(bytes[at + i]) & 0xC0) != 0x80)
            return false;
    return true;
}

// The length of the character at that place, 0: none (RFC 3629: no overlong form, no surrogate, nothing beyond
// U+10FFFF).
std::size_t characterAt(std::string_view bytes, std::size_t at)
{
    const auto lead = static_cast<unsigned char>(bytes[at]);
    if (lead < 0x80)
        return 1;
    if (lead >= 0xC2 && lead <= 0xDF)
        return continues(bytes, at, 1) ? 2 : 0;
    const auto second = at + 1 < bytes.size() ? static_cast<unsigned char>(bytes[at + 1]) : 0U;
    if (lead >= 0xE0 && lead <= 0xEF) {
        if ((lead == 0xE0 && second < 0xA0) || (lead == 0xED && second > 0x9F))
            return 0;
        return continues(bytes, at, 2) ? 3 : 0;
    }
    if (lead >= 0xF0 && lead <= 0xF4) {
        if ((lead == 0xF0 && second < 0x90) || (lead == 0xF4 && second > 0x8F))
            return 0;
        return continues(bytes, at, 3) ? 4 : 0;
    }
    return 0;
}

void appendUtf8(std::string& out, std::uint32_t code)
{
    if (code < 0x80) {
        out += static_cast<char>(code);
    } else if (code < 0x800) {
        out += static_cast<char>(0xC0 | code >> 6);
        out += static_cast<char>(0x80 | (code & 0x3F));
    } else if (code < 0x10000) {
        out += static_cast<char>(0xE0 | code >> 12);
        out += static_cast<char>(0x80 | (code >> 6 & 0x3F));
        out += static_cast<char>(0x80 | (code & 0x3F));
    } else {
        out += static_cast<char>(0xF0 | code >> 18);
        out += static_cast<char>(0x80 | (code >> 12 & 0x3F));
        out += static_cast<char>(0x80 | (code >> 6 & 0x3F));
        out += static_cast<char>(0x80 | (code & 0x3F));
    }
}

// The characters of single bytes, UTF-8; "": there is none.
std::vector<std::string> tableOf(Charset charset)
{
    constexpr int kBytes = 256;
    std::vector<std::string> table(kBytes);
    for (int byte = 0; byte < kBytes; ++byte) {
        // Qt's converters come from ICU here, so they know the Turkish ones.
        QStringDecoder decoder(std::string(nameOf(charset)).c_str());
        const char one = static_cast<char>(byte);
        const QString text = decoder.decode(QByteArrayView(&one, 1));
        if (decoder.isValid() && !decoder.hasError() && text.size() == 1 && text.front() != QChar(0xFFFD))
            table[static_cast<std::size_t>(byte)] = text.toStdString();
    }
    table[0] = std::string(1, '\0');
    return table;
}

} // namespace

std::string_view nameOf(Charset charset)
{
    return kNames[static_cast<std::size_t>(charset)].second;
}

std::optional<Charset> charsetOf(std::string_view name)
{
    for (const auto& [charset, known] : kNames)
        if (known == name)
            return charset;
    return std::nullopt;
}

bool isAscii(std::string_view bytes)
{
    return std::none_of(bytes.begin(), bytes.end(), [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
}

bool isUtf8(std::string_view bytes)
{
    for (std::size_t at = 0; at < bytes.size();) {
        const std::size_t length = characterAt(bytes, at);
        if (length == 0)
            return false;
        at += length;
    }
    return true;
}

Decoder::Decoder(Charset charset) : m_charset(charset)
{
    if (charset == Charset::Windows1254) {
        static const std::vector<std::string> table = tableOf(Charset::Windows1254);
        m_table = table;
    } else if (charset == Charset::Latin5) {
        static const std::vector<std::string> table = tableOf(Charset::Latin5);
        m_table = table;
    } else if (charset == Charset::Latin1) {
        static const std::vector<std::string> table = tableOf(Charset::Latin1);
        m_table = table;
    } else if (charset == Charset::Windows1252) {
        static const std::vector<std::string> table = tableOf(Charset::Windows1252);
        m_table = table;
    }
}

std::optional<std::string> Decoder::decodeUtf16(std::string_view bytes) const
{
    if (bytes.size() % 2 != 0)
        return std::nullopt;
    const std::size_t high = m_charset == Charset::Utf16Be ? 0 : 1;
    const auto unitAt = [&](std::size_t at) {
        return static_cast<std::uint32_t>(static_cast<unsigned char>(bytes[at + high])) << 8
               | static_cast<unsigned char>(bytes[at + 1 - high]);
    };
    std::string out;
    for (std::size_t at = 0; at < bytes.size(); at += 2) {
        const std::uint32_t unit = unitAt(at);
        if (unit < 0xD800 || unit > 0xDFFF) {
            appendUtf8(out, unit);
            continue;
        }
        if (unit > 0xDBFF || at + 3 >= bytes.size())
            return std::nullopt;
        at += 2;
        const std::uint32_t low = unitAt(at);
        if (low < 0xDC00 || low > 0xDFFF)
            return std::nullopt;
        appendUtf8(out, 0x10000 + ((unit - 0xD800) << 10) + (low - 0xDC00));
    }
    return out;
}

std::optional<std::string> Decoder::decode(std::string_view bytes) const
{
    if (m_charset == Charset::Utf8)
        return isUtf8(bytes) ? std::optional(std::string(bytes)) : std::nullopt;
    if (m_table.empty())
        return decodeUtf16(bytes);
    if (isAscii(bytes))
        return std::string(bytes);
    std::string out;
    for (const char c : bytes) {
        const std::string& character = m_table[static_cast<unsigned char>(c)];
        if (character.empty())
            return std::nullopt;
        out += character;
    }
    return out;
}

} // namespace tekil::reconciliation
