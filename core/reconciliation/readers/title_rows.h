// The rows of text around a table. They may give its currency, declare totals, or say that all of its rows are refunds
// or have failed.
#pragma once

#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/table_cells.h"

namespace tekil::reconciliation {

class TitleRows {
public:
    TitleRows(const Profile& profile, const CsvColumns& columns, TableCells& cells, Proof& proof)
        : m_profile(profile), m_columns(columns), m_cells(cells), m_proof(proof)
    {
    }

    void take(const CsvRecord& record);
    void takeSheetName(std::int64_t physicalLine, std::string_view name);
    // Checks only whether a row of text may state an outcome.
    void takeWording(const CsvRecord& record);
    // Whether a title may mark the rows as declined, in words that no list has.
    bool mayStateDecline() const { return doubt() != nullptr; }
    // Refuses the file for a value that no column overrides. hasDirections: signs or balances give the directions.
    void conclude(bool hasDirections) const;

private:
    struct Hint {
        Aspect aspect = Aspect::Status;
        std::int64_t physicalLine = 0;
        std::string text;
        std::optional<Currency> currency;
        bool isForeign = false; // it says only that the currency is not the usual one
    };
    struct Doubt {
        std::int64_t physicalLine = 0, linesBefore = 0;
        std::string text;
    };
    const Doubt* doubt() const;
    void checkWording(std::int64_t physicalLine, std::string_view text);
    void takeText(std::int64_t physicalLine, std::string_view text);
    void takeLabelled(std::int64_t physicalLine, std::string_view label, std::string_view value);
    bool isIgnored(std::string_view label) const;
    void takeValueBelow(const CsvRecord& record);
    void add(Hint hint);
    bool matters(const Hint& hint, bool hasDirections) const;

    const Profile& m_profile;
    const CsvColumns& m_columns;
    TableCells& m_cells;
    Proof& m_proof;
    std::vector<Hint> m_hints;
    std::optional<Doubt> m_heading, m_description; // the first unknown text, and the first that describes rows
    std::string m_label; // a currency label in the last row, with its place
    int m_labelCell = -1;
    std::int64_t m_labelLine = 0;
};

} // namespace tekil::reconciliation
