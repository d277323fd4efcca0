// Reads from a bank statement's other columns and its title what identifies an entry: the account, the time and more
// text. None of it changes an amount, so a profile need not map it.
#pragma once

#include "core/reconciliation/readers/csv_columns.h"
#include "core/reconciliation/readers/csv_records.h"

namespace tekil::reconciliation {

class EntryColumns {
public:
    explicit EntryColumns(const CsvColumns& columns) : m_columns(columns) {}

    void takeTitle(const CsvRecord& record);
    void takeHeader();
    void mark(const CsvRecord& record, SettlementLine& entry) const;

private:
    const CsvColumns& m_columns;
    std::string m_account; // of the title
    int m_labelCell = -1; // of an account's label in the last title row, which had no number beside it
    int m_accountColumn = -1, m_timeColumn = -1;
    bool m_mayBePayer = false; // of the account column
    std::vector<int> m_textColumns;
};

// "14:05". Empty for midnight, which spreadsheets add to a date without a time.
std::string clockText(int hour, int minute);

} // namespace tekil::reconciliation
