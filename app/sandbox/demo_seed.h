// What the demonstration stands on: its banks' rows, customers, merchants and people; each is made once and kept.
#pragma once

#include "app/sandbox/bank.h"
#include "app/sandbox/demo_customers.h"
#include "core/base/result.h"
#include "core/db/connection.h"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tekil::sandbox {

// The modern bank answers inquiries and honours idempotency keys. The old one does neither, so its unanswered payments
// stay Unknown until operators or a settlement file resolve them.
inline constexpr const char* kModernBank = "bank";
inline constexpr const char* kOldBank = "oldbank";
inline constexpr std::string_view kOldBanksMerchant = "kargo";

// The demo names this in each payment, because an administrator may have made a real provider the merchant's default.
inline const char* simulatedBankOf(std::string_view merchant)
{
    return merchant == kOldBanksMerchant ? kOldBank : kModernBank;
}

struct DemoMerchant {
    std::string name;
    std::string apiKey;
};

using DemoBanks = std::map<std::string, Bank*>; // by provider

struct DemoWorld {
    DemoBanks banks;
    std::vector<DemoMerchant> merchants;
    std::vector<DemoCustomer> customers; // without the example
    std::optional<DemoCustomer> example = {}; // see kExampleCustomer
    std::map<std::string, std::string> logins = {}; // each operator's user and password, as conninfo keywords
};

// Makes what is missing. DIR/demo-logins and DIR/demo-merchants (both 0600, a line "name<TAB>role or
// nothing<TAB>secret" each) are written before the rows, so that a start that was cut off goes on where it stopped.
Result<DemoWorld> seedDemo(db::Connection& owner, const std::filesystem::path& directory, const DemoBanks& banks);

std::filesystem::path settlementFolder(const std::filesystem::path& directory);

} // namespace tekil::sandbox
