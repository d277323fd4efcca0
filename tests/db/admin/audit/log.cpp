#include "tests/db/admin/audit/log.h"

namespace tekil::test {

Log::Log() : owner(connectTo(database, "tekil_owner")), engine(connectTo(database))
{
    must(audit::makeKey(files));
}

void Log::write(int times, const std::string& facts)
{
    for (int i = 0; i < times; ++i)
        writeOn(engine, facts);
}

void Log::writeOn(db::Connection& connection, const std::string& facts)
{
    const auto done = audit::writeAct(connection, {"owner", "a test", "test.act", "thing 1", facts});
    if (!done)
        qFatal("%s", done.error().detail.c_str());
}

void Log::seal()
{
    sealWith(files);
}

void Log::sealWith(std::optional<audit::Files> with)
{
    auto sealer = must(audit::Sealer::open(std::move(with)));
    if (const auto sealed = sealer.seal(engine); !sealed)
        qFatal("%s", sealed.error().detail.c_str());
}

void Log::forceSeal(const std::optional<audit::Files>& with)
{
    auto transaction = must(db::Transaction::begin(engine));
    must(audit::writeSeal(transaction, with ? std::optional(must(audit::openKey(*with))) : std::nullopt));
    TEKIL_CHECK(transaction.commit().ok());
}

void Log::fill()
{
    write(5);
    seal();
    write(5);
    seal();
}

std::string Log::sql(const std::string& text) const
{
    return database.sql(text);
}

void Log::harm(const std::string& text) const
{
    sql("set session_replication_role = replica; " + text);
}

std::string Log::wrong()
{
    std::string text = sql(
        "select coalesce(string_agg(subject || ': ' || problem, '; ' order by subject, problem), '') "
        "from tekil.verify() where check_name = 'audit'");
    const auto found = must(audit::checkSeals(owner, must(audit::trustedKeys(files)), must(audit::readHead(files))));
    for (const audit::SealProblem& problem : found.problems)
        text += (text.empty() ? "" : "; ") + (problem.last == 0 ? "log" : "seal " + std::to_string(problem.last)) + ": "
                + problem.what;
    return text;
}

std::string Log::directory() const
{
    return m_directory.path().toStdString();
}

std::string Log::numbers() const
{
    return sql("select coalesce(string_agg(number::text, ' ' order by number), '') from tekil.audit_chain");
}

} // namespace tekil::test
