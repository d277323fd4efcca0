// Fails Unknown payments and refunds whose stored responses all prove that nothing moved. The candidates are in
// tekil.reevaluation: those that an earlier release left Unknown, and those whose refusal came after a takeover.
#pragma once

#include "core/db/connection.h"
#include "core/jobs/periodic_task.h"

namespace tekil::recovery {

// Handles one batch.
Result<jobs::NextRun> reevaluate(db::Connection& connection, Uuid instance);

} // namespace tekil::recovery
