// The parameters of a new Checkout Session.
#pragma once

#include "core/providers/stripe/stripe_flow.h"

namespace tekil::providers::stripe {

// The error names the request's member that Stripe cannot take. The same subject always gives the same form, because
// Stripe compares a re-send with the first request.
Result<Form> sessionForm(const Subject& subject);

} // namespace tekil::providers::stripe
