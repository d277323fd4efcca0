// The worker and its inbox: copies of a message, payments that it must leave alone, and rejected messages.
#include "core/payments/outbox/worker.h"
#include "core/payments/pipeline/pipeline.h"
#include "tests/db/payments/messages/outbox.h"
#include "tests/support/raw_http.h"
#include "tests/support/test_main.h"

#include <mutex>

using namespace tekil;
using namespace tekil::test;
using operations::Origin;

namespace {

struct Workers : Outbox {
    messages::Worker worker(std::size_t room = 100)
    {
        return {messages::makePostgresBroker()->consumer(),
                {.instance = Uuid::next(),
                 .room = [room] { return room; },
                 .start =
                     [this](const operations::Resumed& resumed) {
                         const std::lock_guard lock(mutex);
                         started.emplace_back(resumed.operationId, resumed.ifNotFound == operations::IfNotFound::Send
                                                                       ? Origin::Takeover
                                                                       : resumed.origin);
                     }}};
    }
    bool work(std::size_t room = 100)
    {
        messages::Worker one = worker(room);
        db::Connection connection = connect();
        return stepUntil([&] { must(one.step(connection)); },
                         [&] { return count("queue_message where state = 'pending'") == "0"; });
    }
    void deliver(const std::string& body) const
    {
        sql("insert into tekil.queue_message (message_id, body, next_at, created_at) values (gen_random_uuid(), '"
            + body + "', now(), now())");
    }
    static std::string request(Uuid id, const std::string& type = "payment.requested")
    {
        return R"({"type":")" + type + R"(","data":{"operationId":")" + id.text() + "\"}}";
    }

    std::mutex mutex;
    std::vector<std::pair<Uuid, Origin>> started;
};

} // namespace

class WorkerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyQueuedPaymentsReachTheQueue()
    {
        Workers workers;
        workers.complete();
        workers.sent("inline", 100);
        const Uuid id = workers.queue();
        workers.drain();
        QCOMPARE(workers.sql("select string_agg(operation_id::text, ' ') from tekil.queue_message"), id.text());
        QVERIFY(workers.work());
        QVERIFY((workers.started == std::vector{std::pair(id, Origin::Queue)}));
        QCOMPARE(workers.sql("select r.xmin::text = p.xmin::text from tekil.processed_message p, "
                             "tekil.idempotency_record r"
                             + of(id)),
                 "t");
    }

    // B92
    void tenCopiesAtOnceHaveOneEffectThoughTheFirstHandlerDies()
    {
        Workers workers;
        const Uuid id = workers.queue();
        for (int i = 0; i < 10; ++i)
            workers.deliver(Workers::request(id));
        db::Transaction dying = must(db::Transaction::begin(workers.engine));
        QCOMPARE(must(dying.run(sql::messages::consume, db::Params().add(std::vector{id}).add(Uuid::next()).add("1 h")))
                     .count(),
                 1);
        {
            std::vector<std::jthread> threads;
            threads.reserve(10);
            for (int i = 0; i < 10; ++i)
                threads.emplace_back([&] {
                    messages::Worker worker = workers.worker(1);
                    db::Connection connection = connectTo(workers.database);
                    stepUntil([&] { std::ignore = worker.step(connection); },
                              [&] { return workers.count("queue_message") == "0"; });
                });
            const bool allWait = stepUntil(
                [] {},
                [&] {
                    return workers.sql("select count(*) from pg_stat_activity where wait_event = 'transactionid' and "
                                       "datname = current_database()")
                           == "10";
                });
            dying.rollback();
            QVERIFY(allWait);
        }
        QCOMPARE(workers.started.size(), std::size_t{1});
        QCOMPARE(workers.count("queue_message"), "0");
        QCOMPARE(workers.count("processed_message"), "1");
        QCOMPARE(workers.count("key_event where kind = 'dequeued'"), "1");
    }

    // The last two are what an upgraded database's backlog can hold: they are left to recovery.
    void aPaymentThatIsNotQueuedIsLeftAlone()
    {
        Workers workers;
        const Wanted held{.key = "held", .invoice = "held", .amountMinor = 1};
        const Wanted released{.key = "released", .invoice = "released", .amountMinor = 1};
        const Wanted expired{.key = "expired", .invoice = "expired", .amountMinor = 1};
        workers.claim({held, released, expired});
        workers.accept({held, released, expired});
        must(workers.engine.run(
            sql::leases::release,
            db::Params().add(std::vector{released.id}).add(std::vector<std::int64_t>{1}).add(workers.instance)));
        workers.sql("update tekil.idempotency_record set locked_until = now() - interval '1 day'" + of(expired.id));
        for (const Uuid id : {workers.complete(), held.id, released.id, expired.id})
            workers.deliver(Workers::request(id));
        QVERIFY(workers.work());
        QVERIFY(workers.started.empty());
        QCOMPARE(workers.count("queue_message"), "0");
    }

    void aPaymentThatMayHaveBeenRestoredStartsWithAnInquiry()
    {
        Workers workers;
        workers.sql("update tekil.idempotency_record set locked_until = now()" + of(workers.queue()));
        workers.sql("update tekil.idempotency_record set created_at = pg_postmaster_start_time() - interval '1 s'"
                    + of(workers.queue()));
        workers.drain();
        QVERIFY(workers.work());
        QCOMPARE(workers.started.size(), std::size_t{2});
        for (const auto& [id, step] : workers.started)
            QCOMPARE(step, Origin::Takeover);
    }

    // B93
    void aMessageThatCannotBeProcessedIsParkedAndBlocksNothing()
    {
        Workers workers;
        const Uuid id = workers.queue();
        for (const std::string& body :
             {std::string("{not json"), Workers::request(id, "payment.teleported"), Workers::request(Uuid::next())})
            workers.deliver(body);
        workers.drain();
        QVERIFY(workers.work());
        QCOMPARE(workers.started.size(), std::size_t{1});
        QCOMPARE(workers.sql("select string_agg(split_part(last_error, ':', 1), '; ' order by created_at) from "
                             "tekil.queue_message where state = 'parked'"),
                 "cannot parse the message; the worker does not handle the type payment.teleported; this database "
                 "has no such payment");
    }

    void oneProviderCannotFillAWorker()
    {
        const Outbox outbox;
        const RawServer silent([](RawClient& peer) { peer.untilClosed(); });
        outbox.sql("update tekil.provider set base_url = 'http://127.0.0.1:" + std::to_string(silent.port()) + "'");
        http::Loop loop;
        providers::ProviderRegistry providers(loop);
        operations::Pipeline pipeline(loop, providers,
                                      {.dsn = outbox.database.dsn(), .instance = Uuid::next(), .maxOfOneProvider = 4});
        db::Connection blocker = connectTo(outbox.database, "tekil_owner");
        must(blocker.exec("begin; lock table tekil.provider"));
        for (int i = 0; i < 10; ++i)
            resume(pipeline.context(), pipeline,
                   {.operationId = Uuid::next(),
                    .key = "k",
                    .providerId = outbox.provider,
                    .request = {.invoiceId = "1", .amount = Money(1, must(Currency::fromCode("TRY")))},
                    .origin = Origin::Queue},
                   operations::Stage::Send);
        const std::size_t held = pipeline.context().inFlight.size();
        must(blocker.exec("rollback"));
        loop.stop();
        pipeline.stop();
        QVERIFY(held > 0);
        QCOMPARE_LE(held, std::size_t{3});
    }

    void aCopyAfterTheInboxIsPurgedHasNoEffect()
    {
        Workers workers;
        const Uuid old = workers.queue();
        workers.queue();
        workers.drain();
        QVERIFY(workers.work());
        workers.sql(
            "update tekil.processed_message set processed_at = now() - interval '8 days' where message_id like '"
            + old.text() + "%'");
        workers.sql("update tekil.storage set inbox = '9 days'");
        must(messages::purgeInbox(workers.engine));
        QCOMPARE(workers.count("processed_message"), "2");
        workers.sql("update tekil.storage set inbox = default");
        must(messages::purgeInbox(workers.engine));
        QCOMPARE(workers.count("processed_message"), "1");
        workers.deliver(Workers::request(old));
        QVERIFY(workers.work());
        QCOMPARE(workers.started.size(), std::size_t{2});
    }
};

TEKIL_TEST(WorkerTest)

#include "worker_test.moc"
