// The demo's past: a month of payments, settlement files, payouts, cases, refunds and approvals, and a year of metrics.
#pragma once

#include "core/sandbox/demo_seed.h"

namespace tekil::sandbox {

// Does nothing if the workspace already has payments or a running engine. What was seeded since `worldBeganUs` becomes
// a month old too.
Result<void> seedHistory(const std::string& ownerDsn, const std::filesystem::path& directory, const DemoWorld& world,
                         std::int64_t worldBeganUs);

} // namespace tekil::sandbox
