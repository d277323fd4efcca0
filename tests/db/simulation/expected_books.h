// The ledger that Tekil must have once it knows every outcome and has applied the imported files. It follows the
// postings of docs/ledger.md, from the model alone.
#pragma once

#include "tests/db/simulation/settlement.h"

namespace tekil::test::simulation {

using Amounts = std::map<std::string, std::int64_t>;
// The figures of each owner and currency, such as "provider TRY". A merchant is named by its id.
using Reports = std::map<std::string, Amounts>;

class ExpectedBooks {
public:
    ExpectedBooks(const Business& business, const Provider& provider, const Settlement& settlement);

    // What each cause has added to the account, apart from transfers. A cause is a payment, a withdrawal or a line.
    Amounts causes(const Account& account) const;
    // Available money, or a debt if it is negative.
    std::int64_t funds(const Account& account) const;
    // The part of its debt that finance may write off. An own shop's unspent wallets are no debt.
    std::int64_t badDebt(const Account& account) const;
    // Debits are positive. The names are like "fees TRY"; "gateway" is the clearing account of withdrawals.
    Amounts systemAccounts() const;
    // What the provider still has of this currency, apart from reserves and payouts in transit.
    std::int64_t atProvider(const std::string& currency) const;
    // The period reports of the whole seed, and what lines add to those of one day.
    Reports reports() const;
    Reports reportsOn(int day) const;

private:
    // A system account's purpose, or a merchant's account.
    struct Side {
        Side(const char* name) : purpose(name) {}
        Side(const Account& owned) : account(&owned) {}
        std::string purpose;
        const Account* account = nullptr;
    };

    void post(const char* figure, const Side& debit, const Side& credit, std::int64_t amount,
              const std::string& currency);
    void postItem(const Item& item);
    void postMovement(const Line& line);
    void postLine(const Line& line);
    void postPayout(const Line& payout);
    Side feePayer(const Account& account, const std::string& currency) const;
    Side shopOr(const char* purpose, const std::string& currency) const;

    const Business& m_business;
    const Settlement& m_settlement;
    std::string m_cause; // of the postings that are being made
    int m_day = -1; // of their line, if they have one
    std::map<int, Reports> m_reports; // by that day
    Amounts m_system;
    std::map<const Account*, Amounts> m_causes;
    Amounts m_foreign, m_inTransit; // by currency
};

} // namespace tekil::test::simulation
