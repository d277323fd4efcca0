// Which server a session reads from, with a real streaming standby.
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/toolkit/db/task.h"

#include <QSignalSpy>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

using Kind = StandbyState::Kind;

const QString kServer = u"select case when pg_is_in_recovery() then 'standby' else 'primary' end"_s;
// On the standby, it holds its lock until replay cancels it.
const QString kSlowOnStandby = kServer + u" from probe, pg_sleep(case when pg_is_in_recovery() then 600 else 0 end)"_s;

} // namespace

class StandbyTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WholeConsole> m_console;
    std::unique_ptr<ServerCopy> m_standby;
    std::unique_ptr<MainWindow> m_window;

    Session& session() const { return *m_window->session(); }
    void signIn(const std::string& standby)
    {
        const SignInPlace place{.conninfo = conninfoOf(m_console->database()),
                                .name = u"pay-core@db1"_s,
                                .demoLogins = {},
                                .standby = QString::fromStdString(standby)};
        m_window = std::make_unique<MainWindow>(place, u"support1"_s, nullptr, allPages());
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        m_window->show();
        typeInto(m_window->signInPage()->passwordField(), u"right"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_window->session(), kWait);
    }
    void signInWithStandby()
    {
        signIn("host=" + m_standby->host());
        QTRY_COMPARE_WITH_TIMEOUT(read(), u"standby"_s, kWait);
    }
    std::shared_ptr<QString> startRead(const QString& text, Lane lane = Lane::Read)
    {
        auto got = std::make_shared<QString>();
        const QVector<Query> queries{{u"patience"_s, u"select set_config('statement_timeout', '0', true)"_s, {}},
                                     {u"test"_s, text, {}}};
        session().ask(lane, queries, this, [got](const Answer& answer) {
            *got = answer.failed() ? QString::fromStdString(answer.error->detail) : answer.rows.back().front().text(0);
        });
        return got;
    }
    std::shared_ptr<QString> startTask(const QString& text)
    {
        auto got = std::make_shared<QString>(), found = std::make_shared<QString>();
        auto* task = new Task(session(), [text, found](TaskContext& context) -> Result<void> {
            const Result<Rows> rows = context.connection().run({u"test"_s, text, {}});
            *found = rows ? rows->front().text(0) : QString();
            return rows ? Result<void>() : rows.error();
        });
        task->setParent(m_window.get());
        connect(task, &Task::finished, this, [got, found](const Result<void>& result) {
            *got = result ? *found : QString::fromStdString(result.error().detail);
        });
        return got;
    }
    static QString resultOf(const std::shared_ptr<QString>& got)
    {
        return QTest::qWaitFor([&] { return !got->isEmpty(); }, kWait) ? *got : u"no result"_s;
    }
    QString read(const QString& text = kServer, Lane lane = Lane::Read) { return resultOf(startRead(text, lane)); }
    bool sleepsOnStandby(int statements) const
    {
        return m_standby->sql("select count(*) from pg_stat_activity where wait_event = 'PgSleep'")
               == std::to_string(statements);
    }
    void pauseReplay() const
    {
        m_standby->sql("select pg_wal_replay_pause()");
        QTRY_COMPARE_WITH_TIMEOUT(m_standby->sql("select pg_get_wal_replay_pause_state()"), "paused", kWait);
    }
    QString band() const
    {
        return m_window->connectionBand()->isVisible() ? m_window->connectionBand()->sentence() : QString();
    }

private Q_SLOTS:
    void init()
    {
        m_console = std::make_unique<WholeConsole>();
        m_console->sql("create table probe as select 1 as n; grant select on probe to public");
        const std::string& primary = TestCluster::instance().socketDirectory();
        m_standby = std::make_unique<ServerCopy>(primary, m_console->database().name(), ServerCopy::Method::Standby);
        m_standby->sql("alter system set primary_conninfo = 'host=" + primary + " user=postgres'");
        m_standby->sql("alter system set max_standby_streaming_delay = -1"); // replay cancels nothing
        m_standby->sql("select pg_reload_conf()");
    }
    void cleanup()
    {
        m_window.reset();
        m_standby.reset();
        m_console.reset();
    }

    void listsAndExportsUseTheStandbyUntilItIsLost()
    {
        signInWithStandby();
        QCOMPARE(read(kServer, Lane::Inspector), u"primary"_s);
        QCOMPARE(read(kServer + u" from pg_stat_activity"_s), u"primary"_s);
        QTRY_COMPARE_WITH_TIMEOUT(resultOf(startTask(kServer)), u"standby"_s, kWait);
        QCOMPARE(band(), QString());

        const auto list = startRead(kSlowOnStandby), report = startTask(kSlowOnStandby);
        QTRY_VERIFY_WITH_TIMEOUT(sleepsOnStandby(2), kWait);
        m_standby->crash();
        QCOMPARE(resultOf(list), u"primary"_s);
        QCOMPARE(resultOf(report), u"primary"_s);
        QTRY_COMPARE_WITH_TIMEOUT(band(), u"The standby is unavailable."_s, kWait);
        QCOMPARE(read(), u"primary"_s);
    }

    void aReadThatReplayCancelsIsRepeated()
    {
        signInWithStandby();
        const auto list = startRead(kSlowOnStandby), report = startTask(kSlowOnStandby);
        QTRY_VERIFY_WITH_TIMEOUT(sleepsOnStandby(2), kWait);
        m_standby->sql("alter system set max_standby_streaming_delay = '3s'");
        m_standby->sql("select pg_reload_conf()");
        QTRY_COMPARE_WITH_TIMEOUT(m_standby->sql("show max_standby_streaming_delay"), "3s", kWait);
        m_console->sql("alter table probe add column m int");
        QCOMPARE(resultOf(list), u"primary"_s);
        QCOMPARE(resultOf(report), u"primary"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_standby->sql("select sum(conflicts) >= 2 from pg_stat_database"), "t", kWait);
    }

    void theOperatorsOwnChangeIsReadFromThePrimaryUntilItIsReplayed()
    {
        m_console->sql("create function change(id text) returns text language sql security definer as"
                       " $$ update public.probe set n = 2 returning '{}' $$");
        signInWithStandby();
        pauseReplay();
        std::shared_ptr<QString> seen;
        const Act change{.query = {u"change"_s, u"select public.change(:client_action_id)"_s, {}}, .what = u"change"_s};
        session().acts().submit(change, this, [&](const ActState& state) {
            if (state.isOver())
                seen = startRead(u"select n::text from probe"_s);
        });
        QTRY_VERIFY_WITH_TIMEOUT(seen, kWait);
        QCOMPARE(resultOf(seen), u"2"_s);
        QCOMPARE(read(), u"primary"_s);
        m_standby->sql("select pg_wal_replay_resume()");
        QTRY_COMPARE_WITH_TIMEOUT(read(), u"standby"_s, kWait);
        QCOMPARE(read(u"select n::text from probe"_s), u"2"_s);
    }

    void aLaggingStandbyIsShownThenLeftAndUsedAgain()
    {
        signInWithStandby();
        pauseReplay();
        m_console->sql("update probe set n = 2");
        QCOMPARE(resultOf(startTask(u"select n::text from probe"_s)), u"2"_s);
        QTRY_VERIFY_WITH_TIMEOUT(band().startsWith(u"The standby is at least"_s), kWait);
        QCOMPARE(read(u"select n::text from probe"_s), u"2"_s);
        m_standby->sql("select pg_wal_replay_resume()");
        QTRY_COMPARE_WITH_TIMEOUT(read(), u"standby"_s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(band(), QString(), kWait);
        QVERIFY(standbyText({.kind = Kind::Reading, .lag = std::chrono::seconds(4)}).endsWith(u"4 s behind"_s));
    }

    void aServerThatIsNoStandbyOfThisDatabaseIsNotRead()
    {
        signIn("host=" + m_standby->host() + " dbname=postgres");
        QTRY_COMPARE_WITH_TIMEOUT(session().standbyState().kind, Kind::Unrelated, kWait);
        QCOMPARE(read(), u"primary"_s);

        signInWithStandby();
        m_standby->sql("select pg_promote()");
        m_standby->sql("update probe set n = 9");
        QTRY_COMPARE_WITH_TIMEOUT(session().standbyState().kind, Kind::Unrelated, kWait);
        QCOMPARE(read(u"select n::text from probe"_s), u"1"_s);
    }

    void aStandbyThatIsAheadOfARestoredPrimaryIsNotRead()
    {
        const WalPosition restored{u"1/pay"_s, false, 100};
        QVERIFY((WalPosition{u"1/pay"_s, true, 100}.follows(restored)));
        QVERIFY(!(WalPosition{u"1/pay"_s, true, 101}.follows(restored)));
    }

    void theStandbyInheritsAllButTheAddress()
    {
        const auto standby = [](const QString& conninfo) {
            return standbyOf({u"host=a,b port=1,2 dbname=pay sslmode=verify-full"_s, {}, conninfo}).conninfo;
        };
        QCOMPARE(standby(u"host=c"_s), u"dbname=pay host=c sslmode=verify-full target_session_attrs=prefer-standby"_s);
        QCOMPARE(standby(u"service=s target_session_attrs=any"_s), u"service=s target_session_attrs=any"_s);
    }
};
TEKIL_TEST(StandbyTest)

#include "standby_test.moc"
