// The RabbitMQ publisher and consumer against a real server, without an engine.
#include "core/payments/outbox/amqp_broker.h"
#include "tests/support/cluster.h"
#include "tests/support/in_thread.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/system/payments/amqp/rabbit_client.h"
#include "tests/system/payments/amqp/rabbit_server.h"

#include <QScopeGuard>

#include <limits>

using namespace tekil;
using namespace tekil::messages;
using namespace tekil::test;
using namespace std::chrono_literals;

#define COMPARE_ERROR(result, part)                                                                                    \
    do {                                                                                                               \
        const std::string error = errorOf(result);                                                                     \
        QVERIFY2(error.find(part) != std::string::npos, error.c_str());                                                \
    } while (false)

namespace {

template <class T>
std::string errorOf(const Result<T>& result)
{
    return result ? "" : result.error().detail;
}

std::vector<Message> messagesOf(const Texts& bodies, std::string_view type = kPaymentRequested)
{
    std::vector<Message> messages;
    for (const std::string& body : bodies)
        messages.push_back({freshKey(), std::string(type), Uuid::next(), 1, "shop", body});
    return messages;
}

std::unique_ptr<Broker> brokerAt(const std::string& url)
{
    return makeAmqpBroker(url).value();
}

bool connects(Publisher& publisher)
{
    return eventually([&] { return publisher.connect().ok(); });
}

} // namespace

class AmqpBrokerTest : public QObject {
    Q_OBJECT

    static RabbitServer& rabbit() { return RabbitServer::instance(); }
    static std::string target() { return "127.0.0.1:" + std::to_string(rabbit().port()); }

    std::string publish(const Texts& bodies)
    {
        const auto publisher = brokerAt(rabbit().url())->publisher();
        return connects(*publisher) ? errorOf(publisher->publish(m_database, messagesOf(bodies))) : "no connection";
    }
    // Empty unless exactly so many deliveries arrive.
    std::vector<Delivery> receive(Consumer& consumer, std::size_t count)
    {
        std::vector<Delivery> deliveries;
        const bool arrived = eventually([&] {
            const auto received = consumer.receive(m_database, std::numeric_limits<std::size_t>::max());
            deliveries = received ? *received : std::vector<Delivery>();
            return received && deliveries.size() == count;
        });
        return arrived ? deliveries : std::vector<Delivery>();
    }

    TestDatabase m_unusedDatabase{TestDatabase::Content::Empty};
    db::Connection m_database = db::Connection::open(m_unusedDatabase.dsn()).value();

private Q_SLOTS:
    void init() { rabbit().reset(); }

    void aMessageIsKeptUntilAWorkerAcknowledgesIt()
    {
        QCOMPARE(publish({"a", "b", "c"}), "");
        auto consumer = brokerAt(rabbit().url())->consumer();
        const auto deliveries = receive(*consumer, 3);
        QCOMPARE(deliveries.size(), 3U);
        QCOMPARE(consumer->receive(m_database, 2)->size(), 2U);
        QCOMPARE(errorOf(consumer->acknowledge(m_database, std::array{deliveries[0], deliveries[2]})), "");
        consumer = brokerAt(rabbit().url())->consumer();
        const auto again = receive(*consumer, 1);
        QCOMPARE(again.size(), 1U);
        QCOMPARE(again[0].body, "b");
    }

    void aMessageOutlivesTheDeliveryLimit()
    {
        // RabbitMQ 4 has this limit by default.
        const bool needsPolicy = qEnvironmentVariableIsEmpty("TEKIL_RABBITMQ_BIN");
        QVERIFY(!needsPolicy
                || rabbit().control({"set_policy", "limit", "^tekil[.]worker$", R"({"delivery-limit":20})"}));
        const auto clear = qScopeGuard([&] { QVERIFY(!needsPolicy || rabbit().control({"clear_policy", "limit"})); });
        QCOMPARE(publish({"a"}), "");
        for (int lost = 0; lost < 45; ++lost)
            QVERIFY2(receive(*brokerAt(rabbit().url())->consumer(), 1).size() == 1, std::to_string(lost).c_str());
        const auto consumer = brokerAt(rabbit().url())->consumer();
        QCOMPARE(receive(*consumer, 1).at(0).body, "a");
    }

    void aRejectedMessageDoesNotReturn()
    {
        QCOMPARE(publish({"bad"}), "");
        auto consumer = brokerAt(rabbit().url())->consumer();
        QCOMPARE(errorOf(consumer->reject(m_database, receive(*consumer, 1))), "");
        RabbitClient client(rabbit().port());
        QVERIFY(eventually([&] { return client.readyIn("tekil.worker.dead") == 1; }));
        consumer.reset();
        QVERIFY(eventually([&] { return client.readyIn("tekil.worker.retry") == 1; }));
        QCOMPARE(publish({"good"}), "");
        consumer = brokerAt(rabbit().url())->consumer();
        QCOMPARE(receive(*consumer, 1).at(0).body, "good");
        QVERIFY(eventually([&] { return client.readyIn("tekil.worker.retry") == 0; }));
        client.publish("payment.requested", "later");
        QCOMPARE(receive(*consumer, 2).at(1).body, "later");
    }

    void prefetchAndBodySizeAreBounded()
    {
        Texts bodies(600, "small");
        bodies[0] = std::string(1'000'000, 'x');
        bodies[1] = "";
        QCOMPARE(publish(bodies), "");
        const auto consumer = brokerAt(rabbit().url())->consumer();
        const auto deliveries = receive(*consumer, 512);
        QCOMPARE(deliveries.size(), 512U);
        QCOMPARE(deliveries[0].body.size(), kMaxMessageBytes + 1);
        QCOMPARE(deliveries[1].body, "");
        QCOMPARE(deliveries[2].body, "small");
        QVERIFY(eventually([] { return RabbitClient(rabbit().port()).readyIn("tekil.worker") == 88; }));
    }

    void aTagOfALostConnectionAcknowledgesNothing()
    {
        QCOMPARE(publish({"a"}), "");
        CuttingProxy proxy(target());
        auto consumer = brokerAt(RabbitServer::urlAt(proxy.port()))->consumer();
        const auto stale = receive(*consumer, 1);
        QCOMPARE(stale.size(), 1U);
        proxy.resetOpen();
        QVERIFY(eventually([&] { return !consumer->receive(m_database, 1); }));
        QCOMPARE(receive(*consumer, 1).size(), 1U); // under the same broker tag
        QCOMPARE(errorOf(consumer->acknowledge(m_database, stale)), "");
        consumer.reset();
        QVERIFY(eventually([] { return RabbitClient(rabbit().port()).readyIn("tekil.worker") == 1; }));
    }

    void deletedQueuesAreDeclaredAgain()
    {
        const auto publisher = brokerAt(rabbit().url())->publisher();
        QVERIFY(connects(*publisher));
        RabbitClient client(rabbit().port());
        client.deleteQueue("tekil.worker");
        QCOMPARE(errorOf(publisher->publish(m_database, messagesOf({"unsubscribed"}, "payment.completed"))), "");
        COMPARE_ERROR(publisher->publish(m_database, messagesOf({"a"})), "no queue is bound");
        QVERIFY(connects(*publisher));
        QCOMPARE(errorOf(publisher->publish(m_database, messagesOf({"a"}))), "");

        const auto consumer = brokerAt(rabbit().url())->consumer();
        QCOMPARE(receive(*consumer, 1).size(), 1U);
        client.deleteQueue("tekil.worker");
        QVERIFY(eventually([&] { return !consumer->receive(m_database, 1); }));
        QVERIFY(eventually([&] { return consumer->receive(m_database, 1).ok(); }));
        client.publish("payment.requested", "b");
        const auto deliveries = receive(*consumer, 1);
        QCOMPARE(deliveries.size(), 1U);

        client.deleteQueue("tekil.worker.dead");
        QCOMPARE(errorOf(consumer->reject(m_database, deliveries)), "");
        QVERIFY(eventually([&] { return client.readyIn("tekil.worker.dead") == 1; }));
        QCOMPARE(client.take("tekil.worker.dead").at(0).body, "b");
    }

    void aNackFailsTheBatch()
    {
        RabbitClient client(rabbit().port());
        client.subscribe("full", "payment.requested", RabbitClient::Queue::Full);
        QVERIFY(publish({"a", "b"}).find("basic.nack") != std::string::npos);
        client.deleteQueue("full");
        QCOMPARE(publish({"a", "b"}), "");
    }

    void aResourceAlarmFailsBatchesOnOneConnectionUntilItClears()
    {
        CuttingProxy proxy(target());
        const auto publisher = brokerAt(RabbitServer::urlAt(proxy.port()))->publisher();
        QVERIFY(connects(*publisher));
        const int connections = proxy.accepted();
        {
            QVERIFY(rabbit().control({"set_vm_memory_high_watermark", "0"}));
            const auto clear = qScopeGuard([] { rabbit().control({"set_vm_memory_high_watermark", "0.4"}); });
            QVERIFY(eventually([&] { return !publisher->publish(m_database, messagesOf({"a", "b"})); }));
            COMPARE_ERROR(publisher->connect(), "resource alarm: low on memory");
        }
        QVERIFY(connects(*publisher));
        QCOMPARE(errorOf(publisher->publish(m_database, messagesOf({"a", "b"}))), "");
        QCOMPARE(proxy.accepted(), connections);
    }

    void aFrozenBrokerEndsEveryCallWithAnError()
    {
        const auto broker = brokerAt(rabbit().url());
        const auto awaitsConfirm = broker->publisher(), fillsSocket = broker->publisher();
        QVERIFY(connects(*awaitsConfirm) && connects(*fillsSocket));
        const auto large = messagesOf(Texts(500, std::string(60'000, 'x')), "payment.completed");
        rabbit().process().pause();
        std::array calls{inThread([&] { return awaitsConfirm->publish(m_database, messagesOf({"a"})); }),
                         inThread([&] { return fillsSocket->publish(m_database, large); }),
                         inThread([&] { return broker->publisher()->connect(); })};
        const auto deadline = std::chrono::steady_clock::now() + 10s; // the interface's limit
        for (auto& call : calls)
            call.wait_until(deadline);
        rabbit().process().goOn();
        for (auto& call : calls)
            COMPARE_ERROR(call.get(), "no response in time");
        QVERIFY(connects(*fillsSocket));
        QCOMPARE(errorOf(fillsSocket->publish(m_database, messagesOf({"a"}))), "");
    }

    void reconnectsBackOff()
    {
        const RawServer closes([](RawClient&) {});
        const auto publisher = brokerAt(RabbitServer::urlAt(closes.port()))->publisher();
        int calls = 0;
        QVERIFY(eventually([&] { return !publisher->connect() && ++calls > 0 && closes.connections() == 4; }));
        QVERIFY(calls > 4);
    }

    void tlsVerifiesTheChainAndTheHost()
    {
        const auto publisherAt = [](const std::string& host, const std::string& caFile) {
            return brokerAt("amqps://guest:guest@" + host + ":" + std::to_string(rabbit().tlsPort())
                            + (caFile.empty() ? "" : "?cacertfile=" + caFile))
                ->publisher();
        };
        const auto trusting = publisherAt("127.0.0.1", rabbit().caFile());
        QVERIFY(connects(*trusting));
        QCOMPARE(errorOf(trusting->publish(m_database, messagesOf(Texts(100, std::string(20'000, 'x'))))), "");
        COMPARE_ERROR(publisherAt("127.0.0.1", rabbit().otherCaFile())->connect(), "certificate is not trusted");
        COMPARE_ERROR(publisherAt("localhost", rabbit().caFile())->connect(), "certificate is not trusted");
        COMPARE_ERROR(publisherAt("127.0.0.1", "")->connect(), "certificate is not trusted");
        COMPARE_ERROR(publisherAt("127.0.0.1", "/dev/null")->connect(), "cannot load");

        qputenv("SSL_CERT_FILE", rabbit().caFile().c_str()); // OpenSSL's system store
        const auto restore = qScopeGuard([] { qunsetenv("SSL_CERT_FILE"); });
        QVERIFY(connects(*publisherAt("127.0.0.1", "")));
    }

    void aRefusedLoginIsExplainedWithoutThePassword()
    {
        const auto refused = brokerAt("amqp://guest:hunter2@" + target())->publisher()->connect();
        COMPARE_ERROR(refused, "ACCESS_REFUSED");
        QCOMPARE(errorOf(refused).find("hunter2"), std::string::npos);
        COMPARE_ERROR(brokerAt(rabbit().url() + "/missing")->consumer()->receive(m_database, 1), "vhost missing");
    }
};

TEKIL_TEST(AmqpBrokerTest)
#include "broker_test.moc"
