// What pages rely on: a search that is given up ends on the server, late answers go nowhere, and the live feed heals.
#include "tests/support/payment_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/db/session.h"

#include <QSignalSpy>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kWait = 30'000;

// Longer than anybody waits here: it ends because it is cancelled.
QVector<Query> endless()
{
    return {{u"patience"_s, u"select set_config('statement_timeout', '0', false)"_s, {}},
            {u"endless"_s, u"select pg_sleep(600)::text"_s, {}}};
}

} // namespace

class SessionTest : public QObject {
    Q_OBJECT

    TestDatabase m_database;
    PaymentSeed m_seed{m_database};
    std::unique_ptr<Session> m_session;

    std::string running() const
    {
        return m_database.sql("select count(*) from pg_stat_activity where state = 'active'"
                              " and application_name = 'tekil console, lists'");
    }
    std::string sleeping() const
    {
        return m_database.sql("select count(*) from pg_stat_activity where wait_event = 'PgSleep'"
                              " and application_name = 'tekil console, lists'");
    }

private Q_SLOTS:
    void init()
    {
        m_session = std::make_unique<Session>(Profile{QString::fromStdString(m_database.dsn("nobody")), u"support1"_s},
                                              u"right"_s);
        m_session->open();
        QTRY_COMPARE_WITH_TIMEOUT(m_session->state().kind, ConnectionState::Kind::Live, kWait);
    }
    void cleanup()
    {
        m_session.reset();
        waitForThreads(std::chrono::seconds(8));
    }

    void aCancelledSearchEndsOnTheServerAndItsAnswerGoesNowhere()
    {
        int answers = 0;
        const quint64 id = m_session->ask(Lane::Read, endless(), this, [&](const Answer&) { ++answers; });
        QTRY_COMPARE_WITH_TIMEOUT(sleeping(), std::string("1"), kWait);
        m_session->cancel(id);
        QTRY_COMPARE_WITH_TIMEOUT(running(), std::string("0"), kWait);
        bool next = false; // the connection is whole, and the stop did not hit what came after
        m_session->ask(Lane::Read, {{u"next"_s, u"select 1"_s, {}}}, this,
                       [&](const Answer& answer) { next = !answer.failed(); });
        QTRY_VERIFY_WITH_TIMEOUT(next, kWait);
        QCOMPARE(answers, 0);
    }

    void aStoppedSearchTellsWhoeverAsked()
    {
        std::optional<Answer> got;
        m_session->ask(Lane::Read, endless(), this, [&](const Answer& answer) { got = answer; });
        QTRY_COMPARE_WITH_TIMEOUT(sleeping(), std::string("1"), kWait);
        QVERIFY(m_session->runningRead());
        m_session->stop(m_session->runningRead()->id);
        QTRY_VERIFY_WITH_TIMEOUT(got.has_value(), kWait);
        QVERIFY(got->failed());
        QCOMPARE(problemOf(*got->error).what, u"Search cancelled."_s);
        QVERIFY(!m_session->runningRead());
    }

    void anAnswerForWhatIsGoneIsDropped()
    {
        int answers = 0;
        {
            QObject page;
            m_session->ask(Lane::Read, {{u"late"_s, u"select pg_sleep(0.3)::text"_s, {}}}, &page,
                           [&](const Answer&) { ++answers; });
        }
        bool next = false; // answers arrive in order
        m_session->ask(Lane::Read, {{u"next"_s, u"select 1"_s, {}}}, this, [&](const Answer&) { next = true; });
        QTRY_VERIFY_WITH_TIMEOUT(next, kWait);
        QCOMPARE(answers, 0);
    }

    // What happened while nobody listened is read when the connection is back: the feed rings by itself.
    void theFeedListensAgainAndCatchesUpAfterItsConnectionWasKilled()
    {
        bool away = false; // for less than a second
        connect(m_session.get(), &Session::stateChanged, this,
                [&] { away |= m_session->state().kind == ConnectionState::Kind::Reconnecting; });
        m_database.sql("select pg_terminate_backend(pid) from pg_stat_activity"
                       " where application_name = 'tekil console, listener'");
        QTRY_VERIFY_WITH_TIMEOUT(away, kWait);
        const QSignalSpy rings(m_session.get(), &Session::changed);
        QTRY_COMPARE_WITH_TIMEOUT(m_session->state().kind, ConnectionState::Kind::Live, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(rings.count(), 1, kWait);
        QTest::qWait(400);
        m_seed.ringDoorbell(); // and it hears again
        QTRY_COMPARE_WITH_TIMEOUT(rings.count(), 2, kWait);
    }

    void aRoleThatWasChangedIsTakenUpByItself()
    {
        QCOMPARE(m_session->facts().role, u"support"_s);
        const QSignalSpy states(m_session.get(), &Session::stateChanged);
        m_database.sql("select tekil.change_operator(operator_id, 'role', 'finance') from tekil.operator where login = "
                       "'support1'");
        QTRY_COMPARE_WITH_TIMEOUT(m_session->facts().role, u"finance"_s, kWait);
        QCOMPARE(states.count(), 1); // every page looks again at what may be done
        m_database.sql("select tekil.change_operator(operator_id, 'role', 'support') from tekil.operator where login = "
                       "'support1'");
    }

    void aPausedFeedRingsWhenItGoesOn()
    {
        m_session->setPaused(true);
        const QSignalSpy rings(m_session.get(), &Session::changed);
        m_seed.ringDoorbell();
        QTest::qWait(600);
        QCOMPARE(rings.count(), 0);
        m_session->setPaused(false);
        QCOMPARE(rings.count(), 1);
    }
};

TEKIL_TEST(SessionTest)

#include "session_test.moc"
