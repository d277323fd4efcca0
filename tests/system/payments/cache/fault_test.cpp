// Redis is flushed, corrupted, full, slow, killed or misconfigured. Responses and charges stay the same.
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/system/payments/cache/cached_lab.h"
#include "tests/system/payments/cache/redis_server.h"

using namespace tekil::test;
using namespace std::chrono_literals;

class CacheFaultTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFlushedCorruptOrSwappedEntryIsReplacedFromTheDatabase()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        // The same request hash under two keys: the first is declined, which frees the invoice for the second.
        const PaymentOrder declined{payment("100000001.00")}, paid{declined.body};
        QCOMPARE(lab.hit(declined).status, 402);
        const std::string declinedValue = redis.run({"GET", redis.keys().at(0)}).at(0);
        lab.credit(lab.account(), "1.00");
        const Reply first = lab.hit(paid);
        QCOMPARE(first.status, 201);

        redis.run({"FLUSHALL"});
        QCOMPARE(lab.pay(paid).body, first.body);
        QCOMPARE(lab.hit(paid).body, first.body);
        const std::string name = redis.keys().at(0);
        std::string altered = redis.run({"GET", name}).at(0);
        altered.replace(altered.find("100000001"), 1, "2");
        for (const std::string& value : {altered, declinedValue, std::string("garbage"), std::string()}) {
            QVERIFY(eventually([&, before = lab.series("cache_corrupt_total")] {
                redis.run({"SET", name, value});
                return lab.pay(paid).body == first.body && lab.series("cache_corrupt_total") > before;
            }));
            QCOMPARE(lab.hit(paid).body, first.body);
        }
        redis.run({"EVAL", "redis.call('DEL', KEYS[1]) redis.call('LPUSH', KEYS[1], 'a list')", "1", name});
        QCOMPARE(lab.pay(paid).body, first.body);
        QCOMPARE(lab.hit(paid).body, first.body);
        QCOMPARE(lab.charges().size(), 1U);
        QCOMPARE(lab.judge(), "");
    }

    void killingRedisUnderLoadChangesNoResponse()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        LabTraffic traffic(lab, 8);
        QVERIFY(eventually([&] { return lab.series("cache_hits_total") > 20; }));
        redis.process().kill();
        QVERIFY(lab.cacheBecomes(false));
        QVERIFY(traffic.awaitMore(50));
        const std::int64_t hits = lab.series("cache_hits_total");
        redis.start();
        QVERIFY(eventually([&] { return lab.series("cache_hits_total") > hits + 20; }));
        QCOMPARE(traffic.stop(), "");
        QCOMPARE(std::ssize(lab.charges()), traffic.payments());
        QVERIFY(lab.series("cache_errors_total") > 0);
        QCOMPARE(lab.judge(), "");
    }

    void aHundredDuplicatesWithSlowRedisExecuteOnce()
    {
        RedisServer redis;
        CuttingProxy proxy("127.0.0.1:" + std::to_string(redis.port()));
        CachedLab lab("redis://127.0.0.1:" + std::to_string(proxy.port()));
        QVERIFY(lab.cacheBecomes(true));
        proxy.delay(500ms, Way::ToClient);
        const PaymentOrder order;
        int executed = 0;
        for (const Reply& reply : lab.postInParallel(order.body, order.key, 100)) {
            QVERIFY2(reply.status == 201 || reply.status == 409, reply.body.c_str());
            executed += reply.status == 201 && reply.header("Idempotent-Replayed").empty() ? 1 : 0;
        }
        QCOMPARE(executed, 1);
        QCOMPARE(lab.series("cache_bypassed_total"), 100);
        proxy.pass();
        QCOMPARE(lab.hit(order).status, 201);
        QCOMPARE(lab.charges().size(), 1U);
        QCOMPARE(lab.judge(), "");
    }

    void aFrozenRedisHoldsUpNeitherPaymentsNorShutdown()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        const Reply first = lab.hit(order);
        QCOMPARE(first.status, 201);
        redis.process().pause();
        QCOMPARE(lab.pay(order).body, first.body);
        QCOMPARE(lab.pay({}).status, 201);
        QVERIFY(lab.cacheBecomes(false));
        QCOMPARE(lab.engine().terminate(), 0);
        QVERIFY(lab.engine().log().find("shutdown timed out") == std::string::npos);
    }

    void aFullRedisStillServesItsEntries()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder early, late;
        QCOMPARE(lab.hit(early).status, 201);
        redis.run({"CONFIG", "SET", "maxmemory", "1"});
        QVERIFY(eventually(
            [&] { return lab.pay(late).status == 201 && lab.engine().log().find("Redis: OOM") != std::string::npos; }));
        QCOMPARE(lab.hit(early).status, 201);
        redis.run({"CONFIG", "SET", "maxmemory", "0"});
        QCOMPARE(lab.hit(late).status, 201);
    }

    void theUrlsLoginAndDatabaseAreUsedAndThePasswordIsNeverLogged()
    {
        RedisServer redis;
        CachedLab lab("redis://tekil:hunter%402@127.0.0.1:" + std::to_string(redis.port()) + "/3");
        const PaymentOrder order;
        QCOMPARE(lab.pay(order).status, 201);
        QVERIFY(eventually([&] { return lab.engine().log().find("WRONGPASS") != std::string::npos; }));
        redis.run({"ACL", "SETUSER", "tekil", "on", ">hunter@2", "~tekil:*", "+mget", "+set", "+select"});
        QCOMPARE(lab.hit(order).status, 201);
        QVERIFY(redis.run({"INFO", "keyspace"}).at(0).find("db3:keys=1,") != std::string::npos);

        std::string errors;
        const std::string badUrl = "redis://tekil:hunter2@127.0.0.1:" + std::to_string(redis.port()) + "/x";
        QCOMPARE(
            lab.tekild({"run", "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0", "--cache", badUrl}, &errors)
                .exitCode,
            2);
        QVERIFY2(errors.find("invalid database number") != std::string::npos, errors.c_str());
        QCOMPARE((errors + lab.engine().log()).find("hunter"), std::string::npos);
    }

    void aServerThatQuotesTheAuthCommandLeaksNoPassword()
    {
        const RedisServer redis({"--rename-command", "AUTH", ""});
        tekil::cache::RedisConnection connection({.host = "127.0.0.1", .port = redis.port(), .password = "hunter2"});
        const auto connected = connection.connect();
        QVERIFY(!connected.ok());
        QCOMPARE(connected.error().detail, "Redis: ERR unknown command ");
    }
};

TEKIL_TEST(CacheFaultTest)
#include "fault_test.moc"
