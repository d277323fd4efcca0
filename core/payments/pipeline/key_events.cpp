#include "core/payments/pipeline/key_events.h"

#include "core/base/clock.h"
#include "core/db/arguments.h"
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
    std::vector<db::Arguments> items;
    const std::chrono::nanoseconds now = bootTime();
    for (const auto& [name, runs] : taken)
        for (const Run& run : runs) {
            db::Arguments& item = items.emplace_back().set("merchant", name.first).set("key", name.second);
            item.set("id", run.operationId).set("kind", run.kind).set("times", run.times).set("instance", instance);
            item.set("age_us", (now - run.firstAt) / std::chrono::microseconds(1));
        }
    const auto written = db::runBatch(connection, sql::operations::recordEvents, items);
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
