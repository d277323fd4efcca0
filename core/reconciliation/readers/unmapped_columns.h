// Finds what a profile leaves unexplained in a table. Amounts, rates, dates and a few repeated words in a column that
// it does not read raise a question, unless the rows prove the reading without them. Free text and identifiers raise
// none, but while an unknown column has values, a row is no evidence that its money moved.
#pragma once

#include "core/reconciliation/readers/column_content.h"
#include "core/reconciliation/readers/common/layout_question.h"
#include "core/reconciliation/readers/running_balance.h"
#include "core/reconciliation/readers/table_cells.h"

#include <map>
#include <string>
#include <vector>

namespace tekil::reconciliation {

class UnmappedColumns {
public:
    UnmappedColumns(const Profile& profile, const CsvColumns& columns, const TableCells& cells)
        : m_profile(profile), m_columns(columns), m_cells(cells)
    {
    }

    void takeHeader(std::int64_t physicalLine);
    void takeRow(const CsvRecord& record, const SettlementLine& line);
    // Of the rows so far. hasSigns: the amounts have signs, marks or columns that give their direction.
    std::vector<LayoutQuestion> questions(const RunningBalance& balance, bool hasSigns) const;
    void conclude(Proof& proof) const; // notes the unknown columns
    std::vector<std::string> names() const;
    // The first column that may mark a sale or a refund as declined; "": none.
    std::string unreadColumn() const;

private:
    enum class Use : std::uint8_t {
        Unknown, // the profile does not name it
        Remark, // it names the column, but not all of its values
        Text, // it names the column as free text
    };
    struct Column {
        int index = -1; // under the present header
        std::string name;
        std::int64_t headerLine = 0;
        Use use = Use::Unknown;
        bool isUnread = false; // a sale or a refund has a value that does not confirm it
        bool hasGaps = false; // a sale or a refund has no value
        bool isAllCurrencies = true;
        Sighting first; // of any value
        Sighting contrary, otherDirection, otherCurrency; // values that disagree with their rows
        ColumnContent content; // of the values that the profile does not know
    };
    Use useOf(int index) const;
    bool takeKnownWord(Column& column, std::string_view value, const SettlementLine& line) const;
    void takeValue(Column& column, std::string_view value, const SettlementLine& line, const RowProof& proof) const;
    void askAbout(const Column& column, const RunningBalance& balance, bool hasSigns,
                  std::vector<LayoutQuestion>& questions) const;
    const Column* firstUnread() const;

    const Profile& m_profile;
    const CsvColumns& m_columns;
    const TableCells& m_cells;
    std::vector<Column> m_watched;
    std::map<std::string, Sighting> m_respelled; // by name: amount columns that the profile spells differently
    Sighting m_difference;
    std::int64_t m_rows = 0;
    bool m_mayBeStatement = false;
};

} // namespace tekil::reconciliation
