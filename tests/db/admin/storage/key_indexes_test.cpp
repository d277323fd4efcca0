// New keys go into small indexes. A key must still have one record, and a search by key must not read a whole table.
#include "core/admin/setup/storage.h"
#include "core/jobs/job_connection.h"
#include "tests/db/payments/books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

constexpr int kOthers = 3'000;

struct Keys : Books {
    Keys() : Books(1'000'000) { engine = must(db::Connection::open(database.dsn(), jobs::batchSettings("test"))); }

    Uuid pay(const std::string& invoice)
    {
        const Uuid id = sent(invoice, 100).id;
        finish({.id = id, .proof = "captured", .reference = "R" + invoice});
        return id;
    }
    void makeDue() const { sql("update tekil.idempotency_record set expires_at = now() - interval '1 second'"); }
    void expire()
    {
        makeDue();
        must(engine.exec("select tekil.expire_keys(100)"));
    }
    std::string recordsOf(const std::string& key) const
    {
        return sql("select count(*) from tekil.idempotency_record where idempotency_key = '" + key + "'");
    }
    // A live record with the key of the only record.
    Result<db::Rows> insertAgain()
    {
        return engine.exec(
            "insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, "
            "hash_version, request_hash, status, invoice_is_number, currency, lease_epoch, created_at, "
            "expires_at) select merchant_id, idempotency_key, gen_random_uuid(), 'account', 1, "
            "request_hash, 'Processing', false, currency, 1, now(), now() from tekil.idempotency_record");
    }
    std::string lookUp(const std::string& key)
    {
        db::Params params;
        params.add(std::vector{merchant}).add("{null}").add(std::vector{key}).add("{payment}").add("{f}");
        const db::Rows rows = must(engine.run(sql::operations::lookUp, params));
        return rows.count() == 1 ? std::string(rows.text(0, 1)) : "";
    }
    // Copies of the first payment and its record. Half of the records are tombstones.
    void addOthers() const
    {
        const std::string other = "jsonb_build_object('operation_id', md5(n::text)::uuid, 'idempotency_key', 'x' || n)";
        const std::string series = ", generate_series(1, " + std::to_string(kOthers) + ") n;";
        sql("insert into tekil.payment select (jsonb_populate_record(p, " + other
            + ")).* from (select x as p from tekil.payment x limit 1) y" + series
            + "insert into tekil.idempotency_record select (jsonb_populate_record(r, " + other
            + ")).* from (select x as r from tekil.idempotency_record x limit 1) y" + series
            + "update tekil.idempotency_record set shrunk_at = now(), response_status = null "
              "where idempotency_key ~ '^x.*[02468]$'");
    }
    // The tables and indexes of payments and records in which the work reads many rows.
    static std::string scannedBy(db::Connection& connection, const std::function<void()>& work)
    {
        must(connection.exec("select pg_stat_force_next_flush()"));
        auto transaction = must(db::Transaction::begin(connection));
        work();
        const db::Rows rows = must(transaction.exec(
            "select coalesce(string_agg(c.relname, ' '), '') from pg_class c left join pg_index i on i.indexrelid = "
            "c.oid "
            "where coalesce(i.indrelid, c.oid) in (select oid from pg_class where relkind = 'r' and relname in "
            "('payment', 'idempotency_record')) and pg_stat_get_xact_tuples_returned(c.oid) > "
            + std::to_string(kOthers / 10)));
        must(transaction.commit());
        return std::string(rows.text(0, 0));
    }
};

class KeyIndexesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTombstoneKeepsItsKey_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<bool>("isRebuilt");
        QTest::newRow("as migrated") << false;
        QTest::newRow("after another profile") << true;
    }

    void aTombstoneKeepsItsKey()
    {
        QFETCH(bool, isRebuilt);
        Keys keys;
        if (isRebuilt)
            for (const char* profile : {"hash", "plain"})
                must(setup::changeStorage(keys.owner, {.keys = profile}, "test"));
        keys.pay("1");
        QCOMPARE(keys.insertAgain().error().code, ErrorCode::ConstraintViolated);
        keys.expire();
        QCOMPARE(keys.insertAgain().error().code, ErrorCode::SerializationFailed);
        QCOMPARE(keys.claim({{.key = "key-1", .invoice = "2", .amountMinor = 1},
                             {.key = "new", .invoice = "3", .amountMinor = 1}}),
                 1);
        QCOMPARE(keys.recordsOf("key-1"), "1"s);
    }

    void aClaimThatOverlapsTheExpiryIsRetried()
    {
        Keys keys;
        keys.pay("1");
        keys.makeDue();
        keys.engine = connectTo(keys.database); // without the short lock timeout
        auto expiry = must(db::Transaction::begin(keys.owner));
        QCOMPARE(must(expiry.exec("select shrunk from tekil.expire_keys(100)")).int64(0, 0), 1);
        const std::vector<Wanted> again{{.key = "key-1", .invoice = "2", .amountMinor = 1}};
        auto claim = inThread([&] {
            return keys.engine.run(sql::operations::claim, Books::claimParams(keys.merchant, again, keys.instance));
        });
        const bool waited = QTest::qWaitFor(
            [&] {
                return keys.sql("select count(*) from pg_stat_activity where wait_event_type = 'Lock' "
                                "and datname = current_database()")
                       == "1";
            },
            30'000);
        const bool committed = expiry.commit().ok();
        const auto claimed = claim.get();
        QVERIFY(waited && committed);
        QVERIFY(!claimed);
        QCOMPARE(claimed.error().code, ErrorCode::SerializationFailed);
        QCOMPARE(keys.claim(again), 0);
        QCOMPARE(keys.recordsOf("key-1"), "1"s);
    }

    void aKeyIsFoundInEveryGeneration()
    {
        Keys keys;
        const Uuid first = keys.pay("1");
        keys.sql("select setval('tekil.key_event_event_id_seq', 5 << 21)");
        const Uuid second = keys.pay("2");
        QCOMPARE(keys.sql("select array_agg(key_generation order by created_at) from tekil.payment"), "{0,5}"s);
        keys.expire();
        keys.expire();
        QCOMPARE(keys.recordsOf("key-1"), "0"s);
        for (const auto& [key, id] : {std::pair("key-1"s, first), std::pair("key-2"s, second)}) {
            QCOMPARE(keys.lookUp(key), id.text());
            QCOMPARE(keys.sql("select * from console.payments_with_key('" + key + "')"), id.text());
            QCOMPARE(
                keys.sql("select operation_id from console.key_requests(null, '" + key + "') where kind = 'claimed'"),
                id.text());
        }
    }

    // The engine's plans are made while the tables are almost empty.
    void nothingReadsTheOtherKeys()
    {
        Keys keys;
        keys.sql(
            "alter table tekil.payment set (autovacuum_enabled = off);"
            "alter table tekil.idempotency_record set (autovacuum_enabled = off); analyze tekil.idempotency_record");
        const auto work = [&keys](const std::string& invoice) {
            keys.pay(invoice);
            for (const std::string& key : {"key-" + invoice, "x2"s, "absent"s}) {
                keys.lookUp(key);
                db::Params params;
                params.add(std::vector{keys.merchant}).add(std::vector{key});
                for (int unused = 0; unused < 7; ++unused)
                    params.add("{}");
                must(keys.engine.run(sql::operations::readBack,
                                     params.add(1).add("{}").add("{}").add("{payment}").add("{sale}")));
            }
        };
        work("1");
        keys.addOthers();
        QCOMPARE(Keys::scannedBy(keys.engine, [&] { work("2"); }), ""s);

        keys.sql("analyze");
        for (const char* search :
             {"console.payments_with_key('x2')", "console.key_requests(null, 'x2')", "console.payments_known_as('x2')",
              "console.key_event where merchant_id = 1 and idempotency_key = 'x2'",
              "console.idempotency_record where idempotency_key = 'x2'"}) {
            const auto scanned = Keys::scannedBy(keys.owner,
                                                 [&] { must(keys.owner.exec("select * from "s + search)); });
            QVERIFY2(scanned.empty(), search);
        }
    }
};

} // namespace

TEKIL_TEST(KeyIndexesTest)
#include "key_indexes_test.moc"
