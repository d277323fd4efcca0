// Chooses a new checkout's provider, and adds that provider's settings.
#pragma once

#include "core/payments/api/context.h"

namespace tekil::api {

// Both are stored with the claim, but are not hashed: a retry may find other settings, or another provider available.
Result<void> submitCheckout(const Context& context, operations::Submission checkout);

} // namespace tekil::api
