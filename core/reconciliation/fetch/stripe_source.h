// Stripe's payouts and balance transactions, as the profiles stripe-payouts and stripe-balance read them.
#pragma once

#include "core/reconciliation/fetch/source.h"

namespace tekil::fetch {

Result<std::string> fetchStripe(const Session& session, const Slice& slice);

} // namespace tekil::fetch
