// Problems of an engine's surroundings raise alarms before they stop payments.
#include "core/engine/health.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QScopeGuard>
#include <QTemporaryDir>

#include <csignal>
#include <fstream>

using namespace tekil::test;

class HealthTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TestDatabase> m_database;
    std::unique_ptr<QTemporaryDir> m_folder;

    std::string file(const std::string& name) const { return m_folder->path().toStdString() + "/" + name; }
    std::unique_ptr<Engine> start(const std::string& config) const
    {
        std::ofstream(file("config")) << config << "\nlisten = '127.0.0.1:0'\nadmin_listen = '127.0.0.1:0'\n";
        auto engine = Engine::start({"--dsn", m_database->dsn(), "--config", file("config")}, {}, file("log"));
        TEKIL_CHECK(engine != nullptr);
        return engine;
    }
    std::string alarm(const std::string& kind) const
    {
        return m_database->sql("select cause || ' ' || priority from console.active_alarms() where kind = '" + kind
                               + "'");
    }
    Command asOwner(const Texts& arguments) const
    {
        return ::tekil::test::tekild(m_database->dsn("tekil_owner"), arguments);
    }
    std::string makeAuditKey(const std::string& name) const
    {
        std::ofstream(file(name + ".pem")) << asOwner({"audit", "key", "--make", file(name)}).output;
        return "audit_key = '" + file(name) + "'";
    }
    void makeCertificate(const std::string& days) const
    {
        QCOMPARE(runToEnd({"openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-days", days, "-subj",
                           "/CN=localhost", "-keyout", file("tls.key"), "-out", file("tls.crt")})
                     .exitCode,
                 0);
    }
    static bool exports(const Engine& engine, const std::string& series)
    {
        return exchange(engine.adminPort(), "GET", "/metrics", {}).body.find("\n" + series) != std::string::npos;
    }

private Q_SLOTS:
    void initTestCase() { makeClusterDurable(); }
    void init()
    {
        m_database = std::make_unique<TestDatabase>();
        m_folder = std::make_unique<QTemporaryDir>();
    }
    void cleanup() { m_database.reset(); }

    void aCertificateRaisesAnAlarmUntilItsRenewalIsLoaded()
    {
        makeCertificate("10");
        const auto engine = start("tls_certificate = '" + file("tls.crt") + "'\ntls_key = '" + file("tls.key") + "'");
        QTRY_COMPARE(alarm("certificate"), "expiring 2");
        QVERIFY(exports(*engine, "tekil_tls_certificate_expiry_timestamp_seconds "));
        for (const auto& [days, expected] : {std::pair("1", "last_day 1"), {"15", ""}}) {
            makeCertificate(days);
            engine->process().send(SIGHUP);
            QTRY_COMPARE(alarm("certificate"), expected);
        }
        QCOMPARE(tekil::engine::certificateProblem(std::chrono::seconds(0)).cause, "expired");
    }

    void theDiskThresholdFollowsItsSize()
    {
        const auto cause = [](std::uintmax_t freeMiB, std::uintmax_t sizeGiB) {
            return tekil::engine::diskProblem({sizeGiB << 30, freeMiB << 20, freeMiB << 20}).cause;
        };
        QCOMPARE(cause(1'024, 10) + cause(5'120, 100) + cause(10'240, 4'000), "");
        QCOMPARE(cause(1'023, 10) + cause(5'119, 100) + cause(10'239, 4'000), "lowlowlow");
        QCOMPARE(cause(255, 10), "critical");
    }

    void aDiskWithoutFreeSpaceRaisesAnAlarm()
    {
        const auto engine = start("database_disk = '/proc'");
        QTRY_COMPARE(alarm("disk_space"), "critical 1");
        QVERIFY(exports(*engine, "tekil_disk_free_bytes 0"));
    }

    void aMissingKeyOrALostHeadRaisesAnAlarm()
    {
        QCOMPARE(asOwner({"admin", "account", "open", "--currency", "TRY"}).exitCode, 0);
        auto engine = start(makeAuditKey("first"));
        QTRY_VERIFY(std::filesystem::exists(file("first.head")));
        std::ofstream(file("first.head")) << "99 " << std::string(64, 'a') << "\n";
        QTRY_COMPARE(alarm("audit_head"), "lost 1");
        QVERIFY(exports(*engine, "tekil_audit_head_lost 1"));
        std::ofstream(file("first.head")) << "damaged\n";
        QTRY_COMPARE(alarm("audit_head"), "unusable 2");
        std::filesystem::remove(file("first.head"));
        QTRY_COMPARE(alarm("audit_head"), "");

        for (const std::string& config : {std::string(), makeAuditKey("second")}) {
            QCOMPARE(engine->terminate().value_or(-1), 0);
            QCOMPARE(asOwner({"admin", "account", "open", "--currency", "TRY"}).exitCode, 0);
            engine = start(config);
            QTRY_COMPARE(alarm("audit_key"), config.empty() ? "missing 2" : "wrong 2");
            QCOMPARE(asOwner({"verify", "--audit-keys", file("first.pem")}).exitCode, 0);
        }
        QCOMPARE(asOwner({"audit", "countersign", "--file", file("second"), "--reason", "key lost"}).exitCode, 0);
        QTRY_COMPARE(alarm("audit_key"), "");
        QCOMPARE(asOwner({"verify", "--audit-keys", file("second.pem")}).exitCode, 0);
    }

    void tooFewConnectionsStopTheStartOrRaiseAnAlarm()
    {
        const auto limitTo = [&](const std::string& count) {
            m_database->sql("alter database " + m_database->name() + " connection limit " + count);
        };
        limitTo("14");
        QVERIFY(::tekil::test::tekild(m_database->dsn(), {"run"}).failsWith("needs 17 database connections"));
        limitTo("-1");
        const auto engine = start("roles = ['actions']");
        limitTo("7");
        QTRY_COMPARE(alarm("connections"), "few 2");
        limitTo("-1");
        QTRY_COMPARE(alarm("connections"), "");

        const auto repair = qScopeGuard([&] { m_database->sql("alter role tekil_engine login"); });
        m_database->sql("alter role tekil_engine nologin");
        m_database->sql(
            "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'tekil background'");
        QTRY_COMPARE(alarm("connections"), "failing 1");
    }
};

TEKIL_TEST(HealthTest)

#include "health_test.moc"
