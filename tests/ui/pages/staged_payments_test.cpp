// Authorizations and checkouts, as operators meet them in the console.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/history/history_steps.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/diagrams/flow_diagram.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"

#include <QMenu>
#include <QPlainTextEdit>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

class StagedPaymentsTest : public ConsoleTest {
    Q_OBJECT

    ListPage* list() const { return static_cast<ListPage*>(m_window->page()); }
    QString listed(const QString& filter) const
    {
        if (!filter.isEmpty())
            list()->showFiltered(filter);
        settle();
        QStringList invoices;
        for (int row = 0; row < list()->model()->rowCount(); ++row)
            invoices << list()->model()->raw(row, list()->model()->columnOf(u"invoice"_s)).toString();
        invoices.sort();
        return invoices.join(u' ');
    }
    payments::PaymentInspector* inspect(const std::string& payment) const
    {
        list()->open(QString::fromStdString(payment));
        auto* inspector = static_cast<payments::PaymentInspector*>(list()->inspector());
        inspector->refresh();
        settle();
        return inspector;
    }
    static actions::RequestDialog* fillIn(Button* button, const QString& entry = {})
    {
        if (entry.isEmpty())
            button->click();
        else
            chooseFrom(button, entry);
        auto* form = openDialog<actions::RequestDialog>();
        pick(form->reasonCodeField(), u"other"_s);
        form->reasonField()->setPlainText(u"Ticket 7"_s);
        return form;
    }
    std::string approveAndExecute()
    {
        settle();
        m_console->seed().approve(
            "finance1", m_console->sql("select request_id from tekil.action_request where state = 'pending'"));
        return m_console->seed().executeActions();
    }

private Q_SLOTS:
    void eachStatusHasItsOwnListAndCount()
    {
        const StagedSeed seed(m_console->database());
        m_console->seed().payment("Processing", "plain");
        m_console->seed().payment("Failed", "declined");
        const std::string page = seed.checkout("page"), canceled = seed.hold("canceled"),
                          capturing = seed.hold("capturing");
        seed.hold("held");
        seed.expireSoon(seed.hold("soon"));
        seed.startStep(canceled, "cancellation");
        seed.endStep(canceled, "captured");
        seed.startStep(capturing, "capture");
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        QAbstractButton* held = m_window->page()->findChild<FlowDiagram*>()->node(FlowNode::Held);
        QTRY_VERIFY2(held->accessibleName().contains(QRegularExpression(u"^Checkouts and holds\\W+3\\b"_s)),
                     qPrintable(held->accessibleName()));
        shootScreens(*m_window, u"staged-overview"_s);
        held->click();
        QTRY_COMPARE(list()->model()->rowCount(), 3);
        m_window->showPage(u"payments"_s);
        QTRY_COMPARE(listed(u"state:authorized"_s), u"held soon"_s);
        QTRY_COMPARE(listed(u"state:awaiting_customer"_s), u"page"_s);
        QTRY_COMPARE(listed(u"state:canceled"_s), u"canceled"_s);
        QTRY_COMPARE(listed(u"state:failed"_s), u"declined"_s);
        QTRY_COMPARE(listed(u"state:processing"_s), u"capturing plain"_s);
        Q_EMIT list()->views()->viewsMenu()->aboutToShow();
        list()->views()->viewsMenu()->actions().front()->trigger();
        QTRY_COMPARE(listed({}), u"soon"_s);
        QVERIFY(list()->table()->chosenColumns().contains(u"expires"_s));
        Alarm alarm;
        alarm.kind = u"authorization_expiring"_s;
        alarm.subject = u"shop"_s;
        QTRY_COMPARE(listed(placeOf(alarm).filter), u"soon"_s);
        list()->clearFilter();
        QVERIFY(textsUnder(inspect(page)).contains(u"https://bank.example/pay"_s));
        shootScreens(*m_window, u"staged-checkout"_s);
    }

    void aCheckoutShowsItsDeclineItsWaitAndItsSurcharge()
    {
        const std::string page = StagedSeed(m_console->database()).checkout("78", 10'000);
        const auto report = [&](const std::string& outcome, const std::string& code, const std::string& details) {
            m_console->database().sql("select 1 from tekil.finish_operations('{" + page + "}','{-1}','{null}','{"
                                      + outcome + "}','{bank-78}','{" + code + "}','{200}',array['" + details
                                      + "'],gen_random_uuid(),'{t}',null,null,array['" + details + "'])");
        };
        report("awaiting", "null", R"({"lastDeclineCode":"10051"})");
        report("unknown", "pending", R"({"pendingReason":"review"})");
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        const QString pending = textsUnder(inspect(page));
        QVERIFY2(pending.contains(u"Waiting for\na fraud review"_s) && pending.contains(u"10051"_s),
                 qPrintable(pending));
        report("captured", "null", R"({"instalments":3,"surchargeMinor":450})");
        QTRY_COMPARE(inspect(page)->record()->status(), Shape::Completed);
        const QString paid = textsUnder(inspect(page));
        QVERIFY2(paid.contains(u"Surcharge\n4.50 TRY\nCharged\n104.50 TRY"_s) && paid.contains(u"Instalments\n3"_s),
                 qPrintable(paid));
    }

    void aHoldIsCapturedInPart()
    {
        const StagedSeed seed(m_console->database());
        const std::string hold = seed.hold("77", 100'000);
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        actions::RequestDialog* form = fillIn(inspect(hold)->acts()->button(u"capture_payment"_s));
        form->amountField()->setText(u"1000.01"_s);
        QCOMPARE(form->amountRow()->note()->text(), u"At most 1,000.00 TRY can be captured."_s);
        form->amountField()->setText(u"400"_s);
        QTRY_VERIFY(form->hasPreview());
        form->actButton()->click();
        QCOMPARE(approveAndExecute(), "executing"s);
        seed.endStep(hold, "captured");
        const payments::PaymentInspector* inspector = inspect(hold);
        QTRY_COMPARE(inspector->record()->status(), Shape::Completed);
        QVERIFY(textsUnder(inspector).contains(u"Not captured\n600.00 TRY"_s));
        QCOMPARE(inspector->record()->attempts.back().step, u"capture"_s);
        QString timeline;
        for (const history::HistoryStep& event : history::stepsOf(*inspector->record()))
            timeline += event.text + u'\n';
        QVERIFY2(timeline.endsWith(u"Authorization succeeded: Authorized\n"
                                   "operations1 requested: Capture\nfinance1 approved: Capture\n"
                                   "Capture of 400.00 TRY started, with maker-checker approval: Processing\n"
                                   "Capture sent to bank, attempt 1\nCapture of 400.00 TRY succeeded: Completed\n"_s),
                 qPrintable(timeline));
        shootScreens(*m_window, u"staged-captured"_s);
    }

    void anUnknownCaptureReturnsToAuthorizedAndIsThenCanceled()
    {
        const StagedSeed seed(m_console->database());
        const std::string hold = seed.hold("77", 100'000);
        seed.startStep(hold, "capture");
        seed.endStep(hold, "unknown");
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        QTRY_COMPARE(WholeConsole::unknown(m_window)->model()->rowCount(), 1);
        m_window->showPage(u"payments"_s);
        actions::RequestDialog* form = fillIn(inspect(hold)->acts()->button(u"resolve"_s), u"resolve_not_charged"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTRY_VERIFY(textsUnder(form).contains(u"The payment can be captured or canceled again."_s));
        form->actButton()->click();
        QCOMPARE(approveAndExecute(), "executed"s);

        QTRY_COMPARE(inspect(hold)->record()->status(), Shape::Authorized);
        shootScreens(*m_window, u"staged-authorized"_s);
        form = fillIn(inspect(hold)->acts()->button(u"cancel_payment"_s));
        QVERIFY(!form->amountField());
        QTRY_VERIFY(form->hasPreview());
        form->actButton()->click();
        QCOMPARE(approveAndExecute(), "executing"s);
        seed.endStep(hold, "captured");
        QTRY_COMPARE(inspect(hold)->record()->status(), Shape::Canceled);
        QVERIFY(!textsUnder(inspect(hold)).contains(u"Failure reason"_s));
        QCOMPARE(m_console->seed().problems(), ""s);
    }
};

TEKIL_TEST(StagedPaymentsTest)
#include "staged_payments_test.moc"
