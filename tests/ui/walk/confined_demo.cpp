#include "tests/ui/walk/confined_demo.h"

#include "tests/support/paths.h"
#include "tests/support/postgres_server.h"
#include "tests/support/sql_pool.h"
#include "tests/support/ui_desk.h"

#include <QDesktopServices>
#include <QSettings>
#include <fcntl.h>
#include <unistd.h>

#include <array>

namespace tekil::test::walk {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::array kSchemes{"file"_L1, "http"_L1, "https"_L1, "mailto"_L1};

} // namespace

ConfinedDemo::ConfinedDemo()
{
    postgres::removeLeftovers();
    m_folder.setPath(postgres::makeTemporary());
    confineFiles();
    for (const QLatin1StringView scheme : kSchemes)
        QDesktopServices::setUrlHandler(scheme, this, "ignoreUrl");
    m_engine = std::make_unique<console::ConsoleEngine>(m_folder.filesystemPath() / "ws", true,
                                                        console::ListenOverrides{"127.0.0.1:0", "127.0.0.1:0"});
    m_engine->start();
    const auto isRunning = [this] { return m_engine->status().phase == ui::EngineStatus::Phase::Running; };
    if (!QTest::qWaitFor([&] { return isRunning() || !m_engine->status().problem.isEmpty(); }, 10 * kWait)
        || !isRunning())
        qFatal("the demo did not start: %s", qPrintable(m_engine->status().problem));
    stopServerAfterCrash();
    // These changes can be requested but never approved. The first three would give the engine a new address or
    // folder, and the last could lock the walk out.
    sql("update tekil.action_right set may_decide = false "
        "where kind in ('change_provider', 'change_webhook', 'change_channel', 'change_operator')");
}

ConfinedDemo::~ConfinedDemo()
{
    for (const QLatin1StringView scheme : kSchemes)
        QDesktopServices::unsetUrlHandler(scheme);
    ui::waitForThreads(std::chrono::milliseconds(kWait));
    m_engine.reset();
    m_folder.removeRecursively();
}

void ConfinedDemo::confineFiles() const
{
    const QString home = m_folder.filePath(u"home"_s);
    m_folder.mkpath(home);
    m_folder.mkpath(files().path());
    for (const char* name : {"HOME", "TMPDIR", "XDG_RUNTIME_DIR", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME"})
        qputenv(name, QFile::encodeName(home));
    for (const QSettings::Format format : {QSettings::IniFormat, QSettings::NativeFormat})
        QSettings::setPath(format, QSettings::UserScope, home);
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QDir::setCurrent(files().path());
    const QDir samples(QString::fromStdString(sourceDirectory()) + u"/tests/data/settlement"_s);
    for (const QString& name : samples.entryList({u"*.csv"_s, u"camt053-0*.xml"_s}))
        QFile::copy(samples.filePath(name), files().filePath(name));
}

// A workspace's PostgreSQL outlives a crashed console. The shell reads a pipe that closes when this process ends.
void ConfinedDemo::stopServerAfterCrash()
{
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0)
        qFatal("cannot create a pipe");
    m_serverStopper = std::make_unique<process::Child>(
        process::Launch{.command = {"sh", "-c", R"(read -r _; read -r pid <"$0/postmaster.pid" && kill -QUIT "$pid")",
                                    sql("show data_directory")},
                        .inputFd = ends[0],
                        .deathSignal = 0});
    ::close(ends[0]);
}

ui::SignInPlace ConfinedDemo::place() const
{
    return {{}, {}, ui::Environment::Demo, m_engine->directory() + u"/demo-logins"_s};
}

std::string ConfinedDemo::sql(const std::string& text) const
{
    const std::string dsn = m_engine->status().conninfo.toStdString() + " user=postgres";
    std::string result = runSql(dsn, text);
    closeSql(dsn);
    return result;
}

} // namespace tekil::test::walk
