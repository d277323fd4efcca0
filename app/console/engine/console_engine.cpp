// One thread at a time: coming up, or going down. The window reads a copy of the status.
#include "app/console/engine/console_engine.h"

#include "app/console/engine/workspace_settings.h"
#include "core/admin/setup/changes.h"
#include "core/admin/workspace/secrets_key.h"
#include "core/base/log.h"
#include "core/engine/roles.h"
#include "core/payments/recovery/left_behind.h"
#include "tekil_version.h"

#include <QJsonDocument>
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/spdlog.h>

#include <unistd.h>

#include <algorithm>
#include <utility>

namespace tekil::console {

using namespace std::chrono_literals;

namespace {

constexpr auto kDrainTime = 8s;
constexpr int kNiceness = 5; // the window comes first
constexpr std::size_t kSamples = 60;
constexpr int kSecondsToTakeOver = 5; // a program that restarts gets its ports back

// From here on the log is the workspace's own; what cannot be written there stays on stderr.
void logInto(const std::filesystem::path& directory)
{
    std::error_code failed;
    std::filesystem::create_directories(directory / "log", failed);
    try {
        auto logger = spdlog::rotating_logger_mt("tekil", (directory / "log" / "tekil.log").string(), 8 << 20, 4);
        logging::configure(*logger);
        logger->flush_on(spdlog::level::info);
        spdlog::set_default_logger(std::move(logger));
    } catch (const spdlog::spdlog_ex& error) {
        spdlog::warn("cannot open the workspace's log file; logging to stderr: {}", error.what());
    }
}

ui::EngineStatus::Phase phaseOf(workspace::WorkspacePhase phase)
{
    switch (phase) {
    case workspace::WorkspacePhase::WaitingForAnother: return ui::EngineStatus::Phase::Waiting;
    case workspace::WorkspacePhase::Creating: return ui::EngineStatus::Phase::Creating;
    case workspace::WorkspacePhase::Starting:
    case workspace::WorkspacePhase::Recovering: return ui::EngineStatus::Phase::Starting;
    case workspace::WorkspacePhase::Restoring:
    case workspace::WorkspacePhase::BackingUp:
    case workspace::WorkspacePhase::Migrating: return ui::EngineStatus::Phase::Migrating;
    }
    return ui::EngineStatus::Phase::Starting;
}

} // namespace

ConsoleEngine::ConsoleEngine(std::filesystem::path directory, bool demo, ListenOverrides listen)
    : m_directory(std::move(directory)), m_demo(demo), m_listen(std::move(listen))
{
    m_status.settings = readSettings(m_directory);
    connect(&m_second, &QTimer::timeout, this, &ConsoleEngine::count);
    connect(&m_second, &QTimer::timeout, this, &ConsoleEngine::takeOverIfAlone);
    connect(&m_second, &QTimer::timeout, this, &ConsoleEngine::followDiskLimit);
}

ConsoleEngine::~ConsoleEngine()
{
    if (m_thread.joinable())
        m_thread.join();
    bringDown();
}

void ConsoleEngine::start()
{
    m_second.start(1000);
    runOnThread([this] { bringUp(); });
}

// Between Running and drain() no other thread changes m_engine or m_demonstration.
sandbox::Demo* ConsoleEngine::runningDemo() const
{
    return !m_draining && status().phase == ui::EngineStatus::Phase::Running ? m_demonstration.get() : nullptr;
}

void ConsoleEngine::playDemo(DemoScenario scenario)
{
    if (!runningDemo())
        return;
    if (scenario == DemoScenario::RelayStopped)
        m_engine->pauseRelay(kDemoRelayPause);
    m_demonstration->play(scenario);
}

void ConsoleEngine::retry()
{
    if (status().phase != ui::EngineStatus::Phase::Failed || m_draining)
        return;
    set([](ui::EngineStatus& now) {
        now.phase = ui::EngineStatus::Phase::Starting;
        now.problem.clear();
    });
    runOnThread([this] { bringUp(); });
}

void ConsoleEngine::drain()
{
    if (m_draining)
        return;
    m_draining = true;
    set([](ui::EngineStatus& now) { now.phase = ui::EngineStatus::Phase::Draining; });
    runOnThread([this] { bringDown(); });
}

bool ConsoleEngine::applySettings(const ui::WorkspaceSettings& settings)
{
    const ui::EngineStatus before = status();
    if (m_draining || !before.databaseReady || !writeSettings(m_directory, settings))
        return false;
    const ui::WorkspaceSettings old = before.settings.value_or(settings);
    const bool hasNewPorts = old.port != settings.port || old.adminPort != settings.adminPort;
    // A demo's traffic keeps the address that it started with.
    const bool restarts = before.phase == ui::EngineStatus::Phase::Failed
                          || (hasNewPorts && !m_demo && before.phase != ui::EngineStatus::Phase::Joined);
    set([&](ui::EngineStatus& now) {
        now.settings = settings;
        if (hasNewPorts)
            m_listen = {};
        if (restarts)
            now.phase = ui::EngineStatus::Phase::Starting;
    });
    if (restarts)
        runOnThread([this] {
            stopEngine();
            bringUp();
        });
    return true;
}

void ConsoleEngine::firstSetup(const QJsonArray& changes, bool onlyCheck)
{
    if (m_draining)
        return;
    runOnThread([this, json = QJsonDocument(changes).toJson().toStdString(), onlyCheck] {
        auto owner = db::Connection::open(m_workspace->dsn("tekil_owner"), {.applicationName = "tekil setup"});
        const std::string by = "guided setup, uid " + std::to_string(::getuid());
        const auto text = owner ? setup::firstSetup(*owner, json, onlyCheck, by) : Result<std::string>(owner.error());
        const QJsonObject answer = text ? QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object()
                                        : QJsonObject{
                                              {QStringLiteral("message"), QString::fromStdString(text.error().detail)}};
        if (!onlyCheck)
            followSetup(true);
        QMetaObject::invokeMethod(this, [this, answer] { Q_EMIT setupAnswered(answer); }, Qt::QueuedConnection);
    });
}

void ConsoleEngine::deliver(const QPointer<QObject>& context, std::function<void()> call)
{
    QMetaObject::invokeMethod(
        this,
        [context, call = std::move(call)] {
            if (context)
                call();
        },
        Qt::QueuedConnection);
}

void ConsoleEngine::sendRequests(const QVector<ui::MerchantRequest>& requests, QObject* context,
                                 std::function<void(const QVector<ui::MerchantResponse>&)> then)
{
    if (m_draining)
        return;
    runOnThread([this, requests, url = status().httpUrl.toStdString(), context = QPointer(context), then] {
        deliver(context, [then, responses = sendToEngine(url, requests)] { then(responses); });
    });
}

// The demo is closed on the same thread, and so only afterwards.
void ConsoleEngine::openDemoAccount(qint64 balanceMinor, QObject* context,
                                    std::function<void(std::optional<qint64>)> then)
{
    const sandbox::Demo* demo = runningDemo();
    if (!demo)
        return then(std::nullopt);
    runOnThread([this, demo, balanceMinor, context = QPointer(context), then] {
        const Result<std::int64_t> opened = demo->openAccount(balanceMinor);
        if (!opened)
            spdlog::warn("cannot open a demo account: {}", opened.error().detail);
        deliver(context, [then, id = opened ? std::optional<qint64>(*opened) : std::nullopt] { then(id); });
    });
}

QString ConsoleEngine::demoApiKey() const
{
    const sandbox::Demo* demo = runningDemo();
    return demo ? QString::fromStdString(demo->apiKey()) : QString();
}

void ConsoleEngine::followDiskLimit()
{
    if (const sandbox::Demo* demo = runningDemo(); demo && demo->isAtDiskLimit() != status().isDemoAtDiskLimit)
        set([](ui::EngineStatus& now) { now.isDemoAtDiskLimit = !now.isDemoAtDiskLimit; });
}

void ConsoleEngine::showSeeding(DemoProgress progress)
{
    if (const std::optional<DemoProgress> shown = status().seeding; !shown || shown->percent != progress.percent)
        set([progress](ui::EngineStatus& now) { now.seeding = progress; });
}

// Reads whether the guided setup is still needed, and starts the simulated bank if a provider uses it.
bool ConsoleEngine::followSetup(bool runsBank)
{
    auto owner = db::Connection::open(m_workspace->dsn("tekil_owner"), {.applicationName = "tekil start"});
    const auto state = owner ? setup::localState(*owner) : Result<setup::LocalState>(owner.error());
    if (!state) {
        fail(state.error());
        return false;
    }
    set([&](ui::EngineStatus& now) { now.needsSetup = state->hasNoOperator && !m_demo; });
    m_usesRabbitMq = state->usesRabbitMq;
    if (!runsBank || !state->usesSimulatedBank || m_bank)
        return true;
    auto started = SimulatedBank::start(*owner, m_workspace->directory());
    if (!started) {
        fail(started.error());
        return false;
    }
    m_bank = std::move(started).value();
    return true;
}

void ConsoleEngine::runOnThread(std::function<void()> work)
{
    // The next piece waits for the one before on the new thread, never on the window's.
    m_thread = std::thread([work = std::move(work), before = std::move(m_thread)]() mutable {
        if (before.joinable())
            before.join();
        work();
    });
}

ui::EngineStatus ConsoleEngine::status() const
{
    const std::lock_guard lock(m_mutex);
    return m_status;
}

QString ConsoleEngine::directory() const
{
    return QString::fromStdString(m_directory.string());
}

void ConsoleEngine::set(const std::function<void(ui::EngineStatus&)>& change)
{
    {
        const std::lock_guard lock(m_mutex);
        change(m_status);
    }
    QMetaObject::invokeMethod(this, &EmbeddedEngine::changed, Qt::QueuedConnection);
}

void ConsoleEngine::fail(const Error& error)
{
    spdlog::error("{}: {}", nameOf(error.code), error.detail);
    set([&](ui::EngineStatus& now) {
        now.phase = ui::EngineStatus::Phase::Failed;
        now.problem = QString::fromStdString(error.detail);
    });
}

bool ConsoleEngine::openWorkspace()
{
    if (m_workspace)
        return true;
    workspace::WorkspaceOptions options;
    options.onPhase = [this](workspace::WorkspacePhase phase) {
        set([phase](ui::EngineStatus& now) { now.phase = phaseOf(phase); });
    };
    auto opened = workspace::Workspace::open(m_directory, options);
    if (!opened) {
        fail(opened.error());
        return false;
    }
    m_workspace.emplace(std::move(opened).value());
    logInto(m_workspace->directory());
    spdlog::info("tekil {} uses the workspace {}", TEKIL_VERSION, m_workspace->directory().string());
    m_keeper = std::make_unique<workspace::ServerKeeper>(*m_workspace);
    const std::string dsn = m_workspace->dsn("nobody");
    const auto server = db::Connection::open(m_workspace->dsn("tekil_engine"), {.applicationName = "tekil start"});
    const int major = server ? server->serverVersion() / 10'000 : 0;
    set([&](ui::EngineStatus& now) {
        now.databaseReady = true;
        // The person's own login takes the place of the one in it.
        now.conninfo = QString::fromStdString(dsn);
        now.serverMajor = major;
        now.schemaVersion = m_workspace->report().migration.to;
    });
    countLeftBehind();
    return true;
}

// What the end before has left, where it was not in order: the window says that it is taken up again.
void ConsoleEngine::countLeftBehind()
{
    std::vector<std::int64_t> living;
    if (const auto status = workspace::Workspace::status(m_directory))
        for (const workspace::WorkspaceUser& user : status->users)
            living.push_back(user.pid);
    auto owner = db::Connection::open(m_workspace->dsn("tekil_owner"), {.applicationName = "tekil start"});
    const auto left = owner ? recovery::findLeftBehind(*owner, living) : Result<recovery::LeftBehind>(owner.error());
    if (!left) {
        spdlog::warn("cannot count the payments left by the last shutdown: {}", left.error().detail);
        return;
    }
    if (!m_workspace->report().uncleanEnd && left->engines.empty())
        return;
    spdlog::warn("recovering after an unclean shutdown ({}): {}", m_workspace->report().uncleanWhat, left->text());
    set([&](ui::EngineStatus& now) {
        now.recovering = true;
        now.recoveringPayments = left->claimed + left->processing;
        now.recoveringUnknown = left->unknown;
    });
}

bool ConsoleEngine::startEngine()
{
    if (m_engine)
        return true;
    engine::EngineOptions options;
    options.dsn = m_workspace->dsn("tekil_engine");
    options.program = "tekil";
    options.databaseDisk = m_workspace->directory() / "data";
    {
        const std::lock_guard lock(m_mutex);
        const ui::WorkspaceSettings settings = m_status.settings.value_or(ui::WorkspaceSettings());
        options.listen = m_listen.api.empty() ? "127.0.0.1:" + std::to_string(settings.port) : m_listen.api;
        options.adminListen = m_listen.admin.empty() ? "127.0.0.1:" + std::to_string(settings.adminPort)
                                                     : m_listen.admin;
    }
    options.niceness = kNiceness;
    if (m_usesRabbitMq) {
        // This engine has only the PostgreSQL broker, so its relay would drop what RabbitMQ's subscribers expect.
        spdlog::warn("this workspace last used RabbitMQ: messages wait in the outbox until tekild runs a relay");
        options.roles = engine::roleNames();
        std::erase(options.roles, "relay");
        std::erase(options.roles, "worker");
    }
    auto audit = audit::filesIn(m_workspace->directory());
    if (!audit) {
        fail(audit.error());
        return false;
    }
    options.audit = *std::move(audit);
    const auto secretsKey = workspace::openSecretsKey(m_workspace->directory());
    if (!secretsKey) {
        fail(secretsKey.error());
        return false;
    }
    options.secretsKey = *secretsKey;
    const auto proxy = messages::Proxy::fromUrl(qgetenv("TEKIL_PROXY").toStdString());
    if (!proxy) {
        fail({proxy.error().code, "TEKIL_PROXY: " + proxy.error().detail});
        return false;
    }
    options.proxy = *proxy;
    for (const QString& host : qEnvironmentVariable("TEKIL_NO_PROXY").split(u',', Qt::SkipEmptyParts))
        options.proxy.exceptions.push_back(host.trimmed().toStdString());
    auto started = engine::Engine::start(std::move(options));
    if (!started) {
        fail(started.error());
        return false;
    }
    const std::lock_guard lock(m_mutex);
    m_engine = std::move(started).value();
    return true;
}

bool ConsoleEngine::openDemo()
{
    if (!m_demo || m_demonstration)
        return true;
    auto opened = sandbox::Demo::open({.ownerDsn = m_workspace->dsn("tekil_owner"),
                                       .directory = m_workspace->directory(),
                                       .onProgress = [this](DemoProgress progress) { showSeeding(progress); }});
    if (!opened) {
        fail(opened.error());
        return false;
    }
    m_demonstration = std::move(opened).value();
    return true;
}

void ConsoleEngine::bringUp()
{
    if (!openWorkspace())
        return;
    if (!m_engineLock) {
        auto lock = workspace::EngineLock::open(m_workspace->directory());
        if (!lock)
            return fail(lock.error());
        m_engineLock.emplace(*std::move(lock));
    }
    if (m_engine || m_engineLock->takeIfFree())
        return runEngine();
    if (followSetup(false))
        set([](ui::EngineStatus& now) { now.phase = ui::EngineStatus::Phase::Joined; });
}

void ConsoleEngine::takeOverIfAlone()
{
    if (m_draining || status().phase != ui::EngineStatus::Phase::Joined)
        return;
    m_secondsAlone = m_engineLock->takeIfFree() ? m_secondsAlone + 1 : 0;
    if (m_secondsAlone <= kSecondsToTakeOver)
        return;
    m_secondsAlone = 0;
    spdlog::info("the other program's engine has ended; starting this console's own");
    set([](ui::EngineStatus& now) { now.phase = ui::EngineStatus::Phase::Starting; });
    runOnThread([this] { runEngine(); });
}

void ConsoleEngine::runEngine()
{
    if (!followSetup(true) || !openDemo() || !startEngine())
        return;
    const std::string url = m_engine->httpUrl();
    if (m_demonstration)
        if (const auto started = m_demonstration->startTraffic(url); !started)
            return fail(started.error());
    spdlog::info("the engine accepts payments at {}", url);
    set([&](ui::EngineStatus& now) {
        now.phase = ui::EngineStatus::Phase::Running;
        now.httpUrl = QString::fromStdString(url);
    });
}

void ConsoleEngine::stopEngine()
{
    std::unique_ptr<engine::Engine> engine;
    {
        const std::lock_guard lock(m_mutex);
        engine = std::move(m_engine);
    }
    if (engine && !engine->drain(kDrainTime))
        spdlog::warn("some payments are still in flight; another engine continues them when their leases expire");
}

void ConsoleEngine::bringDown()
{
    if (m_demonstration)
        m_demonstration->stopTraffic();
    stopEngine();
    m_demonstration.reset();
    m_bank.reset();
    m_engineLock.reset();
    m_keeper.reset();
    if (m_workspace) {
        if (const auto closed = m_workspace->close(); !closed)
            spdlog::error("the workspace did not close cleanly: {}", closed.error().detail);
        m_workspace.reset();
        spdlog::info("shut down cleanly");
    }
    set([](ui::EngineStatus& now) {
        now.phase = ui::EngineStatus::Phase::Stopped;
        now.databaseReady = false;
    });
}

// Counts for the question at the end; the engine's own counters may be read from any thread.
void ConsoleEngine::count()
{
    const std::lock_guard lock(m_mutex);
    if (!m_engine)
        return;
    const engine::EngineCounts counts = m_engine->counts();
    if (!m_requests.empty() && counts.requests < m_requests.back())
        m_requests.clear(); // the engine was restarted
    m_requests.push_back(counts.requests);
    if (m_requests.size() > kSamples)
        m_requests.pop_front();
    m_status.inFlight = counts.inFlight;
    m_status.requestsLastMinute = counts.requests - m_requests.front();
}

} // namespace tekil::console
