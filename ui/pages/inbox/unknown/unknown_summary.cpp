#include "ui/pages/inbox/unknown/unknown_summary.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of sql/console/inbox/summary.sql.
enum SummaryField : std::uint8_t {
    IsUnknown,
    Provider,
    Reason,
    FirstUs,
    LastUs,
    Age,
    Items,
    Code,
    Decimals,
    Sum,
    OnlyId
};

void add(Sums& sums, const Row& row)
{
    sums.items += row.int64(Items);
    if (row.isNull(Code))
        return;
    if (!row.isNull(Sum))
        sums.money.add({row.int64(Sum), static_cast<int>(row.int64(Decimals)), row.text(Code)});
    else if (row.boolean(IsUnknown))
        sums.money.leaveOut(row.text(Code));
}

} // namespace

QString Cause::key() const
{
    return provider + u'/' + reason + u'/' + QString::number(firstUs);
}

Query summaryQuery()
{
    return kept({statement(sql::console::inbox::summary, {{u":only_unknown"_s, u"t"_s}})}).front();
}

InboxSummary summaryOf(const Answer& answer)
{
    InboxSummary summary;
    summary.isRead = true;
    for (const Row& row : answer.rows.front()) {
        add(summary.ages.at(static_cast<std::size_t>(row.int64(Age))), row);
        add(summary.all, row);
        if (!row.boolean(IsUnknown))
            continue;
        add(summary.unknown, row);
        if (!row.isNull(OnlyId)) {
            add(summary.singles, row);
            summary.singleIds << row.text(OnlyId);
            continue;
        }
        const Cause cause{row.text(Provider), row.text(Reason), row.int64(FirstUs), row.int64(LastUs), {}};
        if (summary.causes.isEmpty() || summary.causes.back().key() != cause.key())
            summary.causes << cause;
        add(summary.causes.back().sums, row);
    }
    return summary;
}

} // namespace tekil::ui::inbox
