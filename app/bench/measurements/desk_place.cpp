#include "app/bench/measurements/desk_place.h"

#include "core/admin/setup/operators.h"
#include "core/base/uuid.h"
#include "sql_bench.h"

#include <algorithm>
#include <utility>

namespace tekil::bench {

Result<DeskPlace> openDesk(const std::filesystem::path& directory, std::int64_t keys)
{
    auto workspace = workspace::Workspace::open(directory);
    if (!workspace)
        return workspace.error();
    db::ConnectionSettings settings;
    settings.statementTimeoutMs = 0; // the long ledger takes about a minute, once
    auto owner = db::Connection::open(workspace->dsn("tekil_owner"), settings);
    if (!owner)
        return owner.error();
    const auto found = owner->run(sql::bench::console::keys, db::Params().add(keys), db::Mode::Reads);
    if (!found)
        return found.error();
    if (found->count() == 0)
        return Error{ErrorCode::NotFound, directory.string() + " has no payments; fill it with `tekil-bench seed`"};
    const auto estimate = owner->run(sql::bench::console::estimate, {}, db::Mode::Reads);
    if (!estimate)
        return estimate.error();
    const auto filters = owner->run(sql::bench::console::filters, {}, db::Mode::Reads);
    if (!filters)
        return filters.error();
    const auto extremes = owner->run(sql::bench::console::extremes, {}, db::Mode::Writes);
    if (!extremes)
        return extremes.error();
    const std::int64_t entries = std::clamp<std::int64_t>(estimate->int64(0, 0), 1, 1'000'000);
    const db::Params ledger = db::Params().add(extremes->int64(0, 1)).add(entries);
    if (const auto filled = owner->run(sql::bench::console::longLedger, ledger, db::Mode::Writes); !filled)
        return filled.error();
    if (const auto analyzed = owner->run(sql::bench::console::statistics, {}, db::Mode::Writes); !analyzed)
        return analyzed.error();
    const std::string login = "bench_" + Uuid::random().text().substr(0, 8);
    const std::string password = people::makePassword();
    if (const auto added = people::addOperator(*owner, login, "support", password); !added)
        return added.error();
    DeskPlace place{*std::move(workspace), login, password, {}, estimate->int64(0, 0)};
    place.retriedPayment = extremes->text(0, 0);
    place.busiestAccount = extremes->int64(0, 1);
    place.busiestEntries = entries;
    for (int row = 0; row < found->count(); ++row)
        place.keys.emplace_back(found->text(row, 0));
    for (int row = 0; row < filters->count(); ++row)
        place.filters.emplace_back(filters->text(row, 0));
    return place;
}

} // namespace tekil::bench
