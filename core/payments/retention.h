// Expires idempotency keys: records past their retention shrink to tombstones, and old tombstones are deleted.
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::payments {

// One small batch. Several engines share the work.
Result<jobs::NextRun> expireKeys(db::Connection& connection);

} // namespace tekil::payments
