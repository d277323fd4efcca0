// One CSV record → one settlement line, by a profile.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/row_amounts.h"

#include <optional>

namespace tekil::reconciliation {

class CsvMapping {
public:
    CsvMapping(const Profile& profile, const CsvColumns& columns, TableCells& cells);

    struct Outcome {
        std::optional<SettlementLine> line;
        std::string skipped;  // why it is no line
        Reason rejected; // why it cannot be read
        bool hasAmounts = false; // amounts() is this record's
        std::optional<FailedPayout> failedPayout = {};
    };
    Outcome map(const CsvRecord& record);
    const std::vector<CellAmount>& amounts() const { return m_amounts.cells(); }

    // The signed amount of a record that is no line, such as an opening balance.
    Result<Money> amountOf(const CsvRecord& record);

private:
    std::optional<LineKind> kindOf(std::string_view type) const;
    std::optional<FailedPayout> failedPayoutOf(const CsvRecord& record, const SettlementLine& line) const;
    Result<std::string> readStatus(const CsvRecord& record, SettlementLine& line) const;
    Result<void> readKind(const CsvRecord& record, SettlementLine& line) const;
    Result<void> readKindAndAmounts(const CsvRecord& record, SettlementLine& line);
    Result<void> readEvent(const CsvRecord& record, SettlementLine& line);
    Result<void> readDates(const CsvRecord& record, SettlementLine& line);
    Result<void> readInstalment(const CsvRecord& record, SettlementLine& line);
    Result<void> readReferences(const CsvRecord& record, SettlementLine& line);

    const Profile& m_profile;
    const CsvColumns& m_columns;
    TableCells& m_cells;
    RowAmounts m_amounts;
    Zone m_zone;
    CivilDate m_eventDay; // of the current row, as printed
};

} // namespace tekil::reconciliation
