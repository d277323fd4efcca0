// The simulated bank's settlement reports in the formats of Stripe and iyzico. The fee is 2% of a charge, rounded down,
// and a period is one payout on its last day.
#pragma once

#include "core/sandbox/bank_books.h"

namespace tekil::sandbox {

std::string stripeReport(const BankBooks& books, const BankPeriod& period); // the profile stripe-balance
std::string iyzicoReport(const BankBooks& books, const BankPeriod& period); // the profile iyzico-sftp

} // namespace tekil::sandbox
