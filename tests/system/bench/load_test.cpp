// The load generator's open loop sends every request that is due and has a connection.
#include "app/bench/measurements/load.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <netinet/in.h>

#include <thread>

class LoadTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aGeneratorThatWakesLateUsesItsFreeConnections_data()
    {
        QTest::addColumn<std::size_t>("connections");
        QTest::addColumn<std::uint64_t>("sent");
        QTest::newRow("enough connections") << std::size_t{32} << std::uint64_t{20};
        QTest::newRow("too few") << std::size_t{5} << std::uint64_t{5};
    }

    void aGeneratorThatWakesLateUsesItsFreeConnections()
    {
        QFETCH(std::size_t, connections);
        QFETCH(std::uint64_t, sent);
        const tekil::test::Banks banks("");
        tekil::bench::LoadPlan plan{.to = {INADDR_LOOPBACK, banks.portOf(tekil::test::providerClass(0))},
                                    .connections = connections,
                                    .ratePerSecond = 200,
                                    .duration = std::chrono::milliseconds(100),
                                    .write = {}};
        plan.write = [&plan](std::uint64_t number, std::string& out) {
            if (number == 0) // a stall until after the end, as on a busy machine
                std::this_thread::sleep_for(plan.duration);
            out += "GET /ledger HTTP/1.1\r\nHost: bench\r\n\r\n";
        };

        const auto result = tekil::bench::runLoad(plan);

        QVERIFY(result);
        QCOMPARE(result->of(200), sent);
        QCOMPARE(result->unsent, 20 - sent);
    }
};

TEKIL_TEST(LoadTest)
#include "load_test.moc"
