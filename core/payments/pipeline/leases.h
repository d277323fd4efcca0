// Renews the leases of the operations in flight, and releases them when the engine stops.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

void renewLeases(Context& context, Flow& flow);
// So that another engine continues at once. An operation with an open attempt keeps its lease.
void releaseLeases(const Context& context, Flow& flow, const Batch& batch);
// Those whose lease may have run out while the database was away. They are still this engine's to finish.
std::vector<Uuid> withOldLease(const Context& context);

} // namespace tekil::operations
