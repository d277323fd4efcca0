// What operators see of authorizations and checkouts, and how they capture, cancel and resolve them.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class StagedActionsTest : public QObject {
    Q_OBJECT

    static Ask askFor(const std::string& kind, const std::string& payment, std::optional<std::int64_t> amountMinor = {})
    {
        return {.kind = kind, .object = payment, .amountMinor = amountMinor, .reasonCode = "other"};
    }
    static std::string statusOf(const ActionDesk& desk, const std::string& payment)
    {
        return desk.sql("select status from console.payment where operation_id = " + quoted(payment));
    }
    static std::string alarms(const ActionDesk& desk)
    {
        return desk.sql("select string_agg(kind || ' ' || value, ', ' order by kind) from console.active_alarms()");
    }
    static std::string problems(const ActionDesk& desk)
    {
        return desk.sql("select string_agg(problem, '; ') from tekil.verify() where subject is not null");
    }

private Q_SLOTS:
    void waitingPaymentsAreNeitherOpenNorAlarming()
    {
        ActionDesk desk("staged_waiting");
        const StagedSeed seed(desk.database);
        const std::string hold = seed.hold("h");
        seed.checkout("c");
        desk.sql("update tekil.payment set created_at = created_at - interval '3 days'");
        QCOMPARE(alarms(desk), ""s);
        QCOMPARE(
            desk.sql("select (select count(*) from console.open_operation) + count(*) from console.unknown_payment"),
            "0"s);
        QCOMPARE(desk.sql("select oldest_processing from console.overview()"), ""s);
        seed.expireSoon(hold);
        QCOMPARE(alarms(desk), "authorization_expiring 1"s);
        seed.startStep(hold, "capture");
        QCOMPARE(alarms(desk), ""s);
        QCOMPARE(desk.sql("select oldest_processing from console.overview()"), hold);
    }

    void eachUnknownPaymentCountsOnceAndCanBeAskedAbout()
    {
        ActionDesk desk("staged_counted");
        const StagedSeed seed(desk.database);
        const std::string hold = seed.hold("h"), page = seed.checkout("c");
        desk.sql("update tekil.payment set created_at = created_at - interval '3 days'");
        seed.startStep(hold, "capture", "400");
        seed.endStep(hold, "unknown");
        seed.makeOverdue(page);
        QCOMPARE(alarms(desk), ""s); // their age counts from when they became Unknown
        desk.unknown("plain", 100);
        QCOMPARE(desk.sql("select string_agg(invoice_id || ' ' || unknown_reason, ', ' order by invoice_id) from "
                          "console.unknown_payment"),
                 "c page_overdue, h no_answer, plain no_answer"s);
        QCOMPARE(desk.sql("select items from tekil.alarm_conditions(now() + interval '3 days') where kind = 'unknown'"),
                 "3"s);
        desk.sql("select tekil.sample_gauges(clock_timestamp())");
        QCOMPARE(
            desk.sql("select string_agg(distinct scope || ' ' || unknown_payments, ', ') from tekil.metric_sample"),
            "all 3, merchant 3, provider 3"s);
        QCOMPARE(desk.sql("select count(*) from tekil.day_checklist(current_date + 1) where kind = 'unknown_payment'"),
                 "3"s);

        desk.sql("update tekil.provider set can_inquiry = true;"
                 "update tekil.idempotency_record set locked_until = now() + interval '1 h' where status = 'Unknown';"
                 "update tekil.staged_payment set inquiry_at = now() + interval '1 h'");
        for (const std::string& payment : {hold, page})
            QCOMPARE(desk.call("ops1", "ask_now(gen_random_uuid(), " + quoted(payment) + ")").outcome, "done"s);
        QCOMPARE(
            desk.sql(
                "select count(*) from console.unknown_payment where due_us <= extract(epoch from now()) * 1000000"),
            "2"s);
    }

    void aPartialCapturePostsWhatItsPreviewShowed()
    {
        ActionDesk desk("staged_captured");
        const StagedSeed seed(desk.database);
        const std::string hold = seed.hold("h");
        QCOMPARE(desk.request("ops1", askFor("capture_payment", hold, 1'001)).code, "exceeds"s);
        QCOMPARE(desk.request("ops1", askFor("capture_payment", hold, 0)).code, "amount_invalid"s);
        QCOMPARE(desk.request("ops1", askFor("capture_payment", desk.paid.id.text())).code, "object_state"s);
        QCOMPARE(desk.request("sup1", askFor("capture_payment", hold)).code, "not_allowed"s);
        const Said request = desk.approved(askFor("capture_payment", hold, 400));
        QCOMPARE(desk.sql("select tekil.money_at_stake(amount_minor, effect) from tekil.action_request"), "600"s);
        // A card's hold has no reservation, and its released part counts all the same.
        QCOMPARE(
            desk.sql("select tekil.money_at_stake(amount_minor, effect - 'reservation') from tekil.action_request"),
            "600"s);
        QCOMPARE(desk.execute(), "executing"s);
        QCOMPARE(statusOf(desk, hold), "Processing"s);
        seed.endStep(hold, "captured");
        QCOMPARE(desk.stateOf(request), "executed"s);
        QCOMPARE(
            desk.sql("select string_agg(concat(e ->> 'accountId', ' ', e ->> 'amountMinor'), ',' order by e -> 'line') "
                     "from tekil.action_request, jsonb_array_elements(effect -> 'entries') e"),
            desk.sql(
                "select string_agg(account_id || ' ' || e.amount_minor, ',' order by line) from tekil.ledger_entry e "
                "join tekil.ledger_transaction t using (transaction_id) where t.operation_id = "
                + quoted(hold)));
        QCOMPARE(problems(desk), ""s);
    }

    void aRequestFollowsItsStepThroughFailureAndDoubt()
    {
        ActionDesk desk("staged_followed");
        const StagedSeed seed(desk.database);
        const std::string hold = seed.hold("h");
        const Said refused = desk.approved(askFor("capture_payment", hold));
        desk.execute();
        seed.endStep(hold, "declined");
        QCOMPARE(desk.stateOf(refused) + " " + statusOf(desk, hold), "failed declined Authorized"s);

        const Said lost = desk.approved(askFor("capture_payment", hold));
        desk.execute();
        seed.endStep(hold, "unknown");
        QCOMPARE(desk.stateOf(lost), "unknown"s);
        desk.approved(askFor("resolve_not_charged", hold));
        QCOMPARE(desk.execute(), "executed"s);
        desk.follow();
        QCOMPARE(desk.stateOf(lost) + " " + statusOf(desk, hold), "failed declined Authorized"s);
        QCOMPARE(problems(desk), ""s);

        const Said overtaken = desk.request("ops1", askFor("capture_payment", hold));
        const Said canceled = desk.approved(askFor("cancel_payment", hold));
        desk.execute();
        seed.endStep(hold, "captured");
        QCOMPARE(desk.stateOf(canceled) + " " + statusOf(desk, hold), "executed Canceled"s);
        QCOMPARE(desk.stateOf(overtaken), "stale object_state"s);
        QCOMPARE(problems(desk), ""s);
    }

    void aCancellationFailsIfTheCustomerPaysFirst()
    {
        ActionDesk desk("staged_overtaken");
        const StagedSeed seed(desk.database);
        const std::string page = seed.checkout("c");
        const Said request = desk.approved(askFor("cancel_payment", page));
        desk.execute();
        seed.pay(page);
        seed.endStep(page, "declined");
        QCOMPARE(desk.stateOf(request) + " " + statusOf(desk, page), "failed declined Completed"s);
        QCOMPARE(desk.sql("select count(*) from tekil.payment_text where response like '%sealed-token%'"), "1"s);
        QCOMPARE(desk.sql("select count(*) from console.idempotency_record where response_body like '%sealed-token%'"),
                 "0"s);
    }

    void aRestoreStartsAnApprovedCaptureAsPossiblySent()
    {
        ActionDesk desk("staged_restored");
        const Said request = desk.approved(askFor("capture_payment", StagedSeed(desk.database).hold("h")));
        desk.sql("select 1 from tekil.mark_possibly_sent(" + quoted(desk.instance.text()) + ")");
        QCOMPARE(desk.stateOf(request), "executing"s);
        QCOMPARE(desk.sql("select a.why from tekil.provider_attempt a join tekil.action_request r "
                          "on r.request_id = a.operation_id and r.created_at = a.started_at"),
                 "restored"s);
    }

    void ratesCountStagedPaymentsAndNoCancellationAsAFailure()
    {
        ActionDesk desk("staged_rates");
        const StagedSeed seed(desk.database);
        desk.sql("delete from tekil.payment_flow");
        seed.pay(seed.checkout("c"));
        const std::string hold = seed.hold("h");
        seed.startStep(hold, "cancellation");
        seed.endStep(hold, "captured");
        seed.makeOverdue(seed.checkout("late"));
        desk.sql("update tekil.payment_flow set second = second - interval '30 s'");
        QCOMPARE(desk.sql("select concat_ws(' ', sum(came), sum(completed), sum(failed), sum(canceled), sum(unknown)) "
                          "from console.payment_flow"),
                 "3 1 0 1 1"s);
    }

    void aHoldKeepsItsAccountOpenAndNeedsAFileOnlyOnceCaptured()
    {
        ActionDesk desk("staged_closing");
        const StagedSeed seed(desk.database);
        const std::string hold = seed.hold("h");
        const std::string account = desk.sql("select tekil.open_account('TRY', 'shop 2', 'merchant')");
        desk.sql("set session_replication_role = replica; update tekil.payment set created_at = created_at - interval "
                 "'3 days';"
                 "update tekil.payment set collection_account_id = "
                 + account + " where stage is not null");
        QCOMPARE(desk.sql("select tekil.close_account(gen_random_uuid(), " + account + ", 'test')"), "open_stages"s);
        const std::string activity
            = "select count(*) from tekil.read_provider_activity(now() - interval '1 h', now() + interval '1 h')";
        QCOMPARE(desk.sql(activity), "0"s);
        seed.startStep(hold, "capture");
        QCOMPARE(desk.sql(activity), "1"s);
    }
};

TEKIL_TEST(StagedActionsTest)
#include "staged_actions_test.moc"
