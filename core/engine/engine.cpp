#include "core/engine/engine.h"

#include "core/admin/notifications/notifier.h"
#include "core/admin/secrets/secret_store.h"
#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/base/json.h"
#include "core/db/compatibility.h"
#include "core/db/preflight.h"
#include "core/engine/connection_budget.h"
#include "core/engine/database_log.h"
#include "core/engine/health.h"
#include "core/engine/open_files.h"
#include "core/engine/process_series.h"
#include "core/engine/roles.h"
#include "core/engine/upkeep.h"
#include "core/http/problem.h"
#include "core/http/server.h"
#include "core/jobs/database_task.h"
#include "core/metrics/sampler.h"
#include "core/payments/api/merchant_api.h"
#include "core/payments/cache/response_cache.h"
#include "core/payments/outbox/brokers.h"
#include "core/payments/pipeline/provider_load.h"
#include "core/payments/recovery/lost_commits.h"
#include "core/payments/recovery/provider_events.h"
#include "core/payments/recovery/recovery.h"
#include "core/providers/provider_store.h"
#include "sql_queries.h"
#include "tekil_version.h"

#include <spdlog/spdlog.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>
#include <utility>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kHeartbeat = 1s;
constexpr auto kHeartbeatLimit = 4s;
constexpr auto kDatabaseLook = 500ms;
constexpr auto kReadyWait = 3s; // start() returns after it even if the engine is not ready
constexpr int kBeatsToTell = 10;
constexpr std::size_t kOwnFiles = 512; // the database, providers, logs
constexpr auto kDoorbell = 150ms; // at most this often people's consoles are woken

// As many connections as files may be open, less those that the engine needs itself.
std::size_t roomFor(std::size_t connections)
{
    const std::size_t files = raiseOpenFiles();
    if (files >= connections + kOwnFiles)
        return connections;
    const std::size_t room = std::max(files, 2 * kOwnFiles) - kOwnFiles;
    spdlog::warn("only {} files may be open at once: at most {} connections are accepted instead of {}; raise the "
                 "limit (ulimit -n, LimitNOFILE)",
                 files, room, connections);
    return room;
}

std::string hostName()
{
    char name[256] = {};
    gethostname(name, sizeof name - 1);
    return name;
}

} // namespace

struct Engine::Impl {
    Impl(EngineOptions given, audit::Sealer sealer, std::unique_ptr<messages::Broker> opened)
        : options(std::move(given)), broker(std::move(opened)),
          background(options.dsn, jobs::batchSettings("background"), kSharedConnections, options.niceness),
          loop({.name = "engine", .threads = 1, .niceness = options.niceness}), providers(loop, options.secretsKey),
          restores(options.dsn, instance), pipeline(loop, providers, pipelineOptions()),
          api(pipeline, options.intervals.apiKeyCache),
          events(options.dsn, instance, options.niceness, options.secretsKey, providers), takeovers(pipeline),
          lostCommits(pipeline, restores),
          health(instance, pipeline.context().traffic.recorder().registry(), options.databaseDisk),
          // The reconcile role exports tekil_reconcile_age_seconds, so it needs the database-wide gauges too.
          sampler(pipeline.context().traffic.recorder(), {.dsn = options.dsn,
                                                          .instance = instance,
                                                          .niceness = options.niceness,
                                                          .monitorsDatabase = has("metrics") || has("reconcile")}),
          roleTasks(makeRoleTasks({options, instance, pipeline, takeovers, events.task(), *broker, relayPausedUntil,
                                   providers, background}))
    {
        restores.onNewServer([this](db::Connection& connection, std::chrono::nanoseconds intactAt) {
            return lostCommits.findMissing(connection, intactAt);
        });
        const int niceness = options.niceness + kBackgroundNiceness;
        ownTasks.add(std::make_unique<jobs::ChoreTask>("heartbeat", kHeartbeat, pipeline.chores(),
                                                       std::bind_front(&Impl::beat, this)));
        ownTasks.add(std::make_unique<jobs::PeriodicTask>(
            jobs::PeriodicTask::Options{.name = "notify", .period = kDoorbell, .scheduler = jobs::timers()},
            [this] { return ring(); }));
        // Not a chore: refusals and a full disk matter most while the database is down.
        ownTasks.add(std::make_unique<jobs::PeriodicTask>(
            jobs::PeriodicTask::Options{
                .name = "refusals", .period = kHeartbeat * kBeatsToTell, .scheduler = jobs::timers()},
            [this] {
                health.checkHost();
                return tellRefusals();
            }));
        ownTasks.add(std::make_unique<jobs::PeriodicTask>(
            jobs::PeriodicTask::Options{.name = "database log", .period = kDatabaseLook, .scheduler = jobs::timers()},
            [this] {
                if (hasStarted && !drained)
                    databaseLog.note(databaseProblem(), bootTime());
                return Result<void>();
            }));
        ownTasks.add(makeUpkeep(background, options.intervals.upkeep, std::move(sealer), health));
        ownTasks.add(makeLedgerCheck(options.dsn, niceness, instance));
        ownTasks.add(std::make_unique<jobs::DatabaseTask>(
            jobs::DatabaseTask::Options{.name = "notifications", .period = 1s, .shared = &background},
            std::bind_front(&notifications::Notifier::step,
                            std::make_shared<notifications::Notifier>(options.secretsKey, options.proxy))));
        if (options.secretsKey)
            ownTasks.add(std::make_unique<jobs::DatabaseTask>(
                jobs::DatabaseTask::Options{.name = "secrets", .period = 1min, .shared = &background},
                [this, key = *options.secretsKey](db::Connection& connection) {
                    return std::exchange(secretsJustChecked, false) ? jobs::NextRun()
                                                                    : secrets::keepEncrypted(connection, key);
                }));
    }

    operations::Options pipelineOptions();
    bool has(std::string_view role) const { return hasRole(options, role); }
    bool takesPayments() const { return has("api") || has("worker") || has("recovery"); }
    std::optional<std::string> databaseProblem() const;
    bool databaseUp() const { return !databaseProblem(); }
    http::Response readiness() const;
    Result<void> loadProviders(db::Connection connection);
    Result<void> listen();
    Result<void> listenToMerchants();
    void watchCertificate();
    Result<void> registerInstance(db::Connection& connection);
    Result<jobs::NextRun> beat(db::Connection& connection);
    Result<void> ring();
    Result<void> makeGood(db::Connection& connection);
    Result<void> tellProviders(db::Connection& connection);
    Result<void> tellRefusals();
    void tellDraining();
    void answerAdmin(const http::Request& request, const http::Responder& responder);
    std::string scrape();
    bool drain(std::chrono::milliseconds within);

    const EngineOptions options;
    const std::unique_ptr<messages::Broker> broker;
    const Uuid instance = Uuid::next();
    std::atomic<std::chrono::nanoseconds> relayPausedUntil{};
    std::atomic<bool> hasStarted = false;
    std::atomic<bool> drained = false;
    std::atomic<bool> registered = false;
    std::atomic<std::int64_t> heardAt = 0; // bootTime() of the last heartbeat that was written
    std::atomic<int> beats = 0;
    bool secretsJustChecked = false; // the start found nothing left for the task's first run
    DatabaseLog databaseLog;
    std::string toldRefusals;
    std::string toldStates; // of the chores' thread
    jobs::ConnectionPool background;
    http::Loop loop;
    providers::ProviderRegistry providers;
    recovery::RestoreWatch restores;
    operations::Pipeline pipeline;
    api::MerchantApi api;
    std::optional<cache::ResponseCache> responseCache;
    recovery::ProviderEvents events;
    recovery::Recovery takeovers;
    recovery::LostCommits lostCommits; // of the chores' thread
    Health health;
    metrics::Sampler sampler;
    jobs::TaskGroup ownTasks; // of every engine; they continue while it drains
    jobs::TaskGroup roleTasks;
    std::unique_ptr<http::Server> merchants;
    std::unique_ptr<http::Server> admin;
};

operations::Options Engine::Impl::pipelineOptions()
{
    operations::Options made{.dsn = options.dsn,
                             .instance = instance,
                             .niceness = options.niceness,
                             .lease = options.lease,
                             .admission = {}};
    made.queuesPayments = options.queuesPayments;
    made.hasSubscribers = [this, discards = options.broker == messages::kPostgresBroker && hasRole(options, "relay")] {
        return !discards || bootTime() < relayPausedUntil.load();
    };
    made.wakeRecovery = [this] { takeovers.wake(); };
    made.stepWorkers = options.stepWorkers;
    made.secretsKey = options.secretsKey;
    made.checkServer = [this](db::Connection& connection) {
        auto usable = db::checkDurability(connection);
        if (usable)
            usable = db::checkNotOutdated(connection, db::embeddedSchema());
        return usable ? restores.check(connection) : db::asUnavailable(usable);
    };
    made.admission.maxInFlight = options.maxInFlight;
    made.admission.target = options.queueTarget;
    made.admission.burst = options.queueTarget * 2;
    made.admission.longest = options.queueTarget * 4;
    return made;
}

// Before the first request, so that a provider with unreadable credentials is refused before any claim.
Result<void> Engine::Impl::loadProviders(db::Connection connection)
{
    if (auto added = providers::registerKinds(connection); !added)
        return added;
    if (options.secretsKey) {
        const auto published = secrets::publishKey(connection, *options.secretsKey);
        const auto next = published ? secrets::keepEncrypted(connection, *options.secretsKey) : published.error();
        if (!next)
            return next.error();
        secretsJustChecked = !next->has_value();
    }
    return providers.refresh(connection);
}

Result<void> Engine::Impl::listen()
{
    if (has("api"))
        if (const auto listening = listenToMerchants(); !listening)
            return listening;
    auto started = http::Server::start(
        loop, {.listen = options.adminListen, .handler = [this](http::Request request, http::Responder responder) {
                   answerAdmin(request, responder);
               }});
    if (!started)
        return started.error();
    admin = *std::move(started);
    return {};
}

Result<void> Engine::Impl::listenToMerchants()
{
    if (options.cache)
        api.useCache(responseCache.emplace(*options.cache, options.dsn, options.niceness));
    http::ServerOptions serving;
    serving.listen = options.listen;
    serving.handler = [this](http::Request request, http::Responder responder) {
        if (recovery::ProviderEvents::isFor(request.path))
            events.handle(request, responder);
        else
            api.handle(std::move(request), std::move(responder));
    };
    serving.limits.connections = roomFor(options.connections);
    serving.limits.connectionsPerAddress = options.connectionsPerAddress;
    serving.tls = options.tls;
    serving.hasRequestIds = true;
    api.setServesTls(options.tls.has_value());
    auto started = http::Server::start(loop, std::move(serving));
    if (!started)
        return started.error();
    merchants = *std::move(started);
    watchCertificate();
    return {};
}

// Only when the server has just loaded the files: a renewal that it has not loaded must not end the alarm.
void Engine::Impl::watchCertificate()
{
    if (!options.tls)
        return;
    if (const auto loaded = http::TlsContext::load(*options.tls))
        health.setCertificateExpiry((*loaded)->expiry());
}

Result<void> Engine::Impl::registerInstance(db::Connection& connection)
{
    db::Params params;
    params.add(instance).add(options.program).add(TEKIL_VERSION).add(hostName()).add(getpid());
    params.add(activeRoles(options));
    params.add(merchants ? std::optional(merchants->url()) : std::nullopt).add(admin->url());
    params.add(options.broker == messages::kPostgresBroker ? messages::kPostgresBroker : "amqp");
    params.add(options.secretsKey ? options.secretsKey->ids() : std::vector<std::string>());
    params.add(db::embeddedSchema().version());
    const auto done = connection.run(sql::engine::registerInstance, params);
    registered = done.ok();
    if (!done)
        return done.error();
    heardAt = bootTime().count();
    pipeline.context().watch.registered(done->int64(0, 0), done->int64(0, 1));
    return {};
}

// Logs the counts of refusals when they have changed. Unlike the stored ones, they are visible while the database is
// down.
Result<void> Engine::Impl::tellRefusals()
{
    std::string text;
    for (const auto& [status, count] : api.answers())
        if (status >= 400)
            text += (text.empty() ? "" : ", ") + std::to_string(status) + ": " + std::to_string(count);
    if (text != toldRefusals)
        spdlog::info("refused since the start: {}", text);
    toldRefusals = text;
    return {};
}

Result<jobs::NextRun> Engine::Impl::beat(db::Connection& connection)
{
    ++beats;
    const bool wasRegistered = registered;
    Result<void> done = wasRegistered ? pipeline.settle(connection) : registerInstance(connection);
    if (done && wasRegistered) {
        heardAt = bootTime().count();
        done = pipeline.halted() ? makeGood(connection) : tellProviders(connection);
    }
    if (!done)
        return done.error();
    if (takesPayments() && !drained)
        pipeline.checkConnections();
    if (registered)
        done = health.report(connection);
    return done ? Result<jobs::NextRun>(jobs::NextRun()) : done.error();
}

// Commits were lost. The instance's own row may be among them.
Result<void> Engine::Impl::makeGood(db::Connection& connection)
{
    registered = false;
    return lostCommits.step(connection);
}

Result<void> Engine::Impl::tellProviders(db::Connection& connection)
{
    std::vector<db::Arguments> items;
    std::string states;
    for (const operations::ProviderCondition& each : providerConditions(pipeline.context())) {
        db::Arguments& item = items.emplace_back().set("provider", each.id).set("breaker", nameOf(each.breaker));
        item.set("cause", nameOf(each.cause)).set("in_flight", each.inFlight).set("usual_ms", each.usual.count());
        item.set("instance", instance);
        states += each.name + " " + std::string(nameOf(each.breaker)) + ", ";
    }
    // A change is told at once, figures now and then.
    if (states == toldStates && beats % kBeatsToTell != 0)
        return {};
    const auto done = db::runBatch(connection, sql::engine::providerStates, items);
    if (!done)
        return done.error();
    toldStates = std::move(states);
    return {};
}

Result<void> Engine::Impl::ring()
{
    const auto notify = [](db::Connection& connection) {
        const auto done = connection.run(sql::engine::doorbell, {}, db::Mode::Reads);
        return done ? Result<void>() : done.error();
    };
    if (pipeline.context().traffic.takeChanged() && !pipeline.chores().push({notify}))
        return Error{ErrorCode::Overloaded, "its worker's queue is full"};
    return {};
}

std::string Engine::Impl::scrape()
{
    metrics::Registry& registry = pipeline.context().traffic.recorder().registry();
    updateProcessSeries(registry, pipeline, api, merchants ? merchants->counts() : http::ServerCounts{}, databaseUp());
    if (responseCache)
        responseCache->updateSeries(registry);
    return registry.text();
}

std::optional<std::string> Engine::Impl::databaseProblem() const
{
    if (auto problem = pipeline.chores().connectionProblem())
        return problem;
    // A frozen server raises no error: what counts is that something was written lately.
    if (bootTime() - std::chrono::nanoseconds(heardAt) >= kHeartbeatLimit)
        return "the database has not confirmed a recent heartbeat";
    return takesPayments() ? pipeline.connectionProblem() : std::nullopt;
}

http::Response Engine::Impl::readiness() const
{
    const auto problem = databaseProblem();
    const bool draining = drained, commitsLost = pipeline.halted();
    const bool ready = !problem && !draining && !commitsLost;
    JsonWriter body;
    body.member("status", ready ? "ready" : "not ready").boolean("database", !problem).boolean("draining", draining);
    body.boolean("commitsLost", commitsLost).member("instance", instance.text());
    if (!ready)
        body.member("reason", draining      ? "the engine is shutting down"
                              : commitsLost ? "the database lost commits; recent payments are being checked"
                                            : *problem);
    return http::jsonResponse(ready ? 200 : 503, body.take());
}

void Engine::Impl::answerAdmin(const http::Request& request, const http::Responder& responder)
{
    if (request.method != "GET" && request.method != "HEAD") {
        responder.answer(http::problem(http::ProblemType::MethodNotAllowed, "allowed here: GET, HEAD",
                                       {.members = {}, .headers = {{"Allow", "GET, HEAD"}}}));
    } else if (request.path == "/healthz") {
        responder.answer(http::jsonResponse(200, "{\"status\":\"alive\"}"));
    } else if (request.path == "/readyz") {
        responder.answer(readiness());
    } else if (request.path == "/metrics") {
        http::Response response{.status = 200, .headers = {}, .body = scrape()};
        response.headers.set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        responder.answer(std::move(response));
    } else {
        responder.answer(http::problemOf(Error{ErrorCode::NotFound, "this port has /healthz, /readyz and /metrics"}));
    }
}

void Engine::Impl::tellDraining()
{
    [[maybe_unused]] const bool taken = pipeline.chores().push(
        jobs::Chore{[this](db::Connection& connection) -> Result<void> {
            const auto done = connection.run(sql::engine::draining, db::Params().add(instance));
            return done ? Result<void>() : done.error();
        }});
}

bool Engine::Impl::drain(std::chrono::milliseconds within)
{
    if (drained.exchange(true))
        return true;
    const auto end = std::chrono::steady_clock::now() + within;
    api.drain();
    if (responseCache)
        responseCache->hold();
    if (merchants)
        merchants->beginDrain();
    roleTasks.hold();
    tellDraining();
    fault::at(fault::Drain);
    const bool ended = pipeline.drain(std::max<std::chrono::milliseconds>(
        std::chrono::duration_cast<std::chrono::milliseconds>(end - std::chrono::steady_clock::now()), 0ms));
    if (!ended)
        spdlog::warn("{} operations are left to other engines, which continue when their leases expire",
                     pipeline.context().inFlight.size());
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
    for (const auto& server : {merchants.get(), admin.get()})
        if (server)
            server->drain(std::max<std::chrono::milliseconds>(left, 100ms));
    std::atomic<bool> told = false;
    const bool taken = pipeline.chores().push(
        jobs::Chore{[this, &told](db::Connection& connection) -> Result<void> {
                        auto flushed = pipeline.context().events.flush(connection, instance);
                        const auto done = connection.run(sql::engine::end, db::Params().add(instance));
                        told = true;
                        if (!flushed)
                            return flushed;
                        return done ? Result<void>() : done.error();
                    },
                    [&told](const Error&) { told = true; }});
    while (taken && !told && std::chrono::steady_clock::now() < end + 1s)
        std::this_thread::sleep_for(5ms);
    loop.stop();
    sampler.stop(told && pipeline.chores().connected());
    ownTasks.stop();
    roleTasks.stop();
    events.stop();
    pipeline.stop(); // after this nothing refers to `told`
    responseCache.reset();
    return ended;
}

Engine::Engine(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

Engine::~Engine()
{
    drain(0ms);
}

Result<std::unique_ptr<Engine>> Engine::start(EngineOptions options)
{
    auto broker = messages::openBroker(options.broker);
    if (!broker)
        return broker.error();
    auto connection = db::Connection::open(options.dsn, {.applicationName = "tekil start"});
    if (!connection)
        return connection.error();
    if (const auto checked = db::checkBeforeChange(*connection, db::Preflight::Schema); !checked)
        return checked.error();
    if (const auto checked = checkConnectionBudget(*connection, options); !checked)
        return checked.error();
    if (const auto checked = recovery::RestoreWatch(options.dsn, Uuid::next()).check(*connection); !checked)
        return checked.error();
    auto sealer = audit::Sealer::open(options.audit);
    if (!sealer)
        return sealer.error();
    auto impl = std::make_unique<Impl>(std::move(options), *std::move(sealer), *std::move(broker));
    const auto loaded = impl->loadProviders(*std::move(connection));
    if (const auto listening = loaded ? impl->listen() : loaded; !listening) {
        impl->drain(0ms);
        return listening.error();
    }
    impl->health.checkHost();
    impl->ownTasks.start();
    impl->sampler.start();
    impl->roleTasks.start();
    for (const auto end = bootTime() + kReadyWait; !impl->databaseUp() && bootTime() < end;)
        std::this_thread::sleep_for(5ms);
    impl->hasStarted = true;
    return std::unique_ptr<Engine>(new Engine(std::move(impl)));
}

std::string Engine::httpUrl() const
{
    return m_impl->merchants ? m_impl->merchants->url() : std::string();
}

std::string Engine::adminUrl() const
{
    return m_impl->admin->url();
}

Uuid Engine::instance() const
{
    return m_impl->instance;
}

EngineCounts Engine::counts() const
{
    return {.requests = m_impl->api.requests(),
            .ended = m_impl->pipeline.context().traffic.ended(),
            .inFlight = m_impl->pipeline.context().inFlight.size(),
            .databaseUp = m_impl->databaseUp()};
}

void Engine::pauseRelay(std::chrono::milliseconds duration)
{
    m_impl->relayPausedUntil = bootTime() + duration;
}

Result<void> Engine::reloadTls()
{
    if (!m_impl->merchants)
        return {};
    auto reloaded = m_impl->merchants->reloadTls();
    if (reloaded) {
        m_impl->watchCertificate();
        m_impl->health.checkHost();
    }
    return reloaded;
}

bool Engine::drain(std::chrono::milliseconds within)
{
    return m_impl->drain(within);
}

} // namespace tekil::engine
