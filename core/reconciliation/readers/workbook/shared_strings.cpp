#include "core/reconciliation/readers/workbook/shared_strings.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <QString>

#include <charconv>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kEscapeLength = 7;

std::optional<char16_t> escapeAt(std::string_view text)
{
    if (text.size() < kEscapeLength || !text.starts_with("_x") || text[kEscapeLength - 1] != '_')
        return std::nullopt;
    std::uint16_t unit = 0;
    const char* end = text.data() + kEscapeLength - 1;
    return std::from_chars(text.data() + 2, end, unit, 16).ptr == end ? std::optional<char16_t>(unit) : std::nullopt;
}

std::string unescaped(std::string_view text)
{
    std::string out;
    while (!text.empty()) {
        QString units; // a surrogate pair is two escapes
        for (auto unit = escapeAt(text); unit; unit = escapeAt(text)) {
            units += QChar(*unit);
            text.remove_prefix(kEscapeLength);
        }
        if (units.isEmpty()) {
            out += text.front();
            text.remove_prefix(1);
        } else {
            out += units.toStdString();
        }
    }
    return out;
}

} // namespace

std::string singleLineText(std::string_view stored)
{
    std::string out;
    char previous = '\0';
    for (const char c : unescaped(stored)) {
        if (c != '\n' || previous != '\r')
            out += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
        previous = c;
    }
    return out;
}

std::string readStringItem(XmlPart& xml, const ContainerLimits& limits)
{
    const int item = xml.depth();
    std::string text;
    const auto addText = [&] {
        if (xml.is("t"))
            text += xml.text();
        if (std::ssize(text) > limits.cellBytes)
            xml.fail(reason("workbook_cell_too_large", limits.cellBytes));
    };
    while (xml.nextChild(item)) {
        if (!xml.is("r"))
            addText();
        else
            while (xml.nextChild(item + 1))
                addText();
    }
    return singleLineText(text);
}

Result<SharedStrings> SharedStrings::read(XmlPart& xml, const ContainerLimits& limits)
{
    SharedStrings strings;
    xml.nextChild(0);
    while (xml.nextChild(1)) {
        if (!xml.is("si"))
            continue;
        strings.m_text += readStringItem(xml, limits);
        strings.m_ends.push_back(strings.m_text.size());
        const std::size_t bytes = strings.m_text.size() + strings.m_ends.size() * sizeof(std::size_t);
        if (static_cast<std::int64_t>(bytes) > limits.sharedStringBytes)
            xml.fail(reason("workbook_strings_too_large", limits.sharedStringBytes));
    }
    if (const auto read = xml.finish(); !read)
        return read.error();
    return strings;
}

std::optional<std::string_view> SharedStrings::at(std::size_t index) const
{
    if (index >= m_ends.size())
        return std::nullopt;
    const std::size_t begin = index == 0 ? 0 : m_ends[index - 1];
    return std::string_view(m_text).substr(begin, m_ends[index] - begin);
}

} // namespace tekil::reconciliation
