// The model's merchants and accounts, and who owns the money at the provider (docs/owners.md).
#pragma once

#include "tests/db/simulation/dice.h"

#include <deque>
#include <string>

namespace tekil::test::simulation {

inline constexpr const char* kLira = "TRY";
inline constexpr const char* kDollar = "USD";
inline constexpr std::int64_t kLiraPerDollar = 40;

struct Merchant {
    std::string name;
    std::int64_t id = 0; // Tekil's
};

struct Account {
    enum class Role : std::uint8_t { Collection, Wallet, Seller };

    std::string name;
    Role role = Role::Collection;
    const Merchant* merchant = nullptr;
    std::string currency = kLira;
    std::string id = {}; // Tekil's
    std::int64_t transferred = 0; // by transfers and purchases from a wallet
    std::int64_t soldToWallets = 0; // those purchases, if it received them
    std::int64_t writtenOff = 0; // less what was reversed

    bool isSiblingOf(const Account& other) const { return merchant == other.merchant && currency == other.currency; }
};

class Business {
public:
    enum class Kind : std::uint8_t { Default, Platform, OwnShop };

    // Consecutive seeds have different kinds, so that a few seeds cover all of them.
    Business(std::uint64_t seed, Dice& dice);
    Business(const Business&) = delete;
    Business& operator=(const Business&) = delete;

    bool isOwnShop() const { return kind == Kind::OwnShop; }
    bool merchantsPayFees() const { return kind != Kind::Default; }
    // Whether the provider takes the account's refunds from the next payout, so that the account need not cover them.
    bool netsRefunds(const Account& account) const { return isOwnShop() && account.role == Account::Role::Collection; }
    bool isConverted(const std::string& currency) const { return convertsDollars && currency == kDollar; }
    std::string settledCurrency(const std::string& currency) const { return convertsDollars ? kLira : currency; }
    std::int64_t settledAmount(std::int64_t amount, const std::string& currency) const;
    const Account& collection(const Merchant& merchant, const std::string& currency) const;
    std::string description() const;

    const Kind kind;
    const bool isSettledOnly;
    const bool hasOtherTraffic;
    const bool convertsDollars; // the provider settles them in lira
    std::deque<Merchant> merchants;
    std::deque<Account> accounts;
};

} // namespace tekil::test::simulation
