// The test cards whose outcome at the simulated bank needs no script (docs/provider-protocol.md).
#pragma once

#include <string>
#include <string_view>

namespace tekil::sandbox {

// By default, a card that pays.
struct TestCard {
    std::string declineCode = {};
    bool losesResponse = false; // of its payment's first request, which takes effect
    bool isDisputed = false; // once its money is captured

    bool operator==(const TestCard&) const = default;
};

// The token that iyzico's card storage returns for a card number.
std::string storedCardToken(std::string_view number);
TestCard testCardOf(std::string_view token);

} // namespace tekil::sandbox
