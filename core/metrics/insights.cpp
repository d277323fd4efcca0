#include "core/metrics/insights.h"

#include "sql_queries.h"

#include <algorithm>
#include <chrono>

namespace tekil::metrics {

Result<jobs::NextRun> rollUpInsights(db::Connection& connection)
{
    constexpr std::int64_t kBatch = 5'000;
    constexpr std::chrono::milliseconds kShortestPause{20};
    const auto began = std::chrono::steady_clock::now();
    const auto rows = connection.run(sql::metrics::rollUpInsights, db::Params().add(kBatch));
    if (!rows)
        return rows.error();
    const auto segments = connection.run(sql::metrics::summarizePayments);
    if (!segments)
        return segments.error();
    if (!rows->boolean(0, 0) && !segments->boolean(0, 0))
        return jobs::NextRun();
    return jobs::NextRun(
        std::max<std::chrono::nanoseconds>(kShortestPause, 3 * (std::chrono::steady_clock::now() - began)));
}

} // namespace tekil::metrics
