// The gross, fee and net amounts of one row, with their signs.
#pragma once

#include "core/reconciliation/readers/table_cells.h"

namespace tekil::reconciliation {

// One amount cell, for the totals of its column.
struct CellAmount {
    int column = -1;
    Money written; // as the cell has it
    std::int64_t withSign = 0; // after the row's type or direction gave it a sign
};

// Whether such a row takes money from the merchant.
bool isOutgoing(LineKind kind);
// Whether it is about a customer's payment.
bool isOfCustomer(LineKind kind);

class RowAmounts {
public:
    RowAmounts(const Profile& profile, const CsvColumns& columns, TableCells& cells)
        : m_profile(profile), m_columns(columns), m_cells(cells)
    {
    }

    // Fills the line's amounts; its kind must be set.
    Result<void> read(const CsvRecord& record, SettlementLine& line);
    // Of the last row.
    const std::vector<CellAmount>& cells() const { return m_read; }

private:
    using Amount = Result<std::optional<Money>>;
    Result<Currency> currencyAt(Role role, const CsvRecord& record, Currency otherwise) const;
    Result<int> signOf(Role direction, const CsvRecord& record) const;
    Amount readTwoColumns(const CsvRecord& record, Role debit, Role credit, Currency currency, std::int64_t* remainder);
    Amount readOneColumn(const CsvRecord& record, Role role, Currency currency, const SettlementLine& line,
                         std::int64_t* remainder);
    Result<int> signFor(const CsvRecord& record, Role role, std::int64_t written, const SettlementLine& line) const;
    Result<void> readFee(const CsvRecord& record, Currency currency, SettlementLine& line);
    Result<void> readOriginal(const CsvRecord& record, SettlementLine& line);
    Result<void> readReserve(const CsvRecord& record, Currency currency, SettlementLine& line);
    std::vector<CellAmount> amountsIn(const CsvRecord& record, const std::vector<int>& columns, Currency currency);
    bool acceptFee(SettlementLine& line, const Money& fee);
    Error netMismatch(const CsvRecord& record, const SettlementLine& line);
    Result<void> checkArithmetic(const CsvRecord& record, SettlementLine& line);

    const Profile& m_profile;
    const CsvColumns& m_columns;
    TableCells& m_cells;
    std::vector<CellAmount> m_read;
    int m_debitSign = 0; // how this file writes its debits; 0: none yet
};

} // namespace tekil::reconciliation
