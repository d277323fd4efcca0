// The simulated bank's settlement reports in the formats of Stripe and iyzico. The fee is 2% of a charge, rounded down,
// and a period is one payout on its last day.
#pragma once

#include "app/sandbox/bank_books.h"
#include "core/base/json.h"
#include "core/http/message.h"

namespace tekil::sandbox {

std::string stripeReport(const BankBooks& books, const BankPeriod& period); // the profile stripe-balance
std::string iyzicoReport(const BankBooks& books, const BankPeriod& period); // the profile iyzico-sftp

// The same bookings as the providers' APIs list them. Each UTC day is paid out at its end.
http::Response stripeBalanceTransactions(const BankBooks& books, const http::Request& request);
std::string stripeDisputeJson(const BankEntry& payment);
// A withdrawal that came as a Stripe payout has this merchantReference.
inline constexpr std::string_view kStripePayoutMark = "po_";
std::string stripePayoutJson(const BankEntry& withdrawal);
http::Response stripePayouts(const BankBooks& books, const http::Request& request);
// Adds a page to the response. False if the request has no valid day or page.
bool addIyzicoTransactions(JsonWriter& response, const BankBooks& books, const http::Request& request);

} // namespace tekil::sandbox
