#include "tests/support/cluster.h"

#include "tests/support/postgres_server.h"
#include "tests/support/sql_pool.h"
#include "tests/support/templates.h"

#include <signal.h>

#include <atomic>
#include <filesystem>

namespace tekil::test {

namespace fs = std::filesystem;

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
    m_name = "test_" + std::to_string(++count);
    runSql(TestCluster::instance().dsn("postgres", "postgres"),
           "CREATE DATABASE " + m_name + " OWNER tekil_owner STRATEGY FILE_COPY TEMPLATE "
               + (content == Content::Schema ? kTemplateDatabase : "template0"));
}

TestDatabase::~TestDatabase()
{
    closeSql(dsn("postgres"));
    runSql(TestCluster::instance().dsn("postgres", "postgres"), "DROP DATABASE " + m_name + " WITH (FORCE)");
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
