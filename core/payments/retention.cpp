#include "core/payments/retention.h"

#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>

namespace tekil::payments {

namespace {

using namespace std::chrono_literals;

// Between batches while there is more, at least; and twice what the last one took: payments come first, also where a
// year's keys expire at once.
constexpr auto kPause = 20ms;
constexpr std::int64_t kBatch = 500;

} // namespace

Result<jobs::NextRun> expireKeys(db::Connection& connection)
{
    const auto began = std::chrono::steady_clock::now();
    const auto rows = connection.run(sql::payments::shrinkRecords, db::Params().add(kBatch));
    if (!rows)
        return rows.error();
    const std::int64_t shrunk = rows->int64(0, 0), deleted = rows->int64(0, 1);
    if (shrunk + deleted > 0)
        spdlog::info("retention: {} keys expired to tombstones, {} tombstones were deleted", shrunk, deleted);
    const std::chrono::nanoseconds pause = std::max<std::chrono::nanoseconds>(
        kPause, 2 * (std::chrono::steady_clock::now() - began));
    return shrunk + deleted >= kBatch ? jobs::NextRun(pause) : std::nullopt;
}

} // namespace tekil::payments
