// Which program runs the engine of a shared workspace, and which of several servers a console takes.
#include "app/console/engine/console_engine.h"
#include "core/base/json.h"
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "ui/toolkit/db/connection.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;
using Phase = ui::EngineStatus::Phase;

class TakeoverTest : public QObject {
    Q_OBJECT

    static constexpr int kWait = 60'000;

private Q_SLOTS:
    void oneJoinedConsoleTakesOverWhenTheOtherProgramEnds()
    {
        const QTemporaryDir directory(QString::fromStdString(scratchDirectory()) + u"/tekil-test-takeover-XXXXXX"_s);
        std::filesystem::permissions(directory.path().toStdString(), std::filesystem::perms::all);
        const std::string workspace = directory.filePath(u"ws"_s).toStdString(), anyPort = "127.0.0.1:0";
        Process daemon({buildDirectory() + "/bin/tekild", "run", "--workspace", workspace, "--listen", anyPort,
                        "--admin-listen", anyPort});
        const auto ready = daemon.readLine(std::chrono::seconds(120));
        QVERIFY(ready);
        const std::string dsn = parseJson(*ready)->find("dsn")->text + " user=tekil_owner";
        const auto sql = [&](const std::string& text) { return runToEnd({"psql", dsn, "-XAtqc", text}).output; };
        QTRY_COMPARE_WITH_TIMEOUT(sql("update tekil.engine_instance set broker = 'amqp' returning 1"), "1\n", kWait);
        console::ConsoleEngine one(workspace, false, {anyPort, anyPort}), other(workspace, false, {anyPort, anyPort});
        for (console::ConsoleEngine* console : {&one, &other}) {
            console->start();
            QTRY_COMPARE_WITH_TIMEOUT(console->status().phase, Phase::Joined, kWait);
        }

        daemon.kill();
        QTRY_VERIFY_WITH_TIMEOUT(one.status().phase == Phase::Running || other.status().phase == Phase::Running, kWait);
        const bool oneRuns = one.status().phase == Phase::Running;
        console::ConsoleEngine &first = oneRuns ? one : other, &second = oneRuns ? other : one;
        QVERIFY(!first.status().httpUrl.isEmpty());
        QCOMPARE(second.status().phase, Phase::Joined);
        // RabbitMQ's messages must stay in the outbox.
        QTRY_COMPARE_WITH_TIMEOUT(
            sql("select roles && '{relay,worker}' from tekil.engine_instance where program = 'tekil'"), "f\n", kWait);

        first.drain();
        QTRY_COMPARE_WITH_TIMEOUT(second.status().phase, Phase::Running, kWait);
    }

    void aMalformedAddressDoesNotShowItsPassword()
    {
        const auto options = ui::driverOptions({u"postgresql://ann:Sec%ret9@localhost/tekil"_s, {}}, {}, u"test"_s);
        QVERIFY(!options);
        QVERIFY2(options.error().detail.find("ret9") == std::string::npos, options.error().detail.c_str());
    }

    void ofSeveralHostsTheConsoleTakesThePrimary()
    {
        const TestDatabase database;
        const std::string primary = TestCluster::instance().socketDirectory();
        const ServerCopy standby(primary, database.name(), ServerCopy::Method::Standby);
        const auto isOnStandby = [&](const std::string& options) {
            ui::Connection connection({QString::fromStdString(standby.dsn() + options), u"postgres"_s}, {}, u"test"_s,
                                      std::make_shared<ui::Wire>());
            if (const auto failed = connection.open())
                qFatal("%s", qPrintable(failed->detail));
            return connection.run({u"test"_s, u"select pg_is_in_recovery()"_s, {}})->front().boolean(0);
        };
        const std::string both = " host=" + standby.host() + "," + primary;
        QVERIFY(!isOnStandby(both));
        QVERIFY(isOnStandby(both + " target_session_attrs=any"));
        QVERIFY(isOnStandby(""));
    }
};
TEKIL_TEST(TakeoverTest)
#include "takeover_test.moc"
