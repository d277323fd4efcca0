// A table's total rows. Each figure in one is compared with the rows, or reported as not checked.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/row_amounts.h"

#include <map>
#include <set>

namespace tekil::reconciliation {

class TableTotals {
public:
    TableTotals(const Profile& profile, const CsvColumns& columns, TableCells& cells, Proof& proof);

    // isBooked: false for a failed or pending row, which a source's totals may or may not include.
    void addRow(std::int64_t physicalLine, const std::vector<CellAmount>& amounts, bool isBooked);
    // A payout's amount that each of its rows repeats.
    Result<void> addPayoutAmount(const CsvRecord& record, const SettlementLine& line);
    void takeTotal(const CsvRecord& record, const ControlRule& rule);
    // A total row that no control rule names: it has a label such as "Toplam", or nothing but amounts.
    bool isTotal(const CsvRecord& record) const;
    bool hasAmount(const CsvRecord& record) const;
    // Whether a row that cannot be read seems to hold money.
    bool hasFigures(const CsvRecord& record) const;
    void conclude();

private:
    // A source sums a column with the signs of its rows, or as written, and with or without failed rows.
    using Sums = std::array<std::int64_t, 4>;
    using Key = std::pair<std::string, int>; // currency and column
    struct Total {
        std::int64_t physicalLine = 0;
        int column = -1;
        Money declared;
        bool isGrand = false; // it cannot be a subtotal
    };
    struct Payout {
        std::int64_t physicalLine = 0, declared = 0, moved = 0, remainder = 0;
        Currency currency;
    };

    Result<void> takeNamedFields(const CsvRecord& record, const ControlRule& rule, std::set<int>& used);
    Result<void> takeColumns(const CsvRecord& record, std::set<int>& used);
    std::optional<TotalLabel> totalLabelIn(const CsvRecord& record) const;
    std::optional<Currency> currencyOfTotal(const CsvRecord& record) const;
    std::optional<Reason> labelOf(int column) const; // none: not an amount column
    bool compare(const Total& total, bool isFinal);

    const Profile& m_profile;
    const CsvColumns& m_columns;
    TableCells& m_cells;
    Proof& m_proof;
    Zone m_dayZone;
    std::map<Key, Sums> m_sums, m_sinceTotal;
    std::map<std::string, std::int64_t> m_uncovered; // by currency: the first row that no total covers yet
    std::vector<Total> m_open; // totals that may be of the whole file
    std::map<std::string, Payout> m_payouts;
    std::int64_t m_rows = 0;
    bool m_hasColumnTotal = false, m_hasNamedTotal = false, m_overflow = false;
};

} // namespace tekil::reconciliation
