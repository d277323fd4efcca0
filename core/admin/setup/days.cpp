#include "core/admin/setup/days.h"

#include "core/base/digest.h"
#include "core/db/first_column.h"
#include "sql_queries.h"

namespace tekil::ledger {

namespace {

Result<bool> isDayClosed(db::Connection& owner, const std::string& day)
{
    const auto found = owner.run(sql::days::find, db::Params().add(day), db::Mode::Reads);
    if (!found)
        return found.error();
    if (found->count() == 0)
        return Error{ErrorCode::InvalidArgument, "write the day as YYYY-MM-DD"};
    if (found->text(0, 0) == "earlier")
        return Error{ErrorCode::Refused, "day " + day + " is part of the first closed day's opening balances"};
    return found->text(0, 0) == "closed";
}

Result<void> checkDayExport(db::Connection& owner, const DayExport& wanted)
{
    const std::string lastDay = wanted.lastDay.value_or(wanted.day);
    for (const std::string& day : {wanted.day, lastDay})
        if (const auto closed = requireClosedDay(owner, day); !closed)
            return closed;
    if (lastDay < wanted.day)
        return Error{ErrorCode::InvalidArgument, "the last day is before the first"};
    if (wanted.asJson && wanted.report == "hledger")
        return Error{ErrorCode::InvalidArgument, "the hledger report has no JSON form"};
    return {};
}

} // namespace

Result<void> requireClosedDay(db::Connection& owner, const std::string& day)
{
    const auto closed = isDayClosed(owner, day);
    if (!closed)
        return closed.error();
    if (!*closed)
        return Error{ErrorCode::Refused, "day " + day + " is not closed"};
    return {};
}

Result<std::vector<std::string>> listDays(db::Connection& owner, std::int64_t limit)
{
    return db::firstColumn(owner.run(sql::days::list, db::Params().add(limit), db::Mode::Reads));
}

Result<std::vector<std::string>> dayChecklist(db::Connection& owner, const std::string& day)
{
    if (const auto known = isDayClosed(owner, day); !known)
        return known.error();
    return db::firstColumn(owner.run(sql::days::checklist, db::Params().add(day), db::Mode::Reads));
}

Result<void> exportDay(db::Connection& owner, const DayExport& wanted,
                       const std::function<Result<void>(std::string_view)>& write)
{
    if (const auto valid = checkDayExport(owner, wanted); !valid)
        return valid;
    auto reading = db::Transaction::begin(owner);
    if (!reading)
        return reading.error();
    if (const auto lifted = reading->run(sql::days::noTimeLimits); !lifted)
        return lifted.error();
    db::Params params;
    params.add(wanted.day)
        .add(wanted.report)
        .add(wanted.withTotals)
        .add(wanted.asJson)
        .add(wanted.lastDay.value_or(wanted.day))
        .add(wanted.isSummed)
        .add(wanted.chart ? std::optional(hex(*wanted.chart)) : std::nullopt);
    if (const auto opened = reading->run(sql::days::openExport, params); !opened)
        return opened.error();
    for (;;) {
        const auto lines = reading->exec(sql::days::fetchExport.text); // unlike run(), it waits as long as it takes
        if (!lines)
            return lines.error();
        if (lines->count() == 0)
            return {};
        for (int row = 0; row < lines->count(); ++row)
            if (auto written = write(lines->text(row, 0)); !written)
                return written;
    }
}

Result<std::vector<std::string>> defaultChart(db::Connection& owner)
{
    return db::firstColumn(owner.run(sql::days::defaultChart, {}, db::Mode::Reads));
}

Result<std::string> ledgerZone(db::Connection& owner)
{
    const auto rows = owner.run(sql::days::zone, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    return std::string(rows->text(0, 0));
}

Result<void> setLedgerZone(db::Connection& owner, const std::string& zone, std::string_view by)
{
    const auto set = owner.run(sql::days::setZone, db::Params().add(zone).add(by));
    if (!set)
        return set.error();
    if (!set->boolean(0, 0))
        return Error{ErrorCode::InvalidArgument, "enter a time zone such as Europe/Istanbul or UTC"};
    return {};
}

} // namespace tekil::ledger
