#include "tests/support/database_reuse.h"

#include "tests/support/cluster.h"
#include "tests/support/exhaustive.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"
#include "tests/support/sql_pool.h"
#include "tests/support/templates.h"

#include <atomic>
#include <mutex>
#include <set>
#include <thread>

namespace tekil::test {

namespace {

struct Reuse {
    std::atomic<int> objections = 0;
    std::mutex mutex; // guards the rest
    std::vector<std::string> ready;
    std::set<std::string> spared; // pids
};

Reuse& reuse = *new Reuse; // never destroyed, because static fixtures use it at exit

std::string superuserOf(const std::string& database)
{
    return TestCluster::instance().dsn(database, "postgres");
}

// A statement of a closed connection could otherwise commit after the reset.
void endOtherSessions(const std::string& database)
{
    std::string spared = pooledBackends();
    for (const std::string& pid : reuse.spared)
        spared += "," + pid;
    const std::string end = "select count(pg_terminate_backend(pid)) from pg_stat_activity where datname = '" + database
                            + "' and backend_type = 'client backend' and pid not in (0" + spared + ")";
    while (runSql(superuserOf("postgres") + " options=--client_min_messages=error", end) != "0")
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
}

std::string reusableTemplate()
{
    static const std::string name = [] {
        std::string made = "reusable_template";
        // Autovacuum would analyze a database that lives this long, at a moment that no test controls.
        runSql(superuserOf("postgres"), "alter system set autovacuum = off");
        runSql(superuserOf("postgres"), "select pg_reload_conf()");
        runSql(superuserOf("postgres"),
               "create database " + made + " strategy file_copy template " + kTemplateDatabase);
        if (qEnvironmentVariableIsSet("TEKIL_TEST_KEEP_PLANS"))
            runSql(superuserOf(made), contentOf(sourceDirectory() + "/tests/support/database_plans.sql"));
        runSql(superuserOf(made), contentOf(sourceDirectory() + "/tests/support/database_reuse.sql"));
        closeSql(superuserOf(made));
        return made;
    }();
    return name;
}

} // namespace

bool reusesDatabases()
{
    return qEnvironmentVariableIsSet("TEKIL_TEST_REUSE") && !isExhaustive() && reuse.objections == 0;
}

NewDatabases::NewDatabases()
{
    ++reuse.objections;
}

NewDatabases::~NewDatabases()
{
    --reuse.objections;
}

void spareSession(const std::string& backendPid)
{
    const std::lock_guard lock(reuse.mutex);
    reuse.spared.insert(backendPid);
}

void stopSparingSession(const std::string& backendPid)
{
    const std::lock_guard lock(reuse.mutex);
    reuse.spared.erase(backendPid);
}

// Planning is most of a test's time. With generic plans, which engines use too, a kept session plans a statement once.
void createReusableDatabase(const std::string& name)
{
    runSql(superuserOf("postgres"),
           "create database " + name + " owner tekil_owner strategy file_copy template " + reusableTemplate());
    runSql(superuserOf("postgres"), "alter database " + name + " set plan_cache_mode = force_generic_plan");
}

std::string takeResetDatabase()
{
    const std::lock_guard lock(reuse.mutex);
    if (reuse.ready.empty())
        return {};
    std::string name = std::move(reuse.ready.back());
    reuse.ready.pop_back();
    return name;
}

bool resetForReuse(const std::string& database)
{
    const std::lock_guard lock(reuse.mutex);
    // Its own session, because a change of this setting discards a session's plans.
    const std::string withoutTriggers = superuserOf(database) + " options=--session_replication_role=replica";
    if (runSql(superuserOf("postgres"), "select datallowconn from pg_database where datname = '" + database + "'")
            != "t"
        || runSql(withoutTriggers, "select to_regnamespace('reuse')").empty())
        return false;
    endOtherSessions(database);
    if (runSql(withoutTriggers, "select reuse.reset()") != "t")
        return false;
    reuse.ready.push_back(database);
    return true;
}

} // namespace tekil::test
