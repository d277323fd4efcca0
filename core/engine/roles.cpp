#include "core/engine/roles.h"

#include "core/actions/executor.h"
#include "core/engine/reconciler.h"
#include "core/engine/settlement_folders.h"
#include "core/engine/settlement_jobs.h"
#include "core/payments/retention.h"
#include "core/recovery/recovery.h"

namespace tekil::engine {
namespace {

using namespace std::chrono_literals;

std::unique_ptr<jobs::PeriodicTask> every(std::chrono::milliseconds period, const char* name,
                                          const RoleContext& context, jobs::DatabaseWork work, int extraNiceness = 0)
{
    const jobs::DatabaseTask::Options options{.name = name,
                                              .period = period,
                                              .dsn = context.options.dsn,
                                              .niceness = context.options.niceness + extraNiceness};
    return std::make_unique<jobs::DatabaseTask>(options, std::move(work));
}

// Work that moves money pauses while the engine recovers from lost commits.
jobs::DatabaseWork unlessHalted(const RoleContext& context, jobs::DatabaseWork work)
{
    return [context, work = std::move(work)](db::Connection& connection) {
        return context.pipeline.halted() ? jobs::NextRun() : work(connection);
    };
}

void addRecovery(const RoleContext& context, jobs::TaskGroup& tasks)
{
    tasks.add(std::make_unique<recovery::Recovery>(context.pipeline, context.instance, context.options.lease));
    tasks.add(context.refundPoll);
    tasks.add(context.eventPoll);
}

void addReconciliation(const RoleContext& context, jobs::TaskGroup& tasks)
{
    const EngineOptions& options = context.options;
    const int niceness = options.niceness + kBackgroundNiceness;
    const auto apply = [context](db::Connection& connection) {
        return applySettlementEffects(connection, context.instance);
    };
    tasks.add(every(1s, "reconcile", context, unlessHalted(context, apply), kBackgroundNiceness));
    tasks.add(std::make_unique<SettlementFolders>(options.dsn, niceness));
    tasks.add(std::make_unique<SettlementJobs>(
        reconciliation::UploadJobs::Options{.dsn = options.dsn, .instance = context.instance, .lease = options.lease},
        niceness, [context] { return !context.pipeline.halted(); }));
}

void addActions(const RoleContext& context, jobs::TaskGroup& tasks)
{
    const actions::Executor executor(context.instance, [context] { context.refundPoll.wake(); });
    tasks.add(
        every(500ms, "actions", context, unlessHalted(context, std::bind_front(&actions::Executor::step, executor))));
}

void addRetention(const RoleContext& context, jobs::TaskGroup& tasks)
{
    tasks.add(every(5s, "retention", context, payments::expireKeys));
}

struct Role {
    const char* name;
    void (*addTasks)(const RoleContext&, jobs::TaskGroup&) = nullptr;
    bool isReserved = false; // accepted in configurations, without effect
};

constexpr Role kRoles[] = {
    {"api"}, // opens the merchant port
    {.name = "relay", .isReserved = true},
    {.name = "worker", .isReserved = true},
    {"recovery", addRecovery},
    {"reconcile", addReconciliation},
    {"actions", addActions},
    {"metrics"}, // adds database gauges and alarms to the sampler that every engine has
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
        if (!role.isReserved && hasRole(options, role.name))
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
