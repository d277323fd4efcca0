// One step of a provider's fetch: at most one day, and a bounded number of pages. The cursor moves only after the
// step's imports have committed, so a step that is cut short is repeated, and then finds its rows fetched.
#pragma once

#include "core/base/uuid.h"
#include "core/db/connection.h"
#include "core/reconciliation/fetch/provider_reader.h"
#include "core/reconciliation/fetch/source.h"

namespace tekil::fetch {

struct Step {
    std::int64_t providerId = 0;
    std::string provider, kind;
    Uuid lease;
    Slice slice;
    bool isRefetch = false; // an operator asked for this day again
};

// Leases the step that has been due longest, if any.
Result<std::optional<Step>> takeStep(db::Connection& connection, std::optional<Uuid> instance = {});

// Fetches, imports and moves the cursor. The connection is one for imports. After an error the caller ends the step
// with failStep(). Draining: `goesOn` returned false, or the lease was lost.
Result<void> runStep(db::Connection& connection, const Step& step,
                     const std::function<Result<JsonValue>(const http::OutRequest&)>& get,
                     const std::function<bool()>& goesOn);

// Stores the failure and schedules a retry. Without a failure, it only releases the lease.
Result<void> failStep(db::Connection& connection, const Step& step, const std::optional<Failure>& failure);

} // namespace tekil::fetch
