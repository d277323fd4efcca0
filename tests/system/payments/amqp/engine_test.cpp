// Engines with RabbitMQ as their broker.
#include "core/base/json.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/test_main.h"
#include "tests/system/payments/amqp/rabbit_client.h"
#include "tests/system/payments/amqp/rabbit_server.h"

#include <set>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

constexpr const char* kOutboxSize = "select count(*) from tekil.outbox_message";
constexpr const char* kOpenPayments = "select count(*) from tekil.payment where status <> 'Completed'";

RabbitServer& rabbit()
{
    return RabbitServer::instance();
}

// Recovery is off, so only a message can bring a queued payment to a worker.
LabOptions queueDispatch(const std::string& roles)
{
    return {.config = "broker = \"" + rabbit().url() + "\"\ndispatch = \"queue\"\nroles = [" + roles + "]\n"};
}

// Each payment's message types in the order of their first delivery.
std::map<std::string, std::string> historiesOf(const std::vector<RabbitMessage>& messages)
{
    std::map<std::string, std::string> histories;
    std::set<std::string> seen;
    for (const RabbitMessage& message : messages)
        if (seen.insert(message.id).second)
            histories[message.headers.at("operationId")] += message.headers.at("sequence") + ":" + message.type + " ";
    return histories;
}

} // namespace

class AmqpEngineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        rabbit().reset();
        RabbitClient client(rabbit().port());
        client.deleteQueue("subscriber");
        client.subscribe("subscriber", "payment.*");
    }

    void aSubscriberSeesTheDocumentedSchemaInOrder()
    {
        EngineLab lab({.config = "broker = \"" + rabbit().url() + "\"\n"});
        const std::string paid = lab.post(payment("10.00"), freshKey()).member("operationId");
        const std::string declined = lab.post(payment("200000000.00"), freshKey()).member("operationId");
        QVERIFY(lab.becomes(kOutboxSize, "0"));

        const auto messages = RabbitClient(rabbit().port()).take("subscriber");
        auto histories = historiesOf(messages);
        QCOMPARE(histories[paid], "1:payment.requested 2:payment.completed ");
        QCOMPARE(histories[declined], "1:payment.failed ");
        for (const RabbitMessage& message : messages) {
            const JsonValue body = parseJson(message.body).value();
            QCOMPARE(message.routingKey, message.type);
            QCOMPARE(message.contentType, "application/json");
            QVERIFY(message.persistent);
            QCOMPARE(message.headers.at("merchant"), "shop");
            QCOMPARE(body.find("type")->text, message.type);
            QCOMPARE(body.find("sequence")->text, message.headers.at("sequence"));
            QVERIFY(body.find("timestamp")->text.ends_with('Z'));
            QCOMPARE(body.find("data")->find("operationId")->text, message.headers.at("operationId"));
            QCOMPARE(body.find("data")->find("currency")->text, "TRY");
        }
        QVERIFY(lab.becomes("select count(*) from tekil.processed_message", "1"));
        QCOMPARE(lab.charges().size(), 1U);
        QCOMPARE(lab.judge(), "");
    }

    void anApiEngineAndAWorkerEngineChargeOnceForTenCopies()
    {
        EngineLab lab(queueDispatch("'api', 'relay'"));
        const std::string id = lab.post(payment("10.00"), freshKey(), {"Prefer: respond-async"}).member("operationId");
        QVERIFY(lab.becomes(kOutboxSize, "0"));
        RabbitClient client(rabbit().port());
        const std::string request = client.take("subscriber").at(0).body;
        for (int copy = 1; copy < 10; ++copy)
            client.publish("payment.requested", request);
        QVERIFY(eventually([&] { return client.readyIn("tekil.worker") == 10; }));
        QVERIFY(lab.charges().empty());

        const auto worker = lab.startAnother({"--roles", "worker"});
        QVERIFY(lab.becomes(kOpenPayments, "0"));
        QCOMPARE(lab.count("processed_message"), 1);
        QCOMPARE(lab.post(payment("11.00"), freshKey(), {"Prefer: wait=30"}).status, 201); // behind all the copies
        QCOMPARE(worker->terminate(), 0);
        QCOMPARE(lab.count("processed_message"), 2);
        QCOMPARE(lab.count("provider_attempt"), 2);
        QCOMPARE(lab.chargesOf(id), 1);
        QCOMPARE(client.take("tekil.worker").size(), 0U);
        QCOMPARE(lab.judge(), "");
    }

    void garbageIsDeadLetteredAndBlocksNothing()
    {
        EngineLab lab(queueDispatch("'api', 'relay', 'worker'"));
        QCOMPARE(lab.post(payment("10.00"), freshKey(), {"Prefer: wait=30"}).status, 201);
        const std::set<std::string> garbage{"", std::string("\xff\0\xfe", 3), "[]", std::string(500'000, '{'),
                                            "{\"type\":\"payment.requested\",\"data\":{\"operationId\":\"" + freshKey()
                                                + "\"}}"};
        RabbitClient client(rabbit().port());
        for (const std::string& body : garbage)
            client.publish("payment.requested", body);
        QCOMPARE(lab.post(payment("11.00"), freshKey(), {"Prefer: wait=30"}).status, 201);

        std::set<std::string> dead;
        QVERIFY(eventually([&] {
            for (const RabbitMessage& message : client.take("tekil.worker.dead"))
                dead.insert(message.body);
            return dead == garbage;
        }));
        QCOMPARE(lab.sql("select count(*) from tekil.queue_message where state = 'parked'"), "5");
        QCOMPARE(lab.judge(), "");
    }

    void killingRabbitMqUnderLoadLosesAndDoublesNothing()
    {
        EngineLab lab(queueDispatch("'api', 'relay'"));
        auto worker = lab.startAnother({"--roles", "worker"});
        LabTraffic traffic(lab, 4, {"Prefer: respond-async"});
        QVERIFY(eventually([&] { return lab.bankCount("booked") >= 40; }));
        // Confirmed messages are waiting in the queue when the broker dies.
        worker->process().pause();
        QVERIFY(traffic.awaitMore(40));
        rabbit().process().kill();
        worker->process().goOn();
        QVERIFY(traffic.awaitMore(40));
        QCOMPARE(traffic.stop(), "");

        QCOMPARE(lab.engine().terminate(), 0);
        lab.restart(); // while the broker is down
        QCOMPARE(lab.post(payment("1.00"), freshKey(), {"Prefer: respond-async"}).status, 202);
        const std::int64_t payments = traffic.payments() + 1;
        QVERIFY(lab.count("outbox_message") > 0);

        rabbit().start();
        QVERIFY(lab.becomes(kOpenPayments, "0", 60s));
        QVERIFY(lab.becomes(kOutboxSize, "0"));
        QCOMPARE(lab.bankCount("booked"), payments);
        QCOMPARE(lab.count("provider_attempt"), payments);
        QCOMPARE(lab.count("processed_message"), payments);
        const auto histories = historiesOf(RabbitClient(rabbit().port()).take("subscriber"));
        QCOMPARE(std::ssize(histories), payments);
        for (const auto& [id, history] : histories)
            QCOMPARE(history, "1:payment.requested 2:payment.completed ");
        QCOMPARE(worker->log().find("guest"), std::string::npos);
        QCOMPARE(worker->terminate(), 0);
        QCOMPARE(lab.judge(), "");
    }

    void aFrozenBrokerHoldsUpNeitherPaymentsNorShutdown()
    {
        EngineLab lab({.config = "broker = \"" + rabbit().url() + "\"\n"});
        QCOMPARE(lab.post(payment("10.00"), freshKey()).status, 201);
        QVERIFY(lab.becomes(kOutboxSize, "0"));
        rabbit().process().pause();
        QCOMPARE(lab.post(payment("11.00"), freshKey()).status, 201);
        QVERIFY(lab.becomes("select count(*) from pg_stat_activity where application_name = 'tekil relay' and"
                            " state = 'idle in transaction' and state_change < clock_timestamp() - interval '0.2 s'",
                            "1"));
        QCOMPARE(lab.engine().terminate(), 0);
        QVERIFY(lab.engine().log().find("shutdown timed out") == std::string::npos);

        lab.restart();
        QCOMPARE(lab.sql(kOutboxSize), "2");
        rabbit().process().goOn();
        QVERIFY(lab.becomes(kOutboxSize, "0"));
        QCOMPARE(lab.judge(), "");
    }
};

TEKIL_TEST(AmqpEngineTest)
#include "engine_test.moc"
