// Follows the payments that wait for a customer or for a capture. They hold no lease and no memory in any engine.
#pragma once

#include "core/payments/pipeline/pipeline.h"

namespace tekil::recovery {

// Starts the status inquiries that are due, except at the closed providers, and cancels expired authorizations.
Result<void> followStages(operations::Pipeline& pipeline, db::Connection& connection,
                          const std::vector<std::int64_t>& closedProviders);

} // namespace tekil::recovery
