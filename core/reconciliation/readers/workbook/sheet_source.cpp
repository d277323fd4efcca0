#include "core/reconciliation/readers/workbook/sheet_source.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/text_lines.h"

namespace tekil::reconciliation {

namespace {

constexpr int kSheetDepth = 1, kRowsDepth = 2, kRowDepth = 3, kCellDepth = 4;
constexpr int kLetters = 26;

// 1 for "A7", 28 for "AB7", and 0 for anything that is not a cell reference.
int columnOf(std::string_view reference)
{
    constexpr std::size_t kMostLetters = 3;
    const std::size_t letters = reference.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (letters > kMostLetters)
        return 0;
    int column = 0;
    for (const char c : reference.substr(0, letters))
        column = column * kLetters + (c - 'A' + 1);
    return column;
}

std::string quotedCell(std::string_view text)
{
    if (text.empty())
        return {};
    std::string out = "\"";
    for (const char c : text)
        out.append(c == '"' ? 2 : 1, c);
    return out + '"';
}

class SheetSource : public ByteSource {
public:
    SheetSource(std::unique_ptr<XmlPart> xml, std::shared_ptr<const WorkbookTables> tables,
                const ContainerLimits& limits, const UnpackBudget& budget)
        : m_xml(std::move(xml)), m_tables(std::move(tables)), m_limits(limits), m_budget(budget)
    {
        m_xml->nextChild(0);
        while (!m_inRows && m_xml->nextChild(kSheetDepth))
            m_inRows = m_xml->is("sheetData");
    }
    Result<std::size_t> read(std::span<char> target) override;

private:
    void readRow();
    std::string readCell();
    std::string valueText(const std::string& type, const std::string& stored, const CellFormat& format);
    void failAtCell(const Reason& why);

    std::unique_ptr<XmlPart> m_xml;
    std::shared_ptr<const WorkbookTables> m_tables;
    ContainerLimits m_limits;
    UnpackBudget m_budget;
    std::string m_pending;
    std::size_t m_delivered = 0; // of m_pending
    std::int64_t m_row = 0, m_column = 0, m_lines = 0;
    bool m_inRows = false;
};

Result<std::size_t> SheetSource::read(std::span<char> target)
{
    while (m_delivered == m_pending.size()) {
        m_inRows = m_inRows && m_xml->nextChild(kRowsDepth);
        if (!m_inRows) {
            const auto finished = m_xml->finish();
            return finished ? Result<std::size_t>(0) : finished.error();
        }
        if (m_xml->is("row"))
            readRow();
    }
    const std::size_t count = m_pending.copy(target.data(), target.size(), m_delivered);
    m_delivered += count;
    if (const auto spent = m_budget.spend(count); !spent)
        return spent.error();
    return count;
}

void SheetSource::readRow()
{
    const std::string number = m_xml->attribute("r");
    const std::int64_t row = number.empty() ? m_row + 1 : readIndex(number).value_or(0);
    if (row <= m_row)
        return m_xml->failAsDamaged(reason("row_out_of_order", m_row));
    if (row > m_limits.rows)
        return m_xml->fail(reason("sheet_too_many_rows", m_limits.rows));
    m_row = row;
    m_column = 0;
    std::string line;
    std::int64_t written = 1; // the column in which `line` ends
    while (m_xml->nextChild(kRowDepth)) {
        if (!m_xml->is("c"))
            continue;
        const std::string reference = m_xml->attribute("r");
        const std::int64_t column = reference.empty() ? m_column + 1 : columnOf(reference);
        if (column <= m_column)
            return m_xml->failAsDamaged(reason("cells_out_of_order", m_row));
        m_column = column;
        const std::string cell = readCell();
        if (cell.empty())
            continue;
        if (column > m_limits.columns)
            return failAtCell(reason("cell_beyond_columns", m_limits.columns));
        line.append(static_cast<std::size_t>(column - written), ',').append(cell);
        written = column;
        if (line.size() > kMostLineBytes)
            return failAtCell(reason("cell_row_too_large"));
    }
    if (line.empty() || m_xml->failed())
        return;
    m_pending = m_lines == 0 ? "\xEF\xBB\xBF" : "";
    m_pending.append(static_cast<std::size_t>(m_row - m_lines - 1), '\n').append(line).push_back('\n');
    m_delivered = 0;
    m_lines = m_row;
}

std::string SheetSource::readCell()
{
    const std::string type = m_xml->attribute("t");
    const std::size_t style = readIndex(m_xml->attribute("s")).value_or(0);
    std::optional<std::string> stored, inlineText;
    bool hasFormula = false;
    while (m_xml->nextChild(kCellDepth)) {
        if (m_xml->is("v"))
            stored = m_xml->text();
        else if (m_xml->is("is"))
            inlineText = readStringItem(*m_xml, m_limits);
        else if (m_xml->is("f"))
            hasFormula = true;
    }
    if (inlineText)
        return quotedCell(*inlineText);
    if (stored && std::ssize(*stored) > m_limits.cellBytes)
        failAtCell(reason("cell_too_large", m_limits.cellBytes));
    if (stored && (type == "str" || type == "inlineStr"))
        return quotedCell(singleLineText(*stored));
    const std::string value(trimmed(singleLineText(stored.value_or(""))));
    if (!value.empty())
        return valueText(type, value, style < m_tables->formats.size() ? m_tables->formats[style] : CellFormat{});
    if (hasFormula)
        failAtCell(reason("cell_formula_unsaved"));
    return {};
}

std::string SheetSource::valueText(const std::string& type, const std::string& stored, const CellFormat& format)
{
    if (type == "s") {
        const auto index = readIndex(stored);
        const auto text = index ? m_tables->strings.at(*index) : std::nullopt;
        if (!text)
            failAtCell(reason("cell_text_missing"));
        return quotedCell(text.value_or(""));
    }
    if (type == "b")
        return quotedCell(stored == "0" || stored == "false" ? "FALSE" : "TRUE");
    if (type == "d")
        return dateCellText(stored, format).value_or(quotedCell(stored));
    if (!type.empty() && type != "n")
        return quotedCell(stored);
    const auto number = numberCellText(stored, format, m_tables->dateSystem);
    if (!number)
        failAtCell(reason("cell_not_number"));
    return number.value_or("");
}

void SheetSource::failAtCell(const Reason& why)
{
    std::string letters;
    for (std::int64_t left = m_column; left > 0; left = (left - 1) / kLetters)
        letters.insert(letters.begin(), static_cast<char>('A' + (left - 1) % kLetters));
    m_xml->fail(reason("at_line", m_row, reason("in_cell", letters + std::to_string(m_row), why)));
}

} // namespace

std::unique_ptr<ByteSource> makeSheetSource(std::unique_ptr<XmlPart> xml, std::shared_ptr<const WorkbookTables> tables,
                                            const ContainerLimits& limits, const UnpackBudget& budget)
{
    return std::make_unique<SheetSource>(std::move(xml), std::move(tables), limits, budget);
}

} // namespace tekil::reconciliation
