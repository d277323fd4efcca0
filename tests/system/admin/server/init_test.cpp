// tekild server init and the preflight, on a new PostgreSQL server.
#include "core/base/json.h"
#include "core/db/connection.h"
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QTest>

#include <fstream>

using namespace tekil;
using namespace tekil::test;

class InitTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ServerCopy> m_server;
    const std::string m_roles = "select count(*) from pg_roles where rolname like 'tekil%'";

    std::string dsn(const std::string& user, const std::string& database = "tekil") const
    {
        return "host=" + m_server->host() + " dbname=" + database + " user=" + user;
    }
    Command initAs(const std::string& user, std::vector<std::string> options = {}) const
    {
        options.insert(options.begin(), {"server", "init", "--json"});
        return tekild(dsn(user, "postgres"), options);
    }
    void requirePasswords() const
    {
        std::ofstream(m_server->host() + "/data/pg_hba.conf") << "local all postgres,boss trust\n"
                                                                 "local all all scram-sha-256\n";
        m_server->sql("select pg_reload_conf()");
        QTRY_VERIFY(!db::Connection::open(dsn("tekil_owner")).ok());
    }

    int addOperator(const std::string& owner, const std::string& database, const std::string& login) const
    {
        return tekild(dsn(owner, database), {"admin", "operator", "add", "--login", login, "--role", "operations"})
            .exitCode;
    }
    bool readsPayments(const std::string& login, const std::string& database) const
    {
        auto connection = db::Connection::open(dsn(login, database));
        return connection && connection->exec("select from console.payment");
    }
    std::string passwordFile() const
    {
        std::string file = m_server->host() + "/password";
        std::ofstream(file) << "a-long-enough-password\n";
        return file;
    }

private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<ServerCopy>("", "postgres", ServerCopy::Method::Empty);
        m_server->sql("create role boss login createrole createdb");
    }
    void cleanup() { m_server.reset(); }

    void anAdministratorSetsTheServerUpAndMayRepeatIt()
    {
        const Command first = initAs("boss");
        QVERIFY2(first.exitCode == 0, first.errors.c_str());
        QCOMPARE(
            tekild(dsn("tekil_owner"), {"admin", "operator", "add", "--login", "ann", "--role", "finance"}).exitCode,
            0);
        QCOMPARE(tekild(dsn("tekil_owner"), {"verify"}).exitCode, 0);
        const Command second = initAs("boss");
        QCOMPARE(second.exitCode, 0);
        QVERIFY2(second.output.find("\"passwords\":{}") != std::string::npos, second.output.c_str());

        requirePasswords();
        const JsonValue printed = parseJson(first.output).value();
        for (const char* login : {"tekil_owner", "tekil_engine"})
            QVERIFY(
                db::Connection::open(dsn(login) + " password=" + printed.find("passwords")->find(login)->text).ok());
    }

    void theDatabaseAndThePasswordsCanBeChosen()
    {
        const std::string file = m_server->host() + "/password";
        std::ofstream(file) << "short\n";
        QVERIFY(initAs("boss", {"--engine-password-file", file}).errors.find("at least 12") != std::string::npos);
        QCOMPARE(m_server->sql(m_roles), "0");

        std::ofstream(file) << "a-long-enough-password\n";
        const Command done = initAs("boss", {"--engine-password-file", file, "--database", "Ödeme; x"});
        QVERIFY2(done.exitCode == 0, done.errors.c_str());
        QVERIFY(done.output.find("tekil_engine") == std::string::npos);
        requirePasswords();
        QVERIFY(db::Connection::open(dsn("tekil_engine", "'Ödeme; x'") + " password=a-long-enough-password").ok());
    }

    void aSecondDatabaseHasItsOwnRoles()
    {
        QCOMPARE(initAs("boss").exitCode, 0);
        const std::string passwords = "select string_agg(rolpassword, '' order by rolname) from pg_authid where "
                                      "rolname in ('tekil_owner', 'tekil_engine')";
        const std::string before = m_server->sql(passwords);
        for (int time = 0; time < 2; ++time) {
            const Command second = initAs("boss", {"--database", "Staging", "--engine-password-file", passwordFile()});
            QVERIFY2(second.exitCode == 0, second.errors.c_str());
            QCOMPARE(parseJson(second.output)->textOf("rolePrefix"), "tekil_staging_");
        }
        QCOMPARE(m_server->sql(passwords), before);
        QCOMPARE(m_server->sql("select count(*) from pg_shdepend s join pg_database d on d.oid = s.dbid where "
                               "d.datname = 'Staging' and pg_get_userbyid(s.refobjid) !~ '^tekil_staging_'"),
                 "0");

        QCOMPARE(addOperator("tekil_owner", "tekil", "ann"), 0);
        QCOMPARE(addOperator("tekil_staging_owner", "Staging", "trainee"), 0);
        QVERIFY(readsPayments("ann", "tekil") && readsPayments("trainee", "Staging"));
        for (const char* login : {"ann", "tekil_owner", "tekil_engine"})
            QVERIFY2(!readsPayments(login, "Staging"), login);
        for (const char* login : {"trainee", "tekil_staging_owner", "tekil_staging_engine"})
            QVERIFY2(!readsPayments(login, "tekil"), login);
        QCOMPARE(db::Connection::open(dsn("trainee", "Staging"))
                     ->exec("select role || console.reads_customers() from console.session()")
                     ->text(0, 0),
                 "operationstrue");
        QCOMPARE(tekild(dsn("tekil_staging_owner", "Staging"), {"verify"}).exitCode, 0);

        QVERIFY(initAs("boss", {"--database", "third", "--role-prefix", "tekil_"})
                    .failsWith("belong to the database tekil"));
        QVERIFY(initAs("boss", {"--database", "third", "--role-prefix", "tekil_a;_"}).failsWith("--role-prefix"));
    }

    void databasesThatShareRolesAdmitOnlyTheirOwnOperators()
    {
        // As release 0.3.0 left them: the same roles, and open to every login.
        QCOMPARE(initAs("boss").exitCode, 0);
        m_server->sql("create database staging template tekil owner tekil_owner");
        m_server->sql("grant connect on database tekil to public; create role exporter login");
        QCOMPARE(addOperator("tekil_owner", "tekil", "ann"), 0);
        QCOMPARE(addOperator("tekil_owner", "staging", "trainee"), 0);
        QVERIFY(readsPayments("trainee", "tekil"));

        const Command migrated = tekild(dsn("tekil_owner"), {"migrate"});
        QVERIFY2(migrated.errors.find("trainee is not an operator") != std::string::npos, migrated.errors.c_str());
        QCOMPARE(addOperator("tekil_owner", "staging", "later"), 0);
        QVERIFY(!readsPayments("trainee", "tekil") && !readsPayments("later", "tekil"));
        QVERIFY(readsPayments("ann", "tekil") && readsPayments("trainee", "staging"));
        QVERIFY(db::Connection::open(dsn("exporter")).ok());
        QVERIFY(initAs("boss", {"--database", "staging", "--engine-password-file", passwordFile()})
                    .failsWith("shares its logins with tekil"));
        QVERIFY(tekild(dsn("tekil_owner", "staging"),
                       {"admin", "operator", "add", "--login", "ann", "--role", "finance", "--existing"})
                    .failsWith("already in use"));

        QCOMPARE(tekild(dsn("tekil_owner"), {"admin", "operator", "disable", "--login", "ann"}).exitCode, 0);
        QCOMPARE(m_server->sql("select has_database_privilege('ann', 'tekil', 'connect')"), "f");
        QCOMPARE(tekild(dsn("tekil_owner"), {"admin", "operator", "enable", "--login", "ann"}).exitCode, 0);
        QVERIFY(readsPayments("ann", "tekil"));

        m_server->sql("revoke connect on database tekil from ann"); // as after loading a dump into a new database
        m_server->sql("grant connect on database tekil to later"); // like an operator that the dump lacks
        const Command restored = tekild(dsn("tekil_owner"), {"server", "restored"});
        QCOMPARE(restored.exitCode, 0);
        QVERIFY2(restored.errors.find("later is not an operator") != std::string::npos, restored.errors.c_str());
        QVERIFY(readsPayments("ann", "tekil") && !readsPayments("trainee", "tekil"));

        m_server->sql("alter database staging owner to postgres");
        QVERIFY(tekild(dsn("tekil_owner", "staging"), {"migrate"}).errors.find("every login can connect")
                != std::string::npos);
    }

    void anUnfitServerIsRefusedBeforeAnyChange()
    {
        m_server->sql("create role clerk login createdb");
        QVERIFY(initAs("clerk").failsWith("needs CREATEROLE and CREATEDB"));
        m_server->sql("create database legacy owner boss template template0 encoding 'LATIN5' locale 'C'");
        QVERIFY(initAs("boss", {"--database", "legacy"}).failsWith("LATIN5, not UTF8"));
        QVERIFY(tekild(dsn("boss", "legacy"), {"migrate"}).failsWith("LATIN5, not UTF8"));
        m_server->sql("create database tekil owner boss");
        QVERIFY(initAs("boss").failsWith("belongs to boss"));
        QVERIFY(tekild(dsn("boss"), {"migrate"}).failsWith("run tekild server init"));
        QCOMPARE(db::Connection::open(dsn("boss"))->exec("select from pg_namespace where nspname = 'tekil'")->count(),
                 0);

        m_server->sql("alter system set full_page_writes = off");
        m_server->sql("select pg_reload_conf()");
        QTRY_COMPARE(m_server->sql("show full_page_writes"), "off");
        QVERIFY(initAs("boss", {"--database", "other"}).failsWith("set full_page_writes = on"));
        QCOMPARE(m_server->sql(m_roles), "0");
    }

    void aWrongLoginOrAReadOnlyDatabaseIsNamed()
    {
        QCOMPARE(initAs("postgres").exitCode, 0);
        QVERIFY(tekild(dsn("boss"), {"run"}).failsWith("connect as tekil_engine"));
        QVERIFY(tekild(dsn("tekil_engine"), {"migrate"}).failsWith("connect as tekil_owner"));
        QVERIFY(tekild(dsn("tekil_engine"), {"admin", "account", "open", "--currency", "TRY"})
                    .failsWith("connect as tekil_owner"));
        QVERIFY(tekild(dsn("tekil_engine", "postgres"), {"run"}).failsWith("check dbname"));
        m_server->sql("alter database tekil set default_transaction_read_only = on");
        QVERIFY(tekild(dsn("tekil_engine"), {"run"}).failsWith("read-only: turn"));
        QVERIFY(
            tekild(dsn("tekil_owner"), {"admin", "account", "open", "--currency", "TRY"}).failsWith("read-only: turn"));
        QCOMPARE(tekild(dsn("tekil_owner"), {"admin", "merchant", "list"}).exitCode, 0);
    }
};
TEKIL_TEST(InitTest)
#include "init_test.moc"
