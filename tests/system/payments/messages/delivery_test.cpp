// Relays and workers as separate engines, killed at each step and under load.
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"

#include <csignal>
#include <fstream>
#include <map>
#include <set>

using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

// An API engine that only accepts, and a merchant with a webhook. The provider would book a second request again.
struct Fleet : EngineLab {
    explicit Fleet(const std::string& lease = "10m", const std::string& timeout = "20s")
        : EngineLab({.capability = "inquiry",
                     .providerArguments = {"--timeout", timeout, "--inquiry-grace", "300ms", "--not-found-final"},
                     .config = "roles = [\"api\"]\ndispatch = \"queue\"\nlease = \"" + lease + "\"\n"})
    {
        script(R"({"idempotent":false})");
        admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        m_lease = lease;
    }
    std::unique_ptr<Engine> start(const std::string& roles, const std::string& fault = {}) const
    {
        const auto config = directory() / "background.toml";
        std::ofstream(config) << "lease = \"" << m_lease << "\"\n";
        return Engine::start({"--workspace", workspace(), "--admin-listen", "127.0.0.1:0", "--roles", roles, "--config",
                              config.string()},
                             fault.empty() ? Texts{} : Texts{"TEKIL_FAULT=" + fault},
                             directory() / (freshKey() + ".log"));
    }
    std::string postAsync() const
    {
        return post(payment("10.00"), freshKey(), {"Prefer: respond-async"}).member("operationId");
    }
    bool isDrained()
    {
        return becomes(
            "select (select count(*) from tekil.outbox_message) + (select count(*) from tekil.queue_message) "
            "+ (select count(*) from tekil.webhook_delivery) + (select count(*) from "
            "tekil.idempotency_record where completed_at is null)",
            "0", 90s);
    }

    WebhookReceiver receiver;

private:
    std::string m_lease;
};

} // namespace

class DeliveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anApiEngineAndAWorkerEngineCompleteAPaymentTogether()
    {
        Fleet fleet;
        const Reply waited = fleet.post(payment("10.00"), freshKey(), {"Prefer: wait=1"});
        QCOMPARE(waited.status, 202);
        QCOMPARE(waited.member("status"), "Processing");
        QCOMPARE(fleet.bankCount("requests"), 0);

        const auto worker = fleet.start("relay,worker");
        const std::string body = payment("11.00"), key = freshKey();
        const Reply paid = fleet.post(body, key, {"Prefer: wait=30"});
        QCOMPARE(paid.status, 201);
        QCOMPARE(paid.header("Idempotent-Replayed"), "");
        QCOMPARE(fleet.post(body, key).body, paid.body);
        QVERIFY(fleet.isDrained());
        fleet.script(R"({"rules":[{"do":"decline"}]})");
        QCOMPARE(fleet.post(payment("12.00"), freshKey(), {"Prefer: wait=30"}).status, 402);
        fleet.script(R"({"rules":[{"do":"pending"}]})");
        QCOMPARE(fleet.post(payment("13.00"), freshKey(), {"Prefer: wait=30"}).member("status"), "Unknown");

        QCOMPARE(fleet.sql("select string_agg(distinct array_to_string(i.roles, ','), ' ') from tekil.provider_attempt "
                           "join tekil.engine_instance i using (instance_id)"),
                 "relay,worker");
        QCOMPARE(fleet.count("processed_message"), 4);
        QTRY_COMPARE_WITH_TIMEOUT(fleet.receiver.count(), std::size_t{4}, 20'000);
        QCOMPARE(fleet.judge(), "");
    }

    void recoveryTakesAQueuedPaymentOnlyAfterItsGrace()
    {
        Fleet fleet("2s");
        const auto recovery = fleet.start("recovery");
        QCOMPARE(fleet.post(payment("10.00"), freshKey(), {"Prefer: wait=30"}).status, 201);
        QCOMPARE(fleet.sql("select a.started_at - p.created_at >= interval '2 s' from tekil.provider_attempt a, "
                           "tekil.payment p"),
                 "t");
        const auto worker = fleet.start("relay,worker");
        QVERIFY(fleet.isDrained());
        QCOMPARE(fleet.judge(), "");
    }

    void aWaitingClientGets202WhenItsEngineStops()
    {
        Fleet fleet;
        Reply reply;
        std::jthread client([&] { reply = fleet.post(payment("10.00"), freshKey(), {"Prefer: wait=30"}); });
        QVERIFY(fleet.becomes("select count(*) from tekil.key_event where kind = 'queued'", "1"));
        QCOMPARE(fleet.engine().terminate().value_or(-1), 0);
        client.join();
        QCOMPARE(reply.status, 202);
    }

    // B91, B92
    void aCrashAtAnyStepLosesAndDoublesNothing()
    {
        Fleet fleet;
        for (const std::string point : {"relay.publish.before", "relay.publish.after", "relay.commit.after",
                                        "consume.before", "consume.after", "webhook.record.before"}) {
            const auto victim = fleet.start("relay,worker", point + ":crash");
            const std::size_t before = fleet.receiver.count();
            const std::string id = fleet.postAsync();
            QVERIFY2(victim->process().wait(30s) == -SIGKILL, point.c_str());
            // As the end of the victim's leases would.
            fleet.owner(
                "update tekil.webhook_delivery set next_at = now(); update tekil.queue_message set next_at = "
                "now(); update tekil.idempotency_record set locked_until = now() where lease_holder is not null");
            const auto successor = fleet.start("relay,worker,recovery");
            QVERIFY2(fleet.isDrained(), point.c_str());
            QCOMPARE(fleet.chargesOf(id), 1);
            const auto received = fleet.receiver.received();
            QCOMPARE(received.size() - before, std::size_t{point == "webhook.record.before" ? 2U : 1U});
            for (std::size_t i = before; i < received.size(); ++i)
                QCOMPARE(received[i].id, id + "_2_PaymentCompleted");
            QCOMPARE(successor->terminate().value_or(-1), 0);
        }
        QCOMPARE(fleet.count("processed_message"), 6);
        QCOMPARE(fleet.judge(), "");
    }

    // No lease is shortened here: it heals unattended.
    void killingRelaysAndWorkersUnderLoadLosesAndDoublesNothing()
    {
        Fleet fleet("4s", "1s");
        std::array engines{fleet.start("relay"), fleet.start("worker,recovery"), fleet.start("relay,worker")};
        const std::array roles{"relay", "worker,recovery", "relay,worker"};
        std::set<std::string> accepted;
        {
            const std::jthread load([&](const std::stop_token& stop) {
                for (; !stop.stop_requested(); std::this_thread::sleep_for(10ms))
                    if (std::string id = fleet.postAsync(); !id.empty())
                        accepted.insert(std::move(id));
            });
            for (std::size_t round = 0; round < 6; ++round) {
                const std::int64_t wanted = fleet.count("payment") + 30;
                QTRY_VERIFY_WITH_TIMEOUT(fleet.count("payment") >= wanted, 60'000);
                engines.at(round % 3)->process().kill();
                engines.at(round % 3) = fleet.start(roles.at(round % 3));
            }
        }
        QVERIFY(fleet.isDrained());
        std::map<std::string, std::set<std::string>> finalEvents;
        for (const ReceivedWebhook& webhook : fleet.receiver.received())
            if (webhook.type != "payment.unknown")
                finalEvents[webhook.operationId].insert(webhook.id);
        for (const std::string& id : accepted)
            QCOMPARE(finalEvents[id].size(), std::size_t{1});
        QCOMPARE(fleet.judge(), "");
    }
};

TEKIL_TEST(DeliveryTest)

#include "delivery_test.moc"
