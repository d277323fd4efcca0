// An audit log of a test's own, with a key and a remembered head in a directory beside it.
#pragma once

#include "core/audit/export.h"
#include "core/audit/sealer.h"
#include "core/audit/store.h"
#include "sql_queries.h"
#include "tests/db/payments/books.h"
#include "tests/support/cluster.h"

#include <QTemporaryDir>

#include <string>

namespace tekil::test {

class Log {
public:
    Log() : owner(connectTo(database, "tekil_owner")), engine(connectTo(database)) { must(audit::makeKey(files)); }

    void write(int times = 1, const std::string& facts = "{}")
    {
        for (int i = 0; i < times; ++i)
            writeOn(engine, facts);
    }
    static void writeOn(db::Connection& connection, const std::string& facts = "{}")
    {
        const auto done = audit::writeAct(connection, {"owner", "a test", "test.act", "thing 1", facts});
        if (!done)
            qFatal("%s", done.error().detail.c_str());
    }
    void seal() { sealWith(files); }
    void sealWith(std::optional<audit::Files> with)
    {
        auto sealer = must(audit::Sealer::open(std::move(with)));
        if (const auto sealed = sealer.seal(engine); !sealed)
            qFatal("%s", sealed.error().detail.c_str());
    }
    // As a forger or release 0.3.0 does, whatever the log's key is.
    void forceSeal(const std::optional<audit::Files>& with)
    {
        auto transaction = must(db::Transaction::begin(engine));
        must(audit::writeSeal(transaction, with ? std::optional(must(audit::openKey(*with))) : std::nullopt));
        TEKIL_CHECK(transaction.commit().ok());
    }
    // Two seals, of the entries 1 to 5 and 6 to 10.
    void fill()
    {
        write(5);
        seal();
        write(5);
        seal();
    }
    std::string sql(const std::string& text) const { return database.sql(text); }
    // As somebody who can do everything to the database.
    void harm(const std::string& text) const { sql("set session_replication_role = replica; " + text); }

    // What `tekild verify` would say: "entry 3: is gone; seal 10: …".
    std::string wrong()
    {
        std::string text = sql(
            "select coalesce(string_agg(subject || ': ' || problem, '; ' order by subject, problem), '') "
            "from tekil.verify() where check_name = 'audit'");
        const auto found = must(
            audit::checkSeals(owner, must(audit::trustedKeys(files)), must(audit::readHead(files))));
        for (const audit::SealProblem& problem : found.problems)
            text += (text.empty() ? "" : "; ") + (problem.last == 0 ? "log" : "seal " + std::to_string(problem.last))
                    + ": " + problem.what;
        return text;
    }
    std::string directory() const { return m_directory.path().toStdString(); }
    // As entries_by_number() would: "1 2 4".
    std::string numbers() const
    {
        return sql("select coalesce(string_agg(number::text, ' ' order by number), '') from tekil.audit_chain");
    }

    TestDatabase database;
    db::Connection owner, engine;

private:
    QTemporaryDir m_directory;

public:
    audit::Files files = audit::filesBeside(m_directory.path().toStdString() + "/key");
};

} // namespace tekil::test
