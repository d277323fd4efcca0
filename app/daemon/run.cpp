#include "app/daemon/commands.h"

#include "app/sandbox/demo.h"
#include "core/admin/workspace/engine_lock.h"
#include "core/admin/workspace/server_keeper.h"
#include "core/base/fault.h"
#include "core/base/json.h"
#include "core/engine/engine.h"
#include "core/payments/outbox/brokers.h"
#include "core/payments/recovery/left_behind.h"
#include "tekil_version.h"

#include <fcntl.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <thread>

namespace tekil::daemon {

namespace {

using namespace std::chrono_literals;

constexpr auto kDrainTime = 6s;
constexpr auto kEndTime = 9s; // the contract says that SIGTERM ends within 10 s

// Blocks the signals that end the program in this thread and all that it starts, so that sigwait gets them.
sigset_t blockEndSignals()
{
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    return signals;
}

engine::EngineOptions engineOptions(const RunOptions& options, std::string dsn)
{
    engine::EngineOptions made;
    made.dsn = std::move(dsn);
    made.listen = options.listen;
    made.adminListen = options.adminListen;
    made.program = "tekild";
    made.roles = options.roles;
    if (!options.tlsCertificate.empty())
        made.tls = http::TlsFiles{options.tlsCertificate, options.tlsKey};
    made.connections = options.maxConnections;
    made.connectionsPerAddress = options.maxConnectionsPerAddress;
    made.maxInFlight = options.maxInFlight;
    made.stepWorkers = options.stepWorkers;
    made.queueTarget = options.queueTarget;
    made.intervals = options.intervals;
    made.lease = options.lease;
    made.broker = options.broker;
    made.proxy = options.proxy;
    made.databaseDisk = options.databaseDisk;
    made.queuesPayments = options.dispatch == "queue";
    return made;
}

// What signs the audit log: the key that the configuration names, or the workspace's own.
Result<void> findAudit(const Target& target, const RunOptions& options, engine::EngineOptions& starting)
{
    if (!options.auditKey.empty()) {
        starting.audit = audit::filesBeside(options.auditKey);
        if (!options.auditHead.empty())
            starting.audit->head = options.auditHead;
    } else if (target.workspace()) {
        auto files = audit::filesIn(target.workspace()->directory());
        if (!files)
            return files.error();
        starting.audit = *std::move(files);
    }
    return {};
}

bool hasTerminal()
{
    const int terminal = open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (terminal >= 0)
        close(terminal);
    return terminal >= 0;
}

// The signal that ends the program. SIGHUP does so only without TLS and on a terminal; a service manager means
// "reload".
int waitForEnd(const sigset_t& signals, engine::Engine& engine, bool tls, bool onTerminal)
{
    int signal = 0;
    while (sigwait(&signals, &signal) == 0 && signal == SIGHUP && (tls || !onTerminal)) {
        if (!tls)
            spdlog::info("nothing to reload: SIGHUP reloads only TLS files");
        else if (const auto read = engine.reloadTls(); !read)
            spdlog::error("cannot reload the TLS files; keeping the previous ones: {}", read.error().detail);
        else
            spdlog::info("reloaded the TLS files");
    }
    return signal;
}

void tellReady(const engine::Engine& engine, const std::string& dsn)
{
    std::printf("%s\n", JsonWriter()
                            .boolean("ready", true)
                            .member("http", engine.httpUrl())
                            .member("admin", engine.adminUrl())
                            .member("dsn", db::withoutPassword(dsn).text)
                            .member("instance", engine.instance().text())
                            .take()
                            .c_str());
    std::fflush(stdout);
}

// Says what recovery goes on with, where the end before was not in order.
void tellLeftBehind(const Target& target)
{
    std::vector<std::int64_t> living;
    if (const auto status = workspace::Workspace::status(target.workspace()->directory()))
        for (const workspace::WorkspaceUser& user : status->users)
            living.push_back(user.pid);
    auto connection = target.connectAsOwner(Target::Use::Reads);
    const auto left = connection ? recovery::findLeftBehind(*connection, living)
                                 : Result<recovery::LeftBehind>(connection.error());
    if (!left)
        spdlog::warn("cannot count the payments left by the last shutdown: {}", left.error().detail);
    else if (target.workspace()->report().uncleanEnd || !left->engines.empty())
        spdlog::warn("recovering after an unclean shutdown: {}", left->text());
}

Result<void> checkCombination(const TargetOptions& target, const RunOptions& options)
{
    const auto invalid = [](const char* why) { return Error{ErrorCode::InvalidArgument, why}; };
    if (options.tlsCertificate.empty() != options.tlsKey.empty())
        return invalid("--tls-certificate and --tls-key (tls_certificate and tls_key) must be given together");
    if (!options.auditHead.empty() && options.auditKey.empty())
        return invalid("--audit-head needs --audit-key");
    if (options.demo && !options.tlsCertificate.empty())
        return invalid("--demo cannot be combined with TLS, because its traffic uses plain HTTP");
    if (options.demo && !target.dsn.empty())
        return invalid("--demo needs a local workspace; omit --dsn and TEKIL_DSN");
    return options.demo ? Result<void>() : checkNoServerIsMeant(target);
}

} // namespace

int run(const TargetOptions& targetOptions, const RunOptions& options)
{
    if (const auto checked = checkCombination(targetOptions, options); !checked)
        return usage(checked.error().detail);
    if (const auto broker = messages::openBroker(options.broker); !broker)
        return usage(broker.error().detail);
    const auto redis = cache::RedisAddress::fromUrl(options.cache);
    if (!redis && !options.cache.empty())
        return usage(redis.error().detail);
    const char* const fault = std::getenv("TEKIL_FAULT");
    if (const auto armed = fault::arm(fault ? fault : ""); !armed)
        return usage(armed.error().detail);
    if (fault::isArmed)
        spdlog::warn("TEKIL_FAULT is set: this engine will misbehave at {}; it is for tests only", fault);
    const sigset_t signals = blockEndSignals();
    const bool onTerminal = hasTerminal();
    auto target = Target::open(targetOptions, Target::Missing::IsCreated);
    if (!target)
        return fail(target.error());
    std::unique_ptr<workspace::ServerKeeper> keeper;
    std::optional<workspace::EngineLock> engineLock;
    if (target->workspace()) {
        auto lock = workspace::EngineLock::open(target->workspace()->directory());
        if (!lock)
            return fail(lock.error());
        engineLock.emplace(*std::move(lock)).share();
        keeper = std::make_unique<workspace::ServerKeeper>(*target->workspace());
        tellLeftBehind(*target);
    }
    auto starting = engineOptions(options, target->dsn("tekil_engine"));
    if (target->workspace() && starting.databaseDisk.empty())
        starting.databaseDisk = target->workspace()->directory() / "data";
    if (redis)
        starting.cache = *redis;
    if (const auto found = findAudit(*target, options, starting); !found)
        return fail(found.error());
    const auto secretsKey = secretsKeyOf(targetOptions);
    if (!secretsKey)
        return fail(secretsKey.error());
    starting.secretsKey = *secretsKey;
    std::unique_ptr<sandbox::Demo> demo;
    if (options.demo) {
        auto opened = sandbox::Demo::open(
            {.ownerDsn = target->dsn("tekil_owner"), .directory = target->workspace()->directory()});
        if (!opened)
            return fail(opened.error());
        demo = *std::move(opened);
    }
    auto engine = engine::Engine::start(std::move(starting));
    if (!engine)
        return engine.error().code == ErrorCode::InvalidArgument ? usage(engine.error().detail) : fail(engine.error());
    spdlog::info("tekild {} started on the {}", TEKIL_VERSION, target->description());
    if (demo) {
        if (const auto started = demo->startTraffic((*engine)->httpUrl()); !started)
            return fail(started.error());
        spdlog::info("demo: the simulated bank listens on {}; logins are in {}/demo-logins", demo->bankUrl(),
                     target->workspace()->directory().string());
    }
    tellReady(**engine, target->dsn("tekil_engine"));

    const int signal = waitForEnd(signals, **engine, !options.tlsCertificate.empty(), onTerminal);
    spdlog::info("signal {}: finishing the payments in flight", signal);
    // A database that is silent may hold a thread for longer than is left. Nothing is lost by going: what is not ended
    // keeps its lease, and another engine goes on with it.
    std::thread([] {
        std::this_thread::sleep_for(kEndTime);
        spdlog::warn("shutdown timed out; another engine continues the payments in flight when their leases expire");
        spdlog::shutdown();
        std::_Exit(0);
    }).detach();
    if (demo)
        demo->stopTraffic();
    (*engine)->drain(kDrainTime);
    engine->reset();
    demo.reset();
    keeper.reset();
    if (const auto closed = target->close(); !closed)
        return fail(closed.error());
    return 0;
}

} // namespace tekil::daemon
