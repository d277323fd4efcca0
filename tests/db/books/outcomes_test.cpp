// The evidence about an Unknown operation, the outcomes that fit it, and bulk requests over several kinds of operation.
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class OutcomesTest : public QObject {
    Q_OBJECT

    static Ask askFor(const std::string& kind, const std::string& id)
    {
        return {.kind = kind, .object = id, .reasonCode = "provider_answer"};
    }
    static Ask bulk(const std::string& outcome, const std::vector<std::string>& ids, const std::string& chosen = {},
                    bool byOperation = true)
    {
        QJsonObject evidence = jsonOf(kEvidence);
        QJsonArray list;
        for (const std::string& id : ids)
            list << QString::fromStdString(id);
        evidence["references"_L1] = list;
        evidence["include"_L1] = QJsonArray{QString::fromStdString(chosen)};
        if (byOperation)
            evidence["byOperation"_L1] = true;
        Ask ask = askFor("resolve_many_" + outcome, "new");
        ask.evidence = QJsonDocument(evidence).toJson().toStdString();
        return ask;
    }
    static std::string seenBy(ActionDesk& desk, const std::string& expression)
    {
        return std::string(must(desk.as("sup1").exec("select coalesce((" + expression + ")::text, '')")).text(0, 0));
    }
    static std::string evidence(ActionDesk& desk, const std::string& id)
    {
        return seenBy(desk, "select string_agg(concat_ws(' ', e ->> 'source', e ->> 'supports'), ', ') from "
                            "jsonb_array_elements(console.outcome_evidence("
                                + quoted(id) + ")) e");
    }
    static std::string outcomes(ActionDesk& desk, const std::string& id)
    {
        return seenBy(desk, "array_to_string(console.fitting_outcomes(" + quoted(id) + "), ' ')");
    }
    static std::string status(const ActionDesk& desk, const std::string& id)
    {
        return desk.sql("select status from tekil.outcome_subject where id = " + quoted(id));
    }
    // A line that names no operation, booked now.
    static void importUnnamed(const ActionDesk& desk, std::int64_t amountMinor, bool isHeld = false)
    {
        const std::int64_t now = std::stoll(desk.sql("select extract(epoch from now())::bigint * 1000000"));
        const std::string file = bankFile(
            {{.reference = "X" + std::to_string(amountMinor), .operation = {}, .amountMinor = amountMinor}},
            reconciliation::Interval{now - 3'600'000'000, now - 3'000'000'000});
        must(importInto(desk, file, {.hold = isHeld}));
    }
    static std::string unknownStep(const StagedSeed& seed, const std::string& kind, const std::string& amount = "null")
    {
        const std::string hold = seed.hold(kind);
        seed.startStep(hold, kind, amount);
        seed.endStep(hold, "unknown");
        return hold;
    }
    static std::string unknownRefund(ActionDesk& desk, std::int64_t amountMinor)
    {
        const Uuid id = Uuid::next();
        desk.refundWhole(id, amountMinor, {.proof = "unknown", .reference = {}, .code = "no_answer"});
        return id.text();
    }
    static void applyItems(ActionDesk& desk)
    {
        desk.sql("update tekil.provider_attempt set send_before = now() - interval '1 s'");
        desk.execute();
        while (must(desk.engine.exec("select tekil.apply_next_item()")).boolean(0, 0)) {}
        desk.follow();
    }

private Q_SLOTS:
    void aSimilarLineMakesAPendingReleaseStale_data()
    {
        QTest::addColumn<bool>("isRefund");
        QTest::addColumn<bool>("isHeld");
        QTest::newRow("charge") << false << false;
        QTest::newRow("held") << false << true;
        QTest::newRow("refund") << true << false;
    }
    void aSimilarLineMakesAPendingReleaseStale()
    {
        QFETCH(bool, isRefund);
        QFETCH(bool, isHeld);
        ActionDesk desk;
        const std::string id = isRefund ? unknownRefund(desk, 500) : desk.unknown("u", 500).id.text();
        const std::string kind = isRefund ? "resolve_not_refunded" : "resolve_not_charged";
        const Said unaware = desk.request("ops1", askFor(kind, id));
        // Without evidence, the effect has the members that release 0.3.0 hashed.
        QCOMPARE(
            desk.sql("select string_agg(k, ' ' order by k) from tekil.action_request, jsonb_object_keys(effect) k"),
            "after before entries providerCall reservation"s);
        importUnnamed(desk, isRefund ? -501 : 501, isHeld);
        desk.follow();
        QCOMPARE(desk.stateOf(unaware) + evidence(desk, id), "pending"s);

        importUnnamed(desk, isRefund ? -500 : 500, isHeld);
        QCOMPARE(evidence(desk, id), "suggested_match happened"s);
        desk.follow();
        QCOMPARE(desk.stateOf(unaware), "stale stale"s);
        const QJsonObject seen = desk.preview(desk.as("ops1"), askFor(kind, id));
        QVERIFY(seen["warnings"_L1].toArray().contains(u"provider_has_it"_s));
        QCOMPARE(seen["evidence"_L1].toArray().size(), 1);

        desk.sql("update tekil.provider_attempt set send_before = now() - interval '1 s'");
        desk.approved(askFor(kind, id));
        QCOMPARE(desk.execute(), "executed"s);
        QCOMPARE(evidence(desk, id), "suggested_match happened"s);
    }

    void aSuggestedLineStaysEvidenceUntilItIsRefunded_data()
    {
        QTest::addColumn<QString>("after");
        QTest::newRow("book_difference") << u"suggested_match happened"_s;
        QTest::newRow("close_case") << u"suggested_match happened"_s;
        QTest::newRow("return_charge") << QString();
    }
    void aSuggestedLineStaysEvidenceUntilItIsRefunded()
    {
        QFETCH(QString, after);
        ActionDesk desk;
        const std::string id = desk.unknown("u", 500).id.text();
        importUnnamed(desk, 500);
        must(reconciliation::applyConsequences(desk.engine, desk.instance));
        const Ask ask{.kind = QTest::currentDataTag(),
                      .object = desk.sql("select case_id from tekil.settlement_proposal"),
                      .reasonCode = "investigated"};
        if (ask.kind == "book_difference") {
            QCOMPARE(desk.preview(desk.as("ops1"), ask)["code"_L1].toString(), u"contrary_evidence"_s);
            desk.approved(askFor("resolve_not_charged", id));
            QCOMPARE(desk.execute(), "executed"s);
        }
        const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
        desk.approved(ask);
        QCOMPARE(desk.execute(), "executed"s);
        QCOMPARE(evidence(desk, id), after.toStdString());
        QVERIFY(seen["warnings"_L1].toArray().contains(u"match_suggested"_s));
        QCOMPARE(seen["evidence"_L1][0]["recordId"_L1].toString().toStdString(), id);
    }

    void aBulkRequestSkipsOrLeavesOutContradictedItems()
    {
        ActionDesk desk;
        const std::string known = desk.unknown("u1", 100).id.text(), later = desk.unknown("u2", 200).id.text();
        const std::string plain = desk.unknown("u3", 300).id.text();
        importUnnamed(desk, 100);
        const auto count = [&](const std::string& chosen) {
            return desk
                .preview(desk.as("ops1"), bulk("not_charged", {known, later, plain}, chosen))["bulk"_L1]["payments"_L1]
                .toInt();
        };
        QCOMPARE(count({}), 2);
        QCOMPARE(count(known), 3);
        desk.approved(bulk("not_charged", {known, later, plain}));
        importUnnamed(desk, 200);
        applyItems(desk);
        QCOMPARE(status(desk, known) + status(desk, later) + status(desk, plain), "UnknownUnknownFailed"s);
        QCOMPARE(seenBy(desk, "select about -> 'current' from console.action_request"),
                 R"({"totals": [{"currency": "TRY", "payments": 1, "amountMinor": 300}], "payments": 1})"s);
    }

    void aCompleteFileThatLacksAPaymentContradictsItsCharge()
    {
        ActionDesk desk;
        const std::string id = desk.unknown("u", 500).id.text();
        const Said unaware = desk.request("ops1", askFor("resolve_charged", id));
        desk.sql("update tekil.provider set settlement_grace = '0', inquiry_grace = '0'");
        const std::int64_t now = std::stoll(desk.sql("select (extract(epoch from now()) * 1000000)::bigint"));
        must(importInto(
            desk,
            bankFile({SettlementBooks::lineOf(desk.paid, "CAP-1")}, reconciliation::Interval{now - 3'600'000'000, now}),
            {.hold = true}));
        QCOMPARE(evidence(desk, id), "absent_from_file not_happened"s);
        desk.follow();
        QCOMPARE(desk.stateOf(unaware), "stale stale"s);
    }

    void outcomesFitTheOpenOperation()
    {
        ActionDesk desk;
        const StagedSeed seed(desk.database);
        const std::string hold = seed.unknownHold("h"), cancellation = unknownStep(seed, "cancellation");
        const std::string charge = desk.unknown("u", 100).id.text(), capture = unknownStep(seed, "capture");
        QCOMPARE(outcomes(desk, charge), "resolve_charged resolve_not_charged"s);
        QCOMPARE(outcomes(desk, capture), "resolve_charged resolve_not_charged"s);
        QCOMPARE(outcomes(desk, hold), "resolve_authorized resolve_not_charged"s);
        QCOMPARE(outcomes(desk, cancellation), "resolve_not_charged resolve_authorized"s);
        QCOMPARE(outcomes(desk, unknownRefund(desk, 500)), "resolve_refunded resolve_not_refunded"s);
        QCOMPARE(outcomes(desk, desk.paid.id.text()) + outcomes(desk, Uuid::next().text()), ""s);
        for (const std::string& id : {charge, capture})
            QCOMPARE(desk.request("ops1", askFor("resolve_authorized", id)).code, "object_state"s);

        desk.sql("update tekil.provider_attempt set send_before = now() - interval '1 s'");
        const std::string entries = desk.sql("select count(*) from tekil.ledger_entry");
        for (const std::string& id : {hold, cancellation}) {
            desk.approved(askFor("resolve_authorized", id));
            QCOMPARE(desk.execute(), "executed"s);
            QCOMPARE(status(desk, id), "Authorized"s);
        }
        QCOMPARE(desk.sql("select count(*) from tekil.ledger_entry"), entries);
        QCOMPARE(desk.sql("select response_status from tekil.idempotency_record where operation_id = " + quoted(hold)),
                 "201"s);
        QCOMPARE(desk.sql("select count(overdue_at) from tekil.staged_payment where reached = 'Authorized'"), "3"s);
        seed.startStep(hold, "capture");
        seed.endStep(hold, "captured");
        QCOMPARE(status(desk, hold), "Completed"s);
        QCOMPARE(desk.complaints(), ""s);
    }

    void aHoldCanBeMarkedAsChargedOnEvidenceOfACharge()
    {
        ActionDesk desk;
        const std::string hold = unknownStep(StagedSeed(desk.database), "cancellation");
        importUnnamed(desk, 1'000);
        QCOMPARE(outcomes(desk, hold), "resolve_not_charged resolve_authorized resolve_charged"s);
        for (const char* outcome : {"charged", "not_charged"})
            QCOMPARE(desk.request("ops1", bulk(outcome, {hold})).facts["items"_L1][0]["code"_L1].toString(),
                     u"not_chosen"_s);
    }

    void anOutageOfMixedKindsIsOneRequest_data()
    {
        QTest::addColumn<QString>("outcome");
        QTest::addColumn<QString>("statuses");
        QTest::newRow("executed") << u"charged"_s << u"Completed Authorized Completed Canceled Completed Completed "_s;
        QTest::newRow("not executed") << u"not_charged"_s << u"Failed Failed Authorized Authorized Failed Failed "_s;
    }
    void anOutageOfMixedKindsIsOneRequest()
    {
        QFETCH(QString, outcome);
        QFETCH(QString, statuses);
        ActionDesk desk;
        const StagedSeed seed(desk.database);
        const std::vector ids{
            desk.unknown("u", 100).id.text(),  seed.unknownHold("h"),    unknownStep(seed, "capture", "400"),
            unknownStep(seed, "cancellation"), unknownRefund(desk, 500), unknownRefund(desk, 600)};
        const Said request = desk.approved(bulk(outcome.toStdString(), ids));
        applyItems(desk);
        std::string reached;
        for (const std::string& id : ids)
            reached += status(desk, id) + " ";
        QCOMPARE(reached, statuses.toStdString());
        QCOMPARE(desk.stateOf(request), "executed"s);
        QCOMPARE(desk.sql("select string_agg(problem, '; ') from tekil.verify_actions()") + desk.complaints(), ""s);
    }

    void aRefundKeepsItsOwnLimitInABulkRequest()
    {
        ActionDesk desk;
        desk.sql(
            "update tekil.action_limit set value = 4 where kind = 'resolve_refunded' and measure = 'may_decide_up_to'");
        const Said request = desk.request(
            "ops1", bulk("charged", {desk.unknown("u", 100).id.text(), unknownRefund(desk, 500)}));
        QCOMPARE(desk.decide("fin1", request).code, "above_your_limit"s);
    }

    void aListOfChargesNeverCancelsAPayment()
    {
        ActionDesk desk;
        const std::string hold = unknownStep(StagedSeed(desk.database), "cancellation");
        QCOMPARE(desk.request("ops1", bulk("charged", {hold}, {}, false)).facts["items"_L1][0]["code"_L1].toString(),
                 u"no_outcome"_s);
        desk.approved(bulk("not_charged", {hold}, {}, false));
        applyItems(desk);
        QCOMPARE(status(desk, hold), "Canceled"s);
    }

    // Such an item has no kind, and "not charged" meant Canceled.
    void aBulkRequestOfAnEarlierReleaseKeepsItsMeaning()
    {
        ActionDesk desk;
        const std::string hold = unknownStep(StagedSeed(desk.database), "cancellation");
        desk.approved(bulk("not_charged", {hold}));
        desk.sql("update tekil.action_item i set kind = null, payment_id = null, item_hash = encode(sha256(convert_to("
                 "jsonb_build_array(p.operation_id, p.version, p.amount_minor, tekil.open_step(p.operation_id), null, "
                 "null)::text,"
                 " 'UTF8')), 'hex') from tekil.payment p where p.operation_id = i.operation_id");
        applyItems(desk);
        QCOMPARE(status(desk, hold), "Canceled"s);
    }

    void aPreviewNamesItsApprovers()
    {
        ActionDesk desk("approvers");
        const auto approvers = [&](const std::string& who) {
            return desk.preview(desk.as(who), {})["approvers"_L1].toVariant().toStringList().join(u' ');
        };
        QCOMPARE(approvers("fin2"), u"approvers_fin1 approvers_fin3"_s);
        desk.sql("update tekil.action_limit set value = 1 where measure = 'may_decide_up_to'");
        QCOMPARE(approvers("ops1"), QString());
    }

    void aReturnedRequestWaitsUntilItIsReplacedOrWithdrawn()
    {
        ActionDesk desk;
        const auto waiting = [&] {
            return desk.sql("select string_agg(request_id::text, ' ') from tekil.returned_request");
        };
        const Said first = desk.decide("fin1", desk.request("ops1", {}), "send_back");
        QCOMPARE(waiting(), first.requestId);
        const Said second = desk.request("ops1", {.amountMinor = 100});
        QCOMPARE(waiting(), ""s);
        desk.decide("fin1", second, "send_back");
        QCOMPARE(waiting(), second.requestId);
        desk.withdraw("ops1", second);
        QCOMPARE(waiting(), ""s);
    }
};

TEKIL_TEST(OutcomesTest)
#include "outcomes_test.moc"
