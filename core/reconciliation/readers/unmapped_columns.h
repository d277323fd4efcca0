// Watches the columns that a profile does not read. One that may change a row's status, direction, type or currency
// refuses the file, unless each of its values agrees with how the row was read. The others are reported, and while
// one of them has values, a row is no evidence that its money moved.
#pragma once

#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/table_cells.h"

#include <map>

namespace tekil::reconciliation {

class UnmappedColumns {
public:
    UnmappedColumns(const Profile& profile, const CsvColumns& columns) : m_profile(profile), m_columns(columns) {}

    void takeHeader(std::int64_t physicalLine);
    void takeRow(const CsvRecord& record, const SettlementLine& line);
    // hasDirections: the amounts have signs or columns of their own, or the balances confirm them.
    void conclude(Proof& proof, bool hasDirections) const;
    std::vector<std::string> names() const;
    // The first column that may mark a sale or a refund as declined in a way that no word list has; "": none.
    std::string unreadColumn() const;

private:
    struct Doubt {
        Aspect aspect = Aspect::Status;
        std::int64_t physicalLine = 0;
        std::string value;
    };
    struct Column {
        int index = -1; // under the present header
        std::string name;
        std::int64_t headerLine = 0;
        std::optional<Aspect> aspect; // by its name
        bool isUnknown = false, isUnrelated = false, isOriginal = false;
        bool isUnread = false; // a sale or a refund has a value that does not confirm it
        bool hasGaps = false; // a sale or a refund has no value
        std::optional<Doubt> sure; // a value that disagrees with its row
        std::optional<Doubt> direction; // a debit or credit word that disagrees, under a name that says nothing
        std::optional<Doubt> first; // its first value
        std::optional<Doubt> blank; // a sale without a value in a column of statuses
        std::optional<Doubt> notBooked; // a sale whose value is no word for success
        std::optional<Doubt> oddType; // an unknown word in a column of types
        std::map<std::string, std::optional<Meaning>, std::less<>> values; // the first few
    };
    std::optional<Meaning> meaningIn(Column& column, std::string_view value) const;
    bool contradictsCurrency(const Column& column, std::string_view value, const SettlementLine& line) const;
    void takeValue(Column& column, std::string_view value, const SettlementLine& line) const;
    std::optional<Doubt> verdict(const Column& column, bool hasDirections) const;

    const Column* firstUnread() const;

    const Profile& m_profile;
    const CsvColumns& m_columns;
    std::vector<Column> m_watched;
};

} // namespace tekil::reconciliation
