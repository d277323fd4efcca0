// The console under an X server that ends.
#include "tests/support/test_main.h"
#include "tests/system/admin/workspace/place.h"

#include <QScopeGuard>
#include <QTest>

using namespace tekil::test;

class DisplayLossTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void losingTheDisplayShutsDownAsSigtermDoes()
    {
        const std::string program = buildDirectory() + "/bin/tekil";
        if (!std::filesystem::exists(program))
            QSKIP("this build has no console");
        const Place place;
        const std::filesystem::path workspace = place.root / "ws", log = workspace / "log/tekil.log";
        copyEmptyWorkspace(workspace);
        const auto stopLeftovers = qScopeGuard(
            [&] { place.tekild({"workspace", "stop", "--workspace", workspace.string()}); });
        Process server({"Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0", "1440x900x24"});
        const std::optional<std::string> display = server.readLine();
        QVERIFY(display);
        Process console(
            {program, "--workspace", workspace.string(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"},
            {.environment = {"DISPLAY=:" + *display, "QT_QPA_PLATFORM=xcb",
                             "XDG_CONFIG_HOME=" + (place.root / "config").string()},
             .errorFile = ""});
        QTRY_VERIFY2_WITH_TIMEOUT(contentOf(log).find("the engine accepts payments") != std::string::npos,
                                  contentOf(log).c_str(), 300'000);
        QVERIFY(std::filesystem::exists(workspace / "data/postmaster.pid"));
        server.send(SIGTERM);
        QCOMPARE(console.wait().value_or(-1), 0);
        QVERIFY(has(contentOf(log), "shut down cleanly"));
        QVERIFY(!std::filesystem::exists(workspace / "data/postmaster.pid"));
        QVERIFY(server.wait());
    }
};

TEKIL_TEST(DisplayLossTest)

#include "display_loss_test.moc"
