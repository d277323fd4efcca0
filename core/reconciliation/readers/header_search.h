// Finds a profile's header among a file's first lines, and with it the separator.
#pragma once

#include "core/reconciliation/readers/csv_columns.h"
#include "core/reconciliation/readers/csv_records.h"

#include <vector>

namespace tekil::reconciliation {

class HeaderSearch {
public:
    explicit HeaderSearch(const Profile& profile);

    enum class State : std::uint8_t { Searching, Found, Failed };
    State add(const TextLine& line);
    State state() const { return m_state; }

    char separator() const { return m_separator; }
    std::int64_t headerLine() const { return m_line; }
    // Of the header, or of the row that came closest to one.
    const CsvColumns& columns() const { return m_columns; }

private:
    bool tryRecord(const CsvRecord& record, char separator);

    struct Attempt {
        char separator;
        CsvRecords records;
        bool isBroken = false;
    };
    const Profile& m_profile;
    std::vector<Attempt> m_attempts; // the profile's own separator first
    CsvColumns m_columns;
    State m_state = State::Searching;
    char m_separator;
    std::int64_t m_line = 0;
    int m_rows = 0;
    std::size_t m_bytes = 0;
};

} // namespace tekil::reconciliation
