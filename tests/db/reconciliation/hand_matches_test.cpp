// A charge of a settlement file that names no payment: two people say whose it is, and two people take that back.
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

// Says of a strange charge's case that it is this payment's.
Ask matchOf(const std::string& strange, const Wanted& wanted)
{
    return {.kind = "force_match",
            .object = strange,
            .evidence = R"({"kind":"provider_statement","text":"letter 7","payment":")" + wanted.id.text() + "\"}",
            .reasonCode = "investigated",
            .reason = "the provider names the order"};
}

Ask undoingOf(const std::string& strange)
{
    return {.kind = "undo_match",
            .object = strange,
            .evidence = "{}",
            .reasonCode = "investigated",
            .reason = "it is the other order"};
}

std::string casesOf(const ActionDesk& desk)
{
    return desk.sql(
        "select string_agg(kind || ' ' || state, ', ' order by kind, state) from tekil.reconciliation_case");
}

std::string caseOf(const ActionDesk& desk, const std::string& kind)
{
    return desk.sql("select coalesce(max(case_id)::text, '') from tekil.reconciliation_case where state = 'open' and "
                    "kind = '"
                    + kind + "'");
}

} // namespace

class HandMatchesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStrangeLineIsMatchedByHandAndEndsItsCase();
    void aWrongMatchByHandIsTakenBackByTwoPeople();
    void whatWasASecondChargeBesideAWrongMatchIsThePaymentsOwn();
    void aChargeThatWasGivenBackIsNoPaymentsOwn();
    void whatElseSpeaksOfTheChargeGoesWithIt();
    void aLossIsTakenBackEachTimeItsChargeIsFound();
    void whatPeopleResolveByAnotherAmountSettlesItsLine();
};

void HandMatchesTest::aStrangeLineIsMatchedByHandAndEndsItsCase()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 5'000), other = desk.unknown("o", 5'001);
    import(desk, bankFile({{"X-1", "", 5'000}}));
    const std::string strange = desk.sql("select case_id from tekil.reconciliation_case");
    QCOMPARE(desk.request("ops1", matchOf(strange, other)).code, std::string("amount_invalid"));
    desk.approved(matchOf(strange, unknown));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(desk.sql("select rule from tekil.settlement_match"), std::string("by_hand"));
    QCOMPARE(desk.sql("select state from tekil.reconciliation_case"), std::string("resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void HandMatchesTest::aWrongMatchByHandIsTakenBackByTwoPeople()
{
    ActionDesk desk;
    const Wanted wrong = desk.unknown("w", 5'000), right = desk.unknown("r", 5'000);
    import(desk, bankFile({{"X-1", "", 5'000}}));
    const std::string strange = desk.sql("select case_id from tekil.reconciliation_case");
    const auto toMatch = [&](const Wanted& wanted) { return matchOf(strange, wanted); };
    const auto toUndo = [&] { return undoingOf(strange); };
    const auto cases = [&] { return casesOf(desk); };
    QCOMPARE(desk.request("ops1", toUndo()).code, std::string("object_state"));
    desk.approved(toMatch(wrong));
    QCOMPARE(desk.execute(), std::string("executed"));

    const Said asked = desk.request("fin1", toUndo());
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.decide("fin2", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select rule || ' ' || reason from tekil.settlement_reversal"),
             std::string("by_hand it is the other order"));
    // Nothing is unposted: what nobody has charged is a case, and so is the charge again.
    QCOMPARE(desk.statusOf(wrong.id), std::string("Completed"));
    QCOMPARE(cases(), std::string("missing_charge open, unexpected_charge open"));
    QCOMPARE(desk.complaints(), std::string());

    desk.approved(toMatch(right));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.statusOf(right.id), std::string("Completed"));
    QCOMPARE(cases(), std::string("missing_charge open, unexpected_charge resolved"));
    // The other one's charge comes after all.
    import(desk, bankFile({SettlementBooks::lineOf(wrong, "X-2")}));
    QCOMPARE(cases(), std::string("missing_charge resolved, unexpected_charge resolved"));
    QCOMPARE(desk.complaints(), std::string());
}

void HandMatchesTest::whatWasASecondChargeBesideAWrongMatchIsThePaymentsOwn()
{
    ActionDesk desk;
    const Wanted wrong = desk.unknown("w", 5'000);
    import(desk, bankFile({{"X-1", "", 5'000}}));
    const std::string strange = desk.sql("select case_id from tekil.reconciliation_case");
    desk.approved(matchOf(strange, wrong));
    QCOMPARE(desk.execute(), std::string("executed"));
    import(desk, bankFile({SettlementBooks::lineOf(wrong, "X-2")}));
    QCOMPARE(casesOf(desk), std::string("duplicate_charge open, unexpected_charge resolved"));

    desk.approved(undoingOf(strange));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(casesOf(desk), std::string("duplicate_charge resolved, unexpected_charge open"));
    QCOMPARE(
        desk.sql("select string_agg(l.provider_ref, ' ') from tekil.settlement_match m join tekil.settlement_line l "
                 "using (line_id)"),
        std::string("X-2"));
    QCOMPARE(desk.request("ops1", undoingOf(strange)).code, std::string("object_state"));
    QCOMPARE(desk.complaints(), std::string());
}

void HandMatchesTest::aChargeThatWasGivenBackIsNoPaymentsOwn()
{
    ActionDesk desk;
    const Wanted wrong = desk.unknown("w", 5'000);
    import(desk, bankFile({{"X-1", "", 5'000}}));
    const std::string strange = caseOf(desk, "unexpected_charge");
    desk.approved(matchOf(strange, wrong));
    QCOMPARE(desk.execute(), std::string("executed"));
    import(desk, bankFile({SettlementBooks::lineOf(wrong, "X-2")}));
    desk.approved({.kind = "return_charge",
                   .object = caseOf(desk, "duplicate_charge"),
                   .reasonCode = "investigated",
                   .reason = "the provider gave it back"});
    QCOMPARE(desk.execute(), std::string("executed"));

    desk.approved(undoingOf(strange));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(casesOf(desk), std::string("duplicate_charge resolved, missing_charge open, unexpected_charge open"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_match"), std::string("0"));
    QCOMPARE(
        desk.preview(desk.as("ops1"), {.kind = "write_off", .object = caseOf(desk, "missing_charge")})["amountMinor"_L1]
            .toInteger(),
        5'000);
    QCOMPARE(desk.complaints(), std::string());
}

// Another source tells the charge again, and that it was disputed; neither names the order.
void HandMatchesTest::whatElseSpeaksOfTheChargeGoesWithIt()
{
    ActionDesk desk;
    const Wanted wrong = desk.unknown("w", 5'000);
    const auto chargedBack = [&] {
        return desk.sql("select charged_back_minor from tekil.payment where operation_id = '" + wrong.id.text() + "'");
    };
    import(desk, bankFile({{"pay_1", "", 5'000}}));
    const std::string strange = caseOf(desk, "unexpected_charge");
    desk.approved(matchOf(strange, wrong));
    QCOMPARE(desk.execute(), std::string("executed"));
    import(desk, breakdownRow("Capture", "act_1", "", "po_1", "50.00"));
    QCOMPARE(casesOf(desk), std::string("unexpected_charge resolved"));
    import(desk, breakdownRow("Chargeback", "act_2", "", "po_1", "-50.00"));
    QCOMPARE(casesOf(desk), std::string("chargeback open, unexpected_charge resolved"));
    QCOMPARE(chargedBack(), std::string("5000"));

    desk.approved(undoingOf(strange));
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(casesOf(desk),
             std::string("chargeback open, chargeback resolved, missing_charge open, unexpected_charge open"));
    QCOMPARE(chargedBack(), std::string("0"));
    // Whoever it is matched to next has what was charged back of it.
    desk.approved(matchOf(strange, wrong));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(chargedBack(), std::string("5000"));
    QCOMPARE(desk.complaints(), std::string());
}

void HandMatchesTest::aLossIsTakenBackEachTimeItsChargeIsFound()
{
    ActionDesk desk;
    desk.sql("select tekil.open_cases('{missing_charge}', array['" + desk.paid.id.text()
             + "']::uuid[], '{missing}', array['{}']::jsonb[], '" + desk.instance.text() + "')");
    desk.approved({.kind = "write_off",
                   .object = caseOf(desk, "missing_charge"),
                   .reasonCode = "investigated",
                   .reason = "it will not come"});
    QCOMPARE(desk.execute(), std::string("executed"));
    import(desk, bankFile({{"X-1", "", 10'000}}));
    const std::string strange = caseOf(desk, "unexpected_charge");
    for (const char* next : {"n1", "n2"}) {
        desk.approved(matchOf(strange, desk.paid));
        QCOMPARE(desk.execute(), std::string("executed"));
        import(desk, bankFile({SettlementBooks::lineOf(desk.unknown(next, 100), next)}));
        QVERIFY(!caseOf(desk, "charge_found").empty());
        desk.approved(undoingOf(strange));
        QCOMPARE(desk.execute(), std::string("executed"));
        QCOMPARE(caseOf(desk, "charge_found"), std::string());
    }
    QCOMPARE(desk.complaints(), std::string());
}

// Else it would be a charge too much, of which a later refund might be.
void HandMatchesTest::whatPeopleResolveByAnotherAmountSettlesItsLine()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 10'000);
    import(desk, bankFile({{"B-7", unknown.id.text(), 8'000}}));
    QCOMPARE(casesOf(desk), std::string("amount_mismatch open"));
    desk.approved({.kind = "resolve_charged", .object = unknown.id.text(), .amountMinor = 8'000});
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(casesOf(desk), std::string("amount_mismatch resolved"));
    QCOMPARE(desk.sql("select rule || ' ' || amount_minor from tekil.settlement_match"), std::string("R3 8000"));
    QCOMPARE(desk.complaints(), std::string());
}

TEKIL_TEST(HandMatchesTest)
#include "hand_matches_test.moc"
