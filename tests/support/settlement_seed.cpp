// One statement a step, as core/reconciliation calls them.
#include "tests/support/settlement_seed.h"

namespace tekil::test {

namespace {

const std::string kInstance = "'00000000-0000-7000-8000-0000000000ff'";

std::string quoted(const std::string& text)
{
    std::string out = "'";
    for (const char c : text)
        out += c == '\'' ? "''" : std::string(1, c);
    return out + "'";
}

std::string fileValues(const std::string& name, const std::string& proof, const std::string& findings, std::size_t read,
                       std::size_t rejected, const std::string& state, const std::string& why, bool isHeld)
{
    return "insert into tekil.settlement_file (provider_id, profile, format, kind, name, channel, raw_sha256, "
           "content_sha256,"
           " content_bytes, proof, completeness, findings, sums, read_count, skipped_count, rejected_count, state, why,"
           " consequences, imported_by, imported_at) values (1, 'tekil-bank', 'csv', 'transactions', "
           + quoted(name) + ", '" + (isHeld ? "hand" : "folder") + "', sha256(" + quoted(name) + "), sha256("
           + quoted("content of " + name) + "), 1000, '" + proof + "', 'complete', '" + findings
           + R"(', '{"TRY":{"lines":2,"gross":"1500.00","fee":"0.00","net":"1500.00"}}', )" + std::to_string(read)
           + ", 1, " + std::to_string(rejected) + ", '" + state + "', " + (why.empty() ? "null" : quoted(why)) + ", '"
           + (isHeld ? "held" : "at_once") + "', '" + (isHeld ? "finance1" : "engine")
           + "', clock_timestamp()) returning file_id";
}

} // namespace

std::string SettlementSeed::file(const std::string& name, const std::vector<SettlementRow>& rows, bool isHeld,
                                 bool isRejected)
{
    const std::string findings = R"([{"physicalLine":9,"what":"count TRY","declared":")" + std::to_string(rows.size())
                                 + R"(","computed":")" + std::to_string(rows.size())
                                 + R"(","holds":true},{"physicalLine":9,"what":"gross TRY","declared":"1500.00",)"
                                   R"("computed":"1500.00","holds":true}])";
    const std::size_t rejected = isRejected ? 1 : 0;
    std::string id = m_database.sql(
        fileValues(name, "proved", findings, rows.size() + 1 + rejected, rejected, "importing", {}, isHeld));
    std::string values;
    for (const SettlementRow& row : rows)
        values += std::string(values.empty() ? "" : ", ") + "(" + quoted(row.kind) + ", "
                  + (row.operation.empty() ? "null" : quoted(row.operation)) + "::uuid, " + quoted(row.reference) + ", "
                  + std::to_string(row.amountMinor) + "::bigint)";
    m_database.sql(
        "select count(*) from (select array_agg(md5(v.ref)::uuid order by v.n) k, array_agg(1 order by v.n) one,"
        " array_agg(v.n + 1 order by v.n) n, array_agg(v.kind order by v.n) kind, array_agg(true order by v.n) yes,"
        " array_agg(false order by v.n) no, array_agg(v.amount order by v.n) amount, array_agg('TRY'::text order by "
        "v.n) cur,"
        " array_agg(null::bigint order by v.n) nob, array_agg(null::text order by v.n) not_, array_agg(null::int order "
        "by v.n) noi,"
        " array_agg(v.op order by v.n) op, array_agg(v.ref order by v.n) ref,"
        " array_agg((extract(epoch from clock_timestamp()) * 1000000)::bigint order by v.n) at"
        " from (select row_number() over () as n, x.* from (values "
        + values + ") x (kind, op, ref, amount)) v) g, lateral tekil.add_settlement_lines(" + id
        + ", 1, g.k, g.one, g.k, g.n, g.n, g.kind, g.kind, g.yes, g.amount, g.cur, g.nob, g.not_, g.no, g.nob, g.not_, "
          "g.nob, "
          "g.not_, g.op,"
          " g.not_, g.not_, g.ref, g.not_, g.not_, g.noi, g.noi, g.at, g.not_, g.not_, g.not_, g.noi, g.not_::date[])");
    if (isRejected)
        m_database.sql("insert into tekil.settlement_reject values (" + id + ", " + std::to_string(rows.size() + 2)
                       + ", " + std::to_string(rows.size() + 2)
                       + ", 'amount: \"12,x\" is not a number', 'charge;BNK-9;12,x;TRY')");
    m_database.sql("select count(*) from tekil.match_settlement(" + id + ")");
    m_database.sql("update tekil.settlement_file set state = 'imported', inserted_count = "
                   + std::to_string(rows.size()) + " where file_id = " + id);
    if (!isHeld)
        apply(id);
    return id;
}

void SettlementSeed::apply(const std::string& fileId)
{
    m_database.sql("select count(*) from tekil.apply_consequences(" + kInstance + ", " + fileId + ", 500)");
}

std::string SettlementSeed::keptAside(const std::string& name)
{
    return m_database.sql(
        fileValues(name, "contradicted",
                   R"([{"physicalLine":9,"what":"gross TRY","declared":"1500.00","computed":"1400.00",)"
                   R"("holds":false}])",
                   3, 0, "quarantined", "line 9: gross TRY: the file says 1500.00, its lines say 1400.00", false));
}

std::string SettlementSeed::newestJob(const std::string& kind) const
{
    return m_database.sql("select coalesce((select job_id::text from tekil.settlement_job where kind = '" + kind
                          + "' and ended_at is null order by requested_at desc limit 1), '')");
}

void SettlementSeed::work(const std::string& jobId, const std::string& phase, std::int64_t doneBytes,
                          std::int64_t totalBytes)
{
    m_database.sql("update tekil.settlement_job set state = 'running', phase = '" + phase
                   + "', done_bytes = " + std::to_string(doneBytes) + ", total_bytes = " + std::to_string(totalBytes)
                   + ", started_at = coalesce(started_at, clock_timestamp()) where job_id = '" + jobId + "'");
}

void SettlementSeed::end(const std::string& jobId, const std::string& state, const std::string& result,
                         const std::string& problem, const std::string& fileId)
{
    m_database.sql("update tekil.settlement_job set state = '" + state
                   + "', ended_at = clock_timestamp(), result = " + (result.empty() ? "null" : quoted(result))
                   + ", problem = " + (problem.empty() ? "null" : quoted(problem))
                   + ", file_id = " + (fileId.empty() ? "null" : fileId) + " where job_id = '" + jobId + "'");
}

void SettlementSeed::judgeProfile(const std::string& name, const std::string& problem)
{
    m_database.sql("update tekil.settlement_profile set state = '" + std::string(problem.empty() ? "usable" : "refused")
                   + "', problem = " + (problem.empty() ? "null" : quoted(problem)) + " where name = '" + name
                   + "' and state = 'unchecked'");
}

} // namespace tekil::test
