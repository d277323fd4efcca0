// The manual's backup and restore for a managed server, run as written and without a superuser.
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QTest>

#include <filesystem>
#include <fstream>

using namespace tekil::test;

class ManagedBackupTest : public QObject {
    Q_OBJECT

    const QTemporaryDir m_folder;

    static std::string ownerAt(const ServerCopy& server)
    {
        return "host=" + server.host() + " dbname=tekil user=tekil_owner";
    }
    Ended follow(const std::string& heading, const ServerCopy& server) const
    {
        const std::string folder = m_folder.path().toStdString();
        std::ofstream(folder + "/services")
            << "[tekil-owner]\ndbname=tekil\nuser=tekil_owner\nhost=" << server.host() << '\n';
        return runToEnd(
            {"bash", "-ec",
             R"(exec 2>&1; PATH=$2:$3:$PATH page=$0/docs/deployment.md; . "$0/tests/install/follow.bash"; follow "$1")",
             sourceDirectory(), heading, buildDirectory() + "/bin",
             std::filesystem::path(postgresProgram("pg_dump")).parent_path()},
            {.environment = {"PGSERVICEFILE=" + folder + "/services"}, .directory = folder});
    }

private Q_SLOTS:
    void aDumpIsRestoredOnANewServer()
    {
        const ServerCopy first("", "postgres", ServerCopy::Method::Empty),
            second("", "postgres", ServerCopy::Method::Empty);
        for (const ServerCopy* server : {&first, &second}) {
            server->sql("create role boss login createrole createdb");
            QCOMPARE(tekild(server->dsn("boss"), {"server", "init"}).exitCode, 0);
        }
        QCOMPARE(tekild(ownerAt(first), {"admin", "operator", "add", "--login", "ann", "--role", "finance"}).exitCode,
                 0);
        QCOMPARE(tekild(ownerAt(first), {"admin", "account", "open", "--currency", "TRY", "--owner", "Kept"}).exitCode,
                 0);

        const Ended saved = follow("Back up a managed server", first);
        QVERIFY2(saved.exitCode == 0, saved.output.c_str());
        const Ended restored = follow("Restore a managed server", second);
        QVERIFY2(restored.exitCode == 0 && restored.output.find("ann has a new login") != std::string::npos,
                 restored.output.c_str());
        QCOMPARE(tekild(ownerAt(second), {"verify"}).exitCode, 0);
        QVERIFY(tekild(ownerAt(second), {"admin", "account", "list"}).output.find("Kept") != std::string::npos);
        QCOMPARE(
            runToEnd({"psql", ownerAt(second) + " user=ann", "-XAtc", "select count(*) from console.payment"}).output,
            "0\n");
    }
};

TEKIL_TEST(ManagedBackupTest)
#include "managed_backup_test.moc"
