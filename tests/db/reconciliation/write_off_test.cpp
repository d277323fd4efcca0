// Money that will not come: two people write it off, and what they saw is what is posted. And what only may be the same
// money, until two people say so.
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class WriteOffTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatIsMissingOfAPayoutIsAFeeAsItWasShown();
    void whatComesAfterItWasWrittenOffIsTooMuch();
    void whatComesOfAShortPayoutAfterItsWriteOffReversesTheFee();
    void aWriteOffTakesOutOfTransitOnlyWhatWasThere();
    void theRestOfAPayoutIsMatchedByHand();
    void aChargeThatIsToldAfterItsWriteOffIsACase();
    void aWrongMatchIsTakenBackByTwoPeople();
    void aChargeThatTheProviderDoesNotHaveIsWrittenOffOnce();
    void aProposedDepositIsAPayoutOnceTwoPeopleSaySo();
    void aDepositUnderAnotherNameIsMatchedByHand();
    void aProposedPaymentIsTheChargeOnceTwoPeopleSaySo();
    void whatIsRefusedIsNeverProposedAgain();
    void aStatementThatAPersonBroughtCountsOnceAnotherOneHasSeenIt();

private:
    static Ask about(const std::string& kind, const std::string& object, const std::string& more = {})
    {
        return {.kind = kind,
                .object = object,
                .evidence = R"({"kind":"provider_statement","text":"letter 7")" + more + "}",
                .reasonCode = "investigated",
                .reason = "the provider has said so"};
    }
    static std::string openCase(const ActionDesk& desk, const std::string& kind)
    {
        return desk.sql("select case_id from tekil.reconciliation_case where state = 'open' and kind = '" + kind + "'");
    }
    // "clearing 50, loss -50", credits above zero.
    static std::string written(const ActionDesk& desk)
    {
        return desk.sql(
            "select string_agg(a.purpose || ' ' || e.amount_minor, ', ' order by coalesce(t.recorded_at, t.posted_at), "
            "a.purpose) from "
            "tekil.ledger_entry e join tekil.account a using (account_id) join tekil.ledger_transaction t using "
            "(transaction_id) where t.kind = 'write_off'");
    }
};

void WriteOffTest::whatIsMissingOfAPayoutIsAFeeAsItWasShown()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}, {"TX000118", 4'000}}));
    import(desk, statementOf({{"09.03.2026", "TX000117", 2'950}, {"09.03.2026", "TX000118", 4'002}}));
    const Ask ask = about("write_off", openCase(desk, "payout_short"));
    const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
    const QJsonArray entries = seen["entries"_L1].toArray();
    QCOMPARE(entries.size(), 2);
    QCOMPARE(entries.at(0)["purpose"_L1].toString() + QString::number(entries.at(0)["amountMinor"_L1].toInteger()),
             u"fees-50"_s);
    QCOMPARE(entries.at(1)["purpose"_L1].toString() + QString::number(entries.at(1)["amountMinor"_L1].toInteger()),
             u"clearing50"_s);
    Ask half = about("write_off", ask.object);
    half.amountMinor = 25;
    QCOMPARE(desk.request("ops1", half).code, std::string("amount_invalid"));

    // Both wait at once, though the first one opens the accounts.
    desk.approved(ask);
    desk.approved(about("write_off", openCase(desk, "payout_over")));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(written(desk), std::string("clearing 50, fees -50, clearing -2, suspense 2"));
    QCOMPARE(desk.sql("select string_agg(kind || ' ' || at_risk_minor, ', ') from tekil.reconciliation_case where "
                      "state = 'open'"),
             std::string("suspense 2"));
    QCOMPARE(desk.request("ops1", about("write_off", ask.object)).code, std::string("object_state"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::whatComesAfterItWasWrittenOffIsTooMuch()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"06.03.2026", "something", 100}, {"12.03.2026", "else", 200}}));
    desk.approved(about("write_off", openCase(desk, "payout_not_arrived")));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("written_off"));
    import(desk, statementOf({{"20.03.2026", "TX000117", 3'000}}));
    QCOMPARE(desk.sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case where state = 'open'"),
             std::string("payout_over 3000"));
    // The loss was none.
    desk.approved(about("write_off", openCase(desk, "payout_over")));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(written(desk), std::string("clearing 3000, loss -3000, clearing -3000, loss 3000"));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("arrived"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::whatComesOfAShortPayoutAfterItsWriteOffReversesTheFee()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "TX000117", 2'900}}));
    desk.approved(about("write_off", openCase(desk, "payout_short")));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("arrived"));
    import(desk, statementOf({{"20.03.2026", "TX000117", 70}}));
    QCOMPARE(desk.sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case where state = 'open'"),
             std::string("payout_over 70"));
    desk.approved(about("write_off", openCase(desk, "payout_over")));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(written(desk), std::string("clearing 100, fees -100, clearing -70, fees 70"));
    QCOMPARE(desk.complaints(), std::string());
}

// Payments from accounts do not pass the clearing account, so only a payout's card payments are in transit.
void WriteOffTest::aWriteOffTakesOutOfTransitOnlyWhatWasThere()
{
    ActionDesk desk;
    import(desk, bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1")}));
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "TX000117", 2'950}}));
    desk.approved(about("write_off", openCase(desk, "payout_short")));
    QCOMPARE(desk.execute(), std::string("executed"));
    for (const auto& [cards, inTransit] : {std::pair("0", "0"), {"20", "0"}, {"50", "0"}, {"80", "30"}, {"-5", "-5"}}) {
        desk.sql(std::string("update tekil.clearing_payout set claimed_minor = ") + cards);
        QCOMPARE(desk.sql("select coalesce(sum(amount_minor), 0) from tekil.payouts_in_transit(current_date + 1)"),
                 std::string(inTransit));
    }
}

void WriteOffTest::theRestOfAPayoutIsMatchedByHand()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "TX000117", 2'900}, {"20.03.2026", "correction", 100}}));
    const std::string line = desk.sql("select line_id from console.deposit where amount_minor = 100");
    desk.approved(about("force_match", openCase(desk, "payout_short"), R"(,"deposit":")" + line + "\""));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select state || ' ' || arrived_minor || ' ' || rule from console.payout"),
             std::string("arrived 3000 by_hand"));
    QCOMPARE(desk.sql("select count(*) from tekil.reconciliation_case where state = 'open'"), std::string("0"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aChargeThatIsToldAfterItsWriteOffIsACase()
{
    ActionDesk desk;
    desk.sql("select tekil.open_cases('{missing_charge}', array['" + desk.paid.id.text()
             + "']::uuid[], '{missing}', array['{}']::jsonb[], '" + desk.instance.text() + "')");
    desk.approved(about("write_off", openCase(desk, "missing_charge")));
    QCOMPARE(desk.execute(), std::string("executed"));
    import(desk, bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1")}));
    const std::string found = openCase(desk, "charge_found");
    desk.approved(about("write_off", found));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(written(desk), std::string("clearing 10000, loss -10000, clearing -10000, loss 10000"));
    import(desk, bankFile({}));
    QCOMPARE(desk.sql("select count(*) from tekil.reconciliation_case where state = 'open'"), std::string("0"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aWrongMatchIsTakenBackByTwoPeople()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "a customer's transfer", 3'000}}));
    desk.approved(about("force_match", "proposal-1"));
    QCOMPARE(desk.execute(), std::string("executed"));
    // Nobody just deletes it.
    QVERIFY(!desk.owner.exec("delete from tekil.payout_arrival"));
    QVERIFY(!desk.owner.exec("update tekil.payout_arrival set arrived_minor = 1"));
    const std::string arrival = desk.sql("select 'arrival-' || arrival_id from console.payout");
    const Ask ask = about("undo_arrival", arrival);
    const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
    QCOMPARE(seen["deposits"_L1].toArray().at(0)["amountMinor"_L1].toInteger(), 3'000);
    desk.approved(ask);
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select reversed_by like 'request %' and reason = 'the provider has said so' from "
                      "tekil.arrival_reversal"),
             std::string("t"));
    import(desk, statementOf({{"10.03.2026", "nothing new", 1}}));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("late"));
    QCOMPARE(desk.sql("select state from console.settlement_proposal"), std::string("refused"));
    QCOMPARE(desk.request("ops1", about("undo_arrival", arrival)).code, std::string("no_such_object"));
    // The right one comes, and the wrong one is free for what it is.
    import(desk, statementOf({{"11.03.2026", "TX000117", 3'000}}));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("arrived"));
    QCOMPARE(desk.sql("select count(*) from console.deposit where arrival_id is null and amount_minor = 3000"),
             std::string("1"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aChargeThatTheProviderDoesNotHaveIsWrittenOffOnce()
{
    ActionDesk desk;
    desk.sql("select tekil.open_cases('{missing_charge}', array['" + desk.paid.id.text()
             + "']::uuid[], '{missing}', array['{}']::jsonb[], '" + desk.instance.text() + "')");
    const std::string found = openCase(desk, "missing_charge");
    desk.approved(about("write_off", found));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(written(desk), std::string("clearing 10000, loss -10000"));
    QCOMPARE(desk.statusOf(desk.paid.id), std::string("Completed"));
    // The transaction has the case's id: even who opens the case again posts nothing twice.
    QCOMPARE(desk.request("ops1", about("write_off", found)).code, std::string("object_state"));
    desk.sql("update tekil.reconciliation_case set state = 'open', resolved_at = null, written_off_minor = 0");
    const Said again = desk.approved(about("write_off", found));
    const auto second = desk.engine.exec("select tekil.execute_action('" + again.requestId
                                         + "', r.lease_epoch, r.request_id) from "
                                           "tekil.take_actions('"
                                         + desk.instance.text() + "', '30 s', 1) r");
    QVERIFY(!second);
    QCOMPARE(second.error().code, ErrorCode::ConstraintViolated);
    QCOMPARE(written(desk), std::string("clearing 10000, loss -10000"));
}

void WriteOffTest::aProposedDepositIsAPayoutOnceTwoPeopleSaySo()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "no name", 3'000}}));
    const std::string object = desk.sql("select object_id from console.settlement_proposal where state = 'proposed'");
    const Said asked = desk.request("fin1", about("force_match", object));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("late"));
    QCOMPARE(desk.decide("fin2", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select state || ' ' || rule from console.payout"), std::string("arrived by_hand"));
    QCOMPARE(desk.sql("select state from console.settlement_proposal"), std::string("accepted"));
    QCOMPARE(desk.request("ops1", about("force_match", object)).code, std::string("no_such_object"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aDepositUnderAnotherNameIsMatchedByHand()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"06.03.2026", "less the bank's fee", 2'990}, {"12.03.2026", "else", 200}}));
    const std::string found = openCase(desk, "payout_not_arrived");
    const std::string line = desk.sql("select line_id from console.deposit where amount_minor = 2990");
    QCOMPARE(desk.request("ops1", about("force_match", found)).code, std::string("evidence_invalid"));
    desk.approved(about("force_match", found, R"(,"deposit":")" + line + "\""));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case where state = 'open'"),
             std::string("payout_short 10"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aProposedPaymentIsTheChargeOnceTwoPeopleSaySo()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 5'000), other = desk.unknown("o", 5'001);
    desk.sql("update tekil.payment set created_at = '2026-03-05 14:00Z'");
    import(desk, bankFile({{"X-1", "", 5'000}}));
    QCOMPARE(desk.sql("select string_agg(rule || ' ' || state || ' ' || (payment_id = '" + unknown.id.text()
                      + "'), '') from console.settlement_proposal"),
             std::string("R13 proposed true"));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Unknown"));
    desk.approved(
        about("force_match", desk.sql("select object_id from console.settlement_proposal"),
              R"(,"payment":")" + desk.sql("select evidence ->> 'payment' from console.settlement_proposal") + "\""));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.statusOf(unknown.id) + desk.statusOf(other.id), std::string("CompletedUnknown"));
    QCOMPARE(desk.sql("select state from console.settlement_proposal"), std::string("accepted"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::whatIsRefusedIsNeverProposedAgain()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    import(desk, statementOf({{"09.03.2026", "no name", 3'000}}));
    const auto refuse = [&](const std::string& who, const std::string& reason) {
        return desk.call(who, "refuse_proposal('" + Uuid::next().text() + "', 1, " + quoted(reason) + ")").code;
    };
    QCOMPARE(refuse("sup1", "no"), std::string("42501")); // support has no such function
    QCOMPARE(refuse("ops1", ""), std::string("text_missing"));
    QCOMPARE(refuse("ops1", "a customer's transfer"), std::string("done"));
    QCOMPARE(refuse("ops2", "again"), std::string("object_state"));
    desk.sql("update tekil.payout set next_at = clock_timestamp()");
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.sql("select string_agg(state || ' by ' || ended_by, '') from console.settlement_proposal"),
             "refused by " + desk.loginOf("ops1"));
    QCOMPARE(desk.request("ops1", about("force_match", "proposal-1")).code, std::string("no_such_object"));
    QCOMPARE(desk.complaints(), std::string());
}

void WriteOffTest::aStatementThatAPersonBroughtCountsOnceAnotherOneHasSeenIt()
{
    ActionDesk desk;
    import(desk, payoutFile({{"TX000117", 3'000}}));
    const auto held = must(
        importInto(desk, statementOf({{"09.03.2026", "TX000117", 3'000}}), {.channel = reconciliation::Channel::Hand}));
    Ask ask = about("apply_settlement", std::to_string(held.fileId));
    ask.reasonCode = "proved";
    const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
    QCOMPARE(seen["deposits"_L1].toArray().at(0)["amountMinor"_L1].toInteger(), 3'000);
    desk.approved(ask);
    QCOMPARE(desk.sql("select state from console.payout"), std::string("late"));
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.sql("select state from console.payout"), std::string("arrived"));
    QCOMPARE(desk.complaints(), std::string());
}

TEKIL_TEST(WriteOffTest)
#include "write_off_test.moc"
