// The demo's customers: a few hundred accounts with ordinary balances, which a salary refills.
#pragma once

#include "core/base/currency.h"
#include "core/db/connection.h"

#include <span>
#include <string>
#include <vector>

namespace tekil::sandbox {

struct DemoCustomer {
    std::string id; // as merchants send it: "C-20418"
    std::int64_t accountId = 0;
    Currency currency;
    std::int64_t typicalMinor = 0; // the size of an ordinary payment
    bool isPaid = true; // false: the account stays almost empty, so that some payments are declined
};

// This customer has no salary and gets no traffic, so that the account shows only what the history put there.
inline constexpr std::size_t kExampleCustomer = 17;

// Opens and funds the accounts, unless they exist.
Result<std::vector<DemoCustomer>> seedCustomers(db::Connection& owner);
Result<void> grantCustomers(db::Connection& owner, std::span<const std::string> merchants,
                            std::span<const DemoCustomer> customers);
// Refills the accounts that are running low.
Result<void> paySalaries(db::Connection& owner, std::span<const DemoCustomer> customers);

} // namespace tekil::sandbox
