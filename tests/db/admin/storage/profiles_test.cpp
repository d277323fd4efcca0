// The three storage profiles of idempotency records.
#include "core/admin/setup/storage.h"
#include "core/payments/requests/retention.h"
#include "tests/db/payments/books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"
#include "tests/support/timed_keys.h"

#include <QTest>

#include <future>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;
using namespace std::string_literals;

namespace {

constexpr auto kTenDaysAgo = -240h;

class Keys : public Books {
public:
    Keys() : Books(1'000'000) {}

    void choose(const std::string& profile)
    {
        if (const auto chosen = setup::changeStorage(owner, {.keys = profile}, "test"); !chosen)
            qFatal("%s", chosen.error().detail.c_str());
    }
    Wanted want(const std::string& key)
    {
        return {.key = key, .invoice = std::to_string(++m_invoice), .amountMinor = 100};
    }
    // An empty proof leaves it Processing.
    Wanted pay(const std::string& key, const std::string& proof)
    {
        const Wanted wanted = want(key);
        if (claim({wanted}) != 1 || accept({wanted}).front() != "accepted" || openAttempt(wanted.id).empty())
            qFatal("%s cannot be paid", key.c_str());
        if (!proof.empty())
            finish({.id = wanted.id, .proof = proof, .reference = "R-" + wanted.invoice});
        return wanted;
    }
    // As if it had been paid ten days ago, under the time profile.
    Wanted payOld(const std::string& proof)
    {
        sql("update tekil.storage set key_profile = 'plain'");
        must(owner.exec("select tekil.add_key_days(now() - interval '10 days')"));
        const Wanted wanted = pay(uuidV7(kTenDaysAgo), proof);
        sql("update tekil.storage set key_profile = 'time';"
            "update tekil.idempotency_record set expires_at = now() - interval '9 days' where operation_id = '"
            + wanted.id.text() + "'");
        return wanted;
    }
    void rotate()
    {
        payments::KeyRotation rotation;
        while (must(rotation.step(engine))) {}
    }
    std::string placeOf(const Wanted& wanted) const
    {
        return sql("select coalesce(max(tableoid::regclass::text), 'gone') from tekil.idempotency_record where "
                   "operation_id = '"
                   + wanted.id.text() + "'");
    }
    std::string refusalOf(const std::string& key) const
    {
        return sql("select coalesce(tekil.key_refusal('" + key + "'), '')");
    }
    std::string problems() const
    {
        return sql("select coalesce(string_agg(problem, '; '), '') from tekil.verify() where problem is not null");
    }

private:
    int m_invoice = 0;
};

void addProfiles()
{
    QTest::addColumn<QString>("profile");
    for (const char* profile : {"plain", "time", "hash"})
        QTest::newRow(profile) << profile;
}

} // namespace

class ProfilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKeyIsClaimedOnce_data() { addProfiles(); }
    void aKeyIsClaimedOnce()
    {
        QFETCH(QString, profile);
        Keys keys;
        keys.choose(profile.toStdString());
        std::vector<std::string> names(40);
        std::ranges::generate(names, [] { return uuidV7(); });
        std::vector<std::future<int>> engines;
        for (int engine = 0; engine < 3; ++engine) {
            std::vector<Wanted> batch;
            for (const std::string& name : names)
                batch.push_back(keys.want(name));
            engines.push_back(inThread([&keys, batch] {
                db::Connection own = connectTo(keys.database);
                return must(own.run(sql::operations::claim, Books::claimParams(keys.merchant, batch, Uuid::next())))
                    .count();
            }));
        }
        int claimed = 0;
        for (auto& engine : engines)
            claimed += engine.get();
        QCOMPARE(claimed, 40);
    }

    void thePurgeKeepsOpenRecords_data() { addProfiles(); }
    void thePurgeKeepsOpenRecords()
    {
        QFETCH(QString, profile);
        Keys keys;
        const Wanted ended = keys.pay("a", "captured");
        keys.pay("b", "unknown");
        keys.pay("c", "");
        keys.choose(profile.toStdString());
        for (int pass = 0; pass < 2; ++pass) {
            QCOMPARE(keys.claim({keys.want("a"), keys.want("b"), keys.want("c")}), 0);
            keys.sql("update tekil.idempotency_record set expires_at = now() - interval '1 hour'");
            must(payments::expireKeys(keys.engine));
        }
        QCOMPARE(keys.placeOf(ended), "gone"s);
        QCOMPARE(keys.sql("select string_agg(status, ' ' order by status) from tekil.idempotency_record"),
                 "Processing Unknown"s);
        QCOMPARE(keys.problems(), ""s);
    }

    void changingTheProfileKeepsRowsRulesAndGrants()
    {
        Keys keys;
        keys.pay("legacy", "captured");
        keys.pay(uuidV7(), "unknown");
        must(keys.owner.exec("create index operators_own on tekil.idempotency_record (lower(customer_id))"));
        const std::string shape = R"(
            select (select md5(string_agg(r::text, '' order by r.operation_id)) from tekil.idempotency_record r) || c.relacl::text
                || (select string_agg(conname, ' ' order by conname) from pg_constraint where conrelid = c.oid and contype = 'c')
                || (select count(*) from pg_index where indrelid = c.oid and not indisunique and coalesce(indpred, indexprs) is not null)
                || (select count(*) from console.key_event)
              from pg_class c where c.oid = 'tekil.idempotency_record'::regclass)";
        const std::string before = keys.sql(shape);
        for (const char* profile : {"hash", "time", "hash", "plain"}) {
            keys.choose(profile);
            QCOMPARE(keys.sql(shape), before);
            QCOMPARE(keys.claim({keys.want("legacy")}), 0);
            QCOMPARE(keys.problems(), ""s);
        }
        QCOMPARE(keys.sql("select count(*) from tekil.audit_log where act = 'storage.set'"), "4"s);
    }

    void theTimeOfAKey_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("seconds");
        QTest::newRow("RFC 9562") << "017F22E2-79B0-7CC3-98C4-DC0C0C07398F" << "1645557742";
        QTest::newRow("lower case") << "017f22e2-79b0-7cc3-98c4-dc0c0c07398f" << "1645557742";
        QTest::newRow("ULID") << "01ARYZ6S41TSV4RRFFQ69G5FAV" << "1469918176";
        QTest::newRow("lower-case ULID") << "01aryz6s41tsv4rrffq69g5fav" << "1469918176";
        QTest::newRow("the last ULID") << "7ZZZZZZZZZZZZZZZZZZZZZZZZZ" << "281474976710";
        QTest::newRow("ULID overflow") << "8ZZZZZZZZZZZZZZZZZZZZZZZZZ" << "none";
        QTest::newRow("ULID with a U") << "01ARYZ6S41TSV4RRFFQ69G5FAU" << "none";
        QTest::newRow("UUIDv4") << "919108f7-52d1-4320-9bac-f847db4148a8" << "none";
        QTest::newRow("prefix") << "x017f22e2-79b0-7cc3-98c4-dc0c0c07398f" << "none";
    }
    void theTimeOfAKey()
    {
        QFETCH(QString, key);
        QFETCH(QString, seconds);
        const TestDatabase database;
        QCOMPARE(database.sql("select coalesce(extract(epoch from tekil.key_time('" + key.toStdString()
                              + "'))::bigint::text, 'none')"),
                 seconds.toStdString());
    }

    void theTimeProfileTakesOnlyRecentKeys()
    {
        Keys keys;
        keys.choose("time");
        QCOMPARE(keys.claim({keys.want("order-1"), keys.want(uuidV7(-25h)), keys.want(uuidV7(2h))}), 0);
        const Wanted old = keys.pay(uuidV7(-23h), "captured");
        QVERIFY(keys.placeOf(old).starts_with("tekil.idempotency_record_2"));
        QVERIFY(setup::changeStorage(keys.owner, {.keyWindow = 2h}, "test").ok());
        QCOMPARE(keys.claim({keys.want(uuidV7(-3h))}), 0);
        QVERIFY(keys.refusalOf(uuidV7(-3h)).find("more than 2 hours ago") != std::string::npos);
    }

    void aDroppedDayLeavesWhatIsStillNeeded()
    {
        Keys keys;
        keys.choose("time");
        const Wanted ended = keys.payOld("captured"), unknown = keys.payOld("unknown"), processing = keys.payOld("");
        const Wanted disputed = keys.payOld("declined"), live = keys.payOld("captured"),
                     recent = keys.pay(uuidV7(), "captured");
        keys.finish({.id = disputed.id, .proof = "captured", .reference = "late"});
        keys.sql("update tekil.idempotency_record set expires_at = 'infinity' where operation_id = '" + live.id.text()
                 + "'");
        QVERIFY(must(keys.engine.run(sql::storage::rotateKeyDays)).int64(0, 1) >= 7); // all due days at once
        QCOMPARE(keys.placeOf(ended), "gone"s);
        for (const Wanted& kept : {unknown, processing, disputed, live})
            QCOMPARE(keys.placeOf(kept), "tekil.idempotency_record_other"s);
        QVERIFY(keys.placeOf(recent).starts_with("tekil.idempotency_record_2"));
        QCOMPARE(keys.finish({.id = processing.id, .proof = "captured"}), "done"s);
        QCOMPARE(keys.claim({keys.want(ended.key)}), 0);
        QCOMPARE(keys.problems(), ""s);

        // The same as a clock that went back: the window alone would let the key in.
        keys.sql("alter table tekil.storage drop constraint storage_key_window_check; update tekil.storage set "
                 "key_window = '30 days'");
        QCOMPARE(keys.claim({keys.want(ended.key)}), 0);
        keys.choose("plain");
        QCOMPARE(keys.claim({keys.want(ended.key)}), 0);
        QCOMPARE(keys.claim({keys.want("order-1"), keys.want(uuidV7())}), 2);
    }

    void aReaderDelaysTheDropAndNothingElse()
    {
        Keys keys;
        keys.choose("time");
        const Wanted ended = keys.payOld("captured");
        db::Connection backup = connectTo(keys.database);
        auto reading = must(db::Transaction::begin(backup));
        must(reading.exec("select count(*) from tekil.idempotency_record"));
        payments::KeyRotation rotation;
        for (const int seconds : {1, 2, 4, 8, 16, 32, 60, 60})
            QVERIFY(must(rotation.step(keys.engine)) == std::chrono::seconds(seconds));
        QVERIFY(keys.placeOf(ended) != "gone");
        keys.pay(uuidV7(), "captured");
        reading.rollback();
        QVERIFY(must(rotation.step(keys.engine)) == std::chrono::seconds(1));
        keys.rotate();
        QCOMPARE(keys.placeOf(ended), "gone"s);

        // A success resets the backoff.
        must(keys.owner.exec("select tekil.add_key_days(now() - interval '10 days')"));
        auto nextBackup = must(db::Transaction::begin(backup));
        must(nextBackup.exec("select count(*) from tekil.idempotency_record"));
        QVERIFY(must(rotation.step(keys.engine)) == std::chrono::seconds(1));
        QVERIFY(must(rotation.step(keys.engine)) == std::chrono::seconds(2));
    }

    void aRotationThatMeetsTheBodyPurgeRetriesSoon()
    {
        Keys keys;
        keys.choose("time");
        const Wanted ended = keys.payOld("captured");
        db::Connection other = connectTo(keys.database);
        auto purge = must(db::Transaction::begin(other));
        must(purge.run(sql::storage::purgeBodies, db::Params().add(std::int64_t{1})));
        payments::KeyRotation rotation;
        QVERIFY(must(rotation.step(keys.engine)) == std::chrono::seconds(1));
        QVERIFY(keys.placeOf(ended) != "gone");
        purge.rollback();
        keys.rotate();
        QCOMPARE(keys.placeOf(ended), "gone"s);
    }

    void missingDaysAreAddedAndAKeyWithoutOneStaysUnique()
    {
        Keys keys;
        keys.choose("time");
        keys.sql(R"(do $$ declare t text; begin
            for t in select inhrelid::regclass from pg_inherits where inhparent = 'tekil.idempotency_record'::regclass
                        and inhrelid::regclass::text ~ '[0-9]$' loop execute 'drop table ' || t; end loop; end $$)");
        const Wanted stray = keys.pay(uuidV7(), "captured");
        keys.rotate();
        QCOMPARE(keys.placeOf(stray), "tekil.idempotency_record_other"s);
        QCOMPARE(keys.claim({keys.want(stray.key)}), 0);
        QCOMPARE(keys.sql("select to_regclass('tekil.idempotency_record_'"
                          " || to_char(now() at time zone 'UTC' + interval '2 days', 'YYYYMMDD')) is not null"),
                 "t"s);
    }

    void theTimeProfileRefusesALargeTable()
    {
        Keys keys;
        keys.sql(
            R"(insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, hash_version, request_hash,
                        status, invoice_is_number, currency, lease_epoch, created_at, expires_at)
                    select 1, n, gen_random_uuid(), 'account', 1, sha256(''), 'Processing', false, 'TRY', 1, now(), now()
                      from generate_series(1, 100001) n)");
        const auto refused = setup::changeStorage(keys.owner, {.keys = "time"}, "test");
        QVERIFY(!refused && refused.error().detail.find("100,000") != std::string::npos);
        QCOMPARE(must(setup::readStorage(keys.owner)).keys, "plain"s);
    }
};

TEKIL_TEST(ProfilesTest)
#include "profiles_test.moc"
