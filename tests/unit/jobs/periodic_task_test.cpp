#include "core/jobs/periodic_task.h"
#include "tests/support/test_main.h"

#include <atomic>
#include <semaphore>

using namespace tekil;
using namespace std::chrono_literals;

class PeriodicTaskTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void stepRunsTheWorkOnceAndReturnsItsResult()
    {
        int runs = 0;
        jobs::PeriodicTask task({.name = "test", .period = 1h}, [&]() -> Result<void> {
            return ++runs == 1 ? Result<void>() : Error{ErrorCode::IoFailed, "disk full"};
        });
        QVERIFY(task.step().ok());
        task.start();
        QCOMPARE(task.step().error().detail, std::string("disk full"));
        task.stop();
        QCOMPARE(runs, 2);
    }

    void aFailureDoesNotEndTheTask()
    {
        std::atomic<int> runs = 0;
        jobs::PeriodicTask task({.name = "test", .period = 1ms}, [&]() -> Result<void> {
            ++runs;
            return Error{ErrorCode::IoFailed, "disk full"};
        });
        task.start();
        QTRY_VERIFY(runs >= 3);
    }

    void aTaskThatIsAlwaysDueSharesItsThread()
    {
        const auto scheduler = std::make_shared<jobs::Scheduler>("test", 1, 0);
        std::atomic<std::thread::id> first, second;
        jobs::PeriodicTask busy({.name = "busy", .startsAtOnce = true, .scheduler = scheduler}, [&] {
            first = std::this_thread::get_id();
            busy.wake();
            return Result<void>();
        });
        jobs::PeriodicTask other({.name = "other", .period = 1ms, .scheduler = scheduler}, [&] {
            second = std::this_thread::get_id();
            return Result<void>();
        });
        busy.start();
        other.start();
        QTRY_VERIFY(second.load() != std::thread::id());
        QVERIFY(first.load() == second.load());
    }

    void stopInterruptsABlockedStep()
    {
        std::counting_semaphore<> interrupts(0);
        std::atomic<bool> entered = false, interrupted = false;
        jobs::PeriodicTask task({.name = "test", .period = 1ms, .interrupt = [&] { interrupts.release(); }}, [&] {
            entered = true;
            interrupted = interrupts.try_acquire_for(20s);
            return Result<void>();
        });
        task.start();
        QTRY_VERIFY(entered);
        task.stop();
        QVERIFY(interrupted);
    }
};

TEKIL_TEST(PeriodicTaskTest)

#include "periodic_task_test.moc"
