// The simulated bank as iyzico. Like iyzico, it books every request, however often it comes, and ignores Send-Before.
#pragma once

#include "app/sandbox/bank_core.h"

namespace tekil::sandbox {

inline constexpr std::string_view kIyzicoMark = "iyzico"; // the merchant reference of its entries
inline constexpr std::string_view kIyzicoSecret = "api-key:secret-key"; // signs responses if the script has no secret

void routeIyzico(BankCore& bank, const http::Request& request, const http::Responder& responder);

} // namespace tekil::sandbox
