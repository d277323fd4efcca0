// What an ordinary payment no longer stores must read the same: its events and its bodies.
#include "tests/db/payments/answer_cutter.h"
#include "tests/db/payments/pipeline_desk.h"
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

std::string historyOf(const Books& books, const std::string& key, const std::string& columns = "kind")
{
    return books.sql("select string_agg(" + columns
                     + ", ' ' order by event_id) from console.key_event where idempotency_key = '" + key + "'");
}

// Whether accept opened the attempt.
bool acceptAndSend(Books& books, const Wanted& wanted, const std::string& body, std::int64_t version = 1)
{
    db::Params params;
    params.add(std::vector<Uuid>{wanted.id}).add(std::vector<std::int64_t>{1}).add(books.instance).add(false);
    params.add(std::vector<std::string>{body}).add(std::vector<std::int64_t>{version}).add("30 s").add("500 ms");
    return !must(books.engine.run(sql::operations::accept, params.add(true).add("{}"))).isNull(0, 5);
}

const std::string kAnswerFacts
    = R"({"proof": "captured", "attempt": 1, "httpStatus": 200, "providerReference": "CAP-1"})";
const std::string kResponse
    = "{\"operationId\":\"019b4f00-0000-7000-8000-000000000001\",\"status\":\"Completed\",\"invoiceId\":\"a\\\"ş\","
      "\"amount\":\"12.50\","
      "\"currency\":\"TRY\",\"providerReference\":\"R\\\\1\",\"createdAt\":\"2026-01-02T03:04:05.000006Z\","
      R"("completedAt":"2026-01-02T03:04:06.000000Z"})";
const std::string kCharge = "{\"operationId\":\"019b4f00-0000-7000-8000-000000000001\",\"merchantReference\":"
                            "\"a\\\"ş\",\"amount\":\"12.50\",\"currency\":\"TRY\"}";

} // namespace

class DerivedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anOrdinaryPaymentStoresNoEvent()
    {
        RefundBooks books;
        QCOMPARE(books.sql("select count(*) from tekil.key_event"), "0"s);
        const std::string expected = "claimed {} accepted {} attempt {\"attempt\": 1} answer " + kAnswerFacts;
        QCOMPARE(historyOf(books, "key-1", "kind || ' ' || facts"), expected);
        QCOMPARE(
            books.sql(
                "select string_agg(distinct instance_id::text, '') || count(distinct at_us) from console.key_event"),
            books.instance.text() + "4");
        books.sql("delete from tekil.idempotency_record");
        QCOMPARE(historyOf(books, "key-1", "kind || ' ' || facts"), expected);
    }

    void aClaimShowsBeforeAndWithoutItsPayment()
    {
        RefundBooks books;
        const Wanted again{.key = "again", .invoice = "1", .amountMinor = 100};
        books.claim({again});
        const std::string claimed = historyOf(books, "again", "key_event::text");
        QCOMPARE(historyOf(books, "again"), "claimed"s);
        QCOMPARE(books.accept({again}).front(), "duplicate"s);
        QCOMPARE(historyOf(books, "again"), "claimed refused"s);
        QVERIFY(historyOf(books, "again", "key_event::text").starts_with(claimed));
    }

    void eachEventNamesItsOwnEngine()
    {
        Books books(1'000);
        const Wanted wanted{.key = "k", .invoice = "1", .amountMinor = 100};
        must(books.engine.run(sql::operations::claim, Books::claimParams(books.merchant, {wanted}, Uuid::next())));
        books.accept({wanted});
        books.openAttempt(wanted.id);
        books.sql("update tekil.provider_attempt set instance_id = gen_random_uuid()");
        books.finish({.id = wanted.id, .proof = "captured", .reference = "R"});
        QCOMPARE(historyOf(books, "k", "kind || ':' || (instance_id = '" + books.instance.text() + "')"),
                 "claimed:false accepted:true attempt:false answer:true"s);
    }

    // These texts are a storage format: replays and re-sends of existing payments are rebuilt from them.
    void derivedBodiesKeepTheirBytes()
    {
        Books books(10'000);
        const Wanted wanted{.key = "k",
                            .invoice = "a\"ş",
                            .amountMinor = 1'250,
                            .id = *Uuid::fromText("019b4f00-0000-7000-8000-000000000001")};
        books.claim({wanted});
        QVERIFY(acceptAndSend(books, wanted, kCharge));
        books.finish({.id = wanted.id, .proof = "captured", .reference = "R\\1"});
        books.sql("update tekil.payment set created_at = '2026-01-02 03:04:05.000006Z', completed_at = '2026-01-02 "
                  "03:04:06Z'");
        QCOMPARE(books.sql("select num_nulls(r.response_body, a.request_body, m.body)"
                           " from tekil.idempotency_record r, tekil.provider_attempt a, tekil.outbox_message m"),
                 "3"s);
        QCOMPARE(books.sql("select response_body from tekil.key_response"), kResponse);
        QCOMPARE(books.sql("select response_body from console.idempotency_record"), kResponse);
        QCOMPARE(books.sql("select payload from console.message_content"), kResponse);
        QCOMPARE(books.sql("select request_body from tekil.attempt_request"), kCharge);
        QCOMPARE(books.sql("select request_body from console.provider_attempt"), kCharge);
    }

    void acceptOpensAnAttemptOnlyWhenItMayBeSent()
    {
        Books books(1'000);
        const auto opens = [&](const std::string& invoice, std::int64_t minor, std::int64_t version,
                               const char* leaseLeft) {
            const Wanted wanted{.key = invoice, .invoice = invoice, .amountMinor = minor};
            books.claim({wanted});
            books.sql("update tekil.idempotency_record set locked_until = now() + interval '"s + leaseLeft
                      + "' where idempotency_key = '" + invoice + "'");
            return acceptAndSend(books, wanted, "other bytes", version);
        };
        QVERIFY(!opens("declined", 5'000, 1, "30 s"));
        QVERIFY(!opens("old settings", 100, 0, "30 s"));
        QVERIFY(!opens("short lease", 100, 1, "10 s"));
        QVERIFY(opens("sent", 100, 1, "30 s"));
        QCOMPARE(books.sql("select string_agg(request_body, '') from tekil.provider_attempt"), "other bytes"s);
    }

    void anAttemptInDoubtIsFoundAndNotOpenedTwice()
    {
        Books books(1'000);
        const Wanted wanted{.key = "k", .invoice = "1", .amountMinor = 100};
        books.claim({wanted});
        QVERIFY(acceptAndSend(books, wanted, "{}"));
        QVERIFY(!acceptAndSend(books, wanted, "{}"));
        QVERIFY(!books.openAttempt(wanted.id).empty());
        QCOMPARE(historyOf(books, "k", "kind || (instance_id = '" + books.instance.text() + "' and at_us > 0)"),
                 "claimedtrue acceptedtrue attempttrue"s);
        QCOMPARE(books.balance(), "900/100"s);
    }

    void everyActiveReservationIsFound()
    {
        RefundBooks books;
        const Wanted processing = books.sent("2", 1), unknown = books.sent("3", 20);
        books.finish({.id = unknown.id, .proof = "unknown"});
        books.refundWhole(Uuid::next(), 300, {.proof = "unknown"});
        const std::string held = "select sum(amount_minor) from tekil.active_reservation";
        QCOMPARE(books.sql(held), "321"s);
        books.finish({.id = processing.id, .proof = "declined"});
        books.finish({.id = unknown.id, .proof = "captured"});
        QCOMPARE(books.sql(held), "300"s);
        books.sql("update tekil.balance_reservation set is_indexed = false");
        QCOMPARE(books.sql("select count(*) from tekil.verify_reservations()"), "1"s);
    }

    void aReadyConnectionSavesACommit()
    {
        Desk desk(1'000);
        for (const char* invoice : {"1", "2"})
            QCOMPARE(desk.till->pay({.invoice = invoice}).status, 201);
        QCOMPARE(desk.books.sql("select array_agg(a.started_at = p.accepted_at order by p.invoice_id) || "
                                "bool_and(a.request_body is null)"
                                " from tekil.payment p join tekil.provider_attempt a using (operation_id)"),
                 "{f,t,t}"s);
        QCOMPARE(desk.books.sql("select count(*) from tekil.stored_attempt"),
                 "1"s); // the bank's response is the usual one
    }

    void aSharedCommitWithoutAResponseSendsOnce()
    {
        AnswerCutter cutter(TestCluster::instance().socketDirectory());
        Desk desk(1'000);
        desk.till = std::make_unique<Till>(desk.books,
                                           "host=" + cutter.directory()
                                               + " port=5432 user=tekil_engine dbname=" + desk.books.database.name());
        desk.till->pay({.invoice = "1"});
        cutter.arm(std::string(sql::operations::accept.name));
        QCOMPARE(desk.till->pay({.invoice = "2"}).status, 201);
        QCOMPARE(cutter.cuts(), 1);
        QCOMPARE(desk.books.sql("select send_before is not null from tekil.payment where invoice_id = '2'"), "t"s);
        QCOMPARE(historyOf(desk.books, "key-2"), "claimed accepted attempt answer"s);
        QCOMPARE(desk.bank->counts().requests, std::uint64_t{2});
    }

    void severalWorkersShareAStepAndKeepAPayersOrder()
    {
        Desk desk(1'000);
        // The workers wait for each other's locks. After a lock timeout, later payments may overtake earlier ones.
        desk.till = std::make_unique<Till>(desk.books, desk.books.database.dsn(), 10'000, 3, std::chrono::minutes(1));
        std::vector<Order> orders;
        const std::vector<std::int64_t> payers{desk.account(1'000), desk.account(1'000), desk.account(1'000)};
        for (int i = 0; i < 60; ++i)
            orders.push_back({.invoice = std::to_string(i), .account = payers[static_cast<std::size_t>(i) % 3]});
        const std::vector<Response> answers = desk.till->payAtOnce(orders);
        for (std::size_t i = 0; i < answers.size(); ++i)
            QCOMPARE(answers[i].status, i < 30 ? 201 : 402);
        QCOMPARE(desk.books.sql("select count(distinct application_name) from pg_stat_activity"
                                " where datname = current_database() and application_name like 'tekil finish%'"),
                 "3"s);
        QCOMPARE(desk.books.judge(), ""s);
    }
};

TEKIL_TEST(DerivedTest)
#include "derived_test.moc"
