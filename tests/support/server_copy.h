// A second PostgreSQL server, made from a running one in each of the ways that administrators restore or replicate.
#pragma once

#include "tests/support/cluster.h"
#include "tests/support/paths.h"

#include <QTemporaryDir>

namespace tekil::test {

class ServerCopy {
public:
    enum class Method {
        NewTimeline, // as after point-in-time recovery or a promotion
        Snapshot,    // looks like a crash
        Standby,     // read-only until it is promoted
        Empty,       // a new cluster; nothing is copied
        Dump,        // pg_dumpall into a new cluster
    };

    // Copies the server behind this socket directory now, and starts the copy.
    ServerCopy(const std::string& source, std::string database, Method method);
    ~ServerCopy() { crash(); }

    std::string host() const { return m_directory.path().toStdString(); }
    std::string dsn(const std::string& user = "tekil_engine") const;
    std::string sql(const std::string& text, const std::string& user = "postgres") const;
    Ended tekild(std::vector<std::string> arguments) const; // as the owner
    void crash();

private:
    QTemporaryDir m_directory{QString::fromStdString(scratchDirectory() + "/tekil-copy-XXXXXX")};
    std::string m_database;
    std::unique_ptr<Process> m_server;
};

} // namespace tekil::test
