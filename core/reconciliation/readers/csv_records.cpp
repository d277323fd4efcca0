#include "core/reconciliation/readers/csv_records.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/reader.h"

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostCells = 1'000;

} // namespace

void CsvRecords::endCell()
{
    if (m_record.cells.size() < kMostCells) {
        m_record.cells.push_back(std::move(m_cell));
        m_record.quoted.push_back(m_in == In::AfterQuote);
    } else {
        m_record.wrong = reason("row_too_wide");
    }
    m_cell.clear();
    m_in = In::Start;
}

void CsvRecords::scan(std::string_view text)
{
    for (const char c : text) {
        switch (m_in) {
        case In::Start:
            if (c == m_separator) {
                endCell();
            } else if (c == '"' && m_quotes) {
                m_in = In::Quoted;
            } else {
                m_cell += c;
                m_in = In::Plain;
            }
            break;
        case In::Plain:
            if (c == m_separator) {
                endCell();
                break;
            }
            // ="007" is how exports make a spreadsheet keep leading zeros.
            if (c == '"' && m_quotes && m_cell == "=") {
                m_cell.clear();
                m_in = In::Quoted;
                break;
            }
            if (c == '"' && m_quotes)
                m_record.wrong = reason("quote_in_unquoted_cell");
            m_cell += c;
            break;
        case In::Quoted:
            if (c == '"')
                m_in = In::AfterQuote;
            else
                m_cell += c;
            break;
        case In::AfterQuote:
            if (c == '"') {
                m_cell += c;
                m_in = In::Quoted;
            } else if (c == m_separator) {
                endCell();
            } else if (c != ' ' && c != '\t') {
                m_record.wrong = reason("text_after_quote");
            }
            break;
        }
    }
}

Result<bool> CsvRecords::add(const TextLine& line)
{
    if (!m_open) {
        m_record = CsvRecord{};
        m_record.number = ++m_count;
        m_record.physicalLine = line.number;
        m_cell.clear();
        m_in = In::Start;
    }
    m_record.raw += line.raw;
    if (m_record.raw.size() > kMostRecordBytes)
        return refusedAt(m_record.physicalLine, reason("quoted_record_too_large"));
    scan(line.text);
    m_open = m_in == In::Quoted;
    if (m_open) {
        m_cell += '\n';
        return false;
    }
    endCell();
    if (line.text.find('\0') != std::string::npos)
        m_record.wrong = reason("row_has_nul");
    return true;
}

Result<void> CsvRecords::finish() const
{
    if (m_open)
        return refusedAt(m_record.physicalLine, reason("quote_not_closed"));
    return {};
}

} // namespace tekil::reconciliation
