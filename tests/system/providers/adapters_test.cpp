// Stripe and iyzico against tekil-bank's dialects. tests/oracles compares the same requests with the providers' SDKs.
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "tests/support/in_thread.h"
#include "tests/support/without_recovery.h"
#include "tests/system/providers/provider_lab.h"

#include <future>
#include <mutex>
#include <set>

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
    std::string aliasesOf(const Reply& paid) const
    {
        return m_lab->sql("select string_agg(alias, ' ' order by alias) from tekil.charge_alias where operation_id = '"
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
            QCOMPARE(withoutRecovery(*m_lab, [&] { return m_lab->refund(paid, "3.00").member("status"); }), "Unknown"s);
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

    void aRequestThatWasNotExecutedIsRepeatedAndItsRefusalIsFinal()
    {
        m_lab->owner(
            "update tekil.provider set breaker_open = '100 ms', definite_refusals = '{400}', version = version + 1");
        m_lab->script(R"({"rules":[{"when":{"amount":"20.00"},"do":"capture"},)"
                      R"({"when":{"attempt":1},"do":"error","status":429},)"
                      R"({"when":{"attempt":2},"do":"error","status":401},)"
                      R"({"when":{"amount":"2.00"},"do":"error","status":400}]})");
        for (const char* provider : {"stripe", "iyzico", "bank"}) {
            const Reply paid = m_lab->pay(provider, "1.00");
            QCOMPARE(paid.member("status") + attemptsOf(paid), "Completed3"s);
            const Reply refused = m_lab->pay(provider, "2.00");
            QCOMPARE(refused.member("failureCode") + attemptsOf(refused), "provider_refused3"s);
        }
        std::vector<std::future<std::string>> refunds;
        for (const char* provider : {"stripe", "iyzico", "bank"})
            refunds.push_back(inThread([this, paid = m_lab->pay(provider, "20.00")] {
                const std::string first = m_lab->refund(paid, "1.00").member("status");
                return first + " " + m_lab->refund(paid, "2.00").member("failureCode");
            }));
        for (auto& outcomes : refunds)
            QCOMPARE(outcomes.get(), "Completed provider_refused"s);
        m_lab->owner("update tekil.provider set definite_refusals = '{}'");
    }

    void aRefusalAfterALostResponseIsNotFinal()
    {
        const Reply paid = m_lab->pay("stripe", "20.00");
        m_lab->script(R"({"rules":[{"when":{"attempt":1},"do":"close"},)"
                      R"({"when":{"attempt":2},"do":"error","status":400}]})");
        const std::string id = m_lab->refund(paid, "1.00").member("refundId");
        QVERIFY(m_lab->becomes(
            "select count(*) from tekil.provider_attempt where http_status = 400 and operation_id = '" + id + "'",
            "1"));
        QVERIFY(m_lab->sql("select status from tekil.refund where refund_id = '" + id + "'") != "Failed");
        m_lab->script("{}");
        QVERIFY(m_lab->becomes("select status from tekil.refund where refund_id = '" + id + "'", "Completed"));
    }

    void aReplayedErrorOfTheCreationGetsANewKeyUntilItFails()
    {
        std::mutex mutex;
        std::set<std::string> keys;
        const RawServer stripe([&](RawClient& peer) {
            const std::string request = peer.message(std::chrono::seconds(10));
            const std::size_t at = request.find("-create");
            if (at == std::string::npos)
                return;
            const std::lock_guard lock(mutex);
            keys.insert(request.substr(at, request.find('\r', at) - at));
            peer.send(
                "HTTP/1.1 500 Error\r\nIdempotent-Replayed: true\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        });
        m_lab->admin({"provider", "add", "--name", "broken", "--kind", "stripe", "--url",
                      "http://127.0.0.1:" + std::to_string(stripe.port()), "--secret-file",
                      m_lab->file("secret", kApiSecret)},
                     "providerId");
        const Reply paid = m_lab->pay("broken", "1.00");
        QCOMPARE(paid.member("failureCode") + attemptsOf(paid), "provider_refused0"s);
        const std::lock_guard lock(mutex);
        QCOMPARE(keys.size(), 6U);
    }

    void aForbiddenCreationIsReportedAndEndsAtItsDeadlineAfterATakeover()
    {
        const RawServer stripe([](RawClient& peer) {
            const std::string request = peer.message();
            const bool isSearch = request.starts_with("GET");
            const std::string body = isSearch ? R"({"object":"search_result","data":[],"has_more":false})"
                                              : R"({"error":{"type":"invalid_request_error"}})";
            if (!request.empty())
                peer.send("HTTP/1.1 "s + (isSearch ? "200" : "403") + " X\r\nConnection: close\r\nContent-Length: "
                          + std::to_string(body.size()) + "\r\n\r\n" + body);
        });
        ProviderLab lab({.config = "lease = \"2s\"\n"});
        lab.admin({"provider", "set", "--name", "stripe", "--url", "http://127.0.0.1:" + std::to_string(stripe.port())},
                  "providerId");
        const Reply paid = lab.post(ProviderLab::byToken("stripe", "1.00"), freshKey(), {"Prefer: respond-async"});
        QVERIFY(lab.becomes("select count(*) > 0 from tekil.key_event where kind = 'not_sent'", "t"));
        QTRY_COMPARE(lab.owner("select max(cause) from tekil.provider_refusal"), "forbidden"s);
        lab.engine().process().send(SIGKILL);
        QVERIFY(lab.engine().process().wait(std::chrono::seconds(60)) == -SIGKILL);
        for (const char* table : {"payment", "idempotency_record"})
            lab.owner("update tekil."s + table + " set created_at = created_at - interval '1 hour'");
        lab.restart();
        QVERIFY(lab.reaches(paid, "Failed"));
    }

    void aThinEventIsAcknowledgedOnlyWithItsObject()
    {
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const Reply paid = m_lab->pay("stripe", "8.50");
        const std::string body = R"({"object":"v2.core.event","related_object":{"type":"payment_intent","id":)"
                                 + quoteJson(paid.member("providerReference")) + "}}";
        const auto deliver = [&] {
            return m_lab->event("stripe", "Stripe-Signature: " + ProviderLab::signatureOf(body), body);
        };
        QCOMPARE(deliver().status, 503);
        QVERIFY(m_lab->becomes("with due as (update tekil.idempotency_record set locked_until = 'infinity' where "
                               "lease_holder is null and operation_id = '"
                                   + paid.member("operationId") + "' returning 1) select count(*) from due",
                               "1"));
        m_lab->script("{}");
        QCOMPARE(deliver().body, R"({"stored":true})"s);
        QVERIFY(m_lab->reaches(paid, "Completed"));
        QCOMPARE(aliasesOf(paid).substr(0, 3), "ch_"s);
    }

    void aliasesComeFromResponsesInquiriesAndEvents()
    {
        const Reply paid = m_lab->pay("stripe", "8.60");
        const std::string charge = aliasesOf(paid), id = "'" + paid.member("operationId") + "'";
        QVERIFY(charge.starts_with("ch_") && aliasesOf(m_lab->pay("iyzico", "8.60")).starts_with("9000"));
        // As the upgrade finds a payment of an earlier release.
        m_lab->owner("delete from tekil.charge_alias where operation_id = " + id
                     + "; insert into tekil.late_inquiry (operation_id, provider_id, due_at, for_aliases) select "
                       "operation_id, provider_id, now(), true from tekil.payment where operation_id = "
                     + id);
        QTRY_COMPARE(aliasesOf(paid), charge);
        m_lab->stripeEvent(R"("object":"charge","id":"py_2","payment_intent":)"
                           + quoteJson(paid.member("providerReference")));
        QTRY_COMPARE(aliasesOf(paid), charge + " py_2");
        m_lab->stripeEvent(R"("object":"refund","id":"re_y","amount":100,"status":"succeeded","charge":)"
                           + quoteJson(charge));
        QVERIFY(m_lab->becomes("select string_agg(kind, ' ') from tekil.reconciliation_case where operation_id = " + id,
                               "unexpected_refund"));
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
        QCOMPARE(m_lab->event("iyzico", signature("secret-key"), body).status, 200);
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
