// The test cards that the simulated bank declines without a script (app/bank/README.md).
#pragma once

#include <string>
#include <string_view>

namespace tekil::sandbox {

// The token that iyzico's card storage returns for a card number.
std::string storedCardToken(std::string_view number);
// Empty if the card pays.
std::string declineCodeOfCard(std::string_view token);

} // namespace tekil::sandbox
