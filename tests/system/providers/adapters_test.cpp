// Stripe and iyzico against tekil-bank's dialects. tests/oracles compares the same requests with the providers' SDKs.
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class AdaptersTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;

    std::string attemptsOf(const Reply& paid) const
    {
        return m_lab->sql("select count(*) from tekil.provider_attempt where operation_id = '"
                          + paid.member("operationId") + "'");
    }

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<ProviderLab>(); }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->judgeAll(), ""s);
        m_lab.reset();
    }

    void aGenericDeclineEventMayHaveAnyOtherMember()
    {
        m_lab->admin({"provider", "events", "--name", "bank", "--secret-file", m_lab->file("events", kEventSecret)},
                     "providerId");
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"error"}]})");
        const Reply paid = m_lab->pay("bank", "9.00");
        const std::string body
            = R"({"status":"declined","providerStatus":"51","providerReference":"D-1","amount":"9.00",)"
              R"("currency":"TRY","operationId":)"
              + quoteJson(paid.member("operationId")) + "}";
        QCOMPARE(m_lab->event("bank", "Tekil-Signature: " + ProviderLab::signatureOf(body), body).status, 200);
        QVERIFY(m_lab->reaches(paid, "Failed"));
    }

    void eachChargesDeclinesAndRefunds()
    {
        m_lab->script(R"({"rules":[{"when":{"amount":"2.00"},"do":"decline","declineCode":"insufficient_funds"},)"
                      R"({"when":{"amount":"3.00","attempt":1},"do":"drop"}],"secret":)"
                      + "\""s + kApiSecret + "\"}");
        for (const auto& [provider, code] : {std::pair("stripe", "insufficient_funds"), {"iyzico", "10051"}}) {
            const Reply paid = m_lab->pay(provider, "10.50");
            QCOMPARE(paid.status, 201);
            QCOMPARE(m_lab->pay(provider, "2.00").member("declineCode"), std::string(code));
            QCOMPARE(m_lab->refund(paid, "1.00").status, 201);
            QCOMPARE(m_lab->refund(paid, "2.00").status, 402);
            QCOMPARE(m_lab->refund(paid, "3.00").member("status"), "Unknown"s);
            QTRY_COMPARE_WITH_TIMEOUT(m_lab->get(paid.header("Location")).member("refundedAmount"), "4.00"s, 20'000);
            const Reply lost = m_lab->pay(provider, "3.00");
            QVERIFY(m_lab->reaches(lost, "Completed"));
            QCOMPARE(attemptsOf(lost), "1"s);
        }
        QCOMPARE(m_lab->post(ProviderLab::byToken("stripe", "500", "", "ISK"), freshKey()).status, 201);
    }

    void anUnconfirmedIntentIsConfirmedAgainThenCancelled()
    {
        m_lab->script(
            R"({"rules":[{"when":{"amount":"4.00","attempt":1},"do":"close"},{"when":{"amount":"5.00"},"do":"error","status":500}]})");
        const Reply once = m_lab->pay("stripe", "4.00"), stuck = m_lab->pay("stripe", "5.00");
        QVERIFY(stuck.member("status") == "Unknown" && stuck.member("providerReference").starts_with("pi_"));
        QVERIFY(m_lab->reaches(once, "Completed") && m_lab->reaches(stuck, "Failed"));
        QCOMPARE(m_lab->get(stuck.header("Location")).member("declineCode") + attemptsOf(stuck), "canceled2"s);
    }

    void anIntentThatCannotBeCreatedFailsWithoutAnAttempt()
    {
        const Reply paid = m_lab->post(
            payment("1.00", "TRY", R"("provider":"stripe","paymentMethod":{"token":"gone"})"), freshKey());
        QCOMPARE(paid.member("failureCode") + attemptsOf(paid), "provider_refused0"s);
    }

    void iyzicoIsNeverSentTwiceAndKeepsNoBuyerData()
    {
        m_lab->script(R"({"rules":[{"do":"close"}]})");
        const std::int64_t before = m_lab->bankCount("requests");
        const Reply paid = m_lab->pay("iyzico", "6.00");
        QVERIFY(m_lab->becomes("select count(*) > 1 from tekil.key_event where kind = 'inquiry' and operation_id = '"
                                   + paid.member("operationId") + "'",
                               "t"));
        QCOMPARE(m_lab->bankCount("requests"), before + 1);
        QCOMPARE(m_lab->get(paid.header("Location")).member("status"), "Unknown"s);
        const Ended dump = runToEnd({"pg_dump", "--data-only", m_lab->engine().dsn() + " user=tekil_owner"});
        QVERIFY(dump.output.find(paid.member("operationId")) != std::string::npos);
        for (const char* text :
             {"Buyerson", "11111111110", "buyer@example.com", "192.0.2.7", "_secret_simulated", "552879\""})
            QVERIFY2((dump.output + m_lab->engine().log()).find(text) == std::string::npos, text);
    }

    void anIyzicoEventTriggersAnInquiry()
    {
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const Reply paid = m_lab->pay("iyzico", "7.00");
        const std::string id = paid.member("operationId");
        QVERIFY(m_lab->becomes("with due as (update tekil.idempotency_record set locked_until = 'infinity' where "
                               "lease_holder is null and operation_id = '"
                                   + id + "' returning 1) select count(*) from due",
                               "1"));
        m_lab->script("{}");
        const std::string body
            = "{\"iyziEventType\":\"API_AUTH\",\"paymentId\":42,\"status\":\"FAILURE\",\"paymentConversationId\":\""
              + id + "\"}";
        const auto signature = [&id](const std::string& key) {
            return "X-IYZ-SIGNATURE-V3: " + hex(hmacSha256(key, key + "API_AUTH42" + id + "FAILURE"));
        };
        QCOMPARE(m_lab->event("iyzico", signature("another-key"), body).status, 401);
        QCOMPARE(m_lab->event("iyzico", signature("lab-secret-key-0123456789"), body).status, 200);
        QVERIFY(m_lab->reaches(paid, "Completed")); // the inquiry decides, not the event
    }

    void stripeEventsEndPaymentsAndReportDashboardRefunds()
    {
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const Reply paid = m_lab->pay("stripe", "8.00");
        const std::string intent = "\"object\":\"payment_intent\",\"amount\":800,\"metadata\":{\"operation_id\":\""
                                   + paid.member("operationId") + "\"},\"id\":";
        const std::string reference = "\"" + paid.member("providerReference") + "\"";
        QCOMPARE(
            m_lab->stripeEvent(intent + reference + R"(,"status":"succeeded")", "another secret, long enough").status,
            401);
        QCOMPARE(
            m_lab->stripeEvent(R"("object":"payment_intent","id":"pi_foreign","amount":1,"status":"succeeded")").body,
            R"({"stored":false})"s);
        QCOMPARE(m_lab->stripeEvent(R"("object":"customer","id":"cus_1")").body, R"({"stored":false})"s);
        QCOMPARE(m_lab->stripeEvent(intent + R"("pi_abandoned","status":"canceled")").status, 200);
        QVERIFY(m_lab->becomes("select count(*) from tekil.provider_event where state = 'waiting'", "0"));
        QVERIFY(m_lab->get(paid.header("Location")).member("status") != "Failed");
        QCOMPARE(m_lab->stripeEvent(intent + reference + R"(,"status":"succeeded")").status, 200);
        QVERIFY(m_lab->reaches(paid, "Completed"));
        QCOMPARE(
            m_lab
                ->stripeEvent(R"("object":"refund","id":"re_x","amount":250,"status":"succeeded","payment_intent":)"
                              + reference)
                .status,
            200);
        QVERIFY(m_lab->becomes("select max(kind || at_risk_minor) from tekil.reconciliation_case where operation_id = '"
                                   + paid.member("operationId") + "'",
                               "unexpected_refund250"));
        QCOMPARE(m_lab->sql("select count(*) from tekil.provider_event where body like '%PRIVATE%'"), "0"s);
    }

    void aWorkerSendsAQueuedTokenPayment()
    {
        const auto queueing = m_lab->startAnother({"--dispatch", "queue", "--roles", "api"});
        for (const char* provider : {"stripe", "iyzico"})
            QCOMPARE(m_lab
                         ->send("POST", "/payments",
                                {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                                 "Idempotency-Key: " + freshKey()},
                                ProviderLab::byToken(provider, "9.00"), queueing->port())
                         .status,
                     201);
    }
};

TEKIL_TEST(AdaptersTest)

} // namespace

#include "adapters_test.moc"
