#include "tests/db/simulation/faults.h"
#include "tests/db/simulation/world.h"
#include "tests/support/test_main.h"

#include <QRegularExpression>
#include <QTest>
#include <spdlog/spdlog.h>

namespace {

using namespace tekil::test;
using namespace tekil::test::simulation;

constexpr int kSeedsInCi = 20;
constexpr int kSeedsPerDatabase = 25;
constexpr int kMostMissedFaults = 2;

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

struct SeedResult {
    std::string steps;
    std::string failure; // empty if the seed passes
};

// The checks of the whole database take as long as a seed, so only its last seed runs them.
SeedResult runSeed(Installation& tekil, int seed, bool isLast)
{
    World world(tekil, static_cast<std::uint64_t>(seed));
    try {
        world.run();
    } catch (const Violation& violation) {
        return {world.steps(), violation.what()};
    }
    const std::string problem = isLast ? tekil.problem() : "";
    return {world.steps(), problem.empty() ? "" : "after this or an earlier seed, " + problem};
}

bool isCaught(const PlantedFault& fault)
{
    Installation tekil;
    tekil.replaceInRoutine(fault.routine, fault.part, fault.replacement);
    for (int seed = 1; seed <= kSeedsInCi; ++seed) {
        const std::string failure = runSeed(tekil, seed, seed == kSeedsInCi).failure;
        if (!failure.empty()) {
            std::printf("caught \"%s\" with seed %d: %s\n", fault.name, seed, failure.c_str());
            return true;
        }
    }
    std::printf("missed \"%s\"\n", fault.name);
    return false;
}

class SimulationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        std::setvbuf(stdout, nullptr, _IOLBF, 0);
        if (qEnvironmentVariableIntValue("TEKIL_SEEDS") == 0) // a single seed keeps the engine's warnings
            spdlog::set_level(spdlog::level::err);
    }

    void everySeedEndsAsTheModelDoes()
    {
        const QStringList range = qEnvironmentVariable("TEKIL_SEEDS", u"1-%1"_s.arg(kSeedsInCi)).split(u'-');
        const int first = range.first().toInt(), last = range.last().toInt();
        QVERIFY2(first >= 1 && last >= first, "TEKIL_SEEDS is a seed, or a range such as 1-1000");
        std::unique_ptr<Installation> tekil;
        QSet<QString> reached;
        int failures = 0;
        for (int seed = first; seed <= last; ++seed) {
            if (!tekil)
                tekil = std::make_unique<Installation>();
            const bool isLast = seed % kSeedsPerDatabase == 0 || seed == last;
            const auto [steps, failure] = runSeed(*tekil, seed, isLast);
            if (!failure.empty()) {
                std::printf("steps of seed %d:\n%sseed %d fails: %s\n", seed, steps.c_str(), seed, failure.c_str());
                ++failures;
            }
            if (!failure.empty() || isLast) {
                reached += cellsOf(tekil->books.database, "tekil.judged_report");
                tekil.reset();
            }
        }
        const TestDatabase rules;
        const QSet<QString> reachable = cellsOf(rules, "tekil.report_rule where not ("s + kUnreachable + ")");
        const QString missed = (reachable - reached).values().join(u' ');
        std::printf("%lld of %lld cells reached; missed: %s\n", reached.size(), reachable.size(), qPrintable(missed));
        QCOMPARE(failures, 0);
        QCOMPARE((reached - reachable).values().join(u' '), QString());
        QVERIFY(last - first + 1 < 1'000 || missed.isEmpty());
    }

    // The second run finds the first one's rows in the database.
    void aSeedRepeats()
    {
        Installation tekil;
        const std::string first = runSeed(tekil, 1, false).steps;
        QCOMPARE(runSeed(tekil, 1, false).steps, first);
    }

    void everyFaultFitsItsRoutine()
    {
        QVERIFY(plantedFaults().size() >= 20);
        Installation tekil;
        for (const PlantedFault& fault : plantedFaults()) {
            try {
                tekil.query("begin");
                tekil.replaceInRoutine(fault.routine, fault.part, fault.replacement);
                tekil.query("rollback");
            } catch (const Violation& violation) {
                QFAIL(qPrintable(u"%1: %2"_s.arg(QString::fromUtf8(fault.name), QString::fromUtf8(violation.what()))));
            }
        }
    }

    void theSeedsCatchPlantedFaults()
    {
        if (qEnvironmentVariableIsEmpty("TEKIL_PLANT"))
            QSKIP("TEKIL_PLANT chooses the faults; .ci/run simulation plants all of them");
        const QRegularExpression chosen(qEnvironmentVariable("TEKIL_PLANT"));
        int caught = 0, missed = 0;
        for (const PlantedFault& fault : plantedFaults())
            if (chosen.match(QString::fromUtf8(fault.name)).hasMatch())
                ++(isCaught(fault) ? caught : missed);
        std::printf("%d faults caught, %d missed\n", caught, missed);
        QVERIFY(caught > 0);
        QVERIFY(missed <= kMostMissedFaults);
    }
};

TEKIL_TEST(SimulationTest)

} // namespace

#include "simulation_test.moc"
