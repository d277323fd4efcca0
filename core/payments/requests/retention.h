// Expires idempotency keys and provider bodies (docs/storage.md).
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::payments {

// One small batch. Several engines share the work.
Result<jobs::NextRun> expireKeys(db::Connection& connection);
Result<jobs::NextRun> purgeBodies(db::Connection& connection);

// Adds and drops the day partitions of the time profile.
class KeyRotation {
public:
    // If the table is locked, the next run is after a second, and after twice as long each further time.
    Result<jobs::NextRun> step(db::Connection& connection);

private:
    std::chrono::seconds m_retryAfter{0};
};

} // namespace tekil::payments
