// Workers gather batches under load, and delay nothing when traffic is light.
#include "core/payments/pipeline/pace.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace {

using namespace std::chrono_literals;
using tekil::jobs::Gathering;

class PaceTest : public QObject {
    Q_OBJECT

    tekil::operations::Pace m_pace;
    std::uint64_t m_taken = 0;
    std::chrono::nanoseconds m_now = 1h;

    // Two seconds of steady traffic.
    Gathering after(std::size_t inFlight, std::uint64_t batch, std::chrono::milliseconds every)
    {
        Gathering last;
        for (const auto end = m_now + 2s; m_now < end; m_now += every)
            last = m_pace.next(inFlight, m_taken += batch, m_now);
        return last;
    }

private Q_SLOTS:
    void aLoneClientNeverWaits()
    {
        QVERIFY(after(1, 1, 3ms).items <= 1);
        QVERIFY(after(512, 100, 20ms).items > 1);
        QVERIFY(after(1, 1, 3ms).items <= 1);
    }

    void operationsAtASlowProviderAreNotWaitedFor() { QVERIFY(after(50, 1, 20ms).items <= 1); }

    void loadTravelsInMoreThanOneGroup()
    {
        QCOMPARE(after(32, 12, 6ms).items, std::size_t{14});
        QCOMPARE(m_pace.next(2, m_taken, m_now - 6ms).items, std::size_t{14}); // responses are on their way
    }

    void theWaitIsBounded() { QCOMPARE(after(10'000, 500, 100ms).longest, 15ms); }
};

TEKIL_TEST(PaceTest)

} // namespace

#include "pace_test.moc"
