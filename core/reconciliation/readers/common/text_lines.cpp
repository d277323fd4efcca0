#include "core/reconciliation/readers/common/text_lines.h"

#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
constexpr std::string_view kUtf16LeMark = "\xFF\xFE";
constexpr std::string_view kUtf16BeMark = "\xFE\xFF";

} // namespace

Error refusedAt(std::int64_t line, const Reason& why)
{
    return failure(ErrorCode::Refused, reason("at_line", line, why));
}

TextLines::TextLines(const std::vector<Charset>& charsets, Take take) : m_take(std::move(take))
{
    for (const Charset charset : charsets)
        m_decoders.emplace_back(charset);
    if (m_decoders.empty())
        m_decoders.emplace_back(Charset::Utf8);
}

Result<void> TextLines::begin(bool ended)
{
    if (!ended && m_head.size() < kUtf8Mark.size())
        return {};
    m_begun = true;
    const auto marked = [this](std::string_view mark, Charset charset) {
        if (!m_head.starts_with(mark))
            return false;
        m_decoders.clear();
        m_decoders.emplace_back(charset);
        m_head.erase(0, mark.size());
        return true;
    };
    if (!marked(kUtf8Mark, Charset::Utf8) && !marked(kUtf16LeMark, Charset::Utf16Le))
        marked(kUtf16BeMark, Charset::Utf16Be);
    const Charset charset = m_decoders.front().charset();
    if (charset == Charset::Utf16Le || charset == Charset::Utf16Be) {
        m_unit = 2;
        m_low = charset == Charset::Utf16Be ? 1 : 0;
    }
    std::string head;
    head.swap(m_head);
    return cut(head);
}

Result<void> TextLines::read(std::string_view bytes)
{
    if (m_begun)
        return cut(bytes);
    m_head += bytes;
    return begin(false);
}

Result<void> TextLines::cut(std::string_view bytes)
{
    for (const char c : bytes) {
        // A character of two bytes is looked at when it is whole.
        const bool whole = (m_line.size() + 1) % m_unit == 0;
        char at = m_unit == 1 ? c : '\0';
        if (m_unit == 2 && whole) {
            const char first = m_line.back();
            const char low = m_low == 0 ? first : c;
            const char high = m_low == 0 ? c : first;
            at = high == '\0' ? low : '\0';
        }
        if (whole && m_afterCr && at != '\n') {
            // The CR ended its line by itself: what came after it begins the next one.
            const std::string next(m_line.substr(m_line.size() - (m_unit - 1)));
            m_line.resize(m_line.size() - (m_unit - 1));
            if (auto given = give(true); !given)
                return given;
            m_line = next;
        }
        m_line += c;
        if (!whole)
            continue;
        m_afterCr = at == '\r';
        if (at == '\n')
            if (auto given = give(true); !given)
                return given;
        if (m_line.size() > kMostLineBytes)
            return refusedAt(m_number + 1, reason("line_too_long"));
    }
    return {};
}

Result<void> TextLines::give(bool hasEnd)
{
    m_afterCr = false;
    ++m_number;
    std::string_view bytes = m_line;
    if (hasEnd) {
        const auto endsWith = [&](char mark) {
            return bytes.size() >= m_unit && bytes[bytes.size() - m_unit + m_low] == mark;
        };
        if (endsWith('\n'))
            bytes.remove_suffix(m_unit);
        if (endsWith('\r'))
            bytes.remove_suffix(m_unit);
    }
    TextLine line{.number = m_number, .raw = m_line, .text = {}, .hasEnd = hasEnd};
    auto text = m_decoders[m_at].decode(bytes);
    while (!text && !m_bound && m_at + 1 < m_decoders.size())
        text = m_decoders[++m_at].decode(bytes);
    if (!text)
        return refusedAt(m_number, reason("invalid_encoding", nameOf(m_decoders[m_at].charset())));
    m_bound = m_bound || (m_unit == 1 && !isAscii(bytes));
    line.text = std::move(*text);
    auto taken = m_take(line);
    m_line.clear();
    return taken;
}

Result<void> TextLines::finish()
{
    if (!m_begun)
        if (auto begun = begin(true); !begun)
            return begun;
    if (m_line.empty())
        return {};
    return give(m_afterCr);
}

} // namespace tekil::reconciliation
