#include "tests/support/sql_pool.h"

#include <libpq-fe.h>

#include <cstdio>
#include <cstdlib>
#include <map>
#include <mutex>

namespace tekil::test {
namespace {

std::mutex poolMutex;
auto& pool = *new std::multimap<std::string, PGconn*>; // never destroyed, because static fixtures use it at exit

} // namespace

PGconn* borrowConnection(const std::string& dsn)
{
    std::unique_lock lock(poolMutex);
    const auto idle = pool.extract(dsn);
    lock.unlock();
    if (idle) { // the reset also shows whether its server is still there
        PGresult* const reset = PQexec(
            idle.mapped(),
            "reset session authorization; reset role; reset all; deallocate all; discard temp; discard sequences");
        const bool works = PQresultStatus(reset) == PGRES_COMMAND_OK;
        PQclear(reset);
        if (works)
            return idle.mapped();
        PQfinish(idle.mapped());
    }
    return PQconnectdb(dsn.c_str());
}

std::string runSql(const std::string& dsn, const std::string& text)
{
    PGconn* const connection = borrowConnection(dsn);
    PGresult* const result = PQexec(connection, text.c_str());
    if (PQresultStatus(result) != PGRES_COMMAND_OK && PQresultStatus(result) != PGRES_TUPLES_OK) {
        std::fprintf(stderr, "QFATAL : %s: %s\n", text.c_str(), PQerrorMessage(connection));
        std::abort();
    }
    std::string first = PQntuples(result) > 0 && PQnfields(result) > 0 ? PQgetvalue(result, 0, 0) : "";
    PQclear(result);
    returnConnection(dsn, connection);
    return first;
}

void returnConnection(const std::string& dsn, PGconn* connection)
{
    if (const std::lock_guard lock(poolMutex); PQtransactionStatus(connection) == PQTRANS_IDLE)
        pool.emplace(dsn, connection);
    else
        PQfinish(connection);
}

std::string pooledBackends()
{
    const std::lock_guard lock(poolMutex);
    std::string pids;
    for (const auto& [dsn, connection] : pool)
        pids += "," + std::to_string(PQbackendPID(connection));
    return pids;
}

void closeSql(const std::string& dsnPrefix)
{
    const std::lock_guard lock(poolMutex);
    for (auto at = pool.lower_bound(dsnPrefix); at != pool.end() && at->first.starts_with(dsnPrefix);
         at = pool.erase(at))
        PQfinish(at->second);
}

} // namespace tekil::test
