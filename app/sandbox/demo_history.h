// The demo's past: a month of payments, settlement files, payouts, cases, refunds and approvals, and a year of metrics.
#pragma once

#include "app/sandbox/demo_seed.h"
#include "core/base/demo_progress.h"

#include <functional>

namespace tekil::sandbox {

struct HistoryOptions {
    std::string ownerDsn;
    std::filesystem::path directory;
    std::int64_t worldBeganUs = 0; // what was seeded since then becomes a month old too
    std::function<void(DemoProgress)> onProgress;
};

// Returns the time until which the metrics are filled. It does nothing, and returns nothing, if the workspace already
// has payments or a running engine.
Result<std::optional<std::int64_t>> seedHistory(const HistoryOptions& options, const DemoWorld& world);

// Fills the metrics of the seconds between the seeding and the engine's start.
Result<void> continueMetrics(db::Connection& owner, std::int64_t fromUs);

} // namespace tekil::sandbox
