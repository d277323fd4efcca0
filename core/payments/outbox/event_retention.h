// Purges the events that merchants can list.
#pragma once

#include "core/db/connection.h"
#include "core/jobs/periodic_task.h"

namespace tekil::messages {

// One batch.
Result<jobs::NextRun> purgeEvents(db::Connection& connection);

} // namespace tekil::messages
