// Reads the members that make a payment staged: `capture` and `checkout`.
#pragma once

#include "core/payments/pipeline/submission.h"

namespace tekil::payments {

// Sets the request's kind and checkout. RequestInvalid, with the member's name.
Result<void> readStageMembers(const JsonValue& payment, operations::Request& request);

} // namespace tekil::payments
