// A day at both desks as each role: who may works through it and the database has it; who may not is told why, and the
// database has nothing.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/approvals/request_list.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QComboBox>
#include <QPlainTextEdit>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class RolesTest : public ConsoleTest {
    Q_OBJECT

    static void people()
    {
        QTest::addColumn<QString>("login");
        QTest::addColumn<QString>("landing");
        QTest::addColumn<bool>("works");   // on the desk, and asks for what two decide
        QTest::addColumn<bool>("decides");
        QTest::newRow("support") << u"support1"_s << u"customers"_s << false << false;
        QTest::newRow("operations") << u"operations1"_s << u"inbox"_s << true << false;
        QTest::newRow("finance") << u"finance1"_s << u"inbox"_s << true << true;
        QTest::newRow("auditor") << u"auditor1"_s << u"audit"_s << false << false;
        QTest::newRow("admin") << u"admin1"_s << u"setup"_s << false << false;
    }
    std::string actsOf(const QString& login) const
    {
        return m_console->sql("select count(*) from tekil.client_action c join tekil.operator o using (operator_id)"
                              " where o.login = '"
                              + login.toStdString() + "'");
    }
    // Note, take, ask, ask for a resolution, hand over: from the list to the last row.
    void workThrough(ListPage* page, const QString& login)
    {
        QWidget* list = page->table()->mainView();
        // The list has the focus again, as a desktop gives it back when a form closes.
        const auto isReady = [page, list](const QString& act) {
            list->window()->activateWindow();
            list->setFocus();
            return list->hasFocus() && page->acts()->button(act)->isEnabled();
        };
        QTest::keyClick(list, Qt::Key_O);
        auto* note = openDialog<recovery::NoteDialog>();
        QVERIFY(note);
        QTest::keyClicks(note->noteField(), u"asked the bank"_s);
        QTest::mouseClick(note->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select count(*) from tekil.desk_note where note = 'asked the bank'"),
                                  "1", kWait);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(u"take"_s), kWait);
        QTest::keyClick(list, Qt::Key_T);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select o.login from tekil.desk_take join tekil.operator o using "
                                                 "(operator_id)"),
                                  login.toStdString(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(u"ask"_s), kWait);
        QTest::keyClick(list, Qt::Key_P);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select count(*) from tekil.ask_now"), "1", kWait);
        chooseFrom(recordIn(m_console->window())->acts()->button(u"resolve"_s), u"resolve_not_charged"_s);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        pick(form->reasonCodeField(), u"provider_answer"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTest::keyClicks(form->reasonField(), u"bank says no"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->actButton()->isEnabled(), kWait);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        QCOMPARE(m_console->sql("select r.state || ' ' || o.login from tekil.action_request r join tekil.operator o on"
                                " o.operator_id = r.requested_by where kind = 'resolve_not_charged'"),
                 "pending " + login.toStdString());
        QTRY_VERIFY_WITH_TIMEOUT(page->acts()->button(u"handOver"_s)->isEnabled(), kWait);
        QTest::mouseClick(page->acts()->button(u"handOver"_s), Qt::LeftButton);
        auto* over = openDialog<recovery::HandOverDialog>();
        QVERIFY(over);
        pick(over->personField(), u"operations2"_s);
        QTest::mouseClick(over->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select o.login from tekil.desk_take join tekil.operator o using "
                                                 "(operator_id)"),
                                  "operations2", kWait);
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_console->seedDay();
    }
    void theUnknownDeskAsEachRole_data() { people(); }
    void theUnknownDeskAsEachRole()
    {
        QFETCH(QString, login);
        QFETCH(QString, landing);
        QFETCH(bool, works);
        MainWindow* window = m_console->signIn(login);
        QCOMPARE(window->page()->id(), landing);
        window->showPage(u"unknown"_s);
        ListPage* page = WholeConsole::unknown(window);
        QTRY_COMPARE_WITH_TIMEOUT(page->model()->rowCount(), 5, kWait);
        QTest::keyClick(page->table()->mainView(), Qt::Key_N);
        QCOMPARE(page->table()->currentId(), page->model()->recordId(0));
        const auto* inspector = static_cast<payments::PaymentInspector*>(page->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record() && inspector->record()->invoice == u"U-118820"_s, kWait);
        if (works)
            return workThrough(page, login);
        Q_EMIT page->inspectorWanted(false);
        QTRY_VERIFY_WITH_TIMEOUT(page->acts()->button(u"resolve"_s)->isVisible(), kWait);
        for (const QString& act : {u"ask"_s, u"note"_s, u"take"_s, u"resolve"_s, u"more"_s}) {
            const Button* button = page->acts()->button(act);
            QVERIFY2(button->isVisible() && !button->isEnabled(), qPrintable(act));
            QVERIFY2(button->accessibleDescription().contains(
                         u"is read-only here. The operations or finance role is required"_s),
                     qPrintable(button->accessibleDescription()));
        }
        for (const Qt::Key key : {Qt::Key_T, Qt::Key_O, Qt::Key_P})
            QTest::keyClick(page->table()->mainView(), key);
        settle();
        QCOMPARE(actsOf(login), "0");
        QCOMPARE(m_console->sql("select count(*) from tekil.desk_take"), "0");
    }

    void theAccountsAsEachRole_data()
    {
        QTest::addColumn<QString>("login");
        QTest::addColumn<QString>("owner"); // as this person reads it
        QTest::addColumn<bool>("works");
        QTest::newRow("support") << u"support1"_s << u"•••18"_s << false;
        QTest::newRow("finance") << u"finance1"_s << u"C-20418"_s << true;
    }
    // From an account's newest entry to its payment, and what may be asked for there.
    void theAccountsAsEachRole()
    {
        QFETCH(QString, login);
        QFETCH(QString, owner);
        QFETCH(bool, works);
        const QString payment = QString::fromStdString(m_console->seed().payment("Completed", "45735", 80'000));
        const std::string books = "select string_agg(account_id || ' ' || available_minor || ' ' || reserved_minor, ','"
                                  " order by account_id) from tekil.account";
        const std::string before = m_console->sql(books);
        const int acts = std::stoi(actsOf(login));
        MainWindow* window = m_console->signIn(login);
        window->showPage(u"accounts"_s);
        auto* page = static_cast<ledger::AccountsPage*>(window->page(u"accounts"_s));
        page->open(u"101"_s);
        ledger::AccountDetail* detail = page->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record() && detail->entries()->rowCount() > 0, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(page->model()->rowOf(u"101"_s) >= 0, kWait);
        QCOMPARE(page->model()->raw(page->model()->rowOf(u"101"_s), page->model()->columnOf(u"owner"_s)).toString(),
                 owner);
        QCOMPARE(std::to_string(detail->record()->availableMinor),
                 m_console->sql("select available_minor from tekil.account where account_id = 101"));
        detail->ledger()->select(detail->entries()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(detail->paymentButton()->isVisible(), kWait);
        QTest::mouseClick(detail->paymentButton(), Qt::LeftButton);
        QCOMPARE(window->page()->id(), u"record"_s);
        const auto* record = recordIn(window);
        QTRY_VERIFY_WITH_TIMEOUT(record->record() && record->record()->operationId == payment, kWait);
        Button* reverse = record->acts()->button(u"reverse_payment"_s);
        QCOMPARE(reverse->isEnabled(), works);
        if (works) {
            QTest::mouseClick(reverse, Qt::LeftButton);
            QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
            QVERIFY(form);
            pick(form->reasonCodeField(), u"customer_request"_s);
            QTest::keyClicks(form->reasonField(), u"ticket 7782"_s);
            QTRY_VERIFY_WITH_TIMEOUT(form->actButton()->isEnabled(), kWait);
            QTest::keyClick(form->reasonField(), Qt::Key_Return, Qt::ControlModifier);
            QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        }
        QCOMPARE(m_console->sql("select coalesce(string_agg(o.login || ' ' || r.state, ','), '') from"
                                " tekil.action_request r join tekil.operator o on o.operator_id = r.requested_by"
                                " where r.reason = 'ticket 7782'"),
                 works ? login.toStdString() + " pending" : std::string());
        QCOMPARE(std::stoi(actsOf(login)), acts + (works ? 1 : 0));
        QCOMPARE(m_console->sql(books), before); // looking at money and asking for it move none
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void theApprovalsAsEachRole_data() { people(); }
    void theApprovalsAsEachRole()
    {
        QFETCH(QString, login);
        QFETCH(bool, decides);
        MainWindow* window = m_console->signIn(login);
        window->showPage(u"approvals"_s);
        actions::ApprovalsPage* page = WholeConsole::approvals(window);
        const QString id = QString::fromStdString(m_console->requestId());
        QTRY_VERIFY_WITH_TIMEOUT(page->model()->rowOf(id) >= 0, kWait);
        page->open(id);
        actions::RequestDetail* detail = page->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record() && detail->record()->head.id == id, kWait);
        const std::string state = "select state from tekil.action_request where request_id = '" + m_console->requestId()
                                  + "'";
        QVERIFY(detail->approveButton()->isVisible());
        if (!decides) {
            QVERIFY(!detail->approveButton()->isEnabled() && !detail->rejectButton()->isEnabled());
            QVERIFY2(detail->footNote().contains(u"cannot approve requests. The finance role is required"_s),
                     qPrintable(detail->footNote()));
            QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
            settle();
            QCOMPARE(m_console->sql(state), "pending");
            QCOMPARE(actsOf(login), "0");
            return;
        }
        QTRY_VERIFY_WITH_TIMEOUT(detail->approveButton()->isEnabled(), kWait);
        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql(state), "approved", kWait);
        QCOMPARE(m_console->seed().executeActions(), "executing");
        m_console->seed().endRefunds("refunded");
        QCOMPARE(m_console->sql(state), "executed");
        QCOMPARE(m_console->sql("select refunded_minor from tekil.payment where invoice_id = '45733'"), "125000");
        QCOMPARE(m_console->seed().problems(), std::string());
    }
};

TEKIL_TEST(RolesTest)

#include "roles_test.moc"
