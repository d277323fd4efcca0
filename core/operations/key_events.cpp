#include "core/operations/key_events.h"

#include "core/base/clock.h"
#include "sql_queries.h"

#include <algorithm>

namespace tekil::operations {

void KeyEvents::append(std::vector<Run>& runs, Run run)
{
    const auto same = std::find_if(runs.rbegin(), runs.rend(), [&run](const Run& earlier) {
        return earlier.kind == run.kind && earlier.operationId == run.operationId;
    });
    if (same != runs.rend() && (same == runs.rbegin() || runs.size() >= kMaxRuns))
        same->times += run.times;
    else
        runs.push_back(std::move(run));
}

void KeyEvents::note(std::int64_t merchantId, const std::string& key, Uuid operationId, std::string_view kind)
{
    const std::lock_guard lock(m_mutex);
    const Runs::key_type name(merchantId, key);
    if (m_runs.size() < kMaxKeys || m_runs.contains(name))
        append(m_runs[name], {.operationId = operationId, .kind = std::string(kind), .firstAt = bootTime()});
}

Result<void> KeyEvents::flush(db::Connection& connection, Uuid instance)
{
    Runs taken;
    {
        const std::lock_guard lock(m_mutex);
        taken.swap(m_runs);
    }
    if (taken.empty())
        return {};
    std::vector<std::int64_t> merchants, times, agesUs;
    std::vector<std::string> keys, kinds;
    std::vector<Uuid> operations;
    const std::chrono::nanoseconds now = bootTime();
    for (const auto& [name, runs] : taken)
        for (const Run& run : runs) {
            merchants.push_back(name.first);
            keys.push_back(name.second);
            operations.push_back(run.operationId);
            kinds.push_back(run.kind);
            times.push_back(run.times);
            agesUs.push_back((now - run.firstAt) / std::chrono::microseconds(1));
        }
    db::Params params;
    params.add(merchants).add(keys).add(operations).add(kinds).add(instance).add(times).add(agesUs);
    const auto written = connection.run(sql::operations::recordEvents, params);
    if (written)
        return {};
    // A row too many tells more than a row that is missing: what was in doubt is written again.
    const std::lock_guard lock(m_mutex);
    for (auto& [name, runs] : m_runs)
        if (taken.size() < kMaxKeys || taken.contains(name))
            for (Run& run : runs)
                append(taken[name], std::move(run));
    m_runs = std::move(taken);
    return written.error();
}

} // namespace tekil::operations
