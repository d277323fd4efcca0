// What the request form and the approval show about evidence, approvers and bulk requests, and returned requests.
#include "tests/support/settlement_seed.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/actions/bulk_view.h"
#include "ui/records/actions/effect_summary.h"
#include "ui/records/actions/effect_view.h"
#include "ui/records/evidence/evidence_view.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTest>

using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::actions;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

class RequestFormsTest : public ConsoleTest {
    Q_OBJECT

    static QString qt(const std::string& text) { return QString::fromStdString(text); }
    RequestDialog* openForm(const QString& kind, const RequestSubject& subject)
    {
        MainWindow* window = m_console->signInAt(u"approvals"_s, u"operations1"_s);
        auto* form = new RequestDialog(window->session(), kind, subject, window);
        form->open();
        return form;
    }
    static RequestSubject plain(const std::string& id, std::int64_t minor)
    {
        return {qt(id), u"77"_s, u"shop"_s, u"bank"_s, {minor, 2, u"TRY"_s}, minor};
    }
    ApprovalsPage* approvals(const QString& login, const std::string& request)
    {
        auto* page = static_cast<ApprovalsPage*>(m_console->signInAt(u"approvals"_s, login)->page());
        show(page, request);
        return page;
    }
    static void show(ApprovalsPage* page, const std::string& request)
    {
        page->open(qt(request));
        QTRY_VERIFY(page->detail()->record() && page->detail()->record()->head.id == qt(request));
    }
    static void attest(RequestDialog* form)
    {
        pick(form->reasonCodeField(), u"provider_answer"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        form->reasonField()->setPlainText(u"Outage, ticket 4471"_s);
    }
    std::string pending() const
    {
        return m_console->sql("select request_id from tekil.action_request where state = 'pending'");
    }

private Q_SLOTS:
    void aReturnedBulkRequestIsEditedInItsTableAndKeepsTheObjection()
    {
        const QString kind = u"resolve_many_not_charged"_s;
        QStringList ids;
        for (const char* invoice : {"1", "2", "3", "4"})
            ids << qt(m_console->seed().payment("Unknown", invoice, 100));
        const auto submitWithout = [](RequestDialog* form, const QString& id, int before) {
            QTRY_VERIFY(form->actButton()->text().contains(u"%1 payments"_s.arg(before)));
            form->bulkView()->table()->select(id);
            QCOMPARE(form->bulkView()->includeButton()->text(), u"Leave out"_s);
            form->bulkView()->includeButton()->click();
            attest(form);
            QTRY_VERIFY(form->actButton()->text().contains(u"%1 payments"_s.arg(before - 1)));
            form->actButton()->click();
        };
        submitWithout(openForm(kind, bulkSubject(kind, ids)), ids.at(0), 4);
        QTRY_VERIFY(!pending().empty());
        const std::string request = pending();
        m_console->sql(
            "set session authorization finance1; select console.decide_action(gen_random_uuid(), request_id, "
            "version, effect_hash, 'send_back', 'Not invoice 2') from console.action_request");
        const ApprovalsPage* page = approvals(u"operations1"_s, request);
        page->detail()->editButton()->click();
        auto* form = openDialog<RequestDialog>();
        QVERIFY(!form->ownFields());
        QVERIFY(textsUnder(form).contains(u"Not invoice 2"_s));
        submitWithout(form, ids.at(1), 3);
        QTRY_VERIFY(textsUnder(page->detail()).contains(u"finance1 sent back an earlier request\nNot invoice 2"_s));
        QCOMPARE(m_console->sql("select string_agg(invoice_id, ' ' order by invoice_id) from console.unknown_payment "
                                "where request_id is not null"),
                 "3 4"s);
    }

    void formAndApprovalShowASuggestedCharge()
    {
        const std::string payment = m_console->seed().payment("Unknown", "77", 12'787);
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-771", 12'787}});
        RequestDialog* form = openForm(u"resolve_not_charged"_s, plain(payment, 12'787));
        QTRY_VERIFY(form->hasPreview());
        QVERIFY(form->evidenceView()->lines().value(0).endsWith(u"probably is this charge (reference BNK-771)."));
        QVERIFY(textsUnder(form).contains(u"contradicts this request"));
        QVERIFY(form->previewNote().contains(u"finance1, finance2"));
        form->reject();

        const RequestDetail* detail = approvals(u"finance1"_s, m_console->seed().request(
                                                                   "operations1", "resolve_not_charged", payment))
                                          ->detail();
        QVERIFY(detail->evidenceView()->isVisible() && detail->warningBand()->isVisible());
        const QSignalSpy opened(detail, &RequestDetail::recordWanted);
        detail->evidenceView()->findChild<Button*>()->click();
        QCOMPARE(opened.value(0), (QVariantList{u"reconciliation"_s, u"case/1"_s}));
    }

    void theSummaryShowsOnlyAPossibleAction()
    {
        const std::string payment = m_console->seed().payment("Unknown", "77", 12'787);
        MainWindow* window = m_console->signIn(u"operations1"_s);
        EffectSummary summary(window->session());
        summary.preview(u"resolve_charged"_s, qt(payment));
        QTRY_VERIFY(!summary.isHidden());
        QVERIFY2(textsUnder(&summary).contains(u"Payment\nUnknown → Completed"), qPrintable(textsUnder(&summary)));
        QVERIFY2(textsUnder(&summary).contains(u", 127.87"), qPrintable(textsUnder(&summary)));
        summary.preview(u"reverse_payment"_s, qt(payment));
        settle();
        QVERIFY(summary.isHidden());
    }

    void aCorrectionShowsAllThatItChanges()
    {
        const std::string payment = m_console->seed().payment("Completed", "77", 82'000);
        m_console->seed().finish(payment, "declined");
        m_console->sql("update tekil.merchant set api_version = 2; insert into tekil.webhook_endpoint (merchant_id, "
                       "url, allow_private) select merchant_id, 'https://shop.example', false from tekil.merchant");
        const QString kind = u"book_difference"_s;
        const auto rowsOf = [](const QWidget* view) {
            return view->findChild<ChangeTable*>()->accessibleDescription();
        };
        const QString expected = u"Payment: Completed → Failed (corrected); Held money: 820.00 → 0.00; Invoice 77: not "
                                 "payable → payable again; Case 1: open → resolved; Shortfall at the provider: – → "
                                 "820.00; Merchant: shop gets the webhook "
                                 "payment.corrected"_s;
        RequestDialog* form = openForm(kind, subjectOf(kind, [] { return ActionFacts{.objectId = u"1"_s}; }));
        QTRY_VERIFY(form->hasPreview());
        QVERIFY2(rowsOf(form).contains(expected), qPrintable(rowsOf(form)));
        pick(form->reasonCodeField(), u"investigated"_s);
        form->reasonField()->setPlainText(u"The bank confirms the decline"_s);
        form->actButton()->click();
        QTRY_VERIFY(!pending().empty());

        const RequestDetail* detail = approvals(u"finance1"_s, pending())->detail();
        QVERIFY2(rowsOf(detail).contains(expected), qPrintable(rowsOf(detail)));
        QCOMPARE(detail->approveButton()->text(), u"Approve posting of 820.00 TRY"_s);
        QVERIFY(
            detail->evidenceView()->lines().contains(u"The provider declined this payment after it was completed."));
    }

    void anApprovalFitsASidePanel()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string request = seed.request("operations1", "reverse_payment",
                                                 seed.payment("Completed", "2026-000123", 2'000'000), 1'500'000);
        RequestDetail detail(m_console->signIn(u"finance1"_s)->session());
        detail.setFixedSize(px(472), px(690));
        detail.show();
        detail.open(qt(request));
        QTRY_VERIFY(detail.approveButton()->isVisible() && detail.approveButton()->isEnabled());
        settle();
        const auto* scroll = detail.findChild<QScrollArea*>();
        QVERIFY(scroll->widget()->width() <= scroll->viewport()->width());
        for (const Button* button : {detail.rejectButton(), detail.sendBackButton(), detail.approveButton()}) {
            QVERIFY(detail.rect().contains(button->mapTo(&detail, button->rect().bottomRight())));
            QVERIFY(button->width() >= button->sizeHint().width());
        }
        QVERIFY(textsUnder(&detail).contains(u"Payment\nCompleted → Partly refunded"));
    }

    void theApproverSeesTheAccountsDebt()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string request = seed.request("operations1", "reverse_payment", seed.payment("Completed", "1", 900),
                                                 400);
        m_console->sql("insert into tekil.debt values (101, 60000)");
        QVERIFY(marksOf(*approvals(u"finance1"_s, request)->detail()->record())
                    .contains(Mark{true, u"C-20418 owes 600.00 TRY"_s}));
    }

    void aCreditIsShownAsRepayingTheDebtFirst()
    {
        const QJsonObject effect = jsonOf(
            uR"({"currency":"TRY","exponent":2,"entries":[{"accountId":9,"amountMinor":123450,"currency":"TRY"}],
            "balances":[{"accountId":9,"availableMinor":0,"reservedMinor":0,"owedMinor":60000}]})"_s);
        RequestHead head;
        head.kind = u"fund_account"_s;
        head.amount = Amount{123'450, 2, u"TRY"_s};
        QStringList rows;
        for (const ChangeRow& row : viewOf(effect, head).changes)
            rows << row.cells.join(u'>');
        QVERIFY2(rows.join(u' ').endsWith(u"600.00>0.00 0.00>634.50"), qPrintable(rows.join(u' ')));
    }

    void aDebitBeyondTheBalanceIsShownAsADebt()
    {
        const QJsonObject effect = jsonOf(uR"({"currency":"TRY","exponent":2,"warnings":["creates_debt"],
            "entries":[{"accountId":8,"amountMinor":10000,"currency":"TRY"},
                       {"accountId":9,"amountMinor":-10000,"currency":"TRY"}],
            "balances":[{"accountId":8,"availableMinor":-50000,"reservedMinor":0,"mayOverdraw":true},
                        {"accountId":9,"availableMinor":3700,"reservedMinor":0,"mayOverdraw":false}]})"_s);
        RequestHead head;
        head.kind = u"book_difference"_s;
        head.amount = Amount{10'000, 2, u"TRY"_s};
        QStringList rows;
        for (const ChangeRow& row : viewOf(effect, head).changes)
            if (row.label == u"Debt" || row.label == u"Posted")
                rows << row.label + u' ' + row.cells.join(u'>');
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows.mid(1), (QStringList{u"Debt 0.00>63.00"_s, u"Posted 37.00>0.00"_s}));
    }

    void theFormSaysWhenNobodyCanApprove()
    {
        m_console->sql("update tekil.action_limit set value = 1 where measure = 'may_decide_up_to'");
        RequestDialog* form = openForm(u"reverse_payment"_s,
                                       plain(m_console->seed().payment("Completed", "77", 500), 500));
        QTRY_VERIFY(form->previewNote().startsWith(u"Nobody can approve this request yet. An admin can add"));
    }

    void aPartialCaptureIsResolvedForItsOwnAmount()
    {
        const StagedSeed seed(m_console->database());
        const std::string hold = seed.hold("77");
        seed.startStep(hold, "capture", "400");
        seed.endStep(hold, "unknown");
        RequestDialog* form = openForm(u"resolve_charged"_s, plain(hold, 1'000));
        QTRY_VERIFY(form->actButton()->isEnabled());
        QCOMPARE(form->actButton()->text(), u"Request to mark 4.00 TRY as captured"_s);
        QCOMPARE(outcomeText(u"resolve_not_charged"_s, u"cancellation"_s), u"Mark as canceled…"_s);
    }

    void aBulkRequestStatesWhatItResolves()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string late = seed.payment("Unknown", "1", 100), suggested = seed.payment("Unknown", "2", 200);
        const std::string hold = StagedSeed(m_console->database()).unknownHold("3");
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-2", 200}});
        RequestDialog* form = openForm(u"resolve_many_not_charged"_s,
                                       bulkSubject(u"resolve_many_not_charged"_s, {qt(late), qt(suggested), qt(hold)}));
        QTRY_COMPARE(form->actButton()->text(), u"Request to mark 2 operations as not executed"_s);
        QCOMPARE(form->bulkView()->summary(), u"Left out: 1. With contrary evidence: 1."_s);
        form->bulkView()->includeButton()->click();
        QTRY_COMPARE(form->actButton()->text(), u"Request to mark 3 operations as not executed"_s);
        QCOMPARE(form->focusWidget(), form->reasonCodeField());
        attest(form);
        form->actButton()->click();
        QTRY_VERIFY(!pending().empty());

        seed.letSendsPass();
        m_console->sql("select tekil.end_unknown_payment('" + late + "', 'not_charged', null, 'letter', 'x', now())");
        const RequestDetail* detail = approvals(u"finance1"_s, pending())->detail();
        QTRY_COMPARE(detail->sentence(), u"Mark 2 of 3 operations as not executed by bank, 12.00 TRY in total."_s);
        QCOMPARE(detail->approveButton()->text(), u"Approve marking 2 of 3 operations as not executed"_s);
        QTRY_COMPARE(detail->bulkView()->table()->model()->rowOf(qt(late)), 2);
        QVERIFY2(textsUnder(detail).contains(u"shop has no webhook for payment.failed"),
                 qPrintable(textsUnder(detail)));

        m_console->sql(
            "set session authorization finance1; select console.decide_action(gen_random_uuid(), request_id, "
            "version, effect_hash, 'send_back', 'Ask again') from console.action_request");
        QTRY_COMPARE(detail->record()->head.state, RequestState::SentBack);
        settle();
        QCOMPARE(actOn(detail->record()->head), u"marking 2 of 3 operations as not executed"_s);
        QCOMPARE(detail->bulkView()->current()[u"payments"_s].toInt(), 2);
    }

    void aFilterNeverLeavesAHiddenRequestToApprove()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string first = seed.request("operations1", "reverse_payment", seed.payment("Completed", "1"), 100);
        const std::string second = seed.request("operations1", "reverse_payment", seed.payment("Completed", "2"), 100);
        ApprovalsPage* page = approvals(u"finance1"_s, first);
        page->showFiltered(u"invoice:2"_s);
        settle();
        QCOMPARE(page->detail()->recordId(), qt(second));
        page->showFiltered(u"invoice:3"_s);
        settle();
        QVERIFY(!page->detail()->approveButton()->isVisible());
    }

    void decisionButtonsKeepTheirPlaces()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string brief = seed.request("operations1", "reverse_payment", seed.payment("Completed", "1", 100),
                                               100);
        const std::string lengthy = seed.request("operations1", "resolve_not_charged",
                                                 seed.payment("Unknown", "2026-000123"));
        ApprovalsPage* page = approvals(u"finance1"_s, brief);
        const auto places = [detail = page->detail()] {
            settle();
            return QList{detail->rejectButton()->x(), detail->sendBackButton()->x(), detail->approveButton()->x()};
        };
        const QList<int> before = places();
        show(page, lengthy);
        QCOMPARE(places(), before);
    }

    void aFirstApprovalStaysInItsApproversList()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string request = seed.request("operations1", "reverse_payment",
                                                 seed.payment("Completed", "1", 2'000'000), 2'000'000);
        seed.approve("finance1", request);
        const ApprovalsPage* page = approvals(u"finance1"_s, request);
        QTRY_COMPARE(page->model()->rowOf(qt(request)), 0);
        QCOMPARE(page->badge(), 0);
    }

    void aReturnedRequestIsCountedEditedAndReplaced()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string request = seed.request("operations1", "reverse_payment", seed.payment("Completed", "1", 900),
                                                 400);
        m_console->sql(
            "set session authorization finance1; select console.decide_action(gen_random_uuid(), request_id, "
            "version, effect_hash, 'send_back', 'Too much') from console.action_request");
        const ApprovalsPage* page = approvals(u"operations1"_s, request);
        QTRY_COMPARE(page->badge(), 1);
        page->detail()->editButton()->click();
        auto* form = openDialog<RequestDialog>();
        QCOMPARE(form->amountField()->text(), u"4.00"_s);
        form->amountField()->setText(u"3.00"_s);
        QTRY_VERIFY(form->actButton()->isEnabled());
        form->actButton()->click();
        QTRY_COMPARE(
            m_console->sql(
                "select string_agg(state || ' ' || amount_minor, ', ' order by created_at) from tekil.action_request"),
            "withdrawn 400, pending 300"s);
        QTRY_COMPARE(page->badge(), 0);
        QTRY_VERIFY(textsUnder(page->detail()).contains(u"finance1 sent back an earlier request\nToo much"_s));
    }
};

TEKIL_TEST(RequestFormsTest)
#include "request_forms_test.moc"
