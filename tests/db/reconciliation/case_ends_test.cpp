// How cases end that post nothing: a charge that the provider gave back, an answer that people resolved, a chargeback
// that was reversed, and whatever only people can judge.
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class CaseEndsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSecondChargeIsGivenBackWithoutTouchingThePayment();
    void whatTheProviderTookAndGaveBackExplainsItself();
    void anotherAmountIsOverOnceThePaymentIsResolved();
    void aReversedChargebackIsOver();
    void whatWasChargedBackIsNotGivenBackAgain();
    void aChargebackCountsOnceARefundHasFailed();
    void aChargebackOfASecondChargeIsNotThePayments();
    void aFileThatWaitsIsNoReasonToGiveMoneyBack();
    void aMissingChargeOfWhichNothingIsLeftIsClosedByTwoPeople();
    void twoPeopleCloseWhatOnlyTheyCanJudge();
    void everyKindOfCaseHasAnEnd();

private:
    static Ask about(const std::string& kind, const std::string& object)
    {
        return {.kind = kind, .object = object, .reasonCode = "investigated", .reason = "letter of the 9th"};
    }
    static std::string cases(const ActionDesk& desk)
    {
        return desk.sql("select coalesce(string_agg(kind || ' ' || state, ', ' order by kind, state), '') from "
                        "tekil.reconciliation_case");
    }
    // A file of Checkout.com that tells of one dispute about the desk's payment.
    static std::string dispute(const ActionDesk& desk, const std::string& type, const std::string& action,
                               const std::string& amount, const std::string& payout = "po_1")
    {
        return breakdownRow(type, action, desk.paid.invoice, payout, amount);
    }
    static std::string chargedBack(const ActionDesk& desk)
    {
        return desk.sql("select charged_back_minor from tekil.payment where operation_id = '" + desk.paid.id.text()
                        + "'");
    }
    static std::string openCase(const ActionDesk& desk)
    {
        return desk.sql("select case_id from tekil.reconciliation_case where state = 'open'");
    }
};

void CaseEndsTest::aSecondChargeIsGivenBackWithoutTouchingThePayment()
{
    ActionDesk desk;
    import(desk, bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1"), SettlementBooks::lineOf(desk.paid, "CAP-2")}));
    QCOMPARE(cases(desk), std::string("duplicate_charge open"));
    Ask ask = about("return_charge", openCase(desk));
    ask.evidence = "{}";
    QCOMPARE(desk.request("ops1", ask).code, std::string("evidence_missing"));
    ask.evidence = kEvidence;
    ask.act = Uuid::next();
    const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
    QCOMPARE(seen["amountMinor"_L1].toInteger(), 10'000);
    QVERIFY(seen["entries"_L1].toArray().isEmpty());
    QCOMPARE(seen["told"_L1].toArray().at(0)["providerReference"_L1].toString(), u"CAP-2"_s);
    const Said asked = desk.request("fin1", ask);
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.decide("fin2", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(cases(desk), std::string("duplicate_charge resolved"));
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    // The provider's own word comes later, and opens nothing.
    import(desk, bankFile({{"CAP-2", desk.paid.id.text(), -10'000}}));
    QCOMPARE(cases(desk), std::string("duplicate_charge resolved, unexpected_refund resolved"));
    // All of the payment can still be given back.
    QCOMPARE(desk.preview(desk.as("ops1"), {})["amountMinor"_L1].toInteger(), 10'000);
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::whatTheProviderTookAndGaveBackExplainsItself()
{
    ActionDesk desk;
    import(desk, bankFile({{"X-1", "", 700}, {"X-2", "", 700}, {"X-1", "", -700}}));
    QCOMPARE(cases(desk),
             std::string("unexpected_charge open, unexpected_charge resolved, unexpected_refund resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::anotherAmountIsOverOnceThePaymentIsResolved()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 5'000);
    BankLine less = SettlementBooks::lineOf(unknown, "B-1");
    less.amountMinor = 4'000;
    import(desk, bankFile({less}));
    QCOMPARE(cases(desk), std::string("amount_mismatch open"));
    // The payment first: its money is held.
    QCOMPARE(desk.request("ops1", about("close_case", openCase(desk))).code, std::string("object_state"));
    Ask ask = about("resolve_charged", unknown.id.text());
    ask.reasonCode = "provider_answer";
    ask.amountMinor = 4'000;
    desk.approved(ask);
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(cases(desk), std::string("amount_mismatch resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::aReversedChargebackIsOver()
{
    ActionDesk desk;
    import(desk, dispute(desk, "Chargeback", "act_1", "-100.00"));
    QCOMPARE(cases(desk), std::string("chargeback open"));
    import(desk, dispute(desk, "Chargeback Reversal", "act_2", "99.00"));
    QCOMPARE(cases(desk), std::string("chargeback open"));
    import(desk, dispute(desk, "Chargeback Reversal", "act_3", "100.00"));
    QCOMPARE(cases(desk), std::string("chargeback resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::whatWasChargedBackIsNotGivenBackAgain()
{
    ActionDesk desk;
    import(desk, dispute(desk, "Chargeback", "act_1", "-40.00"));
    import(desk, dispute(desk, "Chargeback", "act_1", "-40.00", "po_2")); // the same, in another export
    QCOMPARE(chargedBack(desk), std::string("4000"));
    QCOMPARE(desk.preview(desk.as("ops1"), {})["amountMinor"_L1].toInteger(), 6'000);
    QCOMPARE(desk.start(Uuid::next(), 6'001), std::string("exceeds"));
    QCOMPARE(desk.refundWhole(Uuid::next(), 6'000), std::string("done Completed"));
    QCOMPARE(desk.start(Uuid::next(), 1), std::string("exceeds"));
    QCOMPARE(desk.collected(), std::string("0/4000"));

    import(desk, dispute(desk, "Chargeback Reversal", "act_2", "40.00"));
    QCOMPARE(chargedBack(desk), std::string("0"));
    QCOMPARE(desk.refundWhole(Uuid::next(), 4'000), std::string("done Completed"));
    QCOMPARE(desk.collected(), std::string("0/0"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::aChargebackCountsOnceARefundHasFailed()
{
    ActionDesk desk;
    const Uuid refund = Uuid::next();
    QCOMPARE(desk.start(refund, 10'000), std::string("started"));
    const std::int64_t epoch = desk.send(refund);
    import(desk, dispute(desk, "Chargeback", "act_1", "-100.00"));
    QCOMPARE(chargedBack(desk), std::string("0"));
    QCOMPARE(desk.end(refund, epoch, {.proof = "declined"}), std::string("done Failed"));
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    QCOMPARE(chargedBack(desk), std::string("10000"));
    QCOMPARE(desk.start(Uuid::next(), 10'000), std::string("exceeds"));
    QCOMPARE(desk.collected(), std::string("0/10000"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::aChargebackOfASecondChargeIsNotThePayments()
{
    ActionDesk desk;
    import(desk, bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1"), SettlementBooks::lineOf(desk.paid, "pay_1")}));
    import(desk, dispute(desk, "Chargeback", "act_1", "-100.00"));
    QCOMPARE(cases(desk), std::string("chargeback open, duplicate_charge open"));
    QCOMPARE(chargedBack(desk), std::string("0"));
    QCOMPARE(desk.refundWhole(Uuid::next(), 10'000), std::string("done Completed"));
    QCOMPARE(desk.complaints(), std::string());
}

// That the charged back money was another charge's takes effect with the file that tells so.
void CaseEndsTest::aFileThatWaitsIsNoReasonToGiveMoneyBack()
{
    ActionDesk desk;
    import(desk, bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1")}));
    import(desk, dispute(desk, "Chargeback", "act_1", "-100.00"));
    const auto waiting = must(importInto(desk, bankFile({SettlementBooks::lineOf(desk.paid, "pay_1")}),
                                         {.name = "by-hand.csv", .channel = reconciliation::Channel::Hand}));
    QVERIFY(waiting.held);
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(chargedBack(desk), std::string("10000"));
    QCOMPARE(desk.start(Uuid::next(), 1), std::string("exceeds"));

    Ask release = about("apply_settlement", std::to_string(waiting.fileId));
    release.evidence = "{}";
    release.reasonCode = "proved";
    desk.approved(release);
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(chargedBack(desk), std::string("0"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::aMissingChargeOfWhichNothingIsLeftIsClosedByTwoPeople()
{
    ActionDesk desk;
    desk.sql("select tekil.open_cases('{missing_charge}', array['" + desk.paid.id.text()
             + "']::uuid[], '{missing}', array['{}']::jsonb[], '" + desk.instance.text() + "')");
    const std::string missing = openCase(desk);
    QCOMPARE(desk.request("ops1", about("close_case", missing)).code, std::string("object_state")); // it is a loss
    QCOMPARE(desk.refundWhole(Uuid::next(), 10'000), std::string("done Completed"));
    QCOMPARE(desk.request("ops1", about("write_off", missing)).code, std::string("object_state"));
    desk.approved(about("close_case", missing));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(cases(desk), std::string("missing_charge resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::twoPeopleCloseWhatOnlyTheyCanJudge()
{
    ActionDesk desk;
    import(desk, bankFile({{"R-3", "", -400}}));
    QCOMPARE(cases(desk), std::string("unexpected_refund open"));
    Ask ask = about("close_case", openCase(desk));
    ask.evidence = "{}";
    QCOMPARE(desk.preview(desk.as("sup1"), ask)["code"_L1].toString(), u"not_allowed"_s);
    Ask silent = ask;
    silent.reason.clear();
    silent.act = Uuid::next();
    QCOMPARE(desk.request("ops1", silent).code, std::string("text_missing"));
    desk.approved(ask);
    QCOMPARE(cases(desk), std::string("unexpected_refund open"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(cases(desk), std::string("unexpected_refund resolved"));
    QCOMPARE(desk.sql("select count(*) from tekil.audit_log where act = 'action.executed'"), std::string("1"));
    QCOMPARE(desk.request("ops1", about("close_case", ask.object)).code, std::string("object_state"));
    QCOMPARE(desk.complaints(), std::string());
}

void CaseEndsTest::everyKindOfCaseHasAnEnd()
{
    ActionDesk desk;
    QCOMPARE(desk.sql("select coalesce(string_agg(kind, ', '), '') from tekil.case_kind where ends_by = '{}'"),
             std::string());
}

TEKIL_TEST(CaseEndsTest)
#include "case_ends_test.moc"
