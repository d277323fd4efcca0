// What the simulated provider has really done, and what it has told Tekil. Nothing here reads Tekil's records.
#pragma once

#include "core/base/operation_kind.h"
#include "core/base/uuid.h"
#include "tests/db/simulation/business.h"

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace tekil::test::simulation {

// A status of the provider protocol, except that "executed" stands for each kind's success. Empty: never received.
struct State {
    std::string status = {};
    std::int64_t amount = 0;
    bool operator==(const State&) const = default;
};

// Money that a dispute took or, if positive, returned. The fee is in the currency in which the provider settles.
struct Movement {
    std::string id;
    std::int64_t amount = 0, fee = 0;
};

// An operation, a refund from the provider's dashboard, or a dispute.
struct Item {
    enum class Source : std::uint8_t { Tekil, Dashboard, Dispute };

    OperationKind kind = OperationKind::Charge;
    Source source = Source::Tekil;
    Uuid id = {};
    Item* payment = nullptr; // of a step, a refund or a dispute
    Account* account = nullptr;
    std::string label = {}; // the invoice or the withdrawal's reference
    std::int64_t requested = 0;
    bool isManual = false;
    bool omitsAmount = false; // a refund of all that is left

    std::string name = {};
    State truth = {};
    State told = {}; // the last report that reached Tekil, unless operators dismissed it
    std::int64_t mostReported = 0;
    int requests = 0;
    bool wasSent = false, isDuplicated = false, isDuplicateTold = false, hadOtherReference = false,
         wasOpeningTold = false;
    bool wasExecutionTold = false;
    bool mayReturn = true; // a return would cancel a false report of a second payment
    bool isFrozen = false; // it is not revised any more
    bool isDoubted = false; // of a payment: it or one of its parts was revised, misreported or resolved by operators
    bool isExtraRefund = false; // operators return an extra charge with it
    bool awaitsApproval = false;

    std::vector<Movement> movements = {}; // of a dispute
    bool listsMovements = false; // in its events, as Stripe does
    std::int64_t fee = 0;
    bool returnsFee = false;

    int lines = 0; // in settlement files
    bool hasVoid = false; // of a payment: a line lists its failure
    bool isOnStatement = false;

    bool isListed() const { return lines > 0; }
    bool isPayment() const { return !payment && kind != OperationKind::Withdrawal; }
    bool isStep() const { return kind == OperationKind::Capture || kind == OperationKind::Cancellation; }
    bool isKnown() const { return told == truth; }
    const Item& owner() const { return payment ? *payment : *this; }
    Item& owner() { return payment ? *payment : *this; }
    std::int64_t moved() const; // without a duplicate
    std::int64_t net() const; // with it; positive if the provider received money
};

struct Report {
    Item* item = nullptr;
    State state = {};
    bool isDuplicate = false, hasOtherReference = false;
    std::string body = {};
    bool hasFee = false; // no later event repeats the fee, so the provider retries this one until it arrives
};

class Provider {
public:
    Provider(const Business& business, Dice& dice) : m_business(business), m_dice(dice) {}

    Item& add(Item item);
    Item* find(std::string_view idOrReference);
    std::string referenceOf(const Item& item) const { return name + "-" + (item.isStep() ? item.owner() : item).name; }
    template <class Predicate>
    Item* any(Predicate fits)
    {
        return m_dice.any(items, fits);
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
    void refundPartInDashboard(Item& payment, std::int64_t amount);
    void dispute(Item& payment);
    void change(Item& item, const std::string& status, std::int64_t amount = 0);
    void resendUnknown();
    Report misreport(Item& item); // a state that the item is not in

    static void delivered(const Report& report);
    // Whether operators find a report of this provider confirmed in its dashboard.
    bool confirms(const std::string& body) const;

    const std::string name = "p" + Uuid::next().text().substr(24);
    std::deque<Item> items;
    std::vector<Report> events; // under way
    bool isCalm = false;
    Item* focus = nullptr;

private:
    Report report(Item& item, const State& state, const std::string& suffix = {}, std::int64_t fee = 0);
    std::string movementsOf(const Item& dispute) const;
    std::int64_t move(Item& dispute, std::int64_t amount);
    Report underOtherReference(Item& item, const std::string& status, std::int64_t amount = 0);
    void decideStep(Item& step);
    std::int64_t otherAmount(const Item& item);

    const Business& m_business;
    Dice& m_dice;
    const int m_promptness = m_dice.oneOf<int>({40, 85}); // the chance of a final response
    std::vector<Report> m_reports;
};

} // namespace tekil::test::simulation
