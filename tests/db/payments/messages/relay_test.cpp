// The relay: order, concurrent relays, failures at each step, poison messages and old snapshots.
#include "tests/db/payments/messages/outbox.h"
#include "tests/support/database_reuse.h"
#include "tests/support/test_main.h"
#include "tests/support/version_2.h"

#include <future>
#include <mutex>

using namespace tekil;
using namespace tekil::test;
using messages::Message;

namespace {

// What a broker has received from all of its publishers.
struct Received {
    std::function<Result<void>(std::span<const Message>)> beforeConfirm = {};
    std::mutex mutex = {};
    std::vector<Message> messages = {};

    std::string typesOf(Uuid payment)
    {
        const std::lock_guard lock(mutex);
        std::string types;
        for (const Message& message : messages)
            if (message.operationId == payment)
                types += (types.empty() ? "" : " ") + message.type;
        return types;
    }
};

class RecordingPublisher final : public messages::Publisher {
public:
    explicit RecordingPublisher(Received& received) : m_received(received) {}

    bool needsMerchant() const override { return true; }
    Result<void> connect() override { return {}; }
    Result<void> publish(db::Connection&, std::span<const Message> batch) override
    {
        if (m_received.beforeConfirm)
            if (auto confirmed = m_received.beforeConfirm(batch); !confirmed)
                return confirmed;
        const std::lock_guard lock(m_received.mutex);
        m_received.messages.insert(m_received.messages.end(), batch.begin(), batch.end());
        return {};
    }

private:
    Received& m_received;
};

struct TestRelay {
    TestRelay(const Outbox& outbox, Received& received)
        : connection(outbox.connect()), relay(std::make_unique<RecordingPublisher>(received), [] {})
    {
    }
    bool step() { return relay.step(connection).ok(); }
    template <class Done>
    bool runUntil(Done done)
    {
        return stepUntil([this] { step(); }, done);
    }

    db::Connection connection;
    messages::Relay relay;
};

constexpr auto kBoth = "payment.requested payment.completed";

} // namespace

class RelayTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void sentMessagesAreDeletedAndLeaveTheBacklog()
    {
        Outbox outbox;
        const Uuid id = outbox.complete();
        const std::string response = outbox.sql("select response_body from tekil.key_response");
        Received received;
        TestRelay relay(outbox, received);
        QVERIFY(relay.runUntil([&] { return outbox.count("outbox_message") == "0"; }));
        QCOMPARE(received.typesOf(id), kBoth);
        const Message& last = received.messages.back();
        QCOMPARE(last.id, id.text() + "_2_PaymentCompleted");
        QCOMPARE(last.merchant, "shop");
        QVERIFY2(last.body.starts_with(R"({"type":"payment.completed","timestamp":"2)"), last.body.c_str());
        QVERIFY2(last.body.ends_with(R"(Z","sequence":2,"data":)" + asRead(response) + "}"), last.body.c_str());
        QCOMPARE(outbox.sql("select sum(messages) from tekil.outbox_backlog_change"), "0");
    }

    void aBatchIsBounded()
    {
        Outbox outbox;
        std::vector<Wanted> many;
        for (int i = 0; i < messages::Relay::kBatch + 7; ++i)
            many.push_back({.key = std::to_string(i), .invoice = std::to_string(i), .amountMinor = 1});
        outbox.claim(many);
        outbox.accept(many);
        Received received;
        QVERIFY(TestRelay(outbox, received).step());
        QCOMPARE(outbox.count("outbox_message"), "7");
    }

    // B90
    void fourRelaysKeepEachPaymentInOrderWhileOneIsSlow()
    {
        Outbox outbox;
        const Uuid slow = outbox.sent("slow", 100).id;
        std::promise<void> entered, release;
        Received received{.beforeConfirm = [&](std::span<const Message> batch) -> Result<void> {
            if (batch.front().operationId == slow && batch.front().sequence == 1) {
                entered.set_value();
                release.get_future().wait();
            }
            return {};
        }};
        std::vector<std::jthread> relays;
        relays.reserve(4);
        for (int i = 0; i < 4; ++i)
            relays.emplace_back([&](const std::stop_token& stop) {
                TestRelay(outbox, received).runUntil([&] { return stop.stop_requested(); });
            });
        entered.get_future().wait();
        outbox.finish({.id = slow, .proof = "unknown", .httpStatus = std::nullopt});
        outbox.finish({.id = slow, .proof = "captured", .reference = "slow"});
        std::vector<Uuid> payments(20);
        std::ranges::generate(payments, [&] { return outbox.complete(true); });
        const bool othersPassed = stepUntil([] {}, [&] { return outbox.count("outbox_message") == "3"; });
        const std::string early = received.typesOf(slow);
        release.set_value();
        QVERIFY(othersPassed);
        QCOMPARE(early, "");
        QTRY_COMPARE(outbox.count("outbox_message"), "0");
        payments.push_back(slow);
        for (const Uuid id : payments)
            QCOMPARE(received.typesOf(id), "payment.requested payment.unknown payment.completed");
    }

    // B88
    void aMessageThatCommitsAfterALaterOneIsSent()
    {
        Outbox outbox;
        const Wanted early{.key = "early", .invoice = "early", .amountMinor = 1};
        outbox.claim({early});
        outbox.accept({early});
        outbox.sql("create table public.held as select * from tekil.outbox_message; delete from tekil.outbox_message");
        const Uuid late = outbox.complete();
        Received received;
        TestRelay relay(outbox, received);
        QVERIFY(relay.runUntil([&] { return received.typesOf(late) == kBoth; }));
        outbox.sql("insert into tekil.outbox_message select * from public.held");
        QVERIFY(relay.runUntil([&] { return received.typesOf(early.id) == "payment.requested"; }));
    }

    // B91
    void aBrokerOutageDeletesAndParksNothing()
    {
        Outbox outbox;
        const Uuid id = outbox.complete();
        Received received{.beforeConfirm = [](auto) { return Error{ErrorCode::IoFailed, "the broker is down"}; }};
        TestRelay relay(outbox, received);
        for (int i = 0; i < 10; ++i)
            QVERIFY(!relay.step());
        QCOMPARE(outbox.count("outbox_message where state = 'pending' and tries = 0"), "2");
        received.beforeConfirm = {};
        QVERIFY(relay.runUntil([&] { return received.typesOf(id) == kBoth; }));
    }

    // B91
    void aTimeoutAfterPublishingRepeatsTheMessageWithItsId()
    {
        Outbox outbox;
        const Uuid id = outbox.complete();
        Received received;
        TestRelay relay(outbox, received);
        db::Transaction blocker = must(db::Transaction::begin(outbox.owner));
        must(blocker.exec("lock table tekil.webhook_delivery"));
        QVERIFY(!relay.step());
        blocker.rollback();
        QVERIFY(relay.runUntil([&] { return outbox.count("outbox_message") == "0"; }));
        QCOMPARE(received.typesOf(id), "payment.requested payment.requested payment.completed");
        QCOMPARE(received.messages[0].id, received.messages[1].id);
    }

    // B93
    void aPoisonMessageIsParkedAndBlocksOnlyItsPayment_data()
    {
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("cause");
        QTest::newRow("bad JSON") << "'{not json'" << "not valid JSON";
        QTest::newRow("10 MB") << "repeat('x', 10000000)" << "larger than 64 KiB";
        QTest::newRow("no payment") << "'{}'" << "operationId is missing";
        QTest::newRow("another payment") << "jsonb_build_object('operationId', gen_random_uuid())" << "another payment";
    }
    void aPoisonMessageIsParkedAndBlocksOnlyItsPayment()
    {
        QFETCH(QString, body);
        QFETCH(QString, cause);
        Outbox outbox;
        const Uuid poisoned = outbox.complete();
        const Uuid other = outbox.complete();
        const std::string first = of(poisoned) + " and sequence = 1";
        outbox.sql("update tekil.outbox_message set body = " + body.toStdString() + first);
        Received received;
        TestRelay relay(outbox, received);
        const std::string state = "select state || ' ' || tries from tekil.outbox_message" + first;
        for (int tries = 1; tries < 5; ++tries) {
            QVERIFY(relay.runUntil([&] { return outbox.sql(state) != "pending " + std::to_string(tries - 1); }));
            QCOMPARE(outbox.sql(state), "pending " + std::to_string(tries));
            outbox.sql("update tekil.outbox_message set next_at = now()" + first);
        }
        QVERIFY(relay.runUntil([&] { return outbox.sql(state) == "parked 5" && received.typesOf(other) == kBoth; }));
        QVERIFY(
            QString::fromStdString(outbox.sql("select last_error from tekil.outbox_message" + first)).contains(cause));
        QCOMPARE(received.typesOf(poisoned), "");
        outbox.sql("update tekil.outbox_message set state = 'pending', body = null" + first);
        QVERIFY(relay.runUntil([&] { return received.typesOf(poisoned) == kBoth; }));
    }

    // B107. It counts index entries, not time.
    void mostPollsSkipTheRowsThatAnOldSnapshotKeeps()
    {
        const NewDatabases forTheirStatistics;
        constexpr int kDeadRows = 30'000, kPolls = 40;
        Outbox outbox;
        const Uuid old = outbox.complete();
        must(outbox.owner.exec("begin isolation level repeatable read; select count(*) from tekil.payment"));
        outbox.sql("insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at) select '"
                   + old.text() + "', n + 2, 'RefundRequested', '', now() - n * interval '1 s', now() from "
                   + "generate_series(1, " + std::to_string(kDeadRows) + ") n; delete from tekil.outbox_message");
        const Uuid id = outbox.complete();
        Received received;
        TestRelay relay(outbox, received);
        QVERIFY(relay.runUntil([&] { return received.typesOf(id) == kBoth; }));
        const auto entriesRead = [&] {
            must(relay.connection.exec("select pg_stat_force_next_flush()"));
            return must(relay.connection.exec(
                            "select idx_tup_read from pg_stat_user_indexes where indexrelname = 'outbox_message_due'"))
                .int64(0, 0);
        };
        const std::int64_t before = entriesRead();
        QVERIFY(before >= kDeadRows);
        for (int i = 0; i < kPolls; ++i)
            QVERIFY(relay.step());
        QCOMPARE_LT(entriesRead() - before, std::int64_t{kDeadRows} * kPolls / 4);
    }
};

TEKIL_TEST(RelayTest)

#include "relay_test.moc"
