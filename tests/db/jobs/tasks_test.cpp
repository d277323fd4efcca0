#include "core/jobs/chore_task.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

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

    test::TestDatabase m_database{test::TestDatabase::Content::Empty};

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
