// Keeps the rollups of the Insights page (docs/insights.md) and the payment segments (docs/payment-filters.md).
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::metrics {

// One small batch. While more is waiting, it asks for a pause of three times its own duration.
Result<jobs::NextRun> rollUpInsights(db::Connection& connection);

} // namespace tekil::metrics
