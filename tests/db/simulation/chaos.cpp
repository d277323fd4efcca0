// The first part of a seed: everybody acts at once, engines crash, and reports are lost, late, repeated or wrong.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

void World::runChaos()
{
    using enum OperationKind;
    constexpr int kSteps = 170;
    // A seed with few kinds reaches deeper states than one with all of them.
    m_favourites = m_dice.oneOf<std::vector<OperationKind>>(
        {{Charge, Withdrawal, Withdrawal, Withdrawal},
         {Charge, Refund, Refund, Refund},
         {Authorization, Checkout, Capture, Capture, Cancellation},
         {Checkout, Capture, Capture, Cancellation},
         {Authorization, Capture, Capture, Cancellation},
         {Charge, Withdrawal, Withdrawal, Withdrawal, Withdrawal, Withdrawal, Withdrawal},
         {Charge, Authorization, Checkout, Capture, Cancellation, Refund, Withdrawal}});
    m_busiest = &m_business.accounts[m_dice.below(3)];
    if (m_favourites[0] == Charge) { // refunds and withdrawals need money
        m_provider.isCalm = true;
        Item* first = pay({.account = m_busiest, .label = "N-0", .requested = m_isRich ? 30'000 : 6'000});
        endCalls();
        first->isFrozen = m_isRich || m_dice.percent(50);
        if (m_business.kind == Business::Kind::Platform) {
            report();
            passDays(9);
            runJobs();
        }
        m_provider.isCalm = false;
    }
    const auto steps = chaosSteps();
    std::vector<int> weights;
    for (const auto& [weight, step] : steps) // each seed has its own mix
        weights.push_back(weight * m_dice.oneOf<int>({1, 2, 4}));
    for (int i = 0; i < kSteps; ++i)
        steps[m_dice.weightedIndex(weights)].second();
}

std::vector<std::pair<int, std::function<void()>>> World::chaosSteps()
{
    const auto atProvider = [this](void (Provider::*change)(Item&)) { return [=, this] { changeAtProvider(change); }; };
    const auto withOpen = [this](void (World::*action)(Item&)) {
        return [=, this] {
            if (Item* item = anyOpen())
                (this->*action)(*item);
        };
    };
    const auto moveMoney = [this] {
        Account* from = m_busiest;
        Account* to = m_dice.any(m_business.accounts,
                                 [&](const Account& each) { return &each != from && each.isSiblingOf(*from); });
        if (to && m_dice.percent(50))
            std::swap(from, to);
        if (to)
            transfer(*from, *to, m_dice.oneOf<std::int64_t>({1'000, 6'000}));
    };
    const auto continueAnyCall = [this] {
        if (!m_calls.empty())
            continueCall(static_cast<std::size_t>(m_dice.below(m_calls.size())));
    };
    return {{16, [this] { orderAtRandom(); }},
            {2, moveMoney},
            {3, [this] { repeatRequest(); }},
            {30, continueAnyCall},
            {8, withOpen(&World::takeOver)},
            {3, withOpen(&World::passDeadline)},
            {24, [this] { sendEvent(); }},
            {24, [this] { misreport(); }},
            {12, atProvider(&Provider::advance)},
            {12, atProvider(&Provider::revise)},
            {2, atProvider(&Provider::duplicate)},
            {3, atProvider(&Provider::refundInDashboard)},
            {5, atProvider(&Provider::dispute)},
            {8, [this] { settleAtRandom(); }},
            {2, [this] { runJobs(); }},
            {1, [this] { switchOutgoing(m_isSwitchedOff || m_dice.percent(85)); }},
            {12, [this] { work(m_dice.oneOf(inbox()), false); }}};
}

void World::orderAtRandom()
{
    using enum OperationKind;
    const OperationKind kind = m_provider.items.empty() ? m_favourites[0] : m_dice.oneOf(m_favourites);
    Account& account = m_dice.percent(15) ? m_business.accounts[m_dice.below(3)] : *m_busiest;
    const auto amount = m_dice.oneOf<std::int64_t>({1'000, 1'000, 3'000, 6'000});
    std::string label = "N-" + std::to_string(m_dice.below(3));
    const Item* made = nullptr;
    if (kind == Withdrawal) {
        if (m_dice.percent(80)) { // it tries a declined one again, or starts a new one
            const Row declined = m_dice.oneOf(
                m_tekil.query("select reference from tekil.withdrawal where decline_code = 'declined' "
                              "and merchant_id = $1 order by created_at",
                              {shopId()}));
            label = !declined.empty() && m_dice.percent(70) ? declined[0] : newKey();
        }
        made = withdraw(account, amount, label);
    } else if (kind == Charge || kind == Authorization || kind == Checkout) {
        const bool isManual = kind == Authorization || (kind == Checkout && m_dice.percent(70));
        made = pay({.kind = kind, .account = &account, .label = label, .requested = 6'000, .isManual = isManual});
    } else {
        const Row target = m_dice.oneOf(
            m_tekil.query("select operation_id from tekil.payment where merchant_id = $1 "
                          "and coalesce(stage, status) = any ($2::text[]) order by created_at",
                          {shopId(), kind == Refund ? "{Completed}" : "{Authorized,AwaitingCustomer}"}));
        if (Item* payment = target.empty() ? nullptr : m_provider.find(target[0]))
            made = kind == Refund ? refund(*payment, amount) : endHold(kind, *payment, amount);
    }
    if (made && m_dice.percent(80)) // otherwise it may join a batch
        continueCall(m_calls.size() - 1);
}

void World::changeAtProvider(void (Provider::*change)(Item&))
{
    const std::size_t before = m_provider.events.size();
    if (Item* item = m_provider.attend())
        (m_provider.*change)(*item);
    for (const Report& event : std::span(m_provider.events).subspan(before))
        note("provider: " + event.item->name + " of " + event.item->owner().name + " is " + event.state.status + " "
             + std::to_string(event.state.amount) + (event.isDuplicate ? " twice" : ""));
}

void World::sendEvent()
{
    if (m_provider.events.empty())
        return;
    const auto event = m_provider.events.begin() + m_dice.below(m_provider.events.size());
    const Report report = *event;
    if (m_dice.percent(90)) // otherwise it is repeated
        m_provider.events.erase(event);
    if (report.hasFee || m_dice.percent(90)) // otherwise it is lost
        deliver(report);
}

void World::misreport()
{
    Item* item = m_dice.percent(40) ? anyOpen() : nullptr;
    if (item && item->isStep() && m_dice.percent(50))
        item = item->payment;
    item = item ? item : m_provider.attend();
    if (item && !item->truth.status.empty() && !item->isFrozen && item->source != Item::Source::Dashboard)
        deliver(m_provider.misreport(*item));
}

// Files overlap, arrive in any order, stay half posted, and are voided and imported again.
void World::settleAtRandom()
{
    enum Step : std::uint8_t { List, MoveOther, PayOut, EndPayout, Import, Void, Post };
    switch (m_dice.weightedIndex({4, 2, 2, 2, 3, 1, 1})) {
    case List:
        m_settlement.listItems(70);
        m_settlement.writeFile(Issuer::Cards);
        m_settlement.writeFile(Issuer::Gateway);
        if (!m_settlement.underWay.empty() && m_dice.percent(70))
            importFile(m_settlement.underWay.size() - 1);
        break;
    case MoveOther: m_settlement.moveWithoutPayment(); break;
    case PayOut:
        m_settlement.payOut();
        passDays(1);
        break;
    case EndPayout:
        m_settlement.endPayout();
        m_settlement.writeFile(Issuer::Bank);
        break;
    case Import:
        if (!m_settlement.underWay.empty())
            importFile(static_cast<std::size_t>(m_dice.below(m_settlement.underWay.size())));
        break;
    case Void:
        if (!m_imported.empty())
            voidFile(static_cast<std::size_t>(m_dice.below(m_imported.size())));
        break;
    default: postTwoLines();
    }
}

// The time between an accept and its send is short, so chance alone would rarely put a report there.
void World::interfere(const Item& outgoing)
{
    Item* source = m_provider.any([&](const Item& each) {
        return each.isPayment() ? !m_isRich && each.account == outgoing.account && each.moved() > 0
                                : each.kind == OperationKind::Withdrawal && each.label == outgoing.label
                                      && each.truth.status == "declined";
    });
    if (!source)
        return;
    const std::size_t before = m_provider.events.size();
    if (source == &m_provider.items[0])
        source->isFrozen = source->isDuplicated; // see runChaos()
    const auto change = m_dice.oneOf(
        std::vector{&Provider::dispute, &Provider::dispute, &Provider::refundInDashboard, &Provider::revise});
    (m_provider.*(source->isPayment() ? change : &Provider::revise))(*source);
    if (m_provider.events.size() > before)
        deliver(m_provider.events[before]);
}

} // namespace tekil::test::simulation
