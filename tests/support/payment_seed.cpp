// What an engine would do, step by step.
#include "tests/support/payment_seed.h"

#include "tests/support/claim_statement.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"

#include <cstdio>

namespace tekil::test {

namespace {

const std::string kInstance = "'00000000-0000-7000-8000-0000000000ff'";

} // namespace

PaymentSeed::PaymentSeed(const TestDatabase& database) : m_database(database)
{
    m_database.sql("set search_path = pg_catalog;"
                   "select tekil.open_account('TRY', 'C-20418', 'customer');"
                   "select tekil.fund_account('00000000-0000-7000-8000-000000000001', 101, 900000000, 'test');"
                   "insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) values ('bank', "
                   "'http://bank', true, true);"
                   "insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id)"
                   " values ('shop', sha256('shop'), 101, 1), ('market', sha256('market'), 101, 1);"
                   "insert into tekil.merchant_account values (1, 101), (2, 101);"
                   "insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, heartbeat_at)"
                   " values ("
                   + kInstance + ", 'tekild', '0', 'host', 1, '{}', clock_timestamp() + interval '1 h')");
    for (const auto& [login, role] :
         {std::pair("operations1", "operations"), std::pair("operations2", "operations"),
          std::pair("support1", "support"), std::pair("finance1", "finance"), std::pair("finance2", "finance"),
          std::pair("auditor1", "auditor"), std::pair("admin1", "admin")})
        m_database.sql(std::string("do $$ begin if not exists (select from pg_roles where rolname = '") + login
                       + "') then create role " + login + " login inherit in role tekil_" + role
                       + " password 'right'; end if;"
                       + " insert into tekil.operator (login_oid, login, role) select oid, rolname, '" + role
                       + "' from pg_roles where rolname = '" + login + "'; end $$");
}

std::string PaymentSeed::payment(const std::string& state, const std::string& invoice, std::int64_t amountMinor,
                                 const std::string& key)
{
    char id[37];
    std::snprintf(id, sizeof id, "019cbdae-17be-7d51-84cb-d303%08x", 0x04861d00U + static_cast<unsigned>(++m_count));
    const std::string one = std::string("'{") + id + "}'";
    const std::string merchant = m_count % 3 == 0 ? "2" : "1";
    const std::string theKey = key.empty() ? "shop-" + invoice : key;
    m_database.sql("prepare claim as " + claimStatement() + ";execute claim('{" + merchant + "}','{" + theKey + "}',"
                   + one + ",array[sha256('" + id
                   + "')],array[null]::bigint[],array[null]::text[],'{C-20418}','{sale}','{" + invoice + "}','{f}','{"
                   + std::to_string(amountMinor) + "}','{TRY}',array[null]::text[],1::smallint," + kInstance
                   + ",'30 seconds','{}','{}','{}','{}','{}','{payment}','{}','{}','{}','{}','{}')");
    m_database.sql("select * from tekil.accept_claims(true, " + one + ",'{1}'," + kInstance + ")");
    m_database.sql("select * from tekil.open_attempts(" + one + ",'{1}','{\"{\\\"amount\\\":\\\"1000.00\\\"}\"}',"
                   + kInstance + ",'30 s','1 s')");
    if (state != "Processing")
        finish(id, state == "Completed" ? "captured" : state == "Failed" ? "declined" : "unknown");
    return id;
}

void PaymentSeed::finish(const std::string& operationId, const std::string& proof)
{
    const std::string epoch = m_database.sql("select lease_epoch from tekil.idempotency_record where operation_id = '"
                                             + operationId + "'");
    const bool answered = proof != "unknown";
    m_database.sql("select * from tekil.finish_operations('{" + operationId + "}','{" + epoch + "}','{1}','{" + proof
                   + "}'," + (proof == "captured" ? "'{bank-77}'" : "array[null]::text[]") + ","
                   + (proof == "declined" ? "'{insufficient_funds}'"
                      : answered          ? "array[null]::text[]"
                                          : "'{no_answer}'")
                   + ","
                   + (answered ? "'{200}','{\"{\\\"status\\\":\\\"" + proof + "\\\"}\"}'"
                               : "array[null]::int[],array[null]::text[]")
                   + "," + kInstance + ",'{f}')");
}

std::string PaymentSeed::executeActions()
{
    return m_database.sql("select string_agg(tekil.execute_action(t.request_id, t.lease_epoch, " + kInstance
                          + "), ',') from tekil.take_actions(" + kInstance + ", '30 s', 10) t");
}

void PaymentSeed::endRefunds(const std::string& proof)
{
    const std::string id = m_database.sql("select refund_id from tekil.refund where completed_at is null limit 1");
    const bool isSent = m_database.sql("select status from tekil.refund where refund_id = '" + id + "'") == "Unknown";
    const std::string epoch = m_database.sql("select lease_epoch from tekil.idempotency_record where operation_id = '"
                                             + id + "'");
    const std::string fenced = "('{" + id + "}', '{" + epoch + "}', ";
    if (!isSent)
        m_database.sql("select attempt from tekil.open_attempts" + fenced + "array['{}'], " + kInstance
                       + ", '30 s', '1 s')");
    const std::string outcome = proof == "refunded" ? "'{captured}', '{bank-r1}', '{null}', '{200}', array['{}'], "
                                : proof == "declined"
                                    ? "'{declined}', '{null}', '{refund_refused}', '{200}', array['{}'], "
                                    : "'{unknown}', '{null}', '{no_answer}', '{null}', '{null}', ";
    m_database.sql("select result from tekil.finish_operations" + fenced + "'{1}', " + outcome + kInstance
                   + (isSent ? ", '{t}')" : ", '{f}')"));
    m_database.sql("select tekil.follow_actions(10)");
}

std::string PaymentSeed::request(const std::string& login, const std::string& kind, const std::string& payment,
                                 std::int64_t amountMinor)
{
    const std::string amount = amountMinor == 0 ? "null" : std::to_string(amountMinor);
    const std::string evidence = kind == "reverse_payment" ? "'{}'"
                                                           : R"('{"kind":"provider_statement","text":"letter 12"}')";
    const std::string reason = kind == "reverse_payment"   ? "customer_request"
                               : kind == "book_difference" ? "investigated"
                                                           : "provider_answer";
    const std::string id = m_database.sql(
        "set session authorization " + login + "; select console.request_action(gen_random_uuid(), '" + kind + "', '"
        + payment + "', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', " + amount + ", '" + reason
        + "', 'ticket 7781', " + evidence + ") -> 'request' ->> 'requestId' from console.preview_action('" + kind
        + "', '" + payment + "', " + amount + ", " + evidence + ") p");
    if (id.empty())
        std::fprintf(stderr, "%s could not ask for %s\n", login.c_str(), kind.c_str());
    return id;
}

void PaymentSeed::approve(const std::string& login, const std::string& requestId)
{
    m_database.sql(
        "set session authorization " + login
        + "; select console.decide_action(gen_random_uuid(), r.request_id, r.version, r.effect_hash, 'approve',"
          " null) from console.action_request r where r.request_id = '"
        + requestId + "'");
}

std::string PaymentSeed::withdraw(const std::string& reference, std::int64_t minor, const std::string& outcome,
                                  const std::string& destination)
{
    m_database.sql("update tekil.merchant set withdrawals_allowed = true, approve_above = 1000, daily_limit = 5000;"
                   "update tekil.provider set features = '{withdraw}'");
    std::string id = m_database.sql(
        "select c.operation_id from tekil.claim_keys(array[row (1, 'key-" + reference
        + "', gen_random_uuid(), 'withdrawal', null, 1, sha256('w'), 101, 1, null, 'withdrawal', '" + reference
        + "', false, " + std::to_string(minor) + ", 'TRY', 'For Ayse', null, null, null, null, '" + destination
        + "', json_build_object('order', 'O-" + reference + "')::text)::tekil.claim_row], " + kInstance
        + ", '30 s') c, tekil.accept_operations('withdrawal', array[c.operation_id], '{1}', " + kInstance + ")");
    if (outcome.empty())
        return id;
    const std::string fenced = "('{" + id + "}', '{1}', ";
    const std::string result = outcome == "captured" ? "'{captured}', '{po-" + reference + "}', '{null}'"
                                                     : "'{unknown}', '{null}', '{" + outcome + "}'";
    m_database.sql("select attempt from tekil.open_attempts" + fenced + "array['{}'], " + kInstance
                   + ", '30 s', '1 s')");
    m_database.sql("select result from tekil.finish_operations" + fenced + "'{1}', " + result
                   + ", '{200}', array['{}'], " + kInstance + ", '{f}')");
    return id;
}

void PaymentSeed::runEngine(bool runs)
{
    m_database.sql(
        std::string("update tekil.engine_instance set roles = '{api,recovery,actions,retention}', heartbeat_at ="
                    " clock_timestamp() + interval '")
        + (runs ? "1 h'" : "-1 h'"));
}

void PaymentSeed::letSendsPass()
{
    m_database.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
}

void PaymentSeed::ringDoorbell()
{
    m_database.sql("select pg_notify('tekil_changed', '')");
}

std::string PaymentSeed::problems()
{
    return m_database.sql("select coalesce(string_agg(subject || ': ' || problem, '; '), '') from tekil.verify() where "
                          "subject is not null");
}

} // namespace tekil::test
