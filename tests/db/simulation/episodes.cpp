// The second part of a seed: one thing happens at a time, and Tekil hears of it at once. The model therefore knows
// every balance and limit exactly, and each episode ends with an audit.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

void World::runEpisodes()
{
    constexpr int kEpisodes = 16;
    const auto withPayment = [this](void (World::*probe)(Item&)) {
        return [=, this] { (this->*probe)(anyPlainPayment()); };
    };
    const std::vector<std::pair<int, std::function<void()>>> episodes{{3, [this] { sellSeveral(); }},
                                                                      {2, withPayment(&World::probeRefund)},
                                                                      {1, withPayment(&World::probeReversal)},
                                                                      {3, [this] { dispute(); }},
                                                                      {2, [this] { refundInDashboard(); }},
                                                                      {2, [this] { revise(); }},
                                                                      {2, [this] { overdraw(); }},
                                                                      {2, [this] { disputeBeforeApproval(); }},
                                                                      {1, [this] { returnWithdrawal(); }},
                                                                      {4, [this] { report(); }},
                                                                      {2, [this] { payOut(); }},
                                                                      {1, [this] { voidAndImportAgain(); }}};
    std::vector<int> weights;
    for (const auto& [weight, episode] : episodes)
        weights.push_back(weight);

    note("episodes");
    switchOutgoing(true);
    sellSeveral();
    audit();
    report();
    audit();
    for (int i = 0; i < kEpisodes; ++i) {
        episodes[m_dice.weightedIndex(weights)].second();
        audit();
        const ExpectedBooks expected = expectedBooks();
        Account* account = m_dice.any(m_business.accounts,
                                      [&](const Account& each) { return expected.funds(each) > 0; });
        if (account && m_dice.percent(m_business.isSettledOnly ? 60 : 25)) {
            probeWithdrawal(*account);
            audit();
        }
    }
}

// Every request is sent and answered, and every event that has news arrives.
void World::catchUp()
{
    endCalls();
    for (Item& item : m_provider.items)
        if (item.awaitsApproval)
            decide(item, "approve");
    for (int round = 0; Item* open = anyOpen(); ++round) {
        require(round < 10, open->name + " does not end");
        takeOver(*open);
        endCalls();
    }
    for (const Report& event : std::exchange(m_provider.events, {}))
        if (!event.item->isKnown() || event.hasFee || event.isDuplicate)
            deliver(event);
}

Item& World::sell(Account& account)
{
    Item* sale = pay(
        {.account = &account, .label = newKey(), .requested = m_dice.oneOf<std::int64_t>({4'000, 9'000, 12'000})});
    require(sale != nullptr, "a payment was refused");
    return *sale;
}

// One that Tekil must treat as paid, and that has money left.
Item& World::anyPlainPayment()
{
    Item* payment = m_provider.any([&](const Item& each) {
        return each.isPayment() && !each.isDoubted && !each.isFrozen && m_limits.leftOf(each) > 0;
    });
    if (payment)
        return *payment;
    Item& sale = sell(m_business.accounts[0]);
    catchUp();
    audit();
    return sale;
}

void World::sellSeveral()
{
    std::vector<Account*> accounts;
    for (int count = 2 + m_dice.below(2); count > 0; --count) {
        accounts.push_back(
            m_dice.any(m_business.accounts, [](const Account& each) { return each.role != Account::Role::Seller; }));
        sell(*accounts.back());
    }
    catchUp();
    for (Account* account : accounts)
        if (m_dice.percent(60))
            probeTransfer(*account);
}

void World::dispute()
{
    Item* dispute = m_provider.any(
        [](const Item& each) { return each.source == Item::Source::Dispute && !each.payment->isDoubted; });
    Item& payment = dispute && m_dice.percent(60) ? *dispute->payment : anyPlainPayment();
    if (!dispute || dispute->payment != &payment)
        m_provider.dispute(payment);
    else if (dispute->truth.status == "disputed" || dispute->truth.status == "dispute_inquiry")
        m_provider.advance(*dispute);
    else
        m_provider.revise(*dispute);
    catchUp();
    bookCases();
    audit();
    probeRefund(payment);
}

// The money must stay while its case waits for operators.
void World::refundInDashboard()
{
    Item& payment = anyPlainPayment();
    if (m_dice.percent(40))
        probeTransfer(*payment.account);
    const std::int64_t left = m_limits.leftOf(payment);
    m_provider.refundPartInDashboard(payment, m_dice.percent(30) ? left : (left + 1) / 2);
    catchUp();
    auditAccounts();
    probeRefund(payment);
    probeWithdrawal(
        *m_dice.any(m_business.accounts, [&](const Account& each) { return each.isSiblingOf(*payment.account); }),
        true);
    bookCases();
}

void World::revise()
{
    Item* item = m_provider.any([](const Item& each) {
        return each.source != Item::Source::Dispute && !each.owner().isDoubted && !each.isFrozen && each.moved() > 0;
    });
    if (!item)
        return;
    m_provider.revise(*item);
    catchUp();
    if (item->isPayment())
        probeRefund(*item);
    if (m_limits.netOf(item->owner()) >= 0 || !item->owner().isPayment()) // a case holds only what was left
        probeWithdrawal(*item->account, true);
    bookCases();
}

// A sale's money has left when the provider takes it back. Finance writes off the debt, and the money may return.
void World::overdraw()
{
    Account& account = m_business.accounts[m_dice.percent(50) ? 0 : 2];
    Item& payment = sell(account);
    catchUp();
    if (const std::int64_t funds = expectedBooks().funds(account); funds > 0)
        require(transfer(account, m_business.accounts[3], funds), "a permitted transfer failed");
    audit();
    if (m_dice.percent(60))
        m_provider.dispute(payment);
    else
        m_provider.refundPartInDashboard(payment, payment.moved());
    Item& cause = m_provider.items.back();
    catchUp();
    bookCases();
    audit();
    probeWithdrawal(m_business.accounts[3]);
    writeOffDebts();
    audit();
    if (cause.source == Item::Source::Dispute)
        m_provider.change(cause, "dispute_won");
    else
        m_provider.revise(cause);
    catchUp();
    bookCases();
}

// A withdrawal is checked again when it is approved.
void World::disputeBeforeApproval()
{
    const auto needsApproval = [this](const Account& each) {
        return m_limits.withdrawable(each).least > kApprovalThreshold;
    };
    Item& payment = anyPlainPayment();
    if (!payment.isListed()) { // only the loss of settled money lowers the limit
        report();
        audit();
    }
    Account* payer = m_dice.any(m_business.accounts, [&](const Account& each) {
        return each.isSiblingOf(*payment.account) && needsApproval(each);
    });
    if (!payer)
        return;
    Account& account = *payer;
    const std::int64_t amount = m_limits.withdrawable(account).least;
    const Item* withdrawal = withdraw(account, amount, newKey());
    endCalls();
    m_provider.dispute(payment);
    for (const Report& event : std::exchange(m_provider.events, {}))
        deliver(event);
    const Range limit = m_limits.withdrawable(account);
    for (auto& [each, writeOffs] : m_writeOffs)
        writeOffs.loseTrack();
    catchUp();
    const bool isPaid = withdrawal && withdrawal->moved() > 0;
    require(isPaid ? amount <= limit.most : amount > limit.least,
            "an approved withdrawal was "s + (isPaid ? "paid" : "stopped") + " at a limit of " + limit.text());
}

// A return credits the account without an operator.
void World::returnWithdrawal()
{
    Item* withdrawal = m_provider.any([](const Item& each) {
        return each.kind == OperationKind::Withdrawal && each.truth.status == "executed" && each.mayReturn
               && !each.isDoubted && !each.isFrozen;
    });
    if (!withdrawal)
        return;
    withdrawal->isDoubted = true;
    m_provider.change(*withdrawal, "returned");
    catchUp();
}

void World::report()
{
    if (m_dice.percent(60))
        m_settlement.moveWithoutPayment();
    m_settlement.listItems(100);
    m_settlement.writeFile(Issuer::Cards);
    if (m_dice.percent(30))
        m_settlement.writeFile(Issuer::Gateway);
    importFiles();
    if (m_dice.percent(40))
        passDays(m_dice.oneOf<int>({1, 2, 7}));
    runJobs();
    bookCases();
}

void World::payOut()
{
    m_settlement.payOut();
    passDays(1);
    if (m_dice.percent(70))
        m_settlement.endPayout();
    m_settlement.writeFile(Issuer::Cards);
    m_settlement.writeFile(Issuer::Bank);
    importFiles();
    runJobs();
    bookCases();
}

void World::voidAndImportAgain()
{
    if (m_imported.empty() || !voidFile(m_imported.size() - 1))
        return;
    for (auto& [account, writeOffs] : m_writeOffs)
        writeOffs.loseTrack();
    runJobs();
    if (std::ranges::none_of(m_settlement.underWay[0].lines,
                             [](const Line* line) { return line->item && line->item->owner().isDoubted; }))
        audit();
    importFiles();
    runJobs();
    bookCases();
}

} // namespace tekil::test::simulation
