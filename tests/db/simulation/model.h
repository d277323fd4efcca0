// What the simulated provider has really done, and what it has told Tekil. Nothing here reads Tekil's records.
#pragma once

#include "core/base/operation_kind.h"
#include "core/base/uuid.h"

#include <deque>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace tekil::test::simulation {

// The same numbers with every standard library, which its distributions do not promise.
class Dice {
public:
    explicit Dice(std::uint64_t seed) : m_engine(seed) {}
    int below(std::size_t count) { return static_cast<int>(m_engine() % count); }
    bool percent(int chance) { return below(100) < chance; }
    template <class T>
    T oneOf(const std::vector<T>& values)
    {
        return values.empty() ? T() : values[below(values.size())];
    }

private:
    std::mt19937_64 m_engine;
};

// A status of the provider protocol, except that "executed" stands for each kind's success. Empty: never received.
struct State {
    std::string status = {};
    std::int64_t amount = 0;
    bool operator==(const State&) const = default;
};

// An operation, a refund from the provider's dashboard, or a dispute.
struct Item {
    enum class Source : std::uint8_t { Tekil, Dashboard, Dispute };

    OperationKind kind = OperationKind::Charge;
    Source source = Source::Tekil;
    Uuid id = {};
    Item* payment = nullptr; // of a step, a refund or a dispute
    std::string account = {}, label = {}; // the invoice or the withdrawal's reference
    std::int64_t requested = 0;
    bool isManual = false;

    std::string name = {};
    State truth = {};
    State told = {}; // the last report that reached Tekil, unless operators dismissed it
    std::int64_t mostReported = 0;
    int requests = 0;
    bool wasSent = false, isDuplicated = false, isDuplicateTold = false, hadOtherReference = false,
         wasOpeningTold = false;
    bool wasExecutionTold = false;
    bool mayReturn = true; // a return would cancel a false report of a second payment
    std::optional<std::string> movements = {}; // of a dispute whose events list them, as Stripe's do
    bool isListed = false, isReturnListed = false;
    bool isFrozen = false; // it is not revised any more

    bool isPayment() const { return !payment && kind != OperationKind::Withdrawal; }
    bool isStep() const { return kind == OperationKind::Capture || kind == OperationKind::Cancellation; }
    bool isKnown() const { return told == truth; }
    const Item& owner() const { return payment ? *payment : *this; }
    std::int64_t moved() const; // without a duplicate
    std::int64_t net() const; // with it; positive if the provider received money
};

struct Report {
    Item* item = nullptr;
    State state = {};
    bool isDuplicate = false, hasOtherReference = false;
    std::string body = {};
};

class Provider {
public:
    explicit Provider(Dice& dice) : m_dice(dice) {}

    Item& add(Item item);
    Item* find(std::string_view id);
    template <class Predicate>
    Item* any(Predicate fits)
    {
        std::vector<Item*> found;
        for (Item& item : items)
            if (fits(item))
                found.push_back(&item);
        return m_dice.oneOf(found);
    }

    // Often the same as last time, so that one item gets a long history.
    Item* attend();

    Report receive(Item& item); // a request; returns the response
    Report describe(Item& item) { return report(item, item.truth); }
    // Each of these queues its events, and does nothing where the item's state does not allow it.
    void advance(Item& item);
    void revise(Item& item);
    void duplicate(Item& item);
    void refundInDashboard(Item& payment);
    void dispute(Item& payment);
    void resendUnknown();
    Report misreport(Item& item); // a state that the item is not in
    // A settlement file of some movements that no file has listed; empty if there are none.
    std::string settle();

    static void delivered(const Report& report);
    // Whether operators find a report of this provider confirmed in its dashboard.
    bool confirms(const std::string& body) const;

    const std::string name = "p" + Uuid::next().text().substr(24);
    std::deque<Item> items;
    std::vector<Report> events; // under way
    bool isCalm = false;
    Item* focus = nullptr;

private:
    Report report(Item& item, const State& state, const std::string& suffix = {});
    void change(Item& item, const std::string& status, std::int64_t amount = 0);
    Report underOtherReference(Item& item, const std::string& status, std::int64_t amount = 0);
    void decideStep(Item& step);
    std::int64_t otherAmount(const Item& item);

    Dice& m_dice;
    const int m_promptness = m_dice.oneOf<int>({40, 85}); // the chance of a final response
    std::vector<Report> m_reports;
};

} // namespace tekil::test::simulation
