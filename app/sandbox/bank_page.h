// The simulated bank's test payment page (app/bank/README.md). It has no card fields: buttons choose the outcome.
#pragma once

#include "app/sandbox/bank_core.h"

namespace tekil::sandbox {

inline constexpr std::string_view kPagePath = "/pay/"; // followed by the page's token

// Gives a page its token, and its URL at the host that `request` was sent to. RequestInvalid: its return URL.
Result<BankPage> openPage(BankPage page, const http::Request& request, std::string_view tokenPrefix = {});

http::Response servePage(BankCore& bank, const http::Request& request); // takes the lock itself

} // namespace tekil::sandbox
