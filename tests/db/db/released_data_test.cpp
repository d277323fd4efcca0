// Rows that the released schema allowed and that later rules would reject.
#include "core/db/migrator.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace std::string_literals;

namespace {

// Foreign keys are off, so that only the rows in question are needed.
const std::string kRows = R"(
    set session_replication_role = replica;
    create role released_new login in role tekil_finance;
    create role released_a login in role tekil_finance;
    create role released_b login in role tekil_finance;
    insert into tekil.operator (login_oid, login, role)
    values ('released_new'::regrole, 'released_old', 'finance'), ('released_b'::regrole, 'released_a', 'finance');
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor,
        currency, requested_by, status, created_at, updated_at)
    select gen_random_uuid(), gen_random_uuid(), 1, 'reused', 1, 1, n, 'TRY', 'x', 'Processing', to_timestamp(n), now()
      from generate_series(1, 2) n;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash,
        status, account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency,
        lease_epoch, created_at, expires_at)
    values (1, 'K', gen_random_uuid(), 1, sha256(''), 'Unknown', 1, 1, 'sale', '1', true, 1, 'TRY', 1, now(), now());
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select 1, 'K', operation_id, 'answer', jsonb_build_object('code', 'pending') from tekil.idempotency_record;
    insert into tekil.provider_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body,
        send_before, state, http_status, started_at, ended_at)
    select operation_id, 1, 1, 1, operation_id, '', now(), 'answered', 429, now(), now() from tekil.idempotency_record)";

} // namespace

class ReleasedDataTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void renamedLoginsReusedKeysAndPendingReportsSurvive()
    {
        const test::TestDatabase database(test::TestDatabase::Content::Empty);
        auto owner = db::Connection::open(database.dsn("tekil_owner"));
        db::Schema released = db::embeddedSchema();
        while (released.version() > 27)
            released.migrations = released.migrations.first(released.migrations.size() - 1);
        released.routines = {};
        released.routinesDigest = "none";
        QVERIFY(db::migrate(*owner, released).ok());
        database.sql(kRows);

        const auto migrated = db::migrate(*owner, db::embeddedSchema());
        QVERIFY2(migrated.ok(), migrated.ok() ? "" : migrated.error().detail.c_str());
        QCOMPARE(database.sql("select string_agg(login, ' ') from tekil.bound_operator"), "released_new"s);
        QCOMPARE(database.sql("select array_agg(key_reused order by created_at) from tekil.refund"), "{f,t}"s);
        QCOMPARE(database.sql("select code from tekil.provider_report"), "pending"s);
        QCOMPARE(database.sql("select count(*) from tekil.reevaluation"), "1"s);
        QCOMPARE(database.sql("select num_nulls(provider_bodies, uploads) from tekil.storage"), "2"s); // kept for ever
    }
};

TEKIL_TEST(ReleasedDataTest)

#include "released_data_test.moc"
