// /readyz and the merchant's responses while the database changes under a running engine.
#include "core/db/connection.h"
#include "tests/support/server_copy.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QScopeGuard>
#include <QTest>

#include <unistd.h>

#include <fstream>

using namespace tekil::test;

namespace {

constexpr int kWait = 30'000;

Reply readiness(const Engine& engine)
{
    return exchange(engine.adminPort(), "GET", "/readyz", {});
}

bool isUnreadyFor(const Engine& engine, const std::string& reason)
{
    const Reply reply = readiness(engine);
    return reply.status == 503 && reply.member("reason").find(reason) != std::string::npos;
}

Reply pay(const Engine& engine)
{
    return Site::post(engine.port(), 0, payment("10.00"), freshKey());
}

// PgBouncer on a Unix socket, in front of the test cluster.
class Pooler {
public:
    Pooler(const std::string& database, const std::string& settings)
    {
        const std::string place = m_directory.path().toStdString();
        std::filesystem::permissions(place, std::filesystem::perms::all);
        std::ofstream(place + "/users") << "\"tekil_engine\" \"\"\n\"tekil_owner\" \"\"\n";
        std::ofstream(place + "/ini") << "[databases]\n* = host=" << TestCluster::instance().socketDirectory()
                                      << "\n[pgbouncer]\nlisten_port = 5432\nunix_socket_dir = " << place
                                      << "\nauth_type = trust\nauth_file = " << place << "/users\n"
                                      << settings << "\n";
        m_process.emplace(Texts{"/usr/sbin/pgbouncer", place + "/ini"},
                          ProcessOptions{.user = "postgres", .directory = "/"});
        if (!QTest::qWaitFor([&] { return std::filesystem::exists(place + "/.s.PGSQL.5432"); }, kWait))
            qFatal("PgBouncer does not start");
        m_dsn = "host=" + place + " dbname=" + database + " user=";
    }
    std::string dsn(const std::string& user = "tekil_engine") const { return m_dsn + user; }

private:
    QTemporaryDir m_directory{QString::fromStdString(scratchDirectory() + "/tekil-pooler-XXXXXX")};
    std::optional<Process> m_process;
    std::string m_dsn;
};

} // namespace

class ReadinessTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Banks> m_banks;
    std::unique_ptr<Site> m_site;

    void configure(const std::string& command) const
    {
        m_site->sql(command);
        m_site->sql("select pg_reload_conf()");
    }
    void endConnections(const std::string& application) const
    {
        m_site->sql("select count(pg_terminate_backend(pid)) from pg_stat_activity where datname = current_database() "
                    "and application_name like '"
                    + application + "'");
    }
    void recovers(const Engine& engine) const
    {
        QTRY_COMPARE_WITH_TIMEOUT(readiness(engine).status, 200, kWait);
        QCOMPARE(pay(engine).status, 201);
    }

private Q_SLOTS:
    void initTestCase() { makeClusterDurable(); }
    void init()
    {
        m_banks = std::make_unique<Banks>("");
        m_site = std::make_unique<Site>(*m_banks);
    }
    void cleanup() { m_site.reset(); }

    void aRunningEngineStopsServingASchemaThatExcludesIt()
    {
        const auto engine = m_site->start();
        m_site->sql("insert into tekil.schema_version (version, name, checksum) values (9000, 'later', '')");
        endConnections("tekil%");
        // Until a heartbeat has found the connections closed, the engine still reports that it is ready.
        const std::string beats = m_site->sql("select beats + 3 from tekil.engine_instance");
        QTRY_COMPARE(m_site->sql("select beats >= " + beats + " from tekil.engine_instance"), "t");
        recovers(*engine);
        m_site->sql("update tekil.schema_version set oldest_program = 8999 where version = 9000");
        QTRY_VERIFY_WITH_TIMEOUT(isUnreadyFor(*engine, "schema 9000, which needs a program built for schema 8999"),
                                 kWait);
        QCOMPARE(pay(*engine).status, 503);
    }

    void anUnfitServerTakesNoPaymentUntilItIsRepaired_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("reason");
        QTest::newRow("read-only") << QStringLiteral("default_transaction_read_only") << QStringLiteral("read-only");
        QTest::newRow("not durable") << QStringLiteral("fsync") << QStringLiteral("set fsync = on");
    }
    void anUnfitServerTakesNoPaymentUntilItIsRepaired()
    {
        QFETCH(QString, setting);
        QFETCH(QString, reason);
        const auto engine = m_site->start();
        QCOMPARE(pay(*engine).status, 201);
        const std::string set = "alter system set " + setting.toStdString();
        const bool good = setting == u"fsync";
        {
            const auto repair = qScopeGuard([&] { configure(set + (good ? " = on" : " = off")); });
            configure(set + (good ? " = off" : " = on"));
            QTRY_VERIFY_WITH_TIMEOUT(isUnreadyFor(*engine, reason.toStdString()), kWait);
            const Reply refused = pay(*engine);
            QCOMPARE(refused.status, 503);
            QCOMPARE(refused.member("retry"), "same-key");
        }
        recovers(*engine);
        QCOMPARE(m_banks->charges().size(), 2U);
    }

    void aPaymentConnectionThatCannotBeOpenedIsNotReady()
    {
        const auto engine = m_site->start();
        QTRY_COMPARE_WITH_TIMEOUT(readiness(*engine).status, 200, kWait);
        {
            const auto repair = qScopeGuard([&] { m_site->sql("alter role tekil_engine connection limit -1"); });
            m_site->sql("alter role tekil_engine connection limit 1");
            endConnections("tekil finish");
            QTRY_VERIFY_WITH_TIMEOUT(isUnreadyFor(*engine, "too many connections"), kWait);
        }
        recovers(*engine);
    }

    void theSchemaIsCheckedAgainAfterAReconnect()
    {
        const auto engine = m_site->start();
        m_site->sql("insert into tekil.schema_version (version, name, checksum, oldest_program) values (9999, "
                    "'future', '', 9999)");
        endConnections("tekil %");
        QTRY_VERIFY2_WITH_TIMEOUT(isUnreadyFor(*engine, "newer than this program"), readiness(*engine).body.c_str(),
                                  kWait);
        QCOMPARE(pay(*engine).status, 503);
        m_site->sql("delete from tekil.schema_version where version = 9999");
        recovers(*engine);
    }

    void ofSeveralHostsThePrimaryIsTaken()
    {
        const std::string primary = TestCluster::instance().socketDirectory();
        const ServerCopy standby(primary, m_site->database().name(), ServerCopy::Method::Standby);
        QVERIFY(tekild(standby.dsn(), {"run"}).failsWith("read-only standby"));
        QCOMPARE(standby.tekild({"verify"}).exitCode, 0);
        const std::string both = standby.dsn() + " host=" + standby.host() + "," + primary;
        QVERIFY(tekild(both + " target_session_attrs=any", {"run"}).failsWith("read-only standby"));
        const auto engine = m_site->start({}, {}, both);
        QVERIFY(engine);
        QCOMPARE(pay(*engine).status, 201);

        // The old primary stays up, but stops taking writes.
        const auto repair = qScopeGuard([&] { configure("alter system reset default_transaction_read_only"); });
        configure("alter system set default_transaction_read_only = on");
        QTRY_COMPARE_WITH_TIMEOUT(readiness(*engine).status, 503, kWait);
        standby.sql("select pg_promote()");
        recovers(*engine);
        QCOMPARE(standby.sql("select count(*) > 0 from tekil.payment where status = 'Completed'"), "t");
    }

    void aPoolerThatSharesSessionsIsRefused_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::newRow("transaction") << QByteArray("pool_mode = transaction");
        QTest::newRow("round robin") << QByteArray(
            "pool_mode = transaction\nserver_round_robin = 1\nmin_pool_size = 4");
        QTest::newRow("statement") << QByteArray("pool_mode = statement");
    }
    void aPoolerThatSharesSessionsIsRefused()
    {
        QFETCH(QByteArray, settings);
        const Pooler pooler(m_site->database().name(), settings.toStdString());
        QVERIFY(tekild(pooler.dsn(), {"run"}).failsWith("pool_mode = session"));
        QVERIFY(tekild(pooler.dsn("tekil_owner"), {"migrate"}).failsWith("pool_mode = session"));
    }

    // In round robin, two clients that take turns on two server processes each keep getting the same one.
    void aFullRoundRobinPoolOfAnySizeIsRefused_data()
    {
        QTest::addColumn<int>("size");
        for (int size = 1; size <= 4; ++size)
            QTest::addRow("%d", size) << size;
    }
    void aFullRoundRobinPoolOfAnySizeIsRefused()
    {
        QFETCH(int, size);
        const Pooler pooler(m_site->database().name(),
                            "pool_mode = transaction\nserver_round_robin = 1\ndefault_pool_size = "
                                + std::to_string(size));
        std::vector<tekil::db::Connection> clients;
        for (int i = 0; i < size; ++i) {
            auto client = tekil::db::Connection::open(pooler.dsn("tekil_owner"));
            QVERIFY(client && client->exec("begin"));
            clients.push_back(*std::move(client));
        }
        for (tekil::db::Connection& client : clients)
            QVERIFY(client.exec("commit"));
        QVERIFY(tekild(pooler.dsn("tekil_owner"), {"migrate"}).failsWith("pool_mode = session"));
    }

    void aSessionPoolerWorksAndAnExhaustedOneIsNotReady()
    {
        const Pooler pooler(m_site->database().name(), "pool_mode = session\ndefault_pool_size = 20");
        auto first = m_site->start({}, {}, pooler.dsn());
        QVERIFY(first);
        recovers(*first);
        const auto second = m_site->start({}, {}, pooler.dsn());
        QVERIFY(second);
        QVERIFY(readiness(*second).status == 503 || pay(*second).status == 201);
        first.reset();
        recovers(*second);
    }

    // docs/scaling.md states the number.
    void anEngineWithAllRolesHoldsAtMostFifteenConnections()
    {
        const auto engine = m_site->start();
        recovers(*engine);
        QTRY_COMPARE_WITH_TIMEOUT(m_site->sql("select count(*) from tekil.outbox_message where state = 'pending'"), "0",
                                  kWait);
        const std::string count
            = "select count(*) from pg_stat_activity where datname = current_database() and usename = "
              "'tekil_engine'";
        QCOMPARE_LE(std::stoi(m_site->sql(count)), 15);
        QCOMPARE_LE(std::stoi(m_site->sql(count + " and application_name = 'tekil background'")), 3);
    }

    void aReloadDoesNotStopAnEngineWithoutTls()
    {
        const auto engine = m_site->start();
        engine->process().send(SIGHUP);
        QTRY_VERIFY_WITH_TIMEOUT(engine->log().find("nothing to reload") != std::string::npos, kWait);
        QCOMPARE(pay(*engine).status, 201);
    }

    void anErrorsTypeLinksToItsExplanation()
    {
        const auto engine = m_site->start();
        const Reply missing = exchange(engine->port(), "GET", "/payments/x", {});
        const Reply page = exchange(engine->port(), "GET", missing.member("type"), {});
        QCOMPARE(page.status, 200);
        QVERIFY2(page.body.find("Bearer token") != std::string::npos, page.body.c_str());
        QVERIFY(exchange(engine->port(), "GET", "/problems", {}).body.find("409 /problems/key-expired")
                != std::string::npos);
        QCOMPARE(exchange(engine->port(), "GET", "/problems/nothing", {}).status, 404);
        QCOMPARE(exchange(engine->port(), "POST", "/problems/key-expired", {}).status, 405);
    }
};
TEKIL_TEST(ReadinessTest)
#include "readiness_test.moc"
