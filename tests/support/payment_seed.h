// Payments for ui tests, made by the same SQL routines that the engine calls; and people to sign in as.
#pragma once

#include "tests/support/cluster.h"

#include <cstdint>
#include <string>

namespace tekil::test {

class PaymentSeed {
public:
    explicit PaymentSeed(const TestDatabase& database); // provider, merchants, accounts, money, people

    // Returns the operation id. The state is "Processing", "Completed", "Failed" or "Unknown".
    std::string payment(const std::string& state, const std::string& invoice, std::int64_t amountMinor = 100'000,
                        const std::string& key = {});
    void finish(const std::string& operationId, const std::string& proof); // captured | declined | unknown
    // From account 101 of shop, which needs approval above 1,000.00. An outcome is the provider's, or "pending".
    std::string withdraw(const std::string& reference, std::int64_t minor, const std::string& outcome = {},
                         const std::string& destination = "ba_main");
    // What the engine's role does with requests that people have approved: the states they come to, joined by commas.
    std::string executeActions();
    // Ends the refund that is under way or unknown: refunded | declined | unknown. The request behind it follows.
    void endRefunds(const std::string& proof);
    // Asks for an act on a payment through the console's own functions, as this person; the request's id. No amount:
    // none.
    std::string request(const std::string& login, const std::string& kind, const std::string& payment,
                        std::int64_t amountMinor = 0);
    void approve(const std::string& login, const std::string& requestId);
    // Gives the engine its roles and starts or stops it. Before this call it has no roles and stays alive.
    void runEngine(bool runs);
    // Nothing of what was sent can be under way any more.
    void letSendsPass();
    void ringDoorbell();
    std::string problems(); // what tekil.verify finds, empty when nothing

private:
    const TestDatabase& m_database;
    int m_count = 0;
};

} // namespace tekil::test
