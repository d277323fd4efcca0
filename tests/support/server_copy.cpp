#include "tests/support/server_copy.h"

#include "core/base/process/postgres_heap.h"
#include "tests/support/paths.h"
#include "tests/support/sql_pool.h"

#include <QTest>
#include <libpq-fe.h>
#include <unistd.h>

#include <csignal>

namespace tekil::test {

namespace {

const ProcessOptions kAsPostgres{.user = "postgres", .environment = {process::kPostgresHeap}, .directory = "/"};

void run(const std::vector<std::string>& command, const ProcessOptions& options = kAsPostgres)
{
    if (runToEnd(command, options).exitCode != 0)
        qFatal("%s failed", command.front().c_str());
}

bool accepts(const std::string& dsn)
{
    PGconn* const connection = PQconnectdb(dsn.c_str());
    const bool isOpen = PQstatus(connection) == CONNECTION_OK;
    PQfinish(connection);
    return isOpen;
}

} // namespace

ServerCopy::ServerCopy(const std::string& source, std::string database, Method method) : m_database(std::move(database))
{
    const std::string data = host() + "/data";
    if (geteuid() == 0)
        run({"/bin/chown", "postgres", host()}, {});
    if (method == Method::Dump || method == Method::Empty)
        run({postgresProgram("initdb"), "-N", "-D", data, "-U", "postgres", "-A", "trust", "--locale=C.UTF-8"});
    else
        run({postgresProgram("pg_basebackup"), "-h", source, "-U", "postgres", "-D", data, "-c", "fast", "-N",
             "--no-manifest"});
    if (method == Method::NewTimeline)
        run({"/usr/bin/touch", data + "/recovery.signal"});
    if (method == Method::Standby)
        run({"/usr/bin/touch", data + "/standby.signal"});
    m_server = std::make_unique<Process>(std::vector<std::string>{postgresProgram("postgres"), "-D", data, "-k", host(),
                                                                  "--listen_addresses=", "--restore_command=false",
                                                                  "--jit=off"},
                                         kAsPostgres);
    const std::string superuser = "host=" + host() + " user=postgres dbname=postgres"
                                  + (method == Method::Standby ? "" : " target_session_attrs=read-write");
    if (!QTest::qWaitFor([&] { return accepts(superuser); }, 60'000))
        qFatal("the copy does not start");
    if (method == Method::Dump) {
        run({postgresProgram("pg_dumpall"), "-h", source, "-U", "postgres", "--exclude-database=tekil_template", "-f",
             host() + "/dump"});
        run({postgresProgram("psql"), "-Xq", "-d", superuser + " options=--synchronous_commit=off", "-f",
             host() + "/dump"});
    }
}

std::string ServerCopy::dsn(const std::string& user) const
{
    return "host=" + host() + " dbname=" + m_database + " user=" + user;
}

std::string ServerCopy::sql(const std::string& text, const std::string& user) const
{
    return runSql(dsn(user), text);
}

Ended ServerCopy::tekild(std::vector<std::string> arguments) const
{
    arguments.insert(arguments.begin(), {buildDirectory() + "/bin/tekild", "--dsn", dsn("tekil_owner")});
    return runToEnd(arguments);
}

void ServerCopy::crash()
{
    if (!m_server->isRunning())
        return;
    m_server->send(SIGQUIT);
    m_server->wait();
}

} // namespace tekil::test
