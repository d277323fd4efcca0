#include "core/payments/requests/retention.h"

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
constexpr auto kLongestRetry = 60s;

jobs::NextRun nextBatch(std::int64_t rows, std::chrono::steady_clock::time_point began)
{
    const auto pause = std::max<std::chrono::nanoseconds>(kPause, 2 * (std::chrono::steady_clock::now() - began));
    return rows >= kBatch ? jobs::NextRun(pause) : std::nullopt;
}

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
    return nextBatch(shrunk + deleted, began);
}

Result<jobs::NextRun> purgeBodies(db::Connection& connection)
{
    const auto began = std::chrono::steady_clock::now();
    const auto rows = connection.run(sql::storage::purgeBodies, db::Params().add(kBatch));
    if (!rows)
        return rows.error();
    return nextBatch(rows->int64(0, 0), began);
}

Result<jobs::NextRun> KeyRotation::step(db::Connection& connection)
{
    const auto rows = connection.run(sql::storage::rotateKeyDays);
    if (!rows)
        return rows.error();
    const std::int64_t added = rows->int64(0, 0), dropped = rows->int64(0, 1);
    if (rows->boolean(0, 2)) {
        // Back off: a slow payment batch releases the lock soon, but a backup does not, and each try delays payments.
        m_retryAfter = std::clamp<std::chrono::seconds>(2 * m_retryAfter, 1s, kLongestRetry);
        if (m_retryAfter == kLongestRetry)
            spdlog::warn("retention: the key partitions are locked, for example by a backup; trying again later");
        return jobs::NextRun(m_retryAfter);
    }
    m_retryAfter = 0s;
    if (added + dropped == 0)
        return jobs::NextRun();
    spdlog::info("retention: {} key partitions were added, {} dropped", added, dropped);
    return jobs::NextRun(1s);
}

} // namespace tekil::payments
