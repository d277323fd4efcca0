// Authorizations and checkouts of a database's first merchant, made by the SQL routines that the engine calls.
#pragma once

#include "tests/support/claim_statement.h"
#include "tests/support/cluster.h"
#include "tests/support/paths.h"

#include <fstream>
#include <iterator>

namespace tekil::test {

class StagedSeed {
public:
    explicit StagedSeed(const TestDatabase& database);

    // These return the payment's id.
    std::string hold(const std::string& invoice, std::int64_t amountMinor = 1'000) const;
    std::string unknownHold(const std::string& invoice, std::int64_t amountMinor = 1'000) const;
    std::string checkout(const std::string& invoice, std::int64_t amountMinor = 1'000) const;
    // The customer pays on the page and saves a card, whose encrypted token is "sealed-token".
    void pay(const std::string& payment) const;
    // As a merchant's request would: capture or cancellation.
    void startStep(const std::string& payment, const std::string& kind, const std::string& amountMinor = "null") const;
    // Sends the open step and ends it: captured (which means done) | declined | unknown. No send stays under way.
    void endStep(const std::string& payment, const std::string& outcome) const;
    // The page has expired long ago, and the provider does not say how it ended.
    void makeOverdue(const std::string& checkout) const;
    void expireSoon(const std::string& hold) const;

private:
    static inline const std::string kInstance = "'00000000-0000-7000-8000-0000000000ff'";

    std::string start(const std::string& kind, const std::string& checkout, const std::string& outcome,
                      const std::string& invoice, std::int64_t amountMinor) const;

    const TestDatabase& m_database;
};

} // namespace tekil::test
