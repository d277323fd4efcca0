// Rows that the released schema allowed and that later rules would reject.
#include "core/db/migrator.h"
#include "sql_queries.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <set>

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

// A top-up of 100.00 whose chargeback took 20.00 from the wallet (account 1) and 80.00 from suspense (3). Its case was
// closed.
const std::string kChargebackRows = R"(
    set session_replication_role = replica;
    insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry) values ('cards', 'stripe', 'http:' || '/' || '/a', true, true);
    insert into tekil.account (account_id, kind, purpose, currency, normal_side, may_overdraw, provider_id, available_minor)
    overriding system value values (1, 'customer', 'general', 'TRY', 'credit', false, null, 0),
        (2, 'system', 'clearing', 'TRY', 'debit', true, 1, -10000), (3, 'system', 'suspense', 'TRY', 'credit', true, null, -8000);
    insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id) values ('shop', sha256(''), 1, 1);
    insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id, source,
        payment_type, invoice_id, invoice_is_number, amount_minor, charged_back_minor, currency, status, created_at, updated_at, completed_at)
    values (gen_random_uuid(), 1, 'K', 2, 1, 1, 'top_up', 'sale', '1', true, 10000, 10000, 'TRY', 'Completed', now(), now(), now());
    insert into tekil.settlement_file (provider_id, profile, format, kind, name, channel, raw_sha256, content_sha256, content_bytes, proof,
        completeness, findings, sums, read_count, inserted_count, skipped_count, rejected_count, state, consequences, imported_by, imported_at)
    values (1, 'p', 'csv', 'transactions', 'f', 'command', sha256(''), sha256(''), 1, 'unproved', 'unknown', '[]', '[]', 1, 1, 0, 0,
        'imported', 'at_once', 'x', now());
    insert into tekil.settlement_line (provider_id, line_key, occurrence, line_hash, file_id, record_no, physical_line, kind, is_booked,
        amount_minor, currency, is_computed, payment_id, named_by)
    select 1, operation_id, 1, operation_id, 1, 1, 2, 'chargeback', true, -10000, 'TRY', false, operation_id, 'operation' from tekil.payment;
    insert into tekil.ledger_transaction (transaction_id, kind, operation_id, posted_by, posted_at)
    select md5('clearing chargeback 1')::uuid, 'chargeback', operation_id, 'engine 1', now() from tekil.payment;
    insert into tekil.ledger_entry
    select transaction_id, n, n, (array[-2000, 10000, -8000])[n], 'TRY', now() from tekil.ledger_transaction, generate_series(1, 3) n;
    insert into tekil.clearing_chargeback select 1, operation_id, 2000, 8000 from tekil.payment)";

// Refunds of one payment, by amount: 1 an operator's, not sent yet; 2 an operator's, Unknown; 3 a merchant's, whose
// engine has died during the call; 4 a merchant's, Completed.
const std::string kRefundRows = R"(
    set session_replication_role = replica;
    insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) values ('bank', 'http:' || '/' || '/a', true, true);
    insert into tekil.account (account_id, kind, currency, normal_side) overriding system value
    values (1, 'customer', 'TRY', 'credit'), (2, 'merchant', 'TRY', 'credit');
    insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id) values ('shop', sha256(''), 1, 1);
    insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id,
        payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, provider_reference, created_at, updated_at, completed_at)
    values (gen_random_uuid(), 1, 'K', 1, 2, 1, 'sale', '1', true, 100, 'TRY', 'Completed', 'CAP', now(), now(), now());
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor, currency,
        requested_by, status, unknown_reason, lease_holder, lease_epoch, recovery_tries, locked_until, created_at, updated_at, completed_at)
    select gen_random_uuid(), operation_id, 1, case when n > 2 then 'R' || n end, 1, 2, n, 'TRY', 'x',
           (array['Processing', 'Unknown', 'Processing', 'Completed'])[n], 'no_answer', case n when 3 then operation_id end, n * 10, n,
           now(), now(), now(), case n when 4 then now() end
      from tekil.payment, generate_series(1, 4) n;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, hash_version, request_hash, status, account_id,
        provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_epoch, created_at, expires_at,
        completed_at, response_status, response_body)
    select 1, merchant_key, refund_id, 'refund', 1, sha256(''), status, 2, 1, 'sale', '1', true, amount_minor, 'TRY', 1, now(),
           'infinity', completed_at, case status when 'Completed' then 201 end, case status when 'Completed' then 'as stored' end
      from tekil.refund where merchant_key is not null;
    insert into tekil.refund_attempt (refund_id, attempt, lease_epoch, instance_id, request_body, send_before, state, started_at, ended_at)
    select refund_id, 1, lease_epoch, refund_id, 'body ' || amount_minor, now(), (array['', 'no_answer', 'open', 'answered'])[amount_minor],
           now(), case when amount_minor <> 3 then now() end
      from tekil.refund where amount_minor > 1)";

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

    void openRefundsKeepTheirLeasesAndAttempts_data()
    {
        QTest::addColumn<int>("version");
        QTest::newRow("schema 27") << 27;
        QTest::newRow("schema 43") << 43;
    }

    void openRefundsKeepTheirLeasesAndAttempts()
    {
        QFETCH(int, version);
        const test::TestDatabase database(test::TestDatabase::Content::Empty);
        auto owner = db::Connection::open(database.dsn("tekil_owner"));
        QVERIFY(db::migrate(*owner, schemaOfRelease(version)).ok());
        database.sql(kRefundRows);

        const auto migrated = db::migrate(*owner, db::embeddedSchema());
        QVERIFY2(migrated.ok(), migrated.ok() ? "" : migrated.error().detail.c_str());
        auto engine = db::Connection::open(database.dsn("tekil_engine"));
        const auto taken = engine->run(
            sql::leases::takeOver, db::Params().add(Uuid::next()).add("30 s").add(10).add("{}").add("{}").add("{}"));
        QVERIFY(taken.ok());
        std::set<std::string> found;
        for (int row = 0; row < taken->count(); ++row) {
            std::string text;
            for (const int column : {8, 1, 2, 13, 14, 15, 22, 24,
                                     30}) // amount, epoch, state, open attempt, body, sends, kind, charge, is new
                text += std::string(taken->optionalText(row, column).value_or("-")) + " ";
            found.insert(text);
        }
        QCOMPARE(found, (std::set{"1 11 Processing - - 0 refund CAP f "s, "2 21 Unknown - body 2 1 refund CAP f "s,
                                  "3 31 Processing 1 body 3 1 refund CAP f "s}));
        QCOMPARE(database.sql(
                     "select on_repeat || ' ' || response_body from tekil.key_response where idempotency_key = 'R4'"),
                 "replay as stored"s);
        QCOMPARE(database.sql("select count(*) from tekil.provider_attempt"), "3"s);
        QCOMPARE(database.sql("select count(*) from tekil.kept_body"), "1"s);
        QCOMPARE(database.sql("select count(*) from console.provider_attempt"), "0"s);
        QCOMPARE(database.sql("select count(*) from console.idempotency_record"), "2"s);
        QCOMPARE(database.sql("select count(due_us) from console.unknown_refund"), "1"s);
    }

    void aPostedChargebackBecomesADisputeAndItsSuspenseGetsACase()
    {
        const test::TestDatabase database(test::TestDatabase::Content::Empty);
        auto owner = db::Connection::open(database.dsn("tekil_owner"));
        QVERIFY(db::migrate(*owner, schemaOfRelease(43)).ok());
        database.sql(kChargebackRows);

        const auto migrated = db::migrate(*owner, db::embeddedSchema());
        QVERIFY2(migrated.ok(), migrated.ok() ? "" : migrated.error().detail.c_str());
        const std::string cases
            = "select string_agg(kind || ' ' || at_risk_minor, ', ') from tekil.reconciliation_case "
              "where state = 'open'";
        QCOMPARE(database.sql("select api_version from tekil.merchant"), "1"s);
        QCOMPARE(database.sql("select status || ' ' || taken_minor || ' ' || is_waiting from tekil.dispute"),
                 "open 10000 false"s);
        QCOMPARE(database.sql(cases), "suspense 8000"s);
        QCOMPARE(database.sql("select count(*) from tekil.outbox_message"), "0"s);
        QCOMPARE(database.sql("select count(*) from tekil.verify() where subject is not null and check_name in "
                              "('disputes', 'suspense', 'token payments')"),
                 "0"s);
        database.sql(R"(insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at)
            select 1, sha256(''), jsonb_build_object('status', 'dispute_won', 'operationId', operation_id), now(), now() from tekil.payment;
            select tekil.apply_dispute_event(event_id, gen_random_uuid()) from tekil.provider_event)");
        QCOMPARE(database.sql("select array_agg(available_minor order by account_id) from tekil.account")
                     + database.sql(cases),
                 "{2000,0,0}"s);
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
