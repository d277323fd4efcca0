// What a console asks of the database while nobody uses it.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/shell/alarm_notifier.h"
#include "ui/toolkit/charts/history_reader.h"

#include <QSignalSpy>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Rows> resultOf(Session& session, Lane lane, const QVector<Query>& queries)
{
    std::optional<Answer> result;
    QObject context;
    session.ask(lane, queries, &context, [&](const Answer& answer) { result = answer; });
    TEKIL_CHECK(QTest::qWaitFor([&] { return result.has_value(); }, 30'000) && !result->failed());
    return result->rows;
}

} // namespace

class IdleTest : public ConsoleTest {
    Q_OBJECT

    std::string lastQuery(const std::string& login, const std::string& connection = "%")
    {
        return m_console->sql("select max(query_start) from pg_stat_activity where usename = '" + login
                              + "' and application_name like 'tekil console, " + connection + "'");
    }

    void notifyPayments() { m_console->sql("select pg_notify('tekil_changed', '')"); }

    void addSamples(std::int64_t from, std::int64_t to, int accepted)
    {
        m_console->sql("insert into tekil.metric_sample (step_seconds, scope, at, subject_id, seconds, accepted)"
                       " select 1, 'all', to_timestamp(s), 0, 1, "
                       + std::to_string(accepted) + " from generate_series(" + std::to_string(from) + ", "
                       + std::to_string(to) + ") s");
    }

private Q_SLOTS:
    void hiddenPagesReadNothingAfterAPayment()
    {
        m_console->seedDay();
        m_window = m_console->signInAt(u"overview"_s, u"finance1"_s);
        for (const DeskPage* page : m_window->findChildren<DeskPage*>())
            if (m_window->page(page->id()) == page)
                m_window->showPage(page->id());
        m_window->showPage(u"reports"_s);
        Session& session = *m_window->session();
        QSignalSpy changed(&session, &Session::changed);
        notifyPayments();
        QVERIFY(changed.wait(30'000));
        settle();
        const std::string lists = lastQuery("finance1", "lists");
        QVERIFY(!lists.empty());
        for (int i = 0; i < 5; ++i) {
            notifyPayments();
            QVERIFY(changed.wait(30'000));
        }
        settle();
        QCOMPARE(lastQuery("finance1", "lists"), lists);
    }

    void theLastOfSeveralPaymentsStillReachesAThrottledPage()
    {
        m_window = m_console->signInAt(u"reports"_s, u"finance1"_s);
        bool isPending = false;
        const QObject context;
        connect(m_window->session(), &Session::changed, &context, [&] { isPending = true; });
        connect(m_window->session(), &Session::changedThrottled, &context, [&] { isPending = false; });
        QSignalSpy changed(m_window->session(), &Session::changed);
        do {
            notifyPayments();
            QVERIFY(changed.wait(30'000));
        } while (!isPending && changed.count() < 20);
        QTRY_VERIFY(!isPending);
    }

    void badgesOfHiddenPagesFollowRequestsAndCases()
    {
        m_window = m_console->signInAt(u"reports"_s, u"finance2"_s);
        settle();
        QCOMPARE(m_window->page(u"approvals"_s)->badge(), 0);
        QCOMPARE(m_window->page(u"inbox"_s)->badge(), 0);
        m_console->seedDay();
        QTRY_VERIFY(m_window->page(u"approvals"_s)->badge() > 0);
        QTRY_COMPARE(m_window->page(u"inbox"_s)->badge(), 2);
        m_window = m_console->signInAt(u"reports"_s, u"operations1"_s);
        settle();
        const int before = m_window->page(u"inbox"_s)->badge();
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-4", 57'600}});
        QTRY_COMPARE(m_window->page(u"inbox"_s)->badge(), before + 1);
    }

    void aMinimizedWindowReadsNothingUntilItIsRestored_data()
    {
        QTest::addColumn<QString>("page");
        QTest::newRow("its own timer") << u"overview"_s;
        QTest::newRow("the window's timer") << u"metrics"_s;
    }
    void aMinimizedWindowReadsNothingUntilItIsRestored()
    {
        QFETCH(QString, page);
        m_console->seedDay();
        m_window = m_console->signInAt(page, u"operations1"_s);
        m_window->showMinimized();
        // Another window's heartbeats measure the time in which this one would have sent its own.
        m_console->signIn(u"finance1"_s);
        const auto awaitHeartbeat = [this] {
            const std::string last = lastQuery("finance1", "listener");
            QTRY_VERIFY(lastQuery("finance1", "listener") != last);
        };
        settle();
        awaitHeartbeat();
        const std::string before = lastQuery("operations1");
        notifyPayments();
        m_console->sql("update tekil.action_request set version = version");
        awaitHeartbeat();
        QCOMPARE(lastQuery("operations1"), before);

        const std::string lists = lastQuery("operations1", "lists");
        QSignalSpy work(m_window->session(), &Session::workChanged);
        m_window->showNormal();
        QTRY_COMPARE(work.count(), 1);
        QTRY_VERIFY(lastQuery("operations1", "lists") != lists);
        QVERIFY(m_window->session()->state().reads());
    }

    void anAlarmReachesAMinimizedWindowAlsoAfterALostConnection()
    {
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        m_window->showMinimized();
        settle();
        QSignalSpy states(m_window->session(), &Session::stateChanged);
        m_console->sql("select count(pg_terminate_backend(pid)) from pg_stat_activity where usename = 'operations1'");
        QTRY_VERIFY(!states.isEmpty() && m_window->session()->state().reads());
        settle();

        const QSignalSpy raised(&AlarmNotifier::instance(), &AlarmNotifier::raised);
        m_console->sql("insert into tekil.books_problem values ('account', 'account 1', 'differs', now(), now())");
        m_console->sql("select count(*) from tekil.evaluate_conditions(clock_timestamp())");
        QTRY_COMPARE(raised.count(), 1);
    }

    void aChartReadsOnlyItsNewestSamplesBetweenRollups()
    {
        m_window = m_console->signInAt(u"reports"_s, u"operations1"_s);
        Session& session = *m_window->session();
        const std::int64_t until = session.serverNowUs() / 10'000'000 * 10 - 8;
        addSamples(until - 400, until - 2, 21); // busy enough for a point each second
        charts::HistoryReader reader;
        qsizetype rowsRead = 0;
        const auto read = [&](std::int64_t end) {
            const QVector<Rows> rows = resultOf(session, Lane::Read,
                                                reader.queries({end - 300, end}, charts::Breakdown::None));
            rowsRead = rows.value(1).size();
            return reader.take(rows).total;
        };
        QCOMPARE(read(until).size(), 299);

        addSamples(until - 1, until + 9, 27); // the first of these is late
        const QVector<charts::Sample> samples = read(until + 1);
        QVERIFY(rowsRead < 20);
        QCOMPARE(samples.size(), 300);
        for (qsizetype i = 0; i < samples.size(); ++i) {
            QCOMPARE(samples.at(i).at, until - 299 + i);
            QCOMPARE(samples.at(i)[charts::Value::Tps], std::optional<std::int64_t>(i < 298 ? 21'000 : 27'000));
        }
        read(until + 10);
        QCOMPARE(rowsRead, 300);
    }
};

TEKIL_TEST(IdleTest)

#include "idle_test.moc"
