// The window's frame over a seeded database with every page: where each role begins, alarms, the way back, saved views,
// and a search that is stopped.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/all_pages.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/shell/appearance.h"
#include "ui/shell/find_box.h"
#include "ui/shell/lock_band.h"
#include "ui/shell/resume_dialog.h"
#include "ui/shell/shelve_dialog.h"
#include "ui/toolkit/lists/saved_views.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QSettings>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

QMenu* menuNamed(QMenu* menu, const QString& part)
{
    for (const QAction* action : menu->actions())
        if (action->menu() && action->text().contains(part))
            return action->menu();
    return nullptr;
}

QAction* actionNamed(QMenu* menu, const QString& text)
{
    for (QAction* action : menu->actions())
        if (action->text() == text)
            return action;
    return nullptr;
}

} // namespace

class FrameTest : public ConsoleTest {
    Q_OBJECT

    void signIn(const QString& login = u"operations1"_s)
    {
        delete m_window;
        m_window = m_console->signIn(login);
    }
    AlarmStrip* strip() const { return m_window->alarmStrip(); }
    payments::PaymentsPage* payments() const
    {
        return static_cast<payments::PaymentsPage*>(m_window->page(u"payments"_s));
    }
    payments::PaymentInspector* inspector() const
    {
        return static_cast<payments::PaymentInspector*>(payments()->inspector());
    }
    // A payment that has been unknown for longer than a settlement takes.
    std::string oldUnknown(const std::string& invoice)
    {
        std::string id = m_console->seed().payment("Unknown", invoice);
        m_console->sql("update tekil.idempotency_record set created_at = clock_timestamp() - interval '26 hours' "
                       "where operation_id = '"
                       + id + "'");
        return id;
    }
    void openCase(const std::string& operationId, const std::string& truth)
    {
        m_console->sql("select tekil.open_cases('{late_capture}', '{" + operationId + "}', '{" + truth
                       + "}', array['{}']::jsonb[], '00000000-0000-7000-8000-0000000000ff')");
    }
private Q_SLOTS:
    void everyRoleBeginsWhereItsWorkWaits_data()
    {
        QTest::addColumn<QString>("login");
        QTest::addColumn<QString>("page");
        QTest::newRow("support") << u"support1"_s << u"customers"_s;
        QTest::newRow("operations") << u"operations1"_s << u"inbox"_s;
        QTest::newRow("finance") << u"finance1"_s << u"inbox"_s;
        QTest::newRow("auditor") << u"auditor1"_s << u"audit"_s;
        QTest::newRow("admin") << u"admin1"_s << u"setup"_s;
    }
    void everyRoleBeginsWhereItsWorkWaits()
    {
        QFETCH(QString, login);
        QFETCH(QString, page);
        signIn(login);
        QCOMPARE(m_window->page()->id(), page);
    }

    void anAlarmIsAcknowledgedInTheStripAndComesBackWhenItGrowsWorse()
    {
        const std::string first = m_console->seed().payment("Failed", "1"),
                          second = m_console->seed().payment("Failed", "2");
        openCase(first, "bank-1");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 1, kWait);
        QCOMPARE(strip()->line(0)->text(), u"1 critical case"_s);
        QTest::mouseClick(strip()->acknowledgeButton(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 0, kWait);
        QCOMPARE(
            m_console->sql("select string_agg(a.kind || ' ' || a.subject || ' ' || a.answer || ' ' || o.login, ',')"
                           " from tekil.alarm_answer a join tekil.operator o using (operator_id)"),
            std::string("case critical acknowledged operations1"));
        QCOMPARE(strip()->allButton()->text(), u"1 acknowledged or snoozed"_s);
        QVERIFY(menuNamed(strip()->allMenu(), u"acknowledged by operations1"_s));
        openCase(second, "bank-2"); // what is known says nothing of what comes later
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 1, kWait);
        QCOMPARE(strip()->line(0)->text(), u"2 critical cases"_s);
    }

    void theMostUrgentAlarmStandsFirstAndLeadsToItsWork()
    {
        const std::string failed = m_console->seed().payment("Failed", "1");
        m_console->seed().payment("Completed", "2");
        openCase(failed, "bank-1");
        oldUnknown("3");
        signIn(u"support1"_s); // who cannot acknowledge them has them in the status line
        QTRY_COMPARE_WITH_TIMEOUT(strip()->allButton()->text(), u"Alarms: 2, level 1"_s, kWait);
        QVERIFY(!strip()->line(0)->isVisible() && !strip()->acknowledgeButton(0)->isVisible());
        QCOMPARE(strip()->geometry().top(), m_window->statusLine()->geometry().top());
        QVERIFY(menuNamed(strip()->allMenu(), u"Oldest Unknown payment"_s));
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 2, kWait);
        QVERIFY(strip()->line(0)->text().startsWith(u"Oldest Unknown payment: 26 h"_s));
        QCOMPARE(strip()->line(0)->accessibleName().left(8), u"Alarm 1:"_s);
        m_window->resize(1440, 900);
        settle();
        for (const int place : {0, 1}) { // each with its whole advice
            AlarmLine* line = strip()->line(place);
            QVERIFY(line->isVisible());
            QVERIFY(std::ranges::any_of(textsPaintedBy(*line), [&](const PaintedText& painted) {
                return painted.text.startsWith(alarmNextStep(strip()->shown().at(place)))
                       && QRectF(line->rect()).contains(painted.letters);
            }));
        }
        shootScreens(*m_window, u"two-alarms"_s);
        settle();
        QTest::mouseClick(strip()->line(0), Qt::LeftButton);
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
        QTest::mouseClick(strip()->line(1), Qt::LeftButton);
        QCOMPARE(m_window->page()->id(), u"inbox"_s);
        const auto* cases = static_cast<ListPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(cases->model()->rowCount(), 1, kWait);
        QCOMPARE(cases->filter(), u"kind:case severity:critical"_s);
    }

    void aLockedWindowKeepsTheAlarmLevelAndTheCounts()
    {
        signIn();
        m_window->lock();
        const auto* band = m_window->findChild<LockBand*>();
        QVERIFY(band->isVisible());
        QCOMPARE(band->sentence(), u"No alarms."_s);
        oldUnknown("45982");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(band->sentence(), u"Alarm level 1. Alarms: 1, of which new: 1."_s, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(band).contains(u"Unknown: 1"_s), kWait);
        for (const QString& personal : {u"45982"_s, u"C-20418"_s, u"1,000"_s, u"shop"_s})
            QVERIFY2(!textsUnder(band).contains(personal), qPrintable(personal));
        m_window->signInPage()->signIn(u"operations1"_s, u"right"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->isLocked() && !band->isVisible(), kWait);
    }

    void anOutageComesFirstWithItsEffectsAndAcknowledgedAlarmsLast()
    {
        oldUnknown("1");
        signIn();
        QTRY_COMPARE(strip()->shown().size(), 1);
        strip()->acknowledgeFirst();
        QTRY_COMPARE(strip()->shown().size(), 0);
        openCase(m_console->seed().payment("Failed", "2"), "bank-1");
        m_console->seed().runEngine(true);
        m_console->sql(
            "update tekil.metric_task set ran_at = now() + interval '1 hour' where task = 'thresholds';"
            "insert into tekil.alarm (kind, subject, priority, value, peak, threshold, cause, began_at, raised_at)"
            " values ('metric', 'unknown_count', 1, 58, 58, 20, 'provider:bank', now(), now());"
            "insert into tekil.provider_state select i.instance_id, v.provider_id, 'open', 0, 0, now(), now()"
            " from tekil.engine_instance i, tekil.provider v where v.name = 'bank'");
        QTRY_COMPARE(strip()->alarms().size(), 4);
        QCOMPARE(strip()->line(0)->text(), u"bank is not responding"_s);
        QVERIFY(strip()->line(0)->detail().startsWith(u"Unknown payments above 20 · "_s));
        QCOMPARE(strip()->line(1)->text(), u"1 critical case"_s);
        const QList<QAction*> menu = strip()->allMenu()->actions();
        QCOMPARE(menu.at(1)->text().trimmed(), u"→ Unknown payments above 20"_s);
        QVERIFY(menu.last()->text().contains(u"acknowledged by operations1"_s));
        strip()->line(0)->click();
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
        strip()->acknowledgeFirst(); // with its effects
        QTRY_COMPARE(std::ranges::count(strip()->alarms(), Alarm::Standing::Acknowledged, &Alarm::standing), 3);
    }

    void anAlarmIsShelvedWithAReasonAndAnEnd()
    {
        oldUnknown("1");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 1, kWait);
        shootScreens(*m_window, u"frame-alarm"_s);
        QTest::mouseClick(strip()->shelveButton(), Qt::LeftButton);
        auto* dialog = openDialog<ShelveDialog>();
        QVERIFY(dialog);
        shootScreens(*dialog, u"frame-shelve"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton); // without a reason nothing is sent
        QVERIFY(dialog->isVisible());
        dialog->timeField()->setCurrentIndex(2);
        QTest::keyClicks(dialog->reasonField(), u"settlement comes at 18:00"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 0, kWait);
        QCOMPARE(m_console->sql("select answer || ' ' || (until - at) || ' ' || reason from tekil.alarm_answer"),
                 std::string("shelved 04:00:00 settlement comes at 18:00"));
        // And by key, from a list: the letter A answers what is left, and there is nothing.
        m_window->showPage(u"payments"_s);
        QTest::keyClick(payments()->table()->mainView(), Qt::Key_A);
        settle();
        QCOMPARE(m_console->sql("select count(*) from tekil.alarm_answer"), std::string("1"));
        QMenu* about = menuNamed(strip()->allMenu(), u"snoozed by operations1"_s);
        QVERIFY(about);
        actionNamed(about, u"Acknowledge"_s)->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select count(*) from tekil.alarm_answer"), std::string("2"), kWait);
    }

    void onlyAnAdminResumesWithdrawalsAndRefunds()
    {
        m_console->sql("select tekil.pause_outgoing(null)");
        signIn(u"finance1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(strip()->line(0)->text(), u"Withdrawals and refunds are paused after a restore"_s,
                                  kWait);
        QVERIFY(!strip()->resumeButton()->isVisible());
        QTest::mouseClick(strip()->acknowledgeButton(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 0, kWait);

        signIn(u"admin1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(strip()->resumeButton()->isVisible(), kWait);
        QTest::mouseClick(strip()->resumeButton(), Qt::LeftButton);
        auto* dialog = openDialog<ResumeDialog>();
        QVERIFY(dialog);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QVERIFY(dialog->isVisible());
        QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"compared"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(strip()->alarms().isEmpty(), kWait);
        QCOMPARE(m_console->sql(
                     "select actor || ' ' || (facts ->> 'reason') from tekil.audit_log where act = 'server.resume'"),
                 std::string("admin1 compared"));
    }

    void theLetterAInAListAcknowledgesTheFirstAlarm()
    {
        oldUnknown("1");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 1, kWait);
        m_window->showPage(u"payments"_s);
        payments()->filterField()->setFocus();
        QTest::keyClicks(payments()->filterField(), u"a"_s); // typed, not pressed
        QCOMPARE(payments()->filterField()->text(), u"a"_s);
        settle();
        QCOMPARE(strip()->shown().size(), 1);
        payments()->table()->mainView()->setFocus();
        QTest::keyClick(payments()->table()->mainView(), Qt::Key_A);
        QTRY_COMPARE_WITH_TIMEOUT(strip()->shown().size(), 0, kWait);
    }

    void altLeftLeadsBackToTheListAndTheRecordBefore()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "45982"));
        m_console->seed().payment("Failed", "2");
        signIn(u"support1"_s);
        m_window->showPage(u"payments"_s);
        typeInto(payments()->filterField(), u"invoice:45982"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 1, kWait);
        payments()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        Q_EMIT payments()->recordWanted(u"accounts"_s, u"101"_s);
        auto* accounts = static_cast<ledger::AccountsPage*>(m_window->page());
        QCOMPARE(accounts->id(), u"accounts"_s);
        QTRY_COMPARE_WITH_TIMEOUT(accounts->detail()->accountId(), 101, kWait);
        Q_EMIT accounts->listWanted(u"payments"_s, u"state:failed"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->filterField()->text(), u"state:failed"_s, kWait);
        QTest::keyClick(m_window, Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(m_window->page(), accounts);
        QTest::keyClick(m_window, Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(m_window->page()->id(), u"payments"_s);
        QCOMPARE(payments()->filterField()->text(), u"invoice:45982"_s);
        QCOMPARE(inspector()->recordId(), id);
        QTest::keyClick(m_window, Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(m_window->page(), accounts);
    }

    void aFilterIsThereAgainAtTheNextSignInAndAViewUnderItsName()
    {
        m_console->seed().payment("Completed", "1", 125'050);
        m_console->seed().payment("Completed", "2", 20'000);
        signIn(u"support1"_s);
        m_window->showPage(u"payments"_s);
        payments()->table()->setColumnHidden(u"merchant"_s, true);
        typeInto(payments()->filterField(), u"amount>1,000.50"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 1, kWait);
        QMenu* menu = payments()->views()->viewsMenu();
        Q_EMIT menu->aboutToShow();
        payments()->views()->nameField()->setText(u"Large ones"_s);
        QTest::keyClick(payments()->views()->nameField(), Qt::Key_Return);
        QCOMPARE(payments()->views()->text(), u"Large ones"_s);

        signIn(u"support1"_s);
        m_window->showPage(u"payments"_s);
        QCOMPARE(payments()->filterField()->text(), u"amount>1000.5"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 1, kWait);
        typeInto(payments()->filterField(), {});
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 2, kWait);
        payments()->table()->setColumnHidden(u"merchant"_s, false);
        setLanguage(Language::Turkish);
        menu = payments()->views()->viewsMenu();
        Q_EMIT menu->aboutToShow();
        actionNamed(menu, u"Large ones"_s)->trigger();
        // The same amount, as a Turkish reader writes it.
        QCOMPARE(payments()->filterField()->text(), u"amount>1000,5"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 1, kWait);
        QVERIFY(!payments()->table()->isColumnShown(u"merchant"_s));
        signIn(u"operations1"_s); // another person has none of it
        QVERIFY(payments()->filterField()->text().isEmpty());
        QVERIFY(savedViews(u"payments"_s, u"operations1"_s).isEmpty());
    }

    void aLongSearchIsToldAndStoppedOnTheServer()
    {
        for (int i = 0; i < 9; ++i)
            m_console->seed().payment("Completed", std::to_string(i));
        signIn(u"support1"_s);
        m_window->showPage(u"payments"_s);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->rowCount(), 9, kWait);
        m_console->sql(
            "create or replace function console.reads_customers() returns boolean language plpgsql stable as "
            "$$ begin perform pg_sleep(0.5); return false; end $$");
        m_window->session()->setPaused(true); // or a regular reading asks for the list anew
        typeInto(payments()->filterField(), u"state:completed"_s);
        auto* stop = m_window->statusLine()->findChild<IconButton*>();
        QTRY_VERIFY_WITH_TIMEOUT(stop->isVisible(), kWait);
        QTest::mouseClick(stop, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(payments()->model()->status().what, u"Search cancelled."_s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select count(*) from pg_stat_activity where application_name = 'tekil console, lists' "
                           "and state = 'active'"),
            std::string("0"), kWait);
        QCOMPARE(payments()->model()->rowCount(), 0); // nine of all would be taken for what matches
    }

    void ctrlKFindsARequestByItsId()
    {
        const std::string payment = m_console->seed().payment("Completed", "45982");
        const std::string request = m_console->sql(
            "set session authorization operations1;"
            "select console.request_action('019cbdae-17be-7d51-84cb-000000000001', 'reverse_payment', '"
            + payment
            + "', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', 100000, 'customer_request', 'slip', "
              "'{}') #>> '{request,requestId}' from console.preview_action('reverse_payment', '"
            + payment + "', 100000, '{}') p");
        QVERIFY2(request.size() == 36, request.c_str());
        signIn(u"finance1"_s);
        m_window->showPage(u"payments"_s);
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        Field* field = m_window->topBar()->findBox()->field();
        QTRY_VERIFY_WITH_TIMEOUT(field->hasFocus(), kWait);
        QTest::keyClicks(field, QString::fromStdString(request));
        QTRY_COMPARE_WITH_TIMEOUT(m_window->topBar()->findBox()->results()->count(), 1, kWait);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(m_window->page()->id(), u"approvals"_s);
    }
};

TEKIL_TEST(FrameTest)

#include "frame_test.moc"
