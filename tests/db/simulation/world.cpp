#include "tests/db/simulation/world.h"

#include <numeric>

namespace tekil::test::simulation {

World::World(Installation& tekil, std::uint64_t seed)
    : m_tekil(tekil), m_books(tekil.books), m_dice(seed), m_isRich(seed % 2 == 1)
{
    using enum OperationKind;
    m_providerId = std::to_string(must(providers::addProvider(m_books.owner, {.name = m_provider.name,
                                                                              .url = "http://127.0.0.1:1",
                                                                              .canIdempotent = m_isIdempotent,
                                                                              .canInquiry = m_dice.percent(70)})));
    m_books.merchant = must(payments::addMerchant(m_books.owner, {.name = m_provider.name,
                                                                  .defaultAccountId = {},
                                                                  .provider = m_provider.name,
                                                                  .limit = {},
                                                                  .ratePerSecond = {}}))
                           .id;
    m_merchant = std::to_string(m_books.merchant);
    rows(
        "update tekil.provider set features = '{authorize,checkout,withdraw}', send_deadline = '1 hour', not_found_final = can_inquiry and "s
        + (m_dice.percent(50) ? "true" : "false") + " where provider_id = " + m_providerId);
    rows("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true, approve_above = 50, "
         "daily_limit = 100000 where merchant_id = "
         + m_merchant);
    for (int i = 0; i < 2; ++i) {
        m_accounts.push_back(std::to_string(openCustomerAccount(m_books.owner, "TRY")));
        rows("insert into tekil.merchant_account (merchant_id, account_id) values (" + m_merchant + ", "
             + m_accounts.back() + ")");
    }
    // A seed with few kinds reaches deeper states than one with all of them.
    m_favourites = m_dice.oneOf<std::vector<OperationKind>>(
        {{Charge, Withdrawal, Withdrawal, Withdrawal},
         {Charge, Refund, Refund, Refund},
         {Authorization, Checkout, Capture, Capture, Cancellation},
         {Checkout, Capture, Capture, Cancellation},
         {Authorization, Capture, Capture, Cancellation},
         {Charge, Withdrawal, Withdrawal, Withdrawal, Withdrawal, Withdrawal, Withdrawal},
         {Charge, Authorization, Checkout, Capture, Cancellation, Refund, Withdrawal}});
}

void World::require(bool holds, const std::string& otherwise)
{
    if (!holds)
        throw Violation(otherwise);
}

std::vector<World::Row> World::rowsOf(const Result<db::Rows>& result)
{
    if (!result)
        throw Violation(result.error().detail);
    std::vector<Row> all(static_cast<std::size_t>(result->count()));
    for (int row = 0; row < result->count(); ++row)
        for (int column = 0; column < result->columns(); ++column)
            all[row].emplace_back(result->optionalText(row, column).value_or(""));
    return all;
}

std::string World::value(const std::string& query)
{
    const auto found = rows(query);
    return found.empty() ? "" : found[0][0];
}

void World::step()
{
    const auto atProvider = [this](void (Provider::*change)(Item&)) {
        return [=, this] {
            const std::size_t before = m_provider.events.size();
            if (Item* item = m_provider.attend())
                (m_provider.*change)(*item);
            for (const Report& event : std::span(m_provider.events).subspan(before))
                note("provider: " + event.item->name + " of " + event.item->owner().name + " is " + event.state.status
                     + " " + std::to_string(event.state.amount) + (event.isDuplicate ? " twice" : ""));
        };
    };
    const auto withOpen = [this](void (World::*action)(Item&)) {
        return [=, this] {
            if (Item* item = anyOpen())
                (this->*action)(*item);
        };
    };
    const auto sendEvent = [this] {
        if (m_provider.events.empty())
            return;
        const auto event = m_provider.events.begin() + m_dice.below(m_provider.events.size());
        const Report report = *event;
        if (m_dice.percent(90)) // otherwise it is repeated
            m_provider.events.erase(event);
        if (m_dice.percent(90)) // otherwise it is lost
            deliver(report);
    };
    const auto misreport = [this] {
        Item* item = m_dice.percent(40) ? anyOpen() : nullptr;
        if (item && item->isStep() && m_dice.percent(50))
            item = item->payment;
        item = item ? item : m_provider.attend();
        if (item && !item->truth.status.empty() && !item->isFrozen && item->source != Item::Source::Dashboard)
            deliver(m_provider.misreport(*item));
    };
    const auto flipSwitches = [this] {
        m_isSwitchedOff = !m_isSwitchedOff && m_dice.percent(15);
        note(m_isSwitchedOff ? "refunds and withdrawals are off" : "refunds and withdrawals are on");
        rows("update tekil.merchant set (refunds_allowed, withdrawals_allowed) = "s
             + (m_isSwitchedOff ? "(false, false)" : "(true, true)") + " where merchant_id = " + m_merchant);
    };
    const std::vector<std::pair<int, std::function<void()>>> choices{
        {16, [this] { order(); }},
        {2, [this] { transfer(); }},
        {3, [this] { repeatRequest(); }},
        {30,
         [this] {
             if (!m_calls.empty())
                 continueCall(static_cast<std::size_t>(m_dice.below(m_calls.size())));
         }},
        {8, withOpen(&World::takeOver)},
        {3, withOpen(&World::passDeadline)},
        {24, sendEvent},
        {24, misreport},
        {12, atProvider(&Provider::advance)},
        {12, atProvider(&Provider::revise)},
        {2, atProvider(&Provider::duplicate)},
        {3, atProvider(&Provider::refundInDashboard)},
        {5, atProvider(&Provider::dispute)},
        {1, [this] { importFile(); }},
        {2, [this] { runJobs(); }},
        {1, flipSwitches},
        {12, [this] { work(m_dice.oneOf(inbox()), false); }}};
    while (m_weights.size() < choices.size()) // each seed has its own mix
        m_weights.push_back(choices[m_weights.size()].first * m_dice.oneOf<int>({1, 2, 4}));
    int drawn = m_dice.below(std::accumulate(m_weights.begin(), m_weights.end(), std::size_t{0}));
    std::size_t chosen = 0;
    while ((drawn -= m_weights[chosen]) >= 0)
        ++chosen;
    choices[chosen].second();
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
        source->isFrozen = source->isDuplicated; // see run()
    const auto change = m_dice.oneOf(
        std::vector{&Provider::dispute, &Provider::dispute, &Provider::refundInDashboard, &Provider::revise});
    (m_provider.*(source->isPayment() ? change : &Provider::revise))(*source);
    if (m_provider.events.size() > before)
        deliver(m_provider.events[before]);
}

// The provider sends a state again only if it was not the last that Tekil got, so a report that Tekil drops stays
// dropped.
void World::calmDown()
{
    constexpr int kMostRounds = 40;
    note("faults stop");
    m_provider.isCalm = true;
    bool isStuck = false;
    for (int round = 0; round < kMostRounds; ++round) {
        const std::size_t before = m_steps.size();
        while (!m_calls.empty())
            continueCall(0);
        for (Item& item : m_provider.items)
            m_provider.advance(item);
        if (m_provider.events.empty())
            m_provider.resendUnknown();
        for (const Report& report : std::exchange(m_provider.events, {}))
            deliver(report);
        if (m_steps.size() > before)
            continue;
        runJobs();
        if (Item* item = anyOpen()) {
            passDeadline(*item);
            takeOver(*item);
            while (!m_calls.empty())
                continueCall(0);
        }
        const auto waiting = inbox();
        if (waiting.empty() && m_steps.size() == before)
            return;
        for (const Row& entry : waiting)
            if (!isStuck || m_steps.size() == before)
                work(entry, isStuck);
        isStuck = m_steps.size() == before;
        round -= isStuck || m_steps.size() > 30'000 ? 0 : 1;
    }
    const auto left = inbox();
    throw Violation("no way out: " + (left.empty() ? "an open operation" : left[0][0] + " " + left[0][2]));
}

void World::run()
{
    constexpr int kSteps = 160;
    if (m_favourites[0] == OperationKind::Charge) { // refunds and withdrawals need money
        m_provider.isCalm = true;
        order();
        while (!m_calls.empty())
            continueCall(0);
        m_provider.isCalm = false;
        m_provider.items[0].isFrozen = m_dice.percent(50) || m_isRich;
    }
    for (int i = 0; i < kSteps; ++i)
        step();
    calmDown();
    checkLedger();
    checkWebhooks();
    checkInvoices();
}

} // namespace tekil::test::simulation
