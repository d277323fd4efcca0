// After lost commits: the operations that this engine remembers are claimed, accepted and marked as sent again, under
// the same ids and by the same statements, so that the provider is asked about them and no retry executes them again.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

// Changes nothing where the rows still exist.
Result<void> rewrite(Context& context, Flow& flow, db::Connection& connection, const Batch& remembered);

} // namespace tekil::operations
