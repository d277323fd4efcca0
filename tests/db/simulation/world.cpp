// The course of a seed.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

World::World(Installation& tekil, std::uint64_t seed)
    : m_tekil(tekil), m_books(tekil.books), m_dice(seed), m_business(seed, m_dice), m_isRich(seed % 2 == 1)
{
}

void World::run()
{
    setUp();
    runChaos();
    calmDown();
    audit();
    checkInvoices();
    runEpisodes();
    windUp();
    auditClearing();
    auditOpenItems();
    auditDailyReports();
    checkWebhooks();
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
        endCalls();
        for (Item& item : m_provider.items)
            m_provider.advance(item);
        if (m_provider.events.empty())
            m_provider.resendUnknown();
        for (const Report& report : std::exchange(m_provider.events, {}))
            deliver(report);
        m_settlement.listRestOfRepeatedDisputes();
        importFiles();
        if (m_steps.size() > before)
            continue;

        runJobs();
        if (Item* item = anyOpen()) {
            passDeadline(*item);
            takeOver(*item);
            endCalls();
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

// Everything is listed, paid out and imported. After two weeks without sales, finance writes off the debts.
void World::windUp()
{
    note("the business winds up");
    m_settlement.listItems(100);
    passDays(9);
    while (m_settlement.hasMoneyToPayOut()) {
        m_settlement.payOut();
        ++m_settlement.today;
        m_settlement.endPayout();
    }
    for (const Issuer issuer : {Issuer::Cards, Issuer::Gateway, Issuer::Bank})
        m_settlement.writeFile(issuer);
    for (auto& [account, writeOffs] : m_writeOffs)
        writeOffs.loseTrack();
    importFiles();
    runJobs();
    bookCases();
    for (const int days : {1, 15}) { // Tekil first notices that wallets no longer cover a debt
        passDays(days);
        runJobs();
    }
    audit();
    writeOffDebts();
    audit();
}

} // namespace tekil::test::simulation
