// One request resolves many Unknown payments: each is checked again and applied once, and limits apply to the total.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class BulkTest : public QObject {
    Q_OBJECT

    static Ask bulk(const std::string& outcome, const std::vector<std::string>& references,
                    const std::string& chosen = {})
    {
        QJsonObject evidence = jsonOf(kEvidence);
        QJsonArray list;
        for (const std::string& reference : references)
            list << QString::fromStdString(reference);
        evidence["references"_L1] = list;
        evidence["byOperation"_L1] = true;
        evidence["include"_L1] = QJsonArray{QString::fromStdString(chosen)};
        return {.kind = "resolve_many_" + outcome,
                .object = "new",
                .evidence = QJsonDocument(evidence).toJson().toStdString(),
                .reasonCode = "provider_answer"};
    }

    // "invoice state code conflict" of each item.
    static std::string listed(const QJsonArray& items)
    {
        QStringList lines;
        for (const QJsonValue item : items) {
            QStringList parts{item["invoice"_L1].toString(item["reference"_L1].toString())};
            for (const auto member : {"state"_L1, "code"_L1, "conflict"_L1})
                parts << item[member].toString();
            lines << parts.join(u' ').simplified();
        }
        lines.sort();
        return lines.join(u", "_s).toStdString();
    }
    static QJsonArray storedItems(ActionDesk& desk, const Said& request)
    {
        const db::Rows rows = must(desk.as("fin1").exec("select jsonb_build_object('items', console.action_items("
                                                        + quoted(request.requestId) + "))"));
        return jsonOf(rows.text(0, 0))["items"_L1].toArray();
    }

    static bool applyOne(ActionDesk& desk)
    {
        return must(desk.engine.exec("select tekil.apply_next_item()")).boolean(0, 0);
    }
    static void applyAll(ActionDesk& desk)
    {
        while (applyOne(desk)) {}
        desk.follow();
    }
    static std::string statuses(const ActionDesk& desk)
    {
        return desk.sql("select string_agg(invoice_id || ' ' || status, ', ' order by invoice_id) from tekil.payment "
                        "where invoice_id like 'u%'");
    }
    static void report(const ActionDesk& desk, const Wanted& payment, const std::string& code)
    {
        desk.sql("insert into tekil.provider_report values (" + quoted(payment.id.text()) + ", '" + code + "', 'r')");
    }
    static void resolveElsewhere(const ActionDesk& desk, const Wanted& payment)
    {
        desk.sql("select tekil.end_unknown_payment(" + quoted(payment.id.text())
                 + ", 'not_charged', null, 'letter', 'x', now())");
    }

private Q_SLOTS:
    void aRequestShrinksWithItsItemsAndEndsWithTheLast()
    {
        ActionDesk desk("shrinking");
        const Wanted first = desk.unknown("u1", 100), second = desk.unknown("u2", 200);
        const Said request = desk.request("ops1", bulk("not_charged", {"u1", "u2"}));
        resolveElsewhere(desk, first);
        desk.follow();
        QCOMPARE(desk.sql("select amount_minor from console.inbox where kind = 'request'"), "200"s);
        resolveElsewhere(desk, second);
        desk.follow();
        QCOMPARE(desk.stateOf(request), "stale object_state"s);
    }

    void referencesNameUnknownPaymentsAndTheRestIsListed()
    {
        ActionDesk desk("references");
        const Wanted byId = desk.unknown("u1", 100);
        desk.unknown("u2", 200);
        desk.unknown("u3", 300);
        desk.unknown("u4", 400);
        desk.unknown("u5", 500);
        desk.request("ops2", {.kind = "resolve_not_charged", .object = desk.unknown("u6", 600).id.text()});
        desk.sql("update tekil.payment set provider_reference = 'ch_4' where invoice_id = 'u4';"
                 "update tekil.payment set idempotency_key = 'u5' where status = 'Completed'");
        const std::string key = desk.sql("select idempotency_key from tekil.payment where invoice_id = 'u2'");
        const std::string paid = desk.paid.id.text();
        const QJsonObject seen = desk.preview(
            desk.as("ops1"), bulk("charged", {byId.id.text(), "u1", key, "u3", "u3", "ch_4", "u5", "u6", "zz", paid}));
        QCOMPARE(listed(seen["items"_L1].toArray()),
                 paid
                     + " left_out not_unknown, u1 waiting, u2 waiting, u3 waiting, u4 waiting, u5 left_out ambiguous, "
                       "u6 left_out open_request, zz left_out not_found");
        QCOMPARE(seen["amountMinor"_L1].toInteger(), 1'000);

        QCOMPARE(desk.request("ops1", bulk("charged", {"zz"})).code, "object_state"s);
        QCOMPARE(desk.request("ops1", bulk("charged", {})).code, "evidence_missing"s);
        QCOMPARE(desk.request("ops1", bulk("charged", std::vector<std::string>(1'001, "u1"))).code,
                 "evidence_invalid"s);
        QCOMPARE(desk.request("sup1", bulk("charged", {"u1"})).code, "not_allowed"s);
        Ask unproved = bulk("charged", {});
        unproved.evidence = R"({"references":["u1"]})";
        QCOMPARE(desk.request("ops1", unproved).code, "evidence_missing"s);
    }

    // A list of declines names the first attempt, but the retry may have been charged.
    void anInvoiceWithSeveralAttemptsIsAmbiguous()
    {
        ActionDesk desk("attempts");
        resolveElsewhere(desk, desk.unknown("u0", 100));
        desk.unknown("u1", 100);
        desk.sql("update tekil.payment set invoice_id = 'u1' where invoice_id = 'u0'");
        for (const char* outcome : {"charged", "not_charged"})
            QCOMPARE(listed(desk.request("ops1", bulk(outcome, {"u1"})).facts["items"_L1].toArray()),
                     "u1 left_out ambiguous"s);
    }

    void unknownCapturesAndCancellationsAreResolvedLikeSingleOnes()
    {
        ActionDesk desk("steps");
        const StagedSeed seed(desk.database);
        for (const char* invoice : {"u1", "u2", "u3"}) {
            const std::string hold = seed.hold(invoice);
            if (invoice == "u3"s)
                seed.startStep(hold, "cancellation");
            else
                seed.startStep(hold, "capture", "400");
            seed.endStep(hold, "unknown");
        }
        desk.sql("update tekil.provider_attempt set send_before = now()");
        QCOMPARE(listed(desk.preview(desk.as("ops1"), bulk("charged", {"u1", "u3"}))["items"_L1].toArray()),
                 "u1 waiting, u3 waiting"s);
        for (const Ask& ask : {bulk("charged", {"u1", "u3"}), bulk("not_charged", {"u2"})}) {
            desk.approved(ask);
            desk.execute();
            applyAll(desk);
        }
        QCOMPARE(desk.sql("select string_agg(stage || coalesce(' ' || captured_minor, ''), ', ' order by invoice_id) "
                          "from tekil.payment where stage is not null"),
                 "Completed 400, Authorized, Canceled"s);
        QCOMPARE(desk.sql("select string_agg(problem, '; ') from tekil.verify_actions()"), ""s);
    }

    void changedPaymentsAreSkippedAndTheOthersAppliedOnce()
    {
        ActionDesk desk("skipping");
        const Wanted early = desk.unknown("u1", 100), late = desk.unknown("u2", 200), told = desk.unknown("u3", 300);
        const Wanted plain = desk.unknown("u4", 400), contrary = desk.unknown("u5", 500);
        report(desk, contrary, "amount_mismatch");
        QCOMPARE(listed(desk.preview(desk.as("ops1"), bulk("charged", {"u4", "u5"}))["items"_L1].toArray()),
                 "u4 waiting, u5 left_out other_amount other_amount"s);
        const Said request = desk.request("fin1", bulk("charged", {"u1", "u2", "u3", "u4", "u5"}));
        QCOMPARE(desk.sql("select count(*) from console.unknown_payment where request_id is not null"), "4"s);
        QCOMPARE(desk.decide("fin1", request).code, "self_approval"s);
        resolveElsewhere(desk, early);
        QCOMPARE(listed(storedItems(desk, request)), "u1 changed, u2 waiting, u3 waiting, u4 waiting"s);
        QVERIFY(!applyOne(desk));
        QCOMPARE(desk.decide("fin2", request).state, "approved"s);
        QCOMPARE(desk.execute(), "executing"s);
        resolveElsewhere(desk, late);
        report(desk, told, "amount_mismatch");
        applyAll(desk);
        QCOMPARE(listed(storedItems(desk, request)),
                 "u1 skipped object_state, u2 skipped object_state, u3 skipped stale, "
                 "u4 applied"s);
        QCOMPARE(statuses(desk), "u1 Failed, u2 Failed, u3 Unknown, u4 Completed, u5 Unknown"s);
        QCOMPARE(desk.stateOf(request), "executed"s);
        QCOMPARE(desk.sql("select count(*) from tekil.ledger_transaction where kind = 'resolution'"), "1"s);
        QCOMPARE(desk.sql("select tekil.outcome_facts(" + quoted(plain.id.text()) + ") ->> 'endedBy'"), "operators"s);
        QCOMPARE(desk.sql("select count(*) from console.unknown_payment where request_id is not null"), "0"s);
        QCOMPARE(desk.sql("select count(*) from tekil.verify_actions()"), "0"s);
        desk.sql("update tekil.action_item set state = 'applied', code = null where code = 'stale'");
        QCOMPARE(desk.sql("select count(*) from tekil.verify_actions()"), "1"s);
    }

    void aPaymentThatMayStillArriveHoldsNoOtherBack()
    {
        ActionDesk desk("underway");
        const Wanted sending = desk.unknown("u1", 100);
        const Wanted reported = desk.unknown("u2", 200);
        report(desk, reported, "pending");
        desk.sql("update tekil.provider_attempt set send_before = now() + interval '1 h', instance_id = "
                 "gen_random_uuid() where operation_id = "
                 + quoted(sending.id.text()));
        const Said request = desk.approved(bulk("not_charged", {"u1", "u2"}, reported.id.text()));
        desk.execute();
        applyAll(desk);
        QCOMPARE(listed(storedItems(desk, request)), "u1 waiting, u2 applied provider_has_it"s);
        QCOMPARE(desk.stateOf(request), "executing"s);
        desk.sql("update tekil.provider_attempt set send_before = now(); update tekil.action_item set due_at = now()");
        applyAll(desk);
        QCOMPARE(statuses(desk), "u1 Failed, u2 Failed"s);
        QCOMPARE(desk.stateOf(request), "executed"s);
    }

    void limitsOfTheSingleKindApplyToEachCurrencysTotal()
    {
        ActionDesk desk("totals");
        desk.unknown("u1", 600);
        desk.unknown("u2", 600);
        desk.unknown("u3", 5);
        desk.sql("set session_replication_role = replica; update tekil.payment set currency = 'EUR' "
                 "where invoice_id = 'u3'; reset session_replication_role;"
                 "update tekil.action_limit set value = 10 where kind = 'resolve_charged' and measure <> 'valid_for'");
        const Said request = desk.request("ops1", bulk("charged", {"u1", "u2", "u3"}));
        QCOMPARE(desk.sql("select concat_ws(' ', deciders_needed, amount_minor, "
                          "jsonb_path_query_array(effect, '$.bulk.totals.amountMinor')) from tekil.action_request"),
                 "2 [5, 1200]"s);
        QCOMPARE(desk.decide("fin1", request).code, "above_your_limit"s);
        desk.sql("update tekil.action_limit set value = 12 where measure = 'may_decide_up_to'");
        QCOMPARE(desk.decide("fin1", request).code, "one_more_decider"s);
    }

    void aRequestIsBoundToItsPreviewAndEndsWhenNothingIsLeft()
    {
        ActionDesk desk("binding");
        const Wanted first = desk.unknown("u1", 100), second = desk.unknown("u2", 200);
        Ask ask = bulk("not_charged", {"u1", "u2"});
        const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
        resolveElsewhere(desk, first);
        QCOMPARE(desk.requestSeen(desk.as("ops1"), ask, seen).code, "stale"s);
        const Said rejected = desk.request("ops1", bulk("not_charged", {"u2"}));
        desk.decide("fin1", rejected, "reject");
        ask = bulk("not_charged", {"u2"});
        ask.object = desk.sql("select object_id from tekil.action_request");
        QCOMPARE(desk.request("ops1", ask).code, "stale"s); // it would have no payments
        const Said again = desk.request("ops1", bulk("not_charged", {"u2"}));
        resolveElsewhere(desk, second);
        QCOMPARE(desk.decide("fin1", again).state, "stale"s);
    }

    void theRestIsSkipped_data()
    {
        QTest::addColumn<QString>("event");
        QTest::addColumn<QString>("code");
        QTest::newRow("restore") << u"select tekil.restore_requests(gen_random_uuid())"_s << u"stale"_s;
        QTest::newRow("approver disabled")
            << u"select tekil.change_operator(decided_by, 'disable', null) from tekil.action_decision"_s
            << u"decider_disabled"_s;
        QTest::newRow("ledger refuses") << u"alter table tekil.ledger_entry add check (amount_minor = 0) not valid"_s
                                        << u"not_posted"_s;
    }
    void theRestIsSkipped()
    {
        QFETCH(QString, event);
        QFETCH(QString, code);
        ActionDesk desk("rest" + code.toStdString());
        desk.unknown("u1", 100);
        desk.unknown("u2", 200);
        const Said request = desk.approved(bulk("charged", {"u1", "u2"}));
        desk.execute();
        QVERIFY(applyOne(desk));
        desk.sql(event.toStdString());
        applyAll(desk);
        QCOMPARE(desk.sql("select string_agg(coalesce(code, state), ' ' order by state) from tekil.action_item"),
                 "applied " + code.toStdString());
        QCOMPARE(desk.stateOf(request), "executed"s);
        QCOMPARE(desk.sql("select count(*) from console.unknown_payment"), "1"s);
        QCOMPARE(desk.complaints(), ""s);
    }
};

TEKIL_TEST(BulkTest)
#include "bulk_test.moc"
