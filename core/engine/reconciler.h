// Applies the pending effects of settlement files, whichever process imported them.
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::engine {

// One small batch. Several engines share the work.
Result<jobs::NextRun> applySettlementEffects(db::Connection& connection, Uuid instance);

} // namespace tekil::engine
