// Column by column, in the order of sql/console/recovery.
#include "ui/recovery/unknown_reading.h"

#include "sql_console.h"
#include "ui/db/list_query.h"

namespace tekil::ui::recovery {

namespace {

void add(Sums& sums, std::int64_t payments, const Row& row, int currency, int exponent, int amount)
{
    sums.payments += payments;
    if (row.isNull(amount))
        sums.money.leaveOut(row.text(currency));
    else
        sums.money.add({row.int64(amount), static_cast<int>(row.int64(exponent)), row.text(currency)});
}

} // namespace

QString Cause::key() const
{
    return provider + u'/' + reason + u'/' + QString::number(firstUs);
}

QVector<Query> unknownQueries()
{
    return kept({statement(sql::console::recovery::ages), statement(sql::console::recovery::causes)});
}

Query engineAsksQuery()
{
    return statement(sql::console::recovery::asking);
}

UnknownReading unknownReadingOf(const Answer& answer)
{
    TEKIL_CHECK(!answer.failed() && answer.rows.size() == 2);
    UnknownReading reading;
    reading.isRead = true;
    for (const Row& row : answer.rows.at(0)) {
        const auto age = static_cast<std::size_t>(row.int64(0));
        TEKIL_CHECK(age < reading.ages.size());
        add(reading.ages.at(age), row.int64(3), row, 1, 2, 4);
        add(reading.all, row.int64(3), row, 1, 2, 4);
    }
    for (const Row& row : answer.rows.at(1)) {
        if (row.int64(4) == 1) {
            add(reading.singles, 1, row, 5, 6, 8);
            reading.singleIds << row.text(9);
            continue;
        }
        Cause cause{row.text(0), row.text(1), row.int64(2), row.int64(3), {}, {}};
        if (reading.causes.isEmpty() || reading.causes.back().key() != cause.key())
            reading.causes << cause;
        add(reading.causes.back().sums, row.int64(7), row, 5, 6, 8);
    }
    return reading;
}

} // namespace tekil::ui::recovery
