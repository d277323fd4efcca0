// Unknown refunds are listed, raise an alarm, and are resolved by two operators.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class UnknownRefundsTest : public QObject {
    Q_OBJECT

    static inline const RefundAnswer kNoResponse{
        .proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}};

    static std::string alarms(const ActionDesk& desk)
    {
        return desk.sql("select string_agg(kind || ' P' || priority, ', ') from console.active_alarms()");
    }

private Q_SLOTS:
    void twoOperatorsMarkItRefunded()
    {
        ActionDesk desk("refunded");
        const Said original = desk.approved({.amountMinor = 4'000});
        desk.execute();
        const Uuid id = desk.refundOf(original);
        desk.end(id, desk.send(id), kNoResponse);
        QCOMPARE(must(desk.as("sup1").exec("select refund_id from console.unknown_refund")).uuid(0, 0), id);
        QCOMPARE(
            desk.request("fin1",
                         {.kind = "resolve_refunded", .object = id.text(), .evidence = "{}", .reasonCode = "other"})
                .code,
            "evidence_missing"s);
        const Said request = desk.request("fin1",
                                          {.kind = "resolve_refunded", .object = id.text(), .reasonCode = "other"});
        QCOMPARE(desk.decide("fin1", request).code, "self_approval"s);
        QCOMPARE(desk.decide("fin2", request).state, "approved"s);
        QCOMPARE(desk.execute(), "executed"s);
        desk.follow();
        QCOMPARE(desk.stateOf(original), "executed"s);
        QCOMPARE(desk.givenBack(), "0/4000"s);
        QCOMPARE(alarms(desk) + desk.complaints(), ""s);
    }

    void notRefundedWaitsUntilNoSendCanArrive()
    {
        ActionDesk desk("unrefunded");
        const Uuid id = Uuid::next();
        desk.refundWhole(id, 4'000, kNoResponse);
        desk.approved({.kind = "resolve_not_refunded", .object = id.text(), .reasonCode = "provider_answer"});
        QCOMPARE(desk.execute(), "later"s);
        desk.sql("update tekil.provider_attempt set send_before = now(); update tekil.action_request set locked_until "
                 "= null");
        QCOMPARE(desk.execute(), "executed"s);
        QCOMPARE(desk.refundStatus(id), "Failed"s);
        QCOMPARE(desk.collected(), "10000/0"s);
        QCOMPARE(desk.complaints(), ""s);
    }

    void theAlarmEscalatesWithAge()
    {
        ActionDesk desk("aging");
        desk.sql("update tekil.provider set can_inquiry = true");
        desk.refundWhole(Uuid::next(), 4'000, kNoResponse);
        QCOMPARE(alarms(desk), ""s);
        QCOMPARE(desk.sql("select kind from tekil.alarm_conditions(now() + interval '6 min')"), "refund"s);
        desk.sql("update tekil.provider set can_inquiry = false, can_idempotent = false");
        QCOMPARE(alarms(desk), "refund P2"s);
        desk.sql("update tekil.refund set created_at = now() - interval '25 h'");
        QCOMPARE(alarms(desk), "refund P1"s);
    }

    void theOwnersOverrideIsAuditedAndRaisesAnAlarm()
    {
        ActionDesk desk("override");
        const Uuid id = Uuid::next();
        desk.refundWhole(id, 4'000, kNoResponse);
        desk.sql("create role override_dba login in role tekil_owner");
        must(desk.as("dba").exec("set role tekil_owner; select tekil.resolve_refund('" + id.text()
                                 + "', 'refunded', 'letter', 'another name', now())"));
        QCOMPARE(desk.sql("select actor from tekil.audit_log where act = 'refund.override'"), "override_dba"s);
        QCOMPARE(alarms(desk), "override P2"s);
        QCOMPARE(desk.call("fin1", "acknowledge(gen_random_uuid(), 'override', 'refund " + id.text() + "')").code,
                 "done"s);
        QCOMPARE(alarms(desk), ""s);
        must(desk.owner.exec("select tekil.resolve_payment('" + desk.unknown("u", 5).id.text()
                             + "', 'charged', null, 'letter', 'x', now())"));
        QCOMPARE(alarms(desk), "override P2"s);
    }

    void aLateSendOpensACase()
    {
        RefundBooks books;
        books.refundWhole(Uuid::next(), 1'000, {.sentAfterUs = 5});
        books.refundWhole(Uuid::next(), 4'000, {.reference = "BNK-2", .sentAfterUs = 31'000'000, .sentLate = true});
        QCOMPARE(books.sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case"), "late_send 4000"s);
        QCOMPARE(books.complaints(), ""s);
    }
};

TEKIL_TEST(UnknownRefundsTest)

#include "unknown_refunds_test.moc"
