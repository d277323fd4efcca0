#include "tests/support/cluster.h"

#include "tests/support/database_reuse.h"
#include "tests/support/postgres_server.h"
#include "tests/support/sql_pool.h"
#include "tests/support/templates.h"

#include <signal.h>

#include <atomic>
#include <filesystem>

namespace tekil::test {

namespace fs = std::filesystem;

namespace {

std::atomic<int> liveDatabases = 0;

} // namespace

TestCluster& TestCluster::instance()
{
    static TestCluster cluster;
    return cluster;
}

TestCluster::TestCluster()
{
    postgres::removeLeftovers();
    m_directory = postgres::makeTemporary();
    copyEmptyCluster(m_directory + "/data");
    start();
}

TestCluster::~TestCluster()
{
    postgres::stopServer(*m_server, SIGQUIT);
    std::error_code ignored;
    fs::remove_all(m_directory, ignored);
}

void TestCluster::start()
{
    m_server = postgres::startServer(m_directory + "/data", m_directory);
    // The first session of a database writes its relation cache to a file, which copies then inherit.
    runSql(dsn(kTemplateDatabase, "postgres"), "select 1");
    closeSql(dsn(kTemplateDatabase, "postgres"));
}

void TestCluster::crash()
{
    postgres::stopServer(*m_server, SIGQUIT);
}

void TestCluster::crashAndRestart()
{
    crash();
    start();
}

std::string TestCluster::dsn(std::string_view database, std::string_view user) const
{
    return "host=" + m_directory + " port=5432 dbname=" + std::string(database) + " user=" + std::string(user);
}

TestDatabase::TestDatabase(Content content)
{
    static std::atomic<int> count = 0;
    ++liveDatabases;
    const bool isReusable = content == Content::Schema && reusesDatabases();
    if (isReusable)
        m_name = takeResetDatabase();
    if (!m_name.empty())
        return;
    m_name = "test_" + std::to_string(++count);
    if (isReusable)
        createReusableDatabase(m_name);
    else
        runSql(TestCluster::instance().dsn("postgres", "postgres"),
               "CREATE DATABASE " + m_name + " OWNER tekil_owner STRATEGY FILE_COPY TEMPLATE "
                   + (content == Content::Schema ? kTemplateDatabase : "template0"));
}

TestDatabase::~TestDatabase()
{
    if (!reusesDatabases() || !resetForReuse(m_name)) {
        closeSql(dsn(""));
        runSql(TestCluster::instance().dsn("postgres", "postgres"), "DROP DATABASE " + m_name + " WITH (FORCE)");
    }
    // Operators' logins outlive their database, and each one that this role administers slows down the next.
    if (--liveDatabases == 0)
        runSql(TestCluster::instance().dsn("postgres", "postgres"),
               "delete from pg_auth_members m using pg_roles r "
               "where m.member = to_regrole('tekil_login_maker') and r.oid = m.roleid and r.rolcanlogin "
               "and current_setting('server_version_num')::int < 160000");
}

std::string TestDatabase::dsn(std::string_view user) const
{
    return TestCluster::instance().dsn(m_name, user);
}

std::string TestDatabase::sql(const std::string& text) const
{
    return runSql(dsn("postgres"), text);
}

} // namespace tekil::test
