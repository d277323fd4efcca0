// Reads a table's cells as amounts, dates and currencies. Every error names the column and the value.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/proof.h"
#include "core/reconciliation/readers/csv_columns.h"
#include "core/reconciliation/readers/csv_records.h"
#include "core/reconciliation/readers/date_format.h"
#include "core/reconciliation/readers/number_format.h"

namespace tekil::reconciliation {

class TableCells {
public:
    TableCells(const Profile& profile, const CsvColumns& columns, char separator);

    // With a `remainder` the amount may be rounded, as by readRounded().
    Result<Money> amount(const CsvRecord& record, int column, Currency currency, std::int64_t* remainder = nullptr);
    Result<CivilTime> time(const CsvRecord& record, int column, std::string_view text);
    Result<Currency> currencyOf(std::string_view text) const;
    // The row's currency: from its own cell, the header, a title row or the profile, in this order.
    Result<Currency> currency(const CsvRecord& record) const;
    std::optional<Currency> fileCurrency() const;
    void setFileCurrency(Currency currency) { m_declared = currency; }
    bool isDated() const; // the table has a column of dates
    bool hasDate(const CsvRecord& record) const;

    void checkValueDate(const CsvRecord& record); // of a sale
    bool needsMonthFirst() const { return m_dates.needsMonthFirst(); }

    Error wrong(int column, const Reason& why) const;
    // Refuses the file if the order of its dates or its decimal separator stayed open.
    void conclude(Proof& proof) const;

private:
    const Profile& m_profile;
    const CsvColumns& m_columns;
    NumberFormat m_numbers;
    DateFormat m_dates;
    std::optional<Currency> m_declared;
};

} // namespace tekil::reconciliation
