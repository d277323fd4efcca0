// Physical lines → CSV records (RFC 4180): quotes may hold separators, doubled quotes and line breaks.
#pragma once

#include "core/base/reason.h"
#include "core/base/result.h"
#include "core/reconciliation/readers/common/text_lines.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tekil::reconciliation {

struct CsvRecord {
    std::int64_t number = 0;       // from 1
    std::int64_t physicalLine = 0; // of its first byte
    std::string raw;
    std::vector<std::string> cells;
    std::vector<bool> quoted; // of each cell
    Reason wrong; // why its cells cannot be told, else empty
};

class CsvRecords {
public:
    CsvRecords(char separator, bool quotes) : m_separator(separator), m_quotes(quotes) {}

    // True: a record is whole, and stands in record(). A quoted line break asks for the next line.
    Result<bool> add(const TextLine& line);
    Result<void> finish() const; // Refused: a quote was never closed
    const CsvRecord& record() const { return m_record; }

private:
    void scan(std::string_view text);
    void endCell();

    char m_separator;
    bool m_quotes;
    CsvRecord m_record;
    std::string m_cell;
    enum class In : std::uint8_t { Start, Plain, Quoted, AfterQuote } m_in = In::Start;
    bool m_open = false;
    std::int64_t m_count = 0;
};

} // namespace tekil::reconciliation
