// An ordinary user's workspace stays reachable when its runtime directory is removed, as at logout.
#include "core/base/json.h"
#include "tests/support/postgres_server.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/workspace/place.h"

#include <QScopeGuard>
#include <QTest>

using namespace tekil::test;
namespace fs = std::filesystem;

class LostSocketTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void newConnectionsWorkAgain_data()
    {
        QTest::addColumn<int>("parentMode");
        QTest::newRow("the user can create the directory") << 0777;
        QTest::newRow("only root can create it") << 0555;
    }
    void newConnectionsWorkAgain()
    {
        QFETCH(int, parentMode);
        const Place place;
        const fs::path runtime = place.root / "run/user", workspace = place.root / "w";
        fs::create_directories(runtime);
        postgres::giveToOwner(place.root);
        postgres::giveToOwner(runtime);
        fs::permissions(runtime.parent_path(), static_cast<fs::perms>(parentMode));
        copyEmptyWorkspace(workspace);
        const ProcessOptions user{.user = postgres::asOwner().user,
                                  .environment = {"XDG_RUNTIME_DIR=" + runtime.string()}};
        Process engine({tekildForAnyUser(), "run", "--workspace", workspace, "--listen", "127.0.0.1:0",
                        "--admin-listen", "127.0.0.1:0"},
                       user);
        const auto stop = qScopeGuard([&] {
            engine.kill();
            place.tekild({"workspace", "stop", "--workspace", workspace});
        });
        const auto ready = tekil::parseJson(engine.readLine(std::chrono::minutes(3)).value_or(""));
        QVERIFY(ready.ok());
        const std::string dsn = ready->at("dsn").text;

        fs::permissions(runtime.parent_path(), fs::perms::all);
        fs::remove_all(runtime);
        fs::permissions(runtime.parent_path(), static_cast<fs::perms>(parentMode));
        QTRY_COMPARE(asOwner(dsn, "select 1"), "1");

        // A command that comes before the engine has noticed restores the socket itself.
        QCOMPARE(place.tekild({"migrate", "--workspace", workspace}, nullptr, user).exitCode, 0);
        const std::string socket = dsn.substr(dsn.find("host=") + 5);
        engine.pause();
        QVERIFY(fs::remove(socket.substr(0, socket.find(' ')) + "/.s.PGSQL.5432"));
        std::string errors;
        QVERIFY2(place.tekild({"migrate", "--workspace", workspace}, &errors, user).exitCode == 0, errors.c_str());
        engine.goOn();
        QTRY_COMPARE(asOwner(dsn, "select count(*) > 0 from pg_stat_activity where usename = 'tekil_engine'"), "t");
    }
};

TEKIL_TEST(LostSocketTest)
#include "lost_socket_test.moc"
