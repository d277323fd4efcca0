// Charges and refunds share one circuit breaker and one connection pool, and obey a provider that rejects the caller.
#include "tests/support/engine_lab.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <atomic>
#include <future>

using namespace tekil::test;
using namespace std::literals;

class SharedSenderTest : public QObject {
    Q_OBJECT

    static std::string pay(EngineLab& lab)
    {
        lab.owner("update tekil.merchant set refunds_allowed = true");
        return lab.post(payment("100.00"), freshKey()).member("operationId");
    }

    static Reply refund(const EngineLab& lab, const std::string& paymentId, const std::string& key,
                        const std::string& prefer = "wait=10")
    {
        return lab.send("POST", "/payments/" + paymentId + "/refunds",
                        {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json",
                         "Idempotency-Key: " + key, "Prefer: " + prefer},
                        R"({"amount":1})");
    }

    static std::string alarmCause(const EngineLab& lab)
    {
        return lab.owner("select cause from console.active_alarms() where kind = 'provider'");
    }

private Q_SLOTS:
    void a401OnARefundStopsChargesAndRefunds()
    {
        EngineLab lab({.capability = "none"});
        lab.owner("update tekil.provider set breaker_open = '60 s'");
        const std::string paid = pay(lab);
        QCOMPARE(refund(lab, paid, "before").status, 201);
        lab.script(R"({"rules":[{"do":"error","status":401}]})");
        QCOMPARE(refund(lab, paid, "rejected", "respond-async").status, 202);
        QVERIFY(lab.becomes(
            "select count(*) from tekil.provider_attempt where state = 'not_sent' and http_status = 401", "1"));
        QCOMPARE(lab.post(payment("1.00"), freshKey()).status, 503);
        QCOMPARE(refund(lab, paid, "after").status, 503);
        QCOMPARE(refund(lab, paid, "before").status, 201);
        QCOMPARE(lab.count("idempotency_record"), 3);
        QTRY_COMPARE_WITH_TIMEOUT(alarmCause(lab), "unauthorized"s, 20'000);
        QVERIFY(lab.engine().log().find("HTTP 401") != std::string::npos);
        QCOMPARE(lab.judge(), ""s);
    }

    void retryAfterPausesTheProvider()
    {
        std::atomic<int> requests = 0;
        const RawServer provider([&requests](RawClient& peer) {
            if (peer.message(10s).empty())
                return;
            ++requests;
            peer.send("HTTP/1.1 429 Too Many Requests\r\nRetry-After: 600\r\nContent-Length: 0\r\n\r\n");
        });
        EngineLab lab({.providerPort = provider.port()});
        QCOMPARE(lab.post(payment("1.00"), freshKey(), {"Prefer: respond-async"}).status, 202);
        QVERIFY(lab.becomes("select max(state) from tekil.provider_attempt", "not_sent"));
        const Reply refused = lab.post(payment("1.00"), freshKey());
        QCOMPARE(refused.status, 503);
        QVERIFY2(std::stoi(refused.header("Retry-After")) > 10, refused.head.c_str());
        QTRY_COMPARE_WITH_TIMEOUT(alarmCause(lab), "rate_limited"s, 20'000);
        QCOMPARE(requests.load(), 1);
        QCOMPARE(lab.sql("select status from tekil.payment"), "Processing"s);
    }

    void aRefundWaitsForTheOnlyConnection()
    {
        EngineLab lab({.providerArguments = {"--timeout", kLongTimeout}});
        lab.owner("update tekil.provider set max_concurrency = 1");
        const std::string paid = pay(lab);
        BankHold hold(lab, R"({"rules":[{"when":{"kind":"charge"},"do":"capture","hold":"before"}]})");
        lab.post(payment("1.00"), freshKey(), {"Prefer: respond-async"});
        QVERIFY(lab.becomes("select count(*) from tekil.provider_attempt", "2"));
        QVERIFY(hold.reaches(1));
        auto queued = inThread([&] { return refund(lab, paid, "queued"); });
        QVERIFY(lab.becomes("select count(lease_holder) from tekil.idempotency_record r join tekil.refund on refund_id "
                            "= r.operation_id",
                            "1"));
        QVERIFY(queued.wait_for(300ms) == std::future_status::timeout);
        QCOMPARE(lab.bankCount("refundRequests"), 0);
        hold.release();
        QCOMPARE(queued.get().status, 201);
        QCOMPARE(lab.charges().size(), 2U);
    }

    void aMassRefundLeavesConnectionsForCharges()
    {
        EngineLab lab({.providerArguments = {"--timeout", kLongTimeout}});
        lab.owner("update tekil.provider set max_concurrency = 34");
        const std::string paid = pay(lab);
        BankHold hold(lab, R"({"rules":[{"when":{"kind":"refund"},"do":"capture","hold":"before"}]})");
        for (int i = 0; i < 40; ++i)
            QCOMPARE(refund(lab, paid, "mass-" + std::to_string(i), "respond-async").status, 202);
        QVERIFY(hold.reaches(32));
        QCOMPARE(lab.post(payment("1.00"), freshKey()).status, 201);
        hold.release();
        QVERIFY(lab.becomes("select count(*) from tekil.refund where status = 'Completed'", "40"));
        QCOMPARE(lab.judge(), ""s);
    }

    void credentialsInAUrlAreRefusedAndNeverLogged()
    {
        EngineLab lab;
        const std::string url = "http://user:s3cret@127.0.0.1:" + std::to_string(lab.bankPort());
        std::string errors;
        QCOMPARE(lab.tekild({"admin", "provider", "add", "--name", "x", "--url", url, "--capability", "none"}, &errors)
                     .exitCode,
                 1);
        QVERIFY2(errors.find("credentials") != std::string::npos && errors.find("s3cret") == std::string::npos,
                 errors.c_str());
        lab.owner("update tekil.provider set base_url = '" + url + "'"); // as an earlier release stored it
        lab.post(payment("1.00"), freshKey(), {"Prefer: respond-async"});
        QTRY_VERIFY_WITH_TIMEOUT(lab.engine().log().find("cannot be sent") != std::string::npos, 20'000);
        QVERIFY(lab.engine().log().find("s3cret") == std::string::npos);
    }
};

TEKIL_TEST(SharedSenderTest)

#include "shared_sender_test.moc"
