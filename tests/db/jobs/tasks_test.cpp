#include "core/jobs/chore_task.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <spdlog/sinks/ringbuffer_sink.h>
#include <spdlog/spdlog.h>

#include <QScopeGuard>

#include <future>

using namespace tekil;
using namespace tekil::jobs;
using namespace std::chrono_literals;

namespace {

DatabaseWork running(const std::string& sql)
{
    return [sql](db::Connection& connection) -> Result<NextRun> {
        const auto rows = connection.exec(sql);
        return rows ? Result<NextRun>(NextRun()) : rows.error();
    };
}

} // namespace

class TasksTest : public QObject {
    Q_OBJECT

    test::TestDatabase m_database;

private Q_SLOTS:
    void aTaskReconnectsAfterItsConnectionIsLost()
    {
        DatabaseTask task({.name = "lost", .dsn = m_database.dsn()}, running("select 1"));
        QVERIFY(task.step().ok());
        m_database.sql(
            "select pg_terminate_backend(pid, 20000) from pg_stat_activity where application_name = 'tekil lost'");
        QVERIFY(!task.step().ok());
        QVERIFY(task.step().ok());
    }

    void tasksTakeTurnsOnASharedConnectionAndStopWhileTheyWait()
    {
        ConnectionPool pool(m_database.dsn(), batchSettings("shared"), 1);
        std::promise<void> entered, release;
        std::atomic<int> holderPid = 0, waiterPid = 0;
        DatabaseTask holder({.name = "holder", .period = 1h, .shared = &pool}, [&](db::Connection& connection) {
            holderPid = connection.announcedPid();
            entered.set_value();
            release.get_future().wait();
            return NextRun();
        });
        const DatabaseWork notePid = [&](db::Connection& connection) {
            waiterPid = connection.announcedPid();
            return NextRun();
        };
        DatabaseTask waiter({.name = "waiter", .shared = &pool}, notePid);
        DatabaseTask stopped({.name = "stopped", .shared = &pool}, notePid);
        holder.start();
        entered.get_future().wait();
        waiter.start();
        stopped.hold();
        const auto refused = stopped.step();
        const int pidMeanwhile = waiterPid;
        release.set_value();
        QCOMPARE(refused.error().code, ErrorCode::Draining);
        QCOMPARE(pidMeanwhile, 0);
        QTRY_COMPARE(waiterPid.load(), holderPid.load());
    }

    void aTaskWithMoreWorkRunsAgainBeforeItsPeriod()
    {
        std::atomic<int> runs = 0;
        DatabaseTask task({.name = "more", .period = 1h, .dsn = m_database.dsn()},
                          [&](db::Connection&) { return ++runs < 3 ? NextRun(1ms) : NextRun(); });
        task.start();
        QTRY_COMPARE(runs, 3);
        task.wake();
        QTRY_COMPARE(runs, 4);
    }

    void holdingCancelsALongStatement()
    {
        DatabaseTask task({.name = "long",
                           .dsn = m_database.dsn(),
                           .settings = batchSettings("long", 10min),
                           .cancelsAtShutdown = true},
                          running("select pg_sleep(600)"));
        const std::string sleepers = "select count(*) from pg_stat_activity where wait_event = 'PgSleep'";
        task.start();
        QTRY_COMPARE(m_database.sql(sleepers), "1");
        task.hold();
        QTRY_COMPARE(m_database.sql(sleepers), "0");
    }

    void aRepeatedChoreFailureIsLoggedOnceUntilItRecovers()
    {
        const auto log = std::make_shared<spdlog::sinks::ringbuffer_sink_mt>(100);
        spdlog::default_logger()->sinks().push_back(log);
        const auto detach = qScopeGuard([] { spdlog::default_logger()->sinks().pop_back(); });
        std::atomic<int> runs = 0;
        ChoreLane lane({.name = "shared", .dsn = m_database.dsn()});
        ChoreTask task("poll", 5ms, lane, [&](db::Connection&) -> Result<NextRun> {
            if (++runs == 5)
                return NextRun();
            return Error{ErrorCode::NotFound, "no such row"};
        });
        const auto stop = qScopeGuard([&] { lane.stop(); });
        task.start();
        QTRY_VERIFY(runs > 10);
        const auto isFailure = [](const std::string& line) { return line.find("no such row") != std::string::npos; };
        QCOMPARE(std::ranges::count_if(log->last_formatted(), isFailure), 2);
    }

    void aBusyLaneGetsOneRunAndAHeldTaskNone()
    {
        int runs = 0;
        ChoreLane lane({.name = "shared", .dsn = m_database.dsn()});
        ChoreTask task("poll", 1h, lane, [&](db::Connection&) {
            ++runs;
            return NextRun();
        });
        // Runs on the lane, so whatever `work` queues waits behind it.
        const auto onLane = [&](const std::function<void()>& work) {
            const auto done = std::make_shared<std::packaged_task<void()>>(work);
            const std::future<void> ended = done->get_future();
            QVERIFY(lane.push({[done](db::Connection&) {
                (*done)();
                return Result<void>();
            }}));
            ended.wait();
        };
        for (const auto& [holds, expected] : {std::pair(false, 1), {false, 2}, {true, 2}}) {
            onLane([&, holds = holds] {
                TEKIL_CHECK(task.step().ok() && task.step().ok());
                if (holds)
                    task.hold();
            });
            onLane([] {});
            QCOMPARE(runs, expected);
        }
    }
};

TEKIL_TEST(TasksTest)
#include "tasks_test.moc"
