// An audit log of a test's own, with a key and a remembered head in a directory beside it.
#pragma once

#include "core/admin/audit/export.h"
#include "core/admin/audit/sealer.h"
#include "core/admin/audit/store.h"
#include "sql_queries.h"
#include "tests/db/payments/books.h"
#include "tests/support/cluster.h"

#include <QTemporaryDir>

#include <string>

namespace tekil::test {

class Log {
public:
    Log();

    void write(int times = 1, const std::string& facts = "{}");
    static void writeOn(db::Connection& connection, const std::string& facts = "{}");
    void seal();
    void sealWith(std::optional<audit::Files> with);
    // As a forger or release 0.3.0 does, whatever the log's key is.
    void forceSeal(const std::optional<audit::Files>& with);
    // Two seals, of the entries 1 to 5 and 6 to 10.
    void fill();
    std::string sql(const std::string& text) const;
    // As somebody who can do everything to the database.
    void harm(const std::string& text) const;

    // What `tekild verify` would say: "entry 3: is gone; seal 10: …".
    std::string wrong();
    std::string directory() const;
    // As entries_by_number() would: "1 2 4".
    std::string numbers() const;

    TestDatabase database;
    db::Connection owner, engine;

private:
    QTemporaryDir m_directory;

public:
    audit::Files files = audit::filesBeside(m_directory.path().toStdString() + "/key");
};

} // namespace tekil::test
