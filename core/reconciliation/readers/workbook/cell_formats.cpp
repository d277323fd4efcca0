#include "core/reconciliation/readers/workbook/cell_formats.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>
#include <map>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostStyles = 1'000'000; // Excel allows 65,490, but generators write one per cell
constexpr std::size_t kMostZeros = 64;

// ECMA-376 part 1, 18.8.30. The ids from 27 to 36 and from 50 on are East Asian and Thai.
CellFormat builtInFormat(std::uint32_t id)
{
    const auto within = [id](std::uint32_t first, std::uint32_t last) { return id >= first && id <= last; };
    if (id == 22 || id == 77)
        return {.hasDate = true, .hasTime = true};
    if (within(18, 21) || within(32, 33) || within(45, 47) || within(75, 76) || within(78, 80))
        return {.hasTime = true};
    return {.hasDate = within(14, 17) || within(27, 36) || within(50, 58) || within(71, 74) || id == 81};
}

// The first section of a format in lower case, without literals, padding, colours and locales.
std::string placeholdersOf(std::string_view code)
{
    std::string out;
    for (std::size_t at = 0; at < code.size() && code[at] != ';'; ++at) {
        const char c = code[at];
        if (c == '\\' || c == '_' || c == '*') {
            ++at;
        } else if (c == '"' || c == '[') {
            const std::size_t end = std::min(code.find(c == '"' ? '"' : ']', at + 1), code.size());
            const std::string_view inside = code.substr(at + 1, end - at - 1);
            if (c == '[' && !inside.empty() && inside.find_first_not_of("hHmMsS") == std::string_view::npos)
                out += 'h'; // elapsed time
            at = end;
        } else {
            out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
        }
    }
    return out;
}

// Of "TL", [$€-407] or [$USD]. A bare dollar sign is left out: it stands for many currencies, and for locales.
std::optional<Currency> currencyOfFormat(std::string_view code)
{
    std::string text(code.substr(0, code.find(';')));
    const bool isUsDollar = text.find("[$$-409]") != std::string::npos;
    std::erase_if(text, [](char c) { return c == '$' || c == '\\'; });
    return currencyInText(isUsDollar ? "USD" : text);
}

} // namespace

CellFormat formatOfCode(std::string_view code)
{
    if (!code.empty() && code.size() <= kMostZeros && code.find_first_not_of('0') == std::string_view::npos)
        return {.zeros = static_cast<std::uint8_t>(code.size())};
    std::string letters = placeholdersOf(code);
    if (const std::size_t fraction = letters.find("s.0"); fraction != std::string::npos)
        letters.erase(fraction + 1, letters.find_first_not_of('0', fraction + 2) - fraction - 1);
    const auto has = [&letters](const char* any) { return letters.find_first_of(any) != std::string::npos; };
    if (has("0#?")) // a number, even if an unquoted "USD" follows
        return {.currency = currencyOfFormat(code)};
    const bool hasTime = has("hs");
    return {.hasDate = has("yd") || (has("m") && !hasTime), .hasTime = hasTime};
}

Result<std::vector<CellFormat>> readCellFormats(XmlPart& xml)
{
    std::map<std::uint32_t, CellFormat> custom;
    std::vector<std::uint32_t> ids;
    xml.nextChild(0);
    while (xml.nextChild(1)) {
        const bool isFormats = xml.is("numFmts"), isStyles = xml.is("cellXfs");
        while ((isFormats || isStyles) && xml.nextChild(2)) {
            const std::uint32_t id = readIndex(xml.attribute("numFmtId")).value_or(0);
            if (isFormats && xml.is("numFmt"))
                custom[id] = formatOfCode(xml.attribute("formatCode"));
            else if (isStyles)
                ids.push_back(id);
            if (custom.size() + ids.size() > kMostStyles)
                xml.fail(reason("workbook_too_many_styles", kMostStyles));
        }
    }
    if (const auto read = xml.finish(); !read)
        return read.error();
    std::vector<CellFormat> formats;
    for (const std::uint32_t id : ids)
        formats.push_back(custom.contains(id) ? custom[id] : builtInFormat(id));
    return formats;
}

} // namespace tekil::reconciliation
