// Reads a payment's `checkout`. Its provider's adapter decides which options are supported.
#pragma once

#include "core/base/money.h"
#include "core/providers/checkout.h"

namespace tekil::payments {

Result<providers::Checkout> readCheckout(const JsonValue& value, Money amount);

} // namespace tekil::payments
