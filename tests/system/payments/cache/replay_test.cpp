// What the cache replays, and what it leaves to the database.
#include "tests/support/test_main.h"
#include "tests/system/payments/cache/cached_lab.h"
#include "tests/system/payments/cache/redis_server.h"

#include <csignal>
#include <fstream>
#include <regex>

using namespace tekil::test;

namespace {

std::string withoutDateAndId(const Reply& reply)
{
    return std::regex_replace(reply.head, std::regex("\r\n(Date|Request-Id): [^\r]*"), "") + "\r\n\r\n" + reply.body;
}

void restartPostgres(const EngineLab& lab)
{
    for (const auto& entry : std::filesystem::directory_iterator(lab.workspace()))
        if (pid_t server = 0; std::ifstream(entry.path() / "postmaster.pid") >> server)
            ::kill(server, SIGINT); // the engine's keeper starts it again
}

} // namespace

class CacheReplayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aHitEqualsAReplayFromTheDatabase_data()
    {
        QTest::addColumn<QString>("amount");
        QTest::addColumn<int>("status");
        QTest::newRow("completed") << "10.00" << 201;
        QTest::newRow("insufficient funds") << "200000000.00" << 402;
    }

    void aHitEqualsAReplayFromTheDatabase()
    {
        QFETCH(QString, amount);
        QFETCH(int, status);
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order{payment(amount.toStdString())};
        const Reply first = lab.pay(order);
        QCOMPARE(first.status, status);
        const Reply cached = lab.hit(order);
        QCOMPARE(cached.body, first.body);
        QCOMPARE(cached.header("Idempotent-Replayed"), "true");

        redis.process().kill();
        QCOMPARE(withoutDateAndId(cached), withoutDateAndId(lab.pay(order)));
        QCOMPARE(lab.judge(), "");
    }

    void aHitCountsAsADuplicateAndIsInTheKeysHistory()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        QCOMPARE(lab.hit({}).status, 201);
        const std::int64_t requests = lab.series("cache_hits_total") + lab.series("cache_misses_total")
                                      + lab.series("cache_bypassed_total");
        QCOMPARE(lab.series("claims_total"), requests);
        QCOMPARE(lab.series("duplicate_requests_total"), requests - 1);
        QCOMPARE(lab.series("request_duration_seconds_count"), requests);
        QVERIFY(lab.becomes("select sum((facts->>'times')::int) from tekil.key_event where kind = 'replay'",
                            std::to_string(requests - 1)));
    }

    void enginesOfOneDatabaseShareEntries()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        const Reply first = lab.hit(order);
        QCOMPARE(first.status, 201);
        const auto other = lab.startAnother(); // also keeps PostgreSQL running
        lab.engine().terminate();
        lab.restart();
        QVERIFY(lab.cacheBecomes(true));
        QCOMPARE(lab.hit(order).body, first.body);
        QCOMPARE(lab.series("cache_misses_total"), 0);
        QCOMPARE(redis.keys().size(), 1U);
    }

    void anotherPayloadMerchantOrApiKeyGetsNoCachedResponse()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const std::string otherKey = lab.addMerchant("other",
                                                     lab.admin({"account", "open", "--currency", "TRY"}, "accountId"));
        const PaymentOrder order;
        QCOMPARE(lab.hit(order).status, 201);
        const auto payAs = [&](const std::string& apiKey) {
            return lab.send(
                "POST", "/payments",
                {"Authorization: Bearer " + apiKey, "Content-Type: application/json", "Idempotency-Key: " + order.key},
                order.body);
        };
        QCOMPARE(lab.payUntilCounted("cache_misses_total", {payment("10.01"), order.key}).status, 422);
        QCOMPARE(payAs(otherKey).status, 402); // its own payment, from its empty account
        QCOMPARE(payAs("wrong").status, 403);
        lab.owner("update tekil.merchant set disabled = true where name = 'shop'");
        QVERIFY(eventually([&] { return lab.pay(order).status == 403; }));
    }

    void anEntryEndsWithItsKeyEvenIfRedisKeepsIt()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        QCOMPARE(lab.hit(order).status, 201);
        const std::string name = redis.keys().at(0);
        const auto lifeMs = [&] {
            return std::stoll(redis.run({"EVAL", "return tostring(redis.call('PTTL', KEYS[1]))", "1", name}).at(0));
        };
        QVERIFY(lifeMs() > 5'000 && lifeMs() <= 3'600'000);

        lab.owner("update tekil.idempotency_record set expires_at = clock_timestamp() + interval '5 seconds'");
        QVERIFY(eventually([&] {
            if (lifeMs() > 5'000)
                redis.run({"FLUSHALL"});
            return lab.pay(order).status == 201 && lifeMs() > 0 && lifeMs() <= 5'000;
        }));
        const std::string value = redis.run({"GET", name}).at(0);
        QVERIFY(lab.becomes("select expires_at < clock_timestamp() or shrunk_at is not null"
                            " from tekil.idempotency_record",
                            "t"));
        redis.run({"SET", name, value});
        QCOMPARE(lab.payUntilCounted("cache_misses_total", order).problem(), "key-expired");
        QCOMPARE(lab.series("cache_corrupt_total"), 0);
    }

    void aRestoreOrRestartStartsANewNamespace()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        const Reply first = lab.hit(order);
        QCOMPARE(first.status, 201);
        const auto entriesBecome = [&](std::size_t count) {
            return eventually([&] { return lab.pay(order).body == first.body && redis.keys().size() == count; });
        };
        lab.sql("select count(*) from tekil.detect_restore(gen_random_uuid(), true)");
        QVERIFY(entriesBecome(2));
        restartPostgres(lab);
        QVERIFY(entriesBecome(3));
        QCOMPARE(lab.hit(order).body, first.body);
    }

    void aHaltedEngineReplaysNothing()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        QCOMPARE(lab.hit(order).status, 201);
        // The engine stays halted, and the namespace stays the same, while it cannot record the loss.
        lab.owner("alter table tekil.reconciliation_case add constraint refused check (false) not valid;"
                  "alter table tekil.alarm_event add constraint refused check (false) not valid");
        QVERIFY(lab.becomes("select beats > 1 from tekil.engine_instance", "t"));
        lab.owner("update tekil.engine_instance set beats = 0, heartbeat_at = heartbeat_at - interval '5 seconds'");
        QVERIFY(eventually([&] { return lab.series("commits_lost") == 1; }));
        QVERIFY(lab.cacheBecomes(true));
        QCOMPARE(lab.pay(order).status, 503);
    }

    void anUnconfirmedNamespaceIsNotUsed()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const PaymentOrder order;
        const Reply first = lab.hit(order);
        QCOMPARE(first.status, 201);
        const pid_t backend = std::stoi(
            lab.sql("select pid from pg_stat_activity where application_name = 'tekil cache write'"));
        ::kill(backend, SIGSTOP);
        const bool wentDown = lab.cacheBecomes(false);
        const std::int64_t hits = lab.series("cache_hits_total");
        const Reply replayed = lab.pay(order);
        ::kill(backend, SIGCONT);
        QVERIFY(wentDown);
        QCOMPARE(replayed.body, first.body);
        QCOMPARE(lab.series("cache_hits_total"), hits);
        QCOMPARE(lab.hit(order).body, first.body);
    }

    void aSuccessWhoseCommitFailedIsNeverCached()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        QVERIFY(lab.cacheBecomes(true));
        lab.owner("create function tekil.fail_commit() returns trigger language plpgsql as"
                  " $$ begin raise exception 'commit fails' using errcode = '40001'; end $$;"
                  "create constraint trigger fail_commit after update on tekil.idempotency_record initially deferred"
                  " for each row when (new.status = 'Completed' and new.amount_minor = 1000)"
                  " execute function tekil.fail_commit()");
        const PaymentOrder order;
        const Reply first = lab.post(order.body, order.key, {"Prefer: wait=1"});
        QCOMPARE(first.status, 202);
        QVERIFY(eventually([&] { return lab.chargesOf(first.member("operationId")) == 1; }));
        // The writer works in order, so it has passed this payment once a later one is cached.
        QCOMPARE(lab.hit({payment("1.00")}).status, 201);
        QCOMPARE(redis.keys().size(), 1U);
        QCOMPARE(lab.pay(order).status, 409);

        lab.owner("drop trigger fail_commit on tekil.idempotency_record");
        QVERIFY(eventually([&] {
            lab.expireLeases();
            return lab.pay(order).status == 201;
        }));
        QCOMPARE(lab.hit(order).member("operationId"), first.member("operationId"));
        QCOMPARE(lab.judge(), "");
    }

    void aCrashBetweenCommitAndCacheWriteReplaysFromPostgres()
    {
        RedisServer redis;
        CachedLab lab(redis.url());
        const auto crashing = Engine::start({"--workspace", lab.workspace(), "--listen", "127.0.0.1:0",
                                             "--admin-listen", "127.0.0.1:0", "--roles", "api", "--cache", redis.url()},
                                            {"TEKIL_FAULT=finish.after:crash"}, lab.directory() / "crashing.log");
        QVERIFY(crashing && eventually([&] { return seriesOf(lab, *crashing, "tekil_cache_up") == 1; }));
        const PaymentOrder order;
        const Texts headers{"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json",
                            "Idempotency-Key: " + order.key};
        QCOMPARE(lab.send("POST", "/payments", headers, order.body, crashing->port()).status, 0);
        QVERIFY(redis.keys().empty());

        const Reply replayed = lab.pay(order);
        QCOMPARE(replayed.status, 201);
        QCOMPARE(replayed.header("Idempotent-Replayed"), "true");
        QCOMPARE(lab.series("cache_hits_total"), 0);
        QCOMPARE(lab.hit(order).body, replayed.body);
        QCOMPARE(lab.charges().size(), 1U);
        QCOMPARE(lab.judge(), "");
    }
};

TEKIL_TEST(CacheReplayTest)
#include "replay_test.moc"
