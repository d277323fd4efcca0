#include "tests/support/console_sessions.h"

#include "tests/support/cluster.h"
#include "tests/support/database_reuse.h"

#include <QThreadPool>
#include <dlfcn.h>
#include <libpq-fe.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
#include <string>

namespace tekil::test {

namespace {

// DISCARD ALL without the plans.
constexpr const char* kClearSession
    = "close all; reset role; reset all; deallocate all; unlisten *; discard temp; discard sequences; "
      "select pg_advisory_unlock_all(); set application_name = 'kept for the next test'";

struct InUse {
    std::string conninfo;
    int socket;
};

struct ConsoleSessions {
    std::atomic<bool> isKeeping = false;
    std::mutex mutex; // guards the rest
    std::map<PGconn*, InUse> inUse;
    std::map<std::string, PGconn*> kept;
};

ConsoleSessions& consoleSessions = *new ConsoleSessions; // never destroyed, because connections close at exit

PGconn* reallyConnect(const char* conninfo)
{
    static const auto original = reinterpret_cast<PGconn* (*)(const char*)>(dlsym(RTLD_NEXT, "PQconnectdb"));
    return original(conninfo);
}

void reallyFinish(PGconn* connection)
{
    static const auto original = reinterpret_cast<void (*)(PGconn*)>(dlsym(RTLD_NEXT, "PQfinish"));
    original(connection);
}

bool succeeds(PGconn* connection, const char* command)
{
    PGresult* const result = PQexec(connection, command);
    const bool isDone = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    while (PGnotify* const notification = PQnotifies(connection))
        PQfreemem(notification);
    return isDone;
}

PGconn* takeKept(const std::string& conninfo)
{
    std::unique_lock lock(consoleSessions.mutex);
    const auto kept = consoleSessions.kept.extract(conninfo);
    lock.unlock();
    if (!kept)
        return nullptr;
    stopSparingSession(std::to_string(PQbackendPID(kept.mapped())));
    if (succeeds(kept.mapped(), "reset application_name"))
        return kept.mapped();
    reallyFinish(kept.mapped());
    return nullptr;
}

bool keep(PGconn* connection, const std::string& conninfo)
{
    if (PQtransactionStatus(connection) != PQTRANS_IDLE || !succeeds(connection, kClearSession))
        return false;
    const std::lock_guard lock(consoleSessions.mutex);
    std::erase_if(consoleSessions.kept, [connection](const auto& other) {
        const bool isLeftOver = std::string_view(PQdb(other.second)) != PQdb(connection);
        if (isLeftOver)
            reallyFinish(other.second);
        return isLeftOver;
    });
    if (!consoleSessions.kept.emplace(conninfo, connection).second)
        return false;
    spareSession(std::to_string(PQbackendPID(connection)));
    return true;
}

PGconn* connectOrReuse(const std::string& conninfo)
{
    if (conninfo.find("tekil console") == std::string::npos || !reusesDatabases())
        return reallyConnect(conninfo.c_str());
    PGconn* connection = takeKept(conninfo);
    if (connection == nullptr)
        connection = reallyConnect(conninfo.c_str());
    // A session through a proxy or on another server ends with its test.
    if (PQstatus(connection) == CONNECTION_OK && PQhost(connection) == TestCluster::instance().socketDirectory()) {
        const std::lock_guard lock(consoleSessions.mutex);
        consoleSessions.inUse[connection] = {conninfo, PQsocket(connection)};
    }
    return connection;
}

void finishOrKeep(PGconn* connection)
{
    std::unique_lock lock(consoleSessions.mutex);
    const auto known = consoleSessions.inUse.extract(connection);
    lock.unlock();
    if (!known || !consoleSessions.isKeeping || !keep(connection, known.mapped().conninfo))
        reallyFinish(connection);
}

bool isBeingKept(int socket)
{
    const std::lock_guard lock(consoleSessions.mutex);
    return consoleSessions.isKeeping && std::ranges::any_of(consoleSessions.inUse, [socket](const auto& each) {
               return each.second.socket == socket;
           });
}

} // namespace

KeepConsoleSessions::KeepConsoleSessions()
{
    consoleSessions.isKeeping = true;
}

KeepConsoleSessions::~KeepConsoleSessions()
{
    consoleSessions.isKeeping = false;
    QThreadPool::globalInstance()->waitForDone(); // a late cancel request would stop a statement of the next test
}

} // namespace tekil::test

// NOLINTBEGIN(readability-identifier-naming)
PGconn* PQconnectdb(const char* conninfo)
{
    return tekil::test::connectOrReuse(conninfo);
}

void PQfinish(PGconn* conn)
{
    tekil::test::finishOrKeep(conn);
}

// A console that closes shuts its sockets down first, so that it waits for no statement.
int shutdown(int fd, int how) noexcept
{
    return tekil::test::isBeingKept(fd) ? 0 : static_cast<int>(syscall(SYS_shutdown, fd, how));
}
// NOLINTEND(readability-identifier-naming)
