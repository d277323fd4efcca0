// An import works a fifth of the time, however long it waits for a CPU.
#include "core/jobs/backend_priority.h"
#include "core/reconciliation/import/import_pace.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <unistd.h>

#include <filesystem>
#include <thread>
#include <vector>

class ImportPaceTest : public QObject {
    Q_OBJECT

    static qint64 pauseMs(int elapsedMs, int queuedMs)
    {
        using std::chrono::milliseconds;
        return tekil::reconciliation::pauseAfterStep(milliseconds(elapsedMs), milliseconds(queuedMs)) / milliseconds(1);
    }

private Q_SLOTS:
    void waitingForACpuDoesNotLengthenTheCycle()
    {
        for (const int queued : {0, 50, 200, 400})
            QCOMPARE(100 + queued + pauseMs(100 + queued, queued), 500);
    }

    void aPauseIsBetweenZeroAndHalfASecond()
    {
        QCOMPARE(pauseMs(1'000, 900), 0);
        QCOMPARE(pauseMs(100, 150), 0);
        QCOMPARE(pauseMs(60'000, 0), 500);
    }

    void aThreadThatHasEndedCountsAsNeverQueued() { QCOMPARE(tekil::jobs::timeQueuedForCpu(2'147'483'647).count(), 0); }

    void aThreadWaitsWhenOthersFillTheCpus()
    {
        if (!std::filesystem::exists("/proc/self/schedstat"))
            QSKIP("the kernel has no scheduler statistics");
        const auto before = tekil::jobs::timeQueuedForCpu(gettid());
        std::vector<std::jthread> others;
        for (unsigned i = 0; i < 2 * std::thread::hardware_concurrency(); ++i)
            others.emplace_back([](const std::stop_token& stop) {
                while (!stop.stop_requested()) {}
            });
        QTRY_VERIFY(tekil::jobs::timeQueuedForCpu(gettid()) > before);
    }
};

TEKIL_TEST(ImportPaceTest)
#include "import_pace_test.moc"
