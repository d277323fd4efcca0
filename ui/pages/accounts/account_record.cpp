// Column by column, in the order of sql/console/ledger.
#include "ui/pages/accounts/account_record.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kMostHeld = 100; // one more is read, to know that there are more

Hold holdOf(const Row& row)
{
    return {row.text(0), row.text(1), row.text(2), row.int64(3), row.int64(4),      row.text(5),
            row.text(6), row.text(7), row.text(8), row.text(9),  row.int64Or(10, 0)};
}

PostingMode modeOf(const QString& name)
{
    return name == u"sharded"_s       ? PostingMode::Sharded
           : name == u"append_only"_s ? PostingMode::AppendOnly
                                      : PostingMode::Plain;
}

} // namespace

QVector<Query> recordQueries(std::int64_t accountId)
{
    namespace sqlLedger = sql::console::ledger;
    QVector<Query> queries;
    for (const sql::Statement& one : {sqlLedger::account, sqlLedger::held})
        queries << statement(one, {{u":account_id"_s, qlonglong(accountId)}});
    return queries;
}

std::optional<AccountRecord> recordOf(const QVector<Rows>& rows)
{
    TEKIL_CHECK(rows.size() >= 2);
    if (rows.at(0).isEmpty())
        return std::nullopt;
    const Row& row = rows.at(0).front();
    AccountRecord record;
    record.id = row.int64(0);
    record.owner = row.text(1);
    record.kind = row.text(2);
    record.purpose = row.text(3);
    record.provider = row.text(4);
    record.currency = row.text(5);
    record.exponent = static_cast<int>(row.int64(6));
    record.isCredit = row.text(7) == u"credit"_s;
    record.mayOverdraw = row.boolean(8);
    record.isOpen = row.text(9) == u"open"_s;
    record.postedMinor = row.text(10);
    record.reservedMinor = row.int64(11);
    record.availableMinor = row.int64(12);
    record.createdUs = row.int64(13);
    record.check = {row.text(14), row.int64(15), row.boolean(16), row.boolean(18), row.int64(17)};
    record.mode = modeOf(row.text(19));
    record.shards = static_cast<int>(row.int64Or(20, 0));
    record.unfoldedMinor = row.int64(21);
    record.closedUs = row.int64Or(22, 0);
    record.postingsLastMinute = row.int64(23);
    record.owedMinor = row.int64(24);
    for (const Row& hold : rows.at(1))
        record.held << holdOf(hold);
    record.moreHeld = record.held.size() > kMostHeld;
    if (record.moreHeld)
        record.held.resize(kMostHeld);
    return record;
}

} // namespace tekil::ui::ledger
