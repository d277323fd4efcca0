// How much a merchant may refund and withdraw, from the model alone.
#pragma once

#include "tests/db/simulation/expected_books.h"

namespace tekil::test::simulation {

// Tekil must allow `least`, and refuse more than `most`. They differ only where the manual leaves it a choice.
struct Range {
    std::int64_t least = 0, most = 0;
    bool contains(std::int64_t amount) const { return least <= amount && amount <= most; }
    std::string text() const;
};

class Limits {
public:
    Limits(const Business& business, const Provider& provider, const Settlement& settlement)
        : m_business(business), m_provider(provider), m_settlement(settlement)
    {
    }

    // These hold when Tekil has received every outcome and applied the imported files.
    std::int64_t netOf(const Item& payment) const; // negative if the provider took back more than it charged
    std::int64_t leftOf(const Item& payment) const;
    Range refundable(const Item& payment) const;
    Range withdrawable(const Account& account) const;
    Range withdrawableTogether(const Account& account) const; // from it and its siblings

    // These are upper bounds that hold at any time, by the reports that Tekil has received.
    std::int64_t mostOf(const Account& account) const;
    std::int64_t mostOf(const Item& owner) const;
    std::int64_t mostSettled(const Account& account) const; // of it and its siblings

private:
    ExpectedBooks books() const { return {m_business, m_provider, m_settlement}; }
    Range unsettled(const Account& account) const;
    std::int64_t unreported(const Item& payment) const;
    std::int64_t reserveShare(const Account& account) const;

    const Business& m_business;
    const Provider& m_provider;
    const Settlement& m_settlement;
};

} // namespace tekil::test::simulation
