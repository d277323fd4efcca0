// Stripe's amounts are whole numbers of minor units, except that its units differ from ISO 4217 for a few currencies.
#pragma once

#include "core/base/money.h"

namespace tekil::providers {

// AmountInvalid or CurrencyInvalid, naming the request's member, if Stripe cannot represent it.
Result<std::int64_t> toStripeAmount(Money money);
// A decimal in major units; empty if the text is not a whole number.
std::string fromStripeAmount(std::string_view amount, Currency currency);

} // namespace tekil::providers
