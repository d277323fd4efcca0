// What the console says about extra charges, adjustments, refused requests and outdated forms.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/records/actions/effect_view.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/history/key_history_dialog.h"
#include "ui/records/history/key_history_view.h"
#include "ui/records/payments/customer_block.h"
#include "ui/records/payments/customer_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

class TruthTest : public ConsoleTest {
    Q_OBJECT

    ListPage* list() const { return static_cast<ListPage*>(m_window->page()); }
    payments::PaymentInspector* inspector() const
    {
        return static_cast<payments::PaymentInspector*>(list()->inspector());
    }
    QString cell(const QString& column) const
    {
        return list()->model()->index(0, list()->model()->columnOf(column)).data().toString();
    }
    payments::PaymentRecord record() const { return inspector()->record().value_or(payments::PaymentRecord{}); }
    QString message() const { return payments::customerSentence(record(), Language::English); }
    bool shows(const QWidget* widget, const QString& text) const { return textsUnder(widget).contains(text); }

    void openPayment(const std::string& id, const QString& login = u"operations1"_s)
    {
        m_window = m_console->signInAt(u"payments"_s, login);
        QTRY_VERIFY_WITH_TIMEOUT(list()->model()->rowCount() > 0, kWait);
        list()->open(QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record().has_value(), kWait);
    }
    std::string settled(std::int64_t amountMinor, bool isTwice)
    {
        std::string id = m_console->seed().payment("Completed", "77", 77'701);
        std::vector<SettlementRow> rows{
            {"sale", id, m_console->sql("select provider_reference from tekil.payment"), amountMinor}};
        if (isTwice)
            rows.push_back({"sale", id, "BNK-SECOND", amountMinor});
        m_console->settlement().file("friday.csv", rows);
        return id;
    }
    // Requests the action from case 1, checks what its approver reads, and has it approved and executed.
    void actOnCase(const QString& kind, const QStringList& approverReads)
    {
        m_window = m_console->signInAt(u"inbox"_s, u"operations1"_s);
        m_window->page()->open(u"case/1"_s);
        Button* button = m_window->findChild<reconciliation::CaseDetail*>()->acts()->button(kind);
        settle();
        QVERIFY(button->isEnabled() && static_cast<ActionBar*>(button->parent())->isOffered(kind));
        shootScreens(*m_window, u"truth-case-"_s + kind);
        button->click();
        auto* form = m_window->findChild<actions::RequestDialog*>();
        pick(form->reasonCodeField(), u"other"_s);
        form->reasonField()->setPlainText(u"Seen in the file"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview(), kWait);
        shootScreens(*form, u"truth-form-"_s + kind);
        form->actButton()->click();
        const std::string pending = "select request_id from tekil.action_request where state = 'pending'";
        QTRY_VERIFY_WITH_TIMEOUT(!m_console->sql(pending).empty(), kWait);
        m_window = m_console->signInAt(u"approvals"_s, u"finance1"_s);
        m_window->page()->open(QString::fromStdString(m_console->sql(pending)));
        for (const QString& text : approverReads)
            QTRY_VERIFY_WITH_TIMEOUT(shows(WholeConsole::approvals(m_window)->detail(), text), kWait);
        shootScreens(*m_window, u"truth-approval-"_s + kind);
        m_console->seed().approve("finance1", m_console->sql(pending));
        m_console->seed().executeActions();
    }

private Q_SLOTS:
    void aSecondChargeShowsEverywhereUntilItIsRefunded()
    {
        const std::string id = settled(77'701, true);
        actOnCase(u"book_difference"_s,
                  {u"Duplicate charge. Post 777.01 TRY"_s, u"The customer is owed this charge"_s});
        openPayment(id);
        QCOMPARE(cell(u"state"_s) + u' ' + cell(u"net"_s), u"Charged twice 1,554.02"_s);
        QVERIFY(
            message().endsWith(u"You were charged twice. The extra charge of 777.01 TRY has not been refunded yet."_s));
        const QString summary = payments::ticketSummaryOf(record());
        for (const QString& fact :
             {u"Status: Charged twice"_s, record().providerReference, u"BNK-SECOND: refund due"_s})
            QVERIFY2(summary.contains(fact), qPrintable(summary));
        shootScreens(*m_window, u"truth-charged-twice"_s);
        for (Button* button : inspector()->findChildren<Button*>())
            if (button->text() == u"Open case"_s)
                button->click();
        QTRY_VERIFY_WITH_TIMEOUT(shows(m_window->findChild<reconciliation::CaseDetail*>(),
                                       u"Post the difference: requested by operations1, approved by finance1"_s),
                                 kWait);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->page()->badge(), 1, kWait); // with the case of its money in suspense

        actOnCase(u"refund_charge"_s, {u"Refund the extra charge of 777.01 TRY on invoice 77"_s});
        m_console->seed().endRefunds("refunded");
        openPayment(id);
        QCOMPARE(cell(u"state"_s) + u' ' + cell(u"net"_s), u"Duplicate refunded 777.01"_s);
        QVERIFY(message().endsWith(u"The extra charge of 777.01 TRY has been refunded."_s));
        QCOMPARE(m_console->seed().problems(), ""s);
    }

    void aPostedDifferenceChangesThePaymentAndIsReported()
    {
        const std::string id = settled(70'000, false);
        actOnCase(u"book_difference"_s, {u"Charge amount mismatch. Post 77.01 TRY"_s});
        openPayment(id);
        QCOMPARE(cell(u"state"_s) + u' ' + cell(u"net"_s), u"Amount adjusted 700.00"_s);
        QVERIFY(message().startsWith(u"Your payment of 700.00 TRY was charged"_s));
        QVERIFY(payments::ticketSummaryOf(record()).contains(u"Adjustment: −77.01 TRY\nCharged: 700.00 TRY"_s));
        QCOMPARE(record().laterEntries.size(), 2);
        shootScreens(*m_window, u"truth-adjusted"_s);
        inspector()->acts()->run(u"reverse_payment"_s);
        auto* form = m_window->findChild<actions::RequestDialog*>();
        QCOMPARE(form->amountField()->text(), u"700.00"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview(), kWait);
        shootScreens(*form, u"truth-form-refund"_s);
    }

    void aFullRefundPreviewsAsRefunded()
    {
        const QJsonObject effect{{u"providerCall"_s, QJsonObject{{u"call"_s, u"refund"_s}}},
                                 {u"before"_s, QJsonObject{{u"leftMinor"_s, 500}}},
                                 {u"after"_s, QJsonObject{{u"refundedMinor"_s, 500}}}};
        actions::RequestHead head;
        head.kind = u"reverse_payment"_s;
        const actions::EffectView view = actions::viewOf(effect, head);
        QCOMPARE(view.steps, (QStringList{u"Before"_s, u"On approval"_s, u"After"_s}));
        QCOMPARE(view.changes.front().cells.back(), u"Refunded"_s);
    }

    void aFormKeepsItsSizeAndSaysWhatResolvedItsPayment()
    {
        const std::string id = m_console->seed().payment("Unknown", "77");
        openPayment(id);
        inspector()->acts()->run(u"resolve_not_charged"_s);
        auto* form = m_window->findChild<actions::RequestDialog*>();
        const QSize size = form->size();
        pick(form->reasonCodeField(), u"not_in_statement"_s);
        QCOMPARE(form->reasonCodeField()->findData(u"fraud"_s), -1);
        QCOMPARE(form->reasonCodeField()->view()->sizeHintForRow(1), px(28));
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview(), kWait);
        form->reasonField()->setPlainText(u"Ticket 7"_s);
        QVERIFY(form->hasPreview());
        shootScreens(*form, u"truth-form-not-charged"_s);
        m_console->settlement().file("friday.csv", {{"sale", id, "BNK-9", 100'000}});
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(form->band()->sentence().startsWith(u"A settlement file confirmed this charge at "_s),
                                 kWait);
        QVERIFY(!form->actButton()->isEnabled());
        QCOMPARE(form->size(), size);
        QTRY_COMPARE_WITH_TIMEOUT(record().state, tekil::PaymentState::Completed, kWait);
        for (const history::HistoryStep& event : history::stepsOf(record()))
            QVERIFY2(!event.details.contains(QRegularExpression(u"_|Minor|proof|rule"_s)), qPrintable(event.details));
    }

    void aKeysHistoryHasItsRefusalsAndOtherKeysForItsInvoice()
    {
        const std::string id = m_console->seed().payment("Completed", "77", 100'000, "first");
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts) "
                       "select merchant_id, 'second', gen_random_uuid(), 'refused', jsonb_build_object('code', "
                       "'duplicate-operation', 'firstOperationId', operation_id) from tekil.payment");
        m_console->sql("insert into tekil.refused_request select merchant_id, n, (array['first', 'never'])[n], "
                       "'provider-unavailable', 503, '', 3, created_at - interval '1 s' from tekil.payment, "
                       "generate_series(1, 2) n");
        openPayment(id, u"support1"_s);
        const QVector<history::HistoryStep> steps = history::stepsOf(record());
        QCOMPARE(steps.front().text, u"Refused, returned 503: Provider unavailable, 3 times"_s);
        QCOMPARE(steps.at(1).details, u"Key first · stored response 201"_s);
        QCOMPARE(steps.back().text + u" | "_s + steps.back().details,
                 u"Same invoice sent with another key, returned 409 | Key second"_s);
        inspector()->showKeyHistory();
        shootScreens(*m_window, u"truth-history"_s);

        QVector<FindHit> hits;
        list()->find(u"never"_s, [&hits](const FindAnswer& found) { hits = found.hits; });
        QTRY_COMPARE_WITH_TIMEOUT(hits.size(), 1, kWait);
        QCOMPARE(hits.front().title, u"3 refused requests"_s);
        list()->open(hits.front().id);
        auto* dialog = m_window->findChild<history::KeyHistoryDialog*>();
        const auto isListed = [dialog] {
            return std::ranges::any_of(dialog->findChild<SequenceDiagram*>()->steps(),
                                       [](const SequenceStep& step) { return step.text.contains(u"returned 503"_s); });
        };
        QTRY_VERIFY_WITH_TIMEOUT(isListed(), kWait);
        shootScreens(*dialog, u"truth-refused-key"_s);
    }

    void supportStartsEachPaymentAtItsMessageAndStaysWithOneMerchant()
    {
        const std::string first = m_console->seed().payment("Completed", "77"),
                          second = m_console->seed().payment("Completed", "78");
        m_console->seed().payment("Completed", "79");
        m_console->sql(
            "set session_replication_role = replica; update tekil.payment set customer_id = 'C-1', merchant_id = "
            "case invoice_id when '79' then (select max(merchant_id) from tekil.merchant) else merchant_id end");
        openPayment(first, u"support1"_s);
        m_window->resize(1280, 720);
        QScrollBar* bar = qobject_cast<QScrollArea*>(inspector()->findChild<QStackedWidget*>()->currentWidget())
                              ->verticalScrollBar();
        QTRY_VERIFY_WITH_TIMEOUT(bar->maximum() > 0, kWait);
        QVERIFY(inspector()->findChild<payments::CustomerBlock*>()->y() < px(20));
        bar->setValue(bar->maximum());
        list()->open(QString::fromStdString(second));
        QTRY_COMPARE_WITH_TIMEOUT(record().invoice, u"78"_s, kWait);
        QCOMPARE(bar->value(), 0);
        inspector()->acts()->button(u"customer"_s)->click();
        QCOMPARE(m_window->page()->id(), u"customers"_s);
        // Two invoices, each with its request.
        QTRY_COMPARE_WITH_TIMEOUT(static_cast<ListPage*>(m_window->page())->model()->rowCount(), 4, kWait);
    }

    void theAuditLogSaysWhoApprovedWhat()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string request = seed.request("operations1", "reverse_payment", seed.payment("Completed", "77"),
                                                 9'040);
        seed.approve("finance1", request);
        m_window = m_console->signInAt(u"audit"_s, u"auditor1"_s);
        list()->showFiltered(u"action:action.decide"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"summary"_s), u"finance1 approved a request: refund of 90.40 TRY, invoice 77"_s,
                                  kWait);
        list()->open(list()->model()->recordId(0));
        auto* acts = list()->inspector()->findChild<ActionBar*>();
        QTRY_VERIFY_WITH_TIMEOUT(shows(list()->inspector(), u"finance1 approved"_s), kWait);
        QVERIFY(!shows(list()->inspector(), u"action.decide"_s));
        shootScreens(*m_window, u"truth-audit"_s);
        acts->button(u"request"_s)->click();
        QCOMPARE(m_window->page()->id(), u"approvals"_s);
    }
};

TEKIL_TEST(TruthTest)

#include "truth_test.moc"
