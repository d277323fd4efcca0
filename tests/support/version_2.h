// What API version 2 adds to a payment's response when the payment is read or announced.
#pragma once

#include <string>

namespace tekil::test {

// For a sale through the provider "bank", without a customer or a wallet.
inline std::string asRead(std::string response)
{
    return response.insert(response.size() - 1, R"(,"paymentType":"sale","provider":"bank")");
}

} // namespace tekil::test
