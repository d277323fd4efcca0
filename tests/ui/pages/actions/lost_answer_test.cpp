// An act whose answer is lost: never sent twice by itself, never under a second id, never called failed.
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/actions/request_store.h"
#include "ui/shell/appearance.h"

#include <QJsonDocument>
#include <QSettings>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class LostAnswerTest : public ConsoleTest {
    Q_OBJECT

    std::unique_ptr<CuttingProxy> m_wire;
    std::string m_payment;

    void signIn()
    {
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s,
                                       u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(m_wire->port())
                                           .arg(QString::fromStdString(m_console->database().name())));
    }
    Acts& acts() { return m_window->session()->acts(); }
    // A request for the whole payment, as the preview says it.
    Act request()
    {
        actions::Wanted wanted{
            u"reverse_payment"_s, QString::fromStdString(m_payment), 100'000, u"customer_request"_s, u"ticket"_s, {}};
        QJsonObject preview;
        m_window->session()->ask(Lane::Inspector, {actions::previewQuery(wanted)}, this, [&preview](const Answer& got) {
            if (!got.failed())
                preview = QJsonDocument::fromJson(got.rows.front().front().text(0).toUtf8()).object();
        });
        [&] { QTRY_VERIFY_WITH_TIMEOUT(preview.contains(u"effectHash"_s), kWait); }();
        return actions::requestAct(wanted, preview, u"request refund of 1,000.00 TRY, invoice 1"_s);
    }
    // Holds the function's answer back in the database, so that the wire can be cut between the act and its answer.
    void slowDown(const std::string& seconds)
    {
        m_console->sql(
            "create function tekil.wait_here() returns trigger language plpgsql as $$ begin perform pg_sleep(" + seconds
            + "); return new; end $$;"
              "create trigger wait_here before insert on tekil.action_request for each row execute function "
              "tekil.wait_here()");
    }
    std::string requests() const { return m_console->sql("select count(*) from tekil.action_request"); }
    std::string ids() const { return m_console->sql("select count(*) from tekil.client_action"); }
    bool isAtWork() const
    {
        return m_console->sql("select count(*) from pg_stat_activity where application_name = 'tekil console, acts'"
                              " and wait_event = 'PgSleep'")
               != "0";
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_payment = m_console->seed().payment("Completed", "1");
        m_wire = std::make_unique<CuttingProxy>(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
        signIn();
    }
    void cleanup()
    {
        m_wire->pass();
        m_console.reset();
        m_wire.reset();
    }

    // Done, but its answer never came: it is found by its id, and exists once.
    void anActWhoseAnswerIsLostIsFoundByItsId()
    {
        const Act act = request();
        slowDown("3");
        QVector<ActState::Kind> kinds;
        QJsonObject answer;
        const QString id = acts().submit(act, this, [&](const ActState& state) {
            kinds << state.kind;
            answer = state.answer;
        });
        QTRY_VERIFY_WITH_TIMEOUT(isAtWork(), kWait);
        m_wire->swallow(Way::ToClient); // the act goes on, its answer goes nowhere
        QTRY_COMPARE_WITH_TIMEOUT(requests(), "1", kWait);
        m_wire->cut();
        QTRY_VERIFY_WITH_TIMEOUT(kinds.contains(ActState::Kind::Checking), kWait);
        QVERIFY(m_window->actBand()->isVisible());
        QVERIFY(m_window->actBand()->sentence().endsWith(u"is unknown, and is being checked."_s));
        QVERIFY(m_window->actBand()->whatToDo().contains(u"It will not be resent automatically"_s));
        m_wire->pass();
        QTRY_COMPARE_WITH_TIMEOUT(kinds.isEmpty() ? ActState::Kind::Sending : kinds.back(), ActState::Kind::Answered,
                                  kWait);
        QCOMPARE(answer.value(u"outcome"_s).toString(), u"done"_s);
        QCOMPARE(requests(), "1");
        QCOMPARE(m_console->sql("select string_agg(client_action_id::text, ',') from tekil.client_action"),
                 id.toStdString());
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->actBand()->isVisible(), kWait);
    }

    // B22: its transaction was undone; sent again by the person it has the same id, and is done once.
    void anActThatNeverArrivedIsToldAndMayBeSentAgainUnderTheSameId()
    {
        const Act act = request();
        slowDown("20");
        QVector<ActState::Kind> kinds;
        const QString id = acts().submit(act, this, [&](const ActState& state) { kinds << state.kind; });
        QTRY_VERIFY_WITH_TIMEOUT(isAtWork(), kWait);
        m_console->sql("select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'");
        QTRY_VERIFY_WITH_TIMEOUT(!kinds.isEmpty() && kinds.back() == ActState::Kind::NeverArrived, kWait);
        QCOMPARE(kinds.front(), ActState::Kind::Checking);
        QCOMPARE(requests(), "0");
        m_console->sql("drop trigger wait_here on tekil.action_request");
        QVERIFY(m_window->actBand()->isVisible());
        QVERIFY(m_window->actBand()->sentence().startsWith(u"The database did not receive the action"_s));
        QTest::mouseClick(m_window->actBand()->againButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(kinds.back(), ActState::Kind::Answered, kWait);
        QCOMPARE(requests(), "1");
        QCOMPARE(m_console->sql("select string_agg(client_action_id::text, ',') from tekil.client_action"),
                 id.toStdString());
    }

    void anActionMayTakeLongerThanARead()
    {
        const Act act = request();
        slowDown(std::to_string(kStatementTimeoutMs / 1'000) + ".1");
        auto kind = ActState::Kind::Sending;
        acts().submit(act, this, [&](const ActState& state) { kind = state.kind; });
        QTRY_VERIFY(kind != ActState::Kind::Sending);
        QCOMPARE(kind, ActState::Kind::Answered);
        QCOMPARE(requests(), "1");
    }

    void withoutAConnectionNothingIsSent()
    {
        const Act act = request();
        m_wire->cut();
        QVector<ActState::Kind> kinds;
        acts().submit(act, this, [&](const ActState& state) { kinds << state.kind; });
        QTRY_COMPARE_WITH_TIMEOUT(kinds.isEmpty() ? ActState::Kind::Sending : kinds.back(), ActState::Kind::NotSent,
                                  kWait);
        m_wire->pass();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->session()->state().reads(), kWait);
        QVERIFY(m_window->actBand()->againButton()->isVisible());
        QTest::mouseClick(m_window->actBand()->againButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(kinds.back(), ActState::Kind::Answered, kWait);
        QCOMPARE(requests(), "1");
        QCOMPARE(ids(), "1");
    }

    // B23: while its statement still runs, its absence means nothing: it is not told as lost, and then it is found.
    void anActThatStillRunsIsNotTakenForOneThatNeverArrived()
    {
        const Act act = request();
        slowDown("3");
        QVector<ActState::Kind> kinds;
        acts().submit(act, this, [&](const ActState& state) { kinds << state.kind; });
        QTRY_VERIFY_WITH_TIMEOUT(isAtWork(), kWait);
        m_wire->resetOpen(); // the server does not notice while it works
        QTRY_VERIFY_WITH_TIMEOUT(kinds.contains(ActState::Kind::Checking), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(kinds.back() == ActState::Kind::Answered, kWait);
        QVERIFY(!kinds.contains(ActState::Kind::NeverArrived));
        QVERIFY(!kinds.contains(ActState::Kind::Failed));
        QCOMPARE(requests(), "1");
    }

    // B22: the program ends before the answer; the next run asks by the id that was noted before the first byte.
    void theNextRunAsksForWhatTheLastOneLeftInDoubt()
    {
        const Act act = request();
        QString id = acts().submit(act, this, [](const ActState&) {});
        QTRY_COMPARE_WITH_TIMEOUT(requests(), "1", kWait);
        QTRY_VERIFY_WITH_TIMEOUT(!acts().find(id), kWait);
        QSettings settings;
        settings.sync();
        settings.beginGroup(u"acts"_s);
        QVERIFY(settings.childGroups().isEmpty()); // its end is known
        settings.endGroup();
        const QString place = QString::fromStdString(
            m_console->sql("select s.system_identifier || '/' || d.oid || '/operations1' from pg_control_system() s,"
                           " pg_database d where d.datname = current_database()"));
        delete m_window;
        waitForThreads(std::chrono::seconds(10));
        const QString lost = u"019cbdae-17be-7d51-84cb-d30304861dff"_s;
        for (const QString& one : {id, lost}) {
            settings.beginGroup(u"acts/"_s + one);
            settings.setValue(u"what"_s, u"request refund of 1,000.00 TRY, invoice 1"_s);
            settings.setValue(u"place"_s, place);
            // Of a console that had this process's number before the computer was started anew.
            settings.setValue(u"by"_s, u"%1 7 another-start"_s.arg(QCoreApplication::applicationPid()));
            settings.setValue(u"sentAtUs"_s, 1'772'719'629'118'000LL);
            settings.endGroup();
        }
        settings.sync();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(acts().unsettled().size(), 2, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(acts().find(id) && acts().find(id)->kind == ActState::Kind::Answered, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(acts().find(lost) && acts().find(lost)->kind == ActState::Kind::NeverArrived, kWait);
        QVERIFY(!acts().find(lost)->maySendAgain());
        QCOMPARE(requests(), "1");
        QVERIFY(m_window->actBand()->isVisible());
        for (int i = 0; i < 2; ++i)
            QTest::mouseClick(m_window->actBand()->dismissButton(), Qt::LeftButton);
        QVERIFY(!m_window->actBand()->isVisible());
    }

    // B106: the thread that acts has its connection only while it acts, and takes it along.
    void idleThereIsNoConnectionThatCouldWrite()
    {
        const Act act = request();
        bool over = false;
        acts().submit(act, this, [&](const ActState& state) { over = state.isOver(); });
        QTRY_VERIFY_WITH_TIMEOUT(over, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select count(*) from pg_stat_activity where application_name = 'tekil console, acts'"), "0",
            kWait);
        QCOMPARE(ids(), "1");
    }
};

TEKIL_TEST(LostAnswerTest)

#include "lost_answer_test.moc"
