#include "tests/support/staged_seed.h"

namespace tekil::test {

StagedSeed::StagedSeed(const TestDatabase& database) : m_database(database) {}

std::string StagedSeed::hold(const std::string& invoice, std::int64_t amountMinor) const
{
    return start("authorization", "null", "authorized", invoice, amountMinor);
}

std::string StagedSeed::unknownHold(const std::string& invoice, std::int64_t amountMinor) const
{
    return start("authorization", "null", "unknown", invoice, amountMinor);
}

std::string StagedSeed::checkout(const std::string& invoice, std::int64_t amountMinor) const
{
    return start("checkout", R"('{"returnUrl":"https://shop.example/done","isManual":false,"saveMethod":true}')",
                 "awaiting", invoice, amountMinor);
}

void StagedSeed::pay(const std::string& payment) const
{
    m_database.sql("select 1 from tekil.finish_operations('{" + payment
                   + "}','{-1}','{null}','{captured}','{bank-paid}','{null}','{200}',array['{}']," + kInstance
                   + R"(,'{t}',null,null,array['{"method":"sealed-token"}']))");
}

void StagedSeed::startStep(const std::string& payment, const std::string& kind, const std::string& amountMinor) const
{
    m_database.sql("select tekil.start_step(gen_random_uuid(),'" + payment + "','" + kind + "'," + amountMinor
                   + ",'merchant 1',null," + kInstance + ")");
}

void StagedSeed::endStep(const std::string& payment, const std::string& outcome) const
{
    const std::string id = m_database.sql("select tekil.open_step('" + payment + "')");
    const std::string fenced = "('{" + id
                               + "}', array(select lease_epoch from tekil.idempotency_record where operation_id = '"
                               + id + "'), ";
    const std::string response = outcome == "captured"   ? "'{bank-step}', '{null}', '{200}', array['{}'], "
                                 : outcome == "declined" ? "'{null}', '{declined}', '{200}', array['{}'], "
                                                         : "'{null}', '{no_answer}', '{null}', '{null}', ";
    m_database.sql("select 1 from tekil.open_attempts" + fenced + "array['{}'], " + kInstance + ", '30 s', '1 s')");
    m_database.sql("select 1 from tekil.finish_operations" + fenced + "'{1}', '{" + outcome + "}', " + response
                   + kInstance
                   + ", '{f}');"
                     "update tekil.provider_attempt set send_before = now() - interval '1 s' where operation_id = '"
                   + id
                   + "';"
                     "select tekil.follow_actions(10)");
}

void StagedSeed::makeOverdue(const std::string& checkout) const
{
    m_database.sql("update tekil.staged_payment set overdue_at = now() where payment_id = '" + checkout
                   + "';"
                     "select tekil.end_overdue_stages(10,"
                   + kInstance + ")");
}

void StagedSeed::expireSoon(const std::string& hold) const
{
    m_database.sql("update tekil.staged_payment set warn_at = now() - interval '1 min' where payment_id = '" + hold
                   + "'");
}

std::string StagedSeed::start(const std::string& kind, const std::string& checkout, const std::string& outcome,
                              const std::string& invoice, std::int64_t amountMinor) const
{
    std::string id = m_database.sql("select gen_random_uuid()");
    const std::string one = "'{" + id + "}'";
    m_database.sql("prepare claim as " + claimStatement() + ";execute claim('{"
                   + m_database.sql("select min(merchant_id) from tekil.merchant") + "}','{shop-" + invoice + "}',"
                   + one + ",array[sha256('" + id + "')],'{}','{}','{C-20418}','{sale}','{" + invoice + "}','{f}','{"
                   + std::to_string(amountMinor) + "}','{TRY}','{}',1::smallint," + kInstance
                   + ",'30 seconds','{}','{}','{}','{}','{}','{" + kind + "}','{}',array[" + checkout
                   + "]::text[],'{}','{}','{}')");
    m_database.sql("select 1 from tekil.accept_operations('" + kind + "'," + one + ",'{1}'," + kInstance
                   + ");"
                     "select 1 from tekil.open_attempts("
                   + one + ",'{1}',array['{}']," + kInstance
                   + ",'30 s','1 s');"
                     "select 1 from tekil.finish_operations("
                   + one + ",'{1}','{1}','{" + outcome + "}','{bank-" + invoice + "}','{null}','{200}',array['{}'],"
                   + kInstance + R"(,'{f}',null,null,array['{"redirectUrl":"https://bank.example/pay"}']))");
    return id;
}

} // namespace tekil::test
