// The response to a request whose invoice or reference another key has.
#pragma once

#include "core/payments/api/exchange.h"

namespace tekil::api {

// Reads the existing operation's amount, so that the merchant cannot take a smaller payment for the requested one.
void respondToDuplicate(const Exchange& exchange, Uuid existing, const std::string& location, Money requested);

} // namespace tekil::api
