#include "core/engine/roles.h"

#include "core/admin/approvals/executor.h"
#include "core/base/clock.h"
#include "core/engine/connection_tests.h"
#include "core/engine/reconciler.h"
#include "core/engine/settlement_fetcher.h"
#include "core/engine/settlement_folders.h"
#include "core/metrics/insights.h"
#include "core/payments/outbox/brokers.h"
#include "core/payments/outbox/event_retention.h"
#include "core/payments/outbox/postgres_broker.h"
#include "core/payments/outbox/relay.h"
#include "core/payments/outbox/webhook_sender.h"
#include "core/payments/outbox/worker.h"
#include "core/payments/pipeline/pipeline.h"
#include "core/payments/recovery/reevaluation.h"
#include "core/payments/requests/retention.h"
#include "core/reconciliation/import/upload_jobs.h"

namespace tekil::engine {
namespace {

using namespace std::chrono_literals;

std::unique_ptr<jobs::PeriodicTask> every(std::chrono::milliseconds period, const char* name,
                                          const RoleContext& context, jobs::DatabaseWork work)
{
    const jobs::DatabaseTask::Options options{.name = name,
                                              .period = period,

                                              .shared = &context.background};
    return std::make_unique<jobs::DatabaseTask>(options, std::move(work));
}

// Work that moves money pauses while the engine recovers from lost commits.
jobs::DatabaseWork unlessHalted(const RoleContext& context, jobs::DatabaseWork work)
{
    return [context, work = std::move(work)](db::Connection& connection) {
        return context.pipeline.halted() ? jobs::NextRun() : work(connection);
    };
}

// The task owns the job.
template <class Job>
jobs::DatabaseWork stepsOf(std::shared_ptr<Job> job)
{
    return std::bind_front(&Job::step, std::move(job));
}

void addRelay(const RoleContext& context, jobs::TaskGroup& tasks)
{
    auto webhooks = every(
        500ms, "webhooks", context,
        stepsOf(std::make_shared<messages::WebhookSender>(context.instance, messages::WebhookSender::kTimeout,
                                                          context.options.secretsKey, context.options.proxy)));
    const auto relay = std::make_shared<messages::Relay>(context.broker.publisher(),
                                                         [sender = webhooks.get()] { sender->wake(); });
    // Its own connection, because it keeps a transaction open while the broker confirms.
    jobs::DatabaseTask::Options options{
        .name = "relay", .period = 200ms, .dsn = context.options.dsn, .niceness = context.options.niceness};
    options.settings = jobs::batchSettings(options.name);
    options.settings->idleInTransactionTimeoutMs = 20'000; // releases the batch of a frozen relay
    tasks.add(std::make_unique<jobs::DatabaseTask>(options, [context, relay](db::Connection& connection) {
        return bootTime() < context.relayPausedUntil.load() ? jobs::NextRun() : relay->step(connection);
    }));
    tasks.add(std::move(webhooks));
}

void addWorker(const RoleContext& context, jobs::TaskGroup& tasks)
{
    const messages::Worker::Options options{
        .instance = context.instance,
        .lease = context.options.lease,
        .room =
            [context] { // the other half is for new requests and recovery
                const std::size_t limit = (context.options.maxInFlight + 1) / 2;
                return limit - std::min(context.pipeline.context().inFlight.size(), limit);
            },
        .start =
            [context](operations::Resumed resumed) {
                resume(context.pipeline.context(), context.pipeline, std::move(resumed), operations::Stage::Send);
            }};
    const auto consume = [&](const messages::Broker& broker) {
        return unlessHalted(context, stepsOf(std::make_shared<messages::Worker>(broker.consumer(), options)));
    };
    tasks.add(every(100ms, "worker", context, consume(context.broker)));
    // Operators retry parked messages through the PostgreSQL queue, whichever broker delivered them.
    if (context.options.broker != messages::kPostgresBroker)
        tasks.add(every(1s, "worker retries", context, consume(*messages::makePostgresBroker())));
}

void addRecovery(const RoleContext& context, jobs::TaskGroup& tasks)
{
    tasks.add(context.takeovers);
    tasks.add(context.eventPoll);
    const auto reevaluate = [context](db::Connection& connection) {
        return recovery::reevaluate(connection, context.instance);
    };
    tasks.add(every(2s, "reevaluation", context, unlessHalted(context, reevaluate)));
}

void addInsights(const RoleContext& context, jobs::TaskGroup& tasks)
{
    tasks.add(every(5s, "insights", context, metrics::rollUpInsights));
}

// Previews, imports and purges the files that operators upload. A shutdown leaves a running job to another engine.
void addUploads(const RoleContext& context, jobs::TaskGroup& tasks, int niceness)
{
    const auto uploads = std::make_shared<reconciliation::UploadJobs>(reconciliation::UploadJobs::Options{
        .dsn = context.options.dsn, .instance = context.instance, .lease = context.options.lease});
    const auto work = [context, uploads, purgeAt = 0ns]() mutable {
        Result<bool> more = !context.pipeline.halted();
        if (*more && bootTime() >= purgeAt) {
            if (auto purged = uploads->letGo(); !purged)
                return purged;
            purgeAt = bootTime() + 1min;
        }
        while (more && *more) {
            const auto judged = uploads->judge();
            more = judged ? uploads->doNext() : judged.error();
        }
        return more ? Result<void>() : more.error();
    };
    jobs::PeriodicTask::Options options{.name = "uploads", .period = 500ms, .niceness = niceness, .startsAtOnce = true};
    options.onHold = [uploads] { uploads->stop(); };
    tasks.add(std::make_unique<jobs::PeriodicTask>(options, work));
}

void addReconciliation(const RoleContext& context, jobs::TaskGroup& tasks)
{
    const EngineOptions& options = context.options;
    const int niceness = options.niceness + kBackgroundNiceness;
    const auto apply = [context](db::Connection& connection) {
        return applySettlementEffects(connection, context.instance);
    };
    tasks.add(every(1s, "reconcile", context, unlessHalted(context, apply)));
    tasks.add(every(10s, "posting", context, logPostingProgress));
    if (!hasRole(options, "metrics")) // this role includes that one
        addInsights(context, tasks);
    tasks.add(
        std::make_unique<SettlementFolders>(context.background, options.dsn, niceness, options.intervals.folderQuiet));
    tasks.add(std::make_unique<SettlementFetcher>(context.background, context.providers, options.dsn, context.instance,
                                                  niceness, [context] { return !context.pipeline.halted(); }));
    addUploads(context, tasks, niceness);
}

void addActions(const RoleContext& context, jobs::TaskGroup& tasks)
{
    const actions::Executor executor(context.options.dsn, context.instance, [context] { context.takeovers.wake(); });
    tasks.add(
        every(500ms, "actions", context, unlessHalted(context, std::bind_front(&actions::Executor::step, executor))));
    tasks.add(std::make_unique<jobs::ChoreTask>(
        "connection tests", 1s, context.pipeline.chores(),
        std::bind_front(testConnections, &context.providers, &context.pipeline.chores())));
}

void addRetention(const RoleContext& context, jobs::TaskGroup& tasks)
{
    tasks.add(every(5s, "retention", context, [](db::Connection& connection) -> Result<jobs::NextRun> {
        jobs::NextRun next;
        for (const auto purge :
             {payments::expireKeys, payments::purgeBodies, messages::purgeInbox, messages::purgeEvents}) {
            auto again = purge(connection);
            if (!again)
                return again;
            next = std::max(next, *again);
        }
        return next;
    }));
    tasks.add(every(1min, "key partitions", context, stepsOf(std::make_shared<payments::KeyRotation>())));
}

struct Role {
    const char* name;
    void (*addTasks)(const RoleContext&, jobs::TaskGroup&) = nullptr;
};

constexpr Role kRoles[] = {
    {"api"}, // opens the merchant port
    {"relay", addRelay},
    {"worker", addWorker},
    {"recovery", addRecovery},
    {"reconcile", addReconciliation},
    {"actions", addActions},
    {"metrics", addInsights}, // also adds database gauges and alarms to the sampler that every engine has
    {"retention", addRetention},
};

} // namespace

std::vector<std::string> roleNames()
{
    std::vector<std::string> names;
    for (const Role& role : kRoles)
        names.emplace_back(role.name);
    return names;
}

bool hasRole(const EngineOptions& options, std::string_view role)
{
    return options.roles.empty() || std::ranges::find(options.roles, role) != options.roles.end();
}

std::vector<std::string> activeRoles(const EngineOptions& options)
{
    std::vector<std::string> names;
    for (const Role& role : kRoles)
        if (hasRole(options, role.name))
            names.emplace_back(role.name);
    return names;
}

jobs::TaskGroup makeRoleTasks(const RoleContext& context)
{
    jobs::TaskGroup tasks;
    for (const Role& role : kRoles)
        if (role.addTasks && hasRole(context.options, role.name))
            role.addTasks(context, tasks);
    return tasks;
}

} // namespace tekil::engine
