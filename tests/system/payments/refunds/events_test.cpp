// Events that providers push: signed or refused, stored once, and applied as an inquiry's answer would be.
#include "core/base/digest.h"
#include "core/base/json.h"
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <ctime>
#include <fstream>

using namespace tekil;
using namespace tekil::test;

namespace {

const std::string kSecret = "a secret of the bank alone";

class EventsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        // It is not asked for its outcomes: what is told must come by events.
        m_lab = std::make_unique<EngineLab>(LabOptions{
            .capability = "idempotent", .providerArguments = {"--timeout", kLongTimeout, "--key-window", "1s"}});
        const std::string file = (m_lab->directory() / "secret").string();
        std::ofstream(file) << kSecret << "\n";
        m_lab->admin({"provider", "events", "--name", "bank", "--secret-file", file}, "providerId");
        m_lab->admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    }
    void init() { m_lab->script("{}"); }
    void cleanup() { QCOMPARE(m_lab->judge(), std::string()); }
    void cleanupTestCase() { m_lab.reset(); }

    void anEventEndsAnUnknownPaymentAndItsRefund();
    void whatIsNotSignedIsRefusedAndChangesNothing();
    void theSameEventAgainAndALateOneChangeNothing();
    void aCaptureAfterFailedIsACriticalCase();
    void anEventOfAnotherProviderOrOfNothingOnlyOpensACase();
    void aPanelRefundOpensACaseOnItsPayment();
    void theSecretStandsInNoLog();

private:
    static std::string sign(const std::string& body, std::int64_t at, const std::string& secret = kSecret)
    {
        const std::string time = std::to_string(at);
        return "Tekil-Signature: t=" + time + ",v1=" + hex(hmacSha256(secret, time + "." + body));
    }
    static std::int64_t now() { return static_cast<std::int64_t>(std::time(nullptr)); }
    Reply push(const std::string& body, const std::string& signature, const std::string& provider = "bank")
    {
        return m_lab->send("POST", "/providers/" + provider + "/events", {"Content-Type: application/json", signature},
                           body);
    }
    static std::string object(const std::string& id, const std::string& status, const std::string& amount,
                              const std::string& reference = "BNK-E", const std::string& decline = "null")
    {
        return JsonWriter()
            .member("providerReference", reference)
            .member("operationId", id)
            .member("status", status)
            .member("amount", amount)
            .member("currency", "TRY")
            .raw("declineCode", decline)
            .take();
    }
    bool isEnded(const std::string& events = "1")
    {
        return m_lab->becomes("select count(*) from tekil.provider_event where state = 'waiting'", "0")
               && std::atoi(m_lab->sql("select count(*) from tekil.provider_event").c_str())
                      >= std::atoi(events.c_str());
    }
    std::string statusOf(const std::string& table, const std::string& column, const std::string& id)
    {
        return m_lab->sql("select status from tekil." + table + " where " + column + " = '" + id + "'");
    }
    // A payment of which no answer came, though the bank has booked it.
    std::string unknown(const std::string& amount)
    {
        m_lab->script(R"({"rules":[{"do":"drop"}]})");
        const Reply reply = m_lab->post(payment(amount), freshKey());
        if (reply.member("status") != "Unknown")
            qFatal("not Unknown: %s", reply.body.c_str());
        m_lab->script("{}");
        return reply.member("operationId");
    }
    std::string snapshot()
    {
        return m_lab->sql(
            "select (select count(*) from tekil.ledger_entry) || ' ' || (select string_agg(status, ' ' order by "
            "operation_id) from tekil.payment) || ' ' || (select string_agg(available_minor || '/' || "
            "reserved_minor, ' ' order by account_id) from tekil.account)");
    }

    std::unique_ptr<EngineLab> m_lab;
};

void EventsTest::anEventEndsAnUnknownPaymentAndItsRefund()
{
    const std::string id = unknown("20.00");
    const std::string body = object(id, "captured", "20.00");
    QCOMPARE(push(body, sign(body, now())).status, 200);
    QVERIFY(m_lab->becomes("select status from tekil.payment where operation_id = '" + id + "'", "Completed"));

    m_lab->script(R"({"rules":[{"do":"drop"}]})");
    const Reply refund = m_lab->send("POST", "/payments/" + id + "/refunds",
                                     {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                                      "Idempotency-Key: " + freshKey()},
                                     R"({"amount":"5.00"})");
    QCOMPARE(refund.member("status"), std::string("Unknown"));
    const std::string told = object(refund.member("refundId"), "refunded", "5.00");
    QCOMPARE(push(told, sign(told, now())).status, 200);
    QVERIFY(m_lab->becomes("select status from tekil.refund where refund_id = '" + refund.member("refundId") + "'",
                           "Completed"));
    QVERIFY(isEnded("2"));
    QCOMPARE(m_lab->sql("select count(*) from tekil.key_event where kind = 'event' and operation_id = '" + id + "'"),
             std::string("2"));
}

void EventsTest::whatIsNotSignedIsRefusedAndChangesNothing()
{
    const std::string id = unknown("30.00");
    const std::string body = object(id, "captured", "30.00");
    const std::string before = m_lab->sql("select count(*) from tekil.provider_event");
    for (const std::string& signature : {std::string("X-Other: 1"), std::string("Tekil-Signature: t=1,v1=00"),
                                         sign(body, now(), "another secret here"), sign(body + " ", now()),
                                         sign(body, now() - 400), sign(body, now() + 400)}) {
        const Reply refused = push(body, signature);
        QCOMPARE(refused.status, 401);
        QCOMPARE(refused.problem(), std::string("signature-invalid"));
    }
    QCOMPARE(push(body, sign(body, now()), "nobody").status, 401);
    QCOMPARE(push("{}", sign("{}", now())).status, 400);
    QCOMPARE(m_lab->send("GET", "/providers/bank/events", {}).status, 405);
    QCOMPARE(m_lab->send("POST", "/providers/bank", {"Content-Type: application/json"}, body).status, 404);
    QCOMPARE(m_lab->sql("select count(*) from tekil.provider_event"), before);
    QCOMPARE(statusOf("payment", "operation_id", id), std::string("Unknown"));
    QCOMPARE(push(body, sign(body, now())).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(statusOf("payment", "operation_id", id), std::string("Completed"));
}

// B61: an event that comes again, and one of an older attempt, change nothing of what has ended.
void EventsTest::theSameEventAgainAndALateOneChangeNothing()
{
    m_lab->script(R"({"rules":[{"when":{"amount":"40.00"},"do":"decline"}]})");
    const std::string body = payment("40.00");
    const Reply declined = m_lab->post(body, freshKey());
    QCOMPARE(declined.status, 402);
    m_lab->script("{}");
    const Reply captured = m_lab->post(body, freshKey()); // the same invoice, another attempt
    QCOMPARE(captured.status, 201);
    const std::string id = captured.member("operationId");
    const std::string before = snapshot();
    const std::string stored = m_lab->sql("select count(*) from tekil.provider_event");
    const std::string first = object(declined.member("operationId"), "declined", "40.00", "BNK-X", "\"do_not_honor\"");
    const std::string second = object(id, "captured", "40.00", captured.member("providerReference"));
    for (int i = 0; i < 3; ++i)
        for (const std::string& event : {first, second})
            QCOMPARE(push(event, sign(event, now() - i)).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(m_lab->sql("select count(*) - " + stored + " from tekil.provider_event"), std::string("2"));
    QCOMPARE(snapshot(), before);
    QCOMPARE(statusOf("payment", "operation_id", id), std::string("Completed"));
}

// B52
void EventsTest::aCaptureAfterFailedIsACriticalCase()
{
    const std::string id = unknown("50.00");
    // People were shown that it was not charged; the bank knows better.
    m_lab->owner(
        "update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s' where operation_id = '" + id
        + "'");
    QCOMPARE(m_lab->owner("select tekil.resolve_payment('" + id
                          + "', 'not_charged', null, 'statement', 'finance1', clock_timestamp())"),
             std::string("done"));
    const std::string before = snapshot();
    const std::string body = object(id, "captured", "50.00");
    QCOMPARE(push(body, sign(body, now())).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(snapshot(), before);
    QCOMPARE(statusOf("payment", "operation_id", id), std::string("Failed"));
    QCOMPARE(m_lab->sql("select kind || ' ' || severity || ' ' || at_risk_minor from tekil.reconciliation_case where "
                        "operation_id = '"
                        + id + "'"),
             std::string("late_capture critical 5000"));
}

void EventsTest::aPanelRefundOpensACaseOnItsPayment()
{
    const std::string id = m_lab->post(payment("70.00"), freshKey()).member("operationId");
    const std::string withoutId
        = R"({"providerReference":"P-1","status":"refunded","amount":"5.00","currency":"TRY","originalOperationId":")"
          + id + "\"}";
    for (const std::string& body : {withoutId, object(id, "refunded", "2.00", "P-2")})
        QCOMPARE(push(body, sign(body, now())).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(m_lab->sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case where operation_id = '" + id
                        + "'"),
             std::string("unexpected_refund 700"));
}

void EventsTest::anEventOfAnotherProviderOrOfNothingOnlyOpensACase()
{
    const std::string id = unknown("60.00");
    const std::string other = (m_lab->directory() / "other").string();
    std::ofstream(other) << "another secret here\n";
    m_lab->admin({"provider", "add", "--name", "second", "--url", "http://127.0.0.1:1", "--capability", "none"},
                 "providerId");
    m_lab->admin({"provider", "events", "--name", "second", "--secret-file", other}, "providerId");
    const std::string before = snapshot();
    const std::string body = object(id, "captured", "60.00");
    QCOMPARE(push(body, sign(body, now(), "another secret here"), "second").status, 200);
    const std::string nothing = object(freshKey(), "captured", "60.00");
    QCOMPARE(push(nothing, sign(nothing, now())).status, 200);
    const std::string pending = object(id, "pending", "60.00");
    QCOMPARE(push(pending, sign(pending, now())).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(snapshot(), before);
    QCOMPARE(
        m_lab->sql("select string_agg(outcome, ' ' order by event_id) from (select * from tekil.provider_event order "
                   "by event_id desc limit 3) e"),
        std::string("unexpected_charge unexpected_charge pending"));
    QCOMPARE(m_lab->sql("select count(distinct provider_id) || ' ' || sum(at_risk_minor) from "
                        "tekil.reconciliation_case where kind = 'unexpected_charge'"),
             std::string("2 12000"));
    QCOMPARE(m_lab->sql("select code from tekil.provider_report where operation_id = '" + id + "'"),
             std::string("pending"));
    QCOMPARE(push(body, sign(body, now())).status, 200);
    QVERIFY(isEnded());
    QCOMPARE(statusOf("payment", "operation_id", id), std::string("Completed"));
}

void EventsTest::theSecretStandsInNoLog()
{
    QVERIFY(m_lab->engine().log().find(kSecret) == std::string::npos);
    QCOMPARE(m_lab->owner("select count(*) from tekil.audit_log a where a::text like '%" + kSecret + "%'"),
             std::string("0"));
    QVERIFY(m_lab->owner("select count(*) from tekil.audit_log where act = 'provider.events_secret'") != "0");
}

} // namespace

TEKIL_TEST(EventsTest)
#include "events_test.moc"
