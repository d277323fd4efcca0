// The Disputes page, and the forms that record a dispute, empty suspense and void a file.
#include "tests/support/test_main.h"
#include "tests/support/ui_account_picker.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/transactions/disputes_page.h"
#include "ui/records/actions/dispute_fields.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using actions::RequestDialog;

class BooksFormsTest : public ConsoleTest {
    Q_OBJECT

    void store(const std::string& members) const
    {
        m_console->sql(
            "insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) select "
            "min(provider_id), sha256(uuid_send(gen_random_uuid())), jsonb_build_object("
            + members + "), now(), now() from tekil.provider");
    }
    void dispute(const std::string& invoice, const std::string& due) const
    {
        store("'status', 'disputed', 'reason', 'fraudulent', 'disputeReference', 'D-" + invoice + "', 'operationId', '"
              + m_console->seed().payment("Completed", invoice) + "', 'evidenceDueAt', tekil.utc_text(" + due + ")");
        m_console->sql("select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
    }
    static RequestDialog* press(Button* button)
    {
        if (!QTest::qWaitFor([button] { return button->isVisible() && button->isEnabled(); }, kWait))
            return nullptr;
        QTest::mouseClick(button, Qt::LeftButton);
        return openDialog<RequestDialog>();
    }
    // Completes the form, and has its request approved and executed.
    void submit(const QPointer<RequestDialog>& form, const QString& screen)
    {
        QTRY_VERIFY_WITH_TIMEOUT(form->reasonCodeField()->count() > 1, kWait);
        pick(form->reasonCodeField(), u"other"_s);
        QTest::keyClicks(form->reasonField(), u"as discussed"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        shootScreens(*form, screen);
        QTRY_VERIFY_WITH_TIMEOUT(form->actButton()->isEnabled(), kWait); // another language reloads the preview
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        m_console->seed().approve(
            "finance2", m_console->sql("select request_id from tekil.action_request where state = 'pending'"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
    }

private Q_SLOTS:
    void disputesAreListedByDeadlineAndUpdated()
    {
        dispute("1", "null");
        dispute("2", "now() + interval '9 days'");
        dispute("3", "now() + interval '2 days'");
        auto* page = qobject_cast<transactions::DisputesPage*>(
            m_console->signInAt(u"disputes"_s, u"finance1"_s)->page());
        const KeysetModel& model = *page->model();
        QTRY_COMPARE_WITH_TIMEOUT(model.rowCount(), 3, kWait);
        QString invoices;
        for (int row = 0; row < 3; ++row)
            invoices += model.index(row, model.columnOf(u"invoice"_s)).data().toString();
        QCOMPARE(invoices, u"321"_s);
        page->table()->select(model.recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(recordIn(m_console->window())).contains(u"D-3"_s), kWait);
        shootScreens(*m_console->window(), u"disputes"_s);
        RequestDialog* form = press(recordIn(m_console->window())->acts()->button(u"update"_s));
        QVERIFY(form);
        pick(form->ownFields()->findChild<QComboBox*>(), u"dispute_lost"_s);
        submit(form, u"dispute-update"_s);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(model.rowCount(), 2, kWait);
        QCOMPARE(m_console->sql("select status from tekil.dispute where reference = 'D-3'"), "lost");
    }

    void aDisputeFromAnEmailIsEntered()
    {
        const QString payment = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        MainWindow* window = m_console->signInAt(u"payments"_s, u"finance1"_s);
        window->page()->open(payment);
        chooseFrom(recordIn(window)->acts()->button(u"more"_s), u"record_dispute"_s);
        auto* form = openDialog<RequestDialog>();
        QVERIFY(form);
        const auto field = [form](const QString& name) { return form->ownFields()->findChild<QLineEdit*>(name); };
        form->amountField()->setText(u"40.00"_s);
        field(u"reference"_s)->setText(u"mail 7"_s);
        field(u"deadline"_s)->setText(u"soon"_s);
        QVERIFY(!form->ownFields()->members());
        field(u"deadline"_s)->setText(u"2040-01-10"_s);
        field(u"fee"_s)->setText(u"1,250.50"_s);
        submit(form, u"dispute-entry"_s);
        QCOMPARE(
            m_console->sql(
                "select concat_ws(' ', reference, amount_minor, fee_minor, evidence_due_at::date) from tekil.dispute"),
            "mail 7 4000 125050 2040-01-10");
    }

    void suspenseIsMovedToAnAccount()
    {
        store("'status', 'captured', 'providerReference', 'X-1', 'amount', '25.00', 'currency', 'TRY'");
        m_console->sql(
            "select tekil.apply_unmatched_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
        m_console->seed().approve("finance2", m_console->seed().request("finance1", "book_difference", "1"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
        const std::string account = m_console->sql(
            "select min(account_id) from tekil.account where kind = 'customer' and currency = 'TRY'");
        inbox::InboxPage* cases = m_console->openInbox(u"finance1"_s, {});
        QTRY_COMPARE_WITH_TIMEOUT(cases->model()->rowCount(), 1, kWait);
        cases->table()->select(cases->model()->recordId(0));
        RequestDialog* form = press(cases->detail()->actionRow()->button(u"move_suspense"_s));
        QVERIFY(form);
        QVERIFY(!form->ownFields()->members()); // losses must be chosen
        form->amountField()->setText(u"20.00"_s);
        const QString number = QString::fromStdString(account);
        pickAccount(form->ownFields()->findChild<AccountPicker*>(), number, u"No. "_s + number + u' ');
        submit(form, u"suspense-move"_s);
        QCOMPARE(m_console->sql(
                     "select string_agg(account_id || ' ' || amount_minor, '') from tekil.ledger_entry join "
                     "tekil.ledger_transaction using (transaction_id) where kind = 'suspense' and amount_minor > 0"),
                 account + " 2000");
    }

    void aFileIsVoided()
    {
        const std::string file = m_console->seedSettlementDay();
        const std::optional page = m_console->openReconciliation();
        page->open(u"file/"_s + QString::fromStdString(file));
        RequestDialog* form = press(page->files()->detail()->acts()->button(u"void"_s));
        QVERIFY(form);
        submit(form, u"file-void"_s);
        QCOMPARE(m_console->sql("select string_agg(kind, ' ') from tekil.reconciliation_case where state = 'open'"),
                 "missing_charge");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(
            page->files()->detail()->record() && page->files()->detail()->record()->state == u"voided"_s, kWait);
        QCOMPARE(m_console->seed().problems(), "");
    }
};

TEKIL_TEST(BooksFormsTest)
#include "books_test.moc"
