// Files that tell of payouts and of a bank account: a provider's batches, a terminal's extract, an account's statement.
#pragma once

#include "tests/db/reconciliation/settlement_books.h"

namespace tekil::test {

struct Paid {
    std::string reference;
    std::int64_t amountMinor = 0;
};

// Batches of a provider that were paid out on Friday, 6 March 2026; each has a correction of its money and nothing
// else.
std::string payoutFile(const std::vector<Paid>& payouts);

struct Came {
    std::string day; // 06.03.2026
    std::string text;
    std::int64_t amountMinor = 0;
};

std::string statementOf(const std::vector<Came>& entries);

// A bank's statement of one day (260306) and account, with its balances; the day has this one entry: below zero, the
// bank takes back what had come.
std::string swiftStatement(const std::string& account, const std::string& day, std::int64_t openingMinor,
                           const std::string& text, std::int64_t amountMinor, const std::string& reference = {});

inline constexpr const char* kBreakdownColumns = "Action Type,Payment ID,Action ID,Reference,Payout ID,Gross In "
                                                 "Holding Currency,Deduction In Holding Currency,Net "
                                                 "In Holding Currency,Holding Currency,Processed On,Available On\n";

// A file of Checkout.com that tells one thing about its payment pay_1.
std::string breakdownRow(const std::string& type, const std::string& action, const std::string& invoice,
                         const std::string& payout, const std::string& amount);

// Captures of one payout of Checkout.com that is paid on 7 March 2026; each is a payment of these books.
std::string breakdownOf(const std::string& payout, const std::vector<Paid>& captures);

struct Sold {
    std::string merchantNo;
    std::string cardBin;
    std::int64_t netMinor = 0;
};

// What terminals have sold, each row a payment of these books; it is paid out on 6 March.
std::string posExtract(SettlementBooks& books, const std::vector<Sold>& rows);

} // namespace tekil::test
