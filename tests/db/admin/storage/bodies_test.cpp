// The retention of provider requests, responses and events.
#include "core/admin/setup/storage.h"
#include "core/payments/requests/retention.h"
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

class Bodies : public RefundBooks {
public:
    // Gives every attempt a response, and moves everything into the past.
    void age(const std::string& time) const
    {
        const std::string by = " - interval '" + time + "'";
        sql("update tekil.provider_attempt set answer_body = 'response'; update tekil.payment set created_at = "
            "created_at"
            + by + ", completed_at = completed_at" + by + "; update tekil.refund set completed_at = completed_at" + by);
    }
    // The invoices that still have a body.
    std::string purge()
    {
        while (must(payments::purgeBodies(engine))) {}
        return sql("select coalesce(string_agg(p.invoice_id, ' ' order by p.invoice_id), '') from tekil.payment p"
                   " join tekil.provider_attempt a using (operation_id) where a.answer_body is not null or "
                   "a.request_body <> ''");
    }
};

} // namespace

class BodiesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void bodiesGoOnceTheirPaymentIsSettledAndOld()
    {
        Bodies books;
        const Wanted unknown = books.sent("2", 100), disputed = books.sent("3", 100);
        books.finish({.id = unknown.id, .proof = "unknown"});
        books.finish({.id = disputed.id, .proof = "declined"});
        books.finish({.id = disputed.id, .proof = "captured", .reference = "late"});
        books.age("399 days");
        QCOMPARE(books.purge(), "1 2 3"s);
        books.age("2 days");
        QCOMPARE(books.purge(), "2 3"s);

        books.finish({.id = unknown.id, .proof = "captured"});
        books.sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now(); update "
                  "tekil.kept_body set due_at = now()");
        QCOMPARE(books.purge(), "2"s); // its retention counts from its end
        books.sql("update tekil.payment set completed_at = created_at; update tekil.kept_body set due_at = now()");
        QCOMPARE(books.purge(), ""s);
        QCOMPARE(books.sql("select count(*) from tekil.kept_body"), "0"s);
        QCOMPARE(books.sql("select count(*) from tekil.key_history where kind = 'answer' and operation_id = '"
                           + books.paid.id.text() + "'"),
                 "1"s);
    }

    void aRefundKeepsItsBodyWhileItMayBeSentAgain()
    {
        Bodies books;
        const Uuid ended = Uuid::next(), unknown = Uuid::next();
        books.start(ended, 100);
        books.end(ended, books.send(ended));
        books.start(unknown, 100);
        books.end(unknown, books.send(unknown),
                  {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
        books.age("401 days");
        books.purge();
        QCOMPARE(books.sql("select string_agg(refund_id::text, ' ') from tekil.provider_attempt a join tekil.refund on "
                           "refund_id = a.operation_id where request_body <> ''"),
                 unknown.text());
    }

    void aFinishedRefundIsNotLookedAtAgainUntilItIsDue()
    {
        Bodies books;
        books.refundWhole(Uuid::next(), 100);
        books.age("10 days");
        books.purge();
        QCOMPARE(books.sql("select due_at > now() + interval '389 days' from tekil.kept_body"), "t"s);
        books.sql("select tekil.set_storage(null, null, null, '5 days', null, null, 'test')");
        books.purge();
        QCOMPARE(books.sql("select count(answer_body) from tekil.provider_attempt"), "0"s);
    }

    void aTokenInARefundsResponseIsMasked()
    {
        Bodies books;
        books.refundWhole(Uuid::next(), 100, {.body = R"({"paymentMethod":{"token":"tok_1"}})"});
        QCOMPARE(books.sql("select max(answer_body) from tekil.provider_attempt"),
                 R"({"paymentMethod":{"token":"***"}})"s);
    }

    void onlyOldProcessedEventsGo()
    {
        Bodies books;
        books.sql(
            R"(insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, state, outcome, ended_at)
                     select v.provider_id, sha256(e.body::bytea), e.body, '2001-01-01', now(), e.state, nullif(e.state, 'waiting'), e.ended_at
                       from tekil.provider v, (values ('old', 'applied', now() - interval '401 days'), ('new', 'applied', now()),
                                                      ('waiting', 'waiting', null)) e (body, state, ended_at))");
        books.purge();
        QCOMPARE(books.sql("select string_agg(body, ' ' order by body) from tekil.provider_event"), "new waiting"s);
    }

    void foreverKeepsEverything()
    {
        Bodies books;
        QVERIFY(setup::changeStorage(books.owner, {.providerBodies = setup::kForever}, "test").ok());
        books.age("20 years");
        QCOMPARE(books.purge(), "1"s);
    }
};

TEKIL_TEST(BodiesTest)
#include "bodies_test.moc"
