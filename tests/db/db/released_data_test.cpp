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

// Merchant 1 has paid through provider 1 by token, and through the internal provider 2. Merchant 2 has only a claim.
const std::string kTokenRows = R"(
    set session_replication_role = replica;
    insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry)
    values ('cards', 'generic', 'http:' || '/' || '/a', true, true), ('wallets', 'internal', null, true, true);
    insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id,
        payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, created_at, updated_at, completed_at)
    select gen_random_uuid(), 1, n, 1, 2, n, 'sale', n, true, 1, 'TRY', 'Completed', now(), now(), now() from generate_series(1, 2) n;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status,
        provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_epoch, created_at,
        expires_at, completed_at, response_status, payment_method)
    values (1, '1', gen_random_uuid(), 1, sha256(''), 'Completed', 1, 'sale', '1', true, 1, 'TRY', 1, now(), now(), now(), 201, 'ended'),
           (2, '2', gen_random_uuid(), 1, sha256(''), 'Processing', 1, 'sale', '2', true, 1, 'TRY', 1, now(), now(), null, null, 'open');
    insert into tekil.provider_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body, answer_body,
        send_before, state, started_at, ended_at)
    select operation_id, 1, 1, 1, operation_id, '{"operationId":"x","paymentMethod":{"token":"t}1","customer":"c1"}}',
           '{"card":"t}1","of":"c1","status":"captured"}', now(), 'answered', now(), now() from tekil.payment where provider_id = 1;
    insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at)
    values (1, sha256(''), '{"paymentMethod" : {"card": {}, "token": "t}1"}}', now(), now());
    insert into tekil.reconciliation_case_fact (case_id, kind, subject, instance_id, truth, facts, at)
    select 1, 'late_capture', gen_random_uuid(), gen_random_uuid(), 'R1', jsonb_build_object('answer', body), now() from tekil.provider_event)";

db::Schema schemaOfRelease(int version)
{
    db::Schema released = db::embeddedSchema();
    while (released.version() > version)
        released.migrations = released.migrations.first(released.migrations.size() - 1);
    released.routines = {};
    released.routinesDigest = "none";
    return released;
}

} // namespace

class ReleasedDataTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void renamedLoginsReusedKeysAndPendingReportsSurvive()
    {
        const test::TestDatabase database(test::TestDatabase::Content::Empty);
        auto owner = db::Connection::open(database.dsn("tekil_owner"));
        QVERIFY(db::migrate(*owner, schemaOfRelease(27)).ok());
        database.sql(kRows);

        const auto migrated = db::migrate(*owner, db::embeddedSchema());
        QVERIFY2(migrated.ok(), migrated.ok() ? "" : migrated.error().detail.c_str());
        QCOMPARE(database.sql("select string_agg(login, ' ') from tekil.bound_operator"), "released_new"s);
        QCOMPARE(database.sql("select array_agg(key_reused order by created_at) from tekil.refund"), "{f,t}"s);
        QCOMPARE(database.sql("select code from tekil.provider_report"), "pending"s);
        QCOMPARE(database.sql("select count(*) from tekil.reevaluation"), "1"s);
        QCOMPARE(database.sql("select num_nulls(provider_bodies, uploads) from tekil.storage"), "2"s); // kept for ever
    }

    void usedProvidersAreGrantedAndOnlyOpenPaymentsKeepTheirToken()
    {
        const test::TestDatabase database(test::TestDatabase::Content::Empty);
        auto owner = db::Connection::open(database.dsn("tekil_owner"));
        QVERIFY(db::migrate(*owner, schemaOfRelease(43)).ok());
        database.sql(kTokenRows);
        database.sql("alter table tekil.merchant disable trigger all; insert into tekil.merchant (name, api_key_hash, "
                     "default_account_id, default_provider_id) select 'm' || n, sha256(n::text::bytea), 1, 2 from "
                     "generate_series(1, 3) n");

        const auto migrated = db::migrate(*owner, db::embeddedSchema());
        QVERIFY2(migrated.ok(), migrated.ok() ? "" : migrated.error().detail.c_str());
        QCOMPARE(database.sql("select array_agg(tekil.may_use_provider(n, 1)) from generate_series(1, 3) n"),
                 "{t,t,f}"s);
        QCOMPARE(database.sql("select string_agg(payment_method, ' ') from tekil.idempotency_record"), "open"s);
        QCOMPARE(
            database.sql("select request_body || answer_body from tekil.provider_attempt"),
            R"({"operationId":"x","paymentMethod":{"token":"***","customer":"***"}}{"card":"***","of":"***","status":"captured"})"s);
        for (const char* copy :
             {"body from tekil.provider_event", "facts ->> 'answer' from tekil.reconciliation_case_fact"})
            QCOMPARE(database.sql("select "s + copy), R"({"paymentMethod" : {"card": {}, "token": "***"}})"s);
    }
};

TEKIL_TEST(ReleasedDataTest)

#include "released_data_test.moc"
