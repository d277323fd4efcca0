// Expires idempotency keys and provider bodies (docs/storage.md).
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::payments {

// One small batch. Several engines share the work.
Result<jobs::NextRun> expireKeys(db::Connection& connection);
Result<jobs::NextRun> purgeBodies(db::Connection& connection);
// Adds and drops the day partitions of the time profile.
Result<jobs::NextRun> rotateKeyDays(db::Connection& connection);

} // namespace tekil::payments
