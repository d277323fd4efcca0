// Stripe PaymentIntents: create, then confirm; inquiry by id; cancellation; refunds; signed events.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

const Adapter& stripeAdapter();

} // namespace tekil::providers
