// What API version 2 adds to a payment's response when the payment is read or announced.
#pragma once

#include <string>

namespace tekil::test {

// For a sale from the first account through the provider "bank", without a customer.
inline std::string asRead(std::string response)
{
    return response.insert(response.size() - 1, R"(,"paymentType":"sale","provider":"bank","accountId":101)");
}

} // namespace tekil::test
