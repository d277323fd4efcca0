#include "tests/db/simulation/settlement.h"
#include "tests/db/simulation/world.h"
#include "tests/support/test_main.h"

#include <QTest>
#include <spdlog/spdlog.h>

namespace {

using namespace tekil::test;
using namespace tekil::test::simulation;

// "" if the seed passes.
template <class AnyWorld = World>
std::string failureOf(Installation& tekil, int seed, std::string* steps = nullptr)
{
    AnyWorld world(tekil, static_cast<std::uint64_t>(seed));
    std::string failure;
    try {
        world.run();
    } catch (const Violation& violation) {
        failure = violation.what();
    }
    if (steps)
        *steps = world.steps();
    return failure;
}

// Cells whose report cannot be recognized in their state: no reference, hold or chargeback is known yet to compare it
// with.
constexpr const char* kUnreachable
    = "(state = 'Processing' or kind = 'staged' and state in ('Unknown', 'Pending')) and report = 'other_reference' "
      "or state in ('Processing', 'Unknown', 'Pending', 'AwaitingCustomer', 'Failed') "
      "and report in ('extended', 'other_hold') "
      "or state in ('None', 'Inquiry', 'InquiryClosed') and report = 'reopened'";

QSet<QString> cellsOf(const TestDatabase& database, const std::string& rows)
{
    const QStringList cells
        = QString::fromStdString(
              database.sql("select string_agg(distinct concat_ws('/', kind, state, report), ' ') from " + rows))
              .split(u' ', Qt::SkipEmptyParts);
    return {cells.begin(), cells.end()};
}

struct SeedResults {
    int seeds = 0, failures = 0;
    QSet<QString> reached = {};
};

// Those of TEKIL_SEEDS, or else these.
template <class AnyWorld>
SeedResults runSeeds(const QString& seeds)
{
    constexpr int kSeedsPerDatabase = 25;
    const QStringList range = qEnvironmentVariable("TEKIL_SEEDS", seeds).split(u'-');
    const int first = range.first().toInt(), last = range.last().toInt();
    if (first < 1 || last < first)
        qFatal("TEKIL_SEEDS is a seed, or a range such as 1-1000");
    std::unique_ptr<Installation> tekil;
    SeedResults outcome{.seeds = last - first + 1};
    for (int seed = first; seed <= last; ++seed) {
        if (!tekil)
            tekil = std::make_unique<Installation>();
        std::string steps;
        std::string failure = failureOf<AnyWorld>(*tekil, seed, &steps);
        const bool isLast = seed % kSeedsPerDatabase == 0 || seed == last;
        if (failure.empty() && isLast) // it takes as long as a seed
            failure = tekil->books.sql("select 'verify, for this or an earlier seed: ' || subject || ' ' || "
                                       "problem from tekil.verify() where subject is not null");
        if (!failure.empty()) {
            std::printf("steps of seed %d:\n%sseed %d fails: %s\n", seed, steps.c_str(), seed, failure.c_str());
            std::fflush(stdout);
            ++outcome.failures;
        }
        if (!failure.empty() || isLast) {
            outcome.reached += cellsOf(tekil->books.database, "tekil.judged_report");
            tekil.reset();
        }
    }
    return outcome;
}

class SimulationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (qEnvironmentVariableIntValue("TEKIL_SEEDS") == 0) // a single seed keeps the engine's warnings
            spdlog::set_level(spdlog::level::err);
    }

    void everySeedEndsAsTheProviderDid()
    {
        const auto [seeds, failures, reached] = runSeeds<World>(u"1-30"_s);
        const TestDatabase rules;
        const QSet<QString> reachable = cellsOf(rules, "tekil.report_rule where not ("s + kUnreachable + ")");
        const QString missed = (reachable - reached).values().join(u' ');
        std::printf("%lld of %lld cells reached; missed: %s\n", reached.size(), reachable.size(), qPrintable(missed));
        QCOMPARE(failures, 0);
        QCOMPARE((reached - reachable).values().join(u' '), QString());
        QVERIFY(seeds < 1'000 || missed.isEmpty());
    }

    void everySeedEndsAsTheBankDid() { QCOMPARE(runSeeds<Settlement>(u"1-10"_s).failures, 0); }

    void aSeedRepeats()
    {
        Installation tekil;
        for (int seed = 1; seed <= 3; ++seed) {
            std::string first, second;
            failureOf(tekil, seed, &first);
            failureOf(tekil, seed, &second);
            QCOMPARE(second, first);
        }
    }

// The search starts at a seed that is known to find the fault.
    void aFaultIsFoundWhenItIsPutBack_data()
    {
        QTest::addColumn<QStringList>("change"); // a routine, a part of its text, and the replacement
        QTest::addColumn<int>("firstSeed");
        QTest::addColumn<QString>("finding");
        QTest::newRow("an account that owes is paid")
            << QStringList{u"send_obstacle"_s, u"s.account_id = w.account_id"_s,
                           u"s.account_id = w.account_id and s.reason <> 'account_owes'"_s}
            << 18 << u"known to be gone"_s;
        QTest::newRow("a paid reference is free")
            << QStringList{u"uses_reference"_s, u"return "_s, u"return w.status <> 'Failed'; return "_s} << 25
            << u"reference was paid twice"_s;
        QTest::newRow("a dashboard refund holds nothing")
            << QStringList{u"holds_money"_s, u"unexpected_refund"_s, u"nothing"_s} << 226 << u"known to be gone"_s;
        QTest::newRow("a booked decline corrects nothing")
            << QStringList{u"correct_payment"_s, u"paid.operation_id is null"_s,
                           u"paid.operation_id is null or moved = 0"_s}
            << 1 << u"webhooks say"_s;
    }
    void aFaultIsFoundWhenItIsPutBack()
    {
        QFETCH(QStringList, change);
        QFETCH(int, firstSeed);
        QFETCH(QString, finding);
        Installation tekil;
        QString routine = QString::fromStdString(
            tekil.books.sql("select pg_get_functiondef('tekil." + change[0].toStdString() + "'::regproc)"));
        QVERIFY(routine.contains(change[1]));
        tekil.books.sql(routine.replace(change[1], change[2]).toStdString());
        std::string failure;
        int seed = firstSeed - 1;
        while (failure.empty() && seed < 1'000)
            failure = failureOf(tekil, ++seed);
        std::printf("found by seed %d: %s\n", seed, failure.c_str());
        QVERIFY(QString::fromStdString(failure).contains(finding));
    }
};

TEKIL_TEST(SimulationTest)

} // namespace

#include "simulation_test.moc"
