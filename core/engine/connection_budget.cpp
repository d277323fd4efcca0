#include "core/engine/connection_budget.h"

#include "core/engine/roles.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

namespace {

// The threads are those of ARCHITECTURE.md.
std::int64_t neededConnections(const EngineOptions& options)
{
    const auto has = [&options](std::string_view role) { return hasRole(options, role); };
    std::size_t count = 3 + kSharedConnections; // chores, metrics, books
    if (has("api") || has("worker") || has("recovery"))
        count += 4 * options.stepWorkers + 3; // lookups, transfers, events
    if (has("api"))
        count += options.cache ? 3 : 2; // statuses, lists
    count += has("relay") ? 1 : 0;
    count += has("reconcile") ? 1 : 0;
    return static_cast<std::int64_t>(count);
}

} // namespace

Result<void> checkConnectionBudget(db::Connection& connection, const EngineOptions& options)
{
    const auto limits = connection.run(sql::engine::connectionLimits, {}, db::Mode::Reads);
    if (!limits)
        return limits.error();
    const std::int64_t needed = neededConnections(options);
    for (int row = 0; row < limits->count(); ++row)
        if (limits->int64(row, 1) < needed)
            return Error{ErrorCode::Refused,
                         fmt::format("this engine needs {} database connections and {} spare ones, but {} allows {}: "
                                     "raise it, or give the engine fewer roles",
                                     needed, kSpareConnections, limits->text(row, 0), limits->int64(row, 1))};
    return {};
}

Result<FreeConnections> readFreeConnections(db::Connection& connection)
{
    const auto limits = connection.run(sql::engine::connectionLimits, {}, db::Mode::Reads);
    if (!limits)
        return limits.error();
    return FreeConnections{std::string(limits->text(0, 0)), limits->int64(0, 2)};
}

} // namespace tekil::engine
