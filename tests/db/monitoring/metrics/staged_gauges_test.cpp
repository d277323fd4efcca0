// The Prometheus series of authorizations and checkouts.
#include "tests/db/monitoring/metrics/two_engines.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

using namespace tekil::test;
using namespace std::string_literals;

class StagedGaugesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void openPagesAndHoldsHaveTheirOwnGaugesAndOneAlarm()
    {
        TwoEngines engines;
        const StagedSeed seed(engines.books.database);
        seed.checkout("c1");
        seed.checkout("c2");
        seed.expireSoon(seed.hold("h"));
        engines.tick(6);
        QCOMPARE(engines.exported("tekil_open_checkouts"), "2"s);
        QCOMPARE(engines.exported("tekil_open_authorizations"), "1"s);
        QCOMPARE(engines.exported("tekil_unknown_payments"), "0"s);
        QCOMPARE(engines.exported("tekil_alarm_firing{alarm=\"authorization_expiring\"}"), "1"s);
    }
};

TEKIL_TEST(StagedGaugesTest)
#include "staged_gauges_test.moc"
