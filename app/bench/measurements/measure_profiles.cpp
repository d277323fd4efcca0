// Full load under each storage profile, while a month of expired keys is purged and after that.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/seeding.h"
#include "core/admin/setup/storage.h"
#include "sql_bench.h"

namespace tekil::bench {

namespace {

constexpr std::int64_t kPayments = 300'000;
constexpr std::int64_t kSeconds = 10;
constexpr std::size_t kConnections = 512;
constexpr std::string_view kPurgedByAll = "3 days"; // the time profile keeps younger partitions

struct Phase {
    std::int64_t completed = 0, others = 0; // requests
    std::int64_t perSecond = 0, p99Us = 0, walEach = 0;
};

Result<Phase> runPhase(const Options& options, Site& site, PaymentWriter& writer)
{
    const auto before = site.walBytes();
    if (!before)
        return before.error();
    auto paid = pay(site,
                    {.to = {},
                     .connections = options.connections > 0 ? options.connections : kConnections,
                     .duration = secondsOr(options, kSeconds),
                     .write = {}},
                    writer);
    const auto after = paid ? site.walBytes() : paid.error();
    if (!after)
        return after.error();
    return Phase{.completed = static_cast<std::int64_t>(paid->of(201)),
                 .others = static_cast<std::int64_t>(paid->sent - paid->of(201)),
                 .perSecond = perSecond(paid->of(201), paid->elapsed),
                 .p99Us = percentile(paid->latenciesUs[201], 990),
                 .walEach = (*after - *before) / static_cast<std::int64_t>(std::max<std::uint64_t>(paid->of(201), 1))};
}

void addPhase(Report& report, const std::string& name, const std::string& label, const Phase& phase)
{
    report.figure(name + "Completed", label + ": responses of 201", phase.completed);
    report.figure(name + "Others", label + ": requests without a 201", phase.others);
    report.figure(name + "PerSecond", label + ": payments a second", phase.perSecond, "/s");
    report.figure(name + "P99", label + ": p99", fixed(phase.p99Us, 3), "ms");
    report.figure(name + "Wal", label + ": all WAL per payment", phase.walEach, "B");
}

Result<void> prepare(const Options& options, Site& site, const std::string& profile)
{
    if (const auto chosen = setup::changeStorage(site.owner(), {.keys = profile}, "tekil-bench"); !chosen)
        return chosen;
    if (profile == "time")
        if (const auto added = site.owner().run(sql::bench::site::addKeyDays); !added)
            return added.error();
    const auto seeded = seed(site, {.payments = options.payments > 0 ? options.payments : kPayments,
                                    .provider = site.parties().directProvider,
                                    .withExpiredKeys = true});
    return seeded ? site.startEngine() : seeded;
}

Result<void> measureProfile(const Options& options, const std::string& profile, Report& report)
{
    const auto site = openSite(options);
    if (const auto ready = site ? prepare(options, **site, profile) : site.error(); !ready)
        return ready;
    const auto start = std::chrono::steady_clock::now();
    PaymentWriter writer(**site, Keys::V7, "wait=30"); // a stall then counts in the p99, instead of ending as 202
    const auto purging = runPhase(options, **site, writer);
    if (const auto purged = purging ? (*site)->awaitPurge(kPurgedByAll) : purging.error(); !purged)
        return purged;
    const auto took = std::chrono::steady_clock::now() - start;
    const auto steady = runPhase(options, **site, writer);
    if (!steady)
        return steady.error();
    addPhase(report, profile + "Purging", profile + ", purging", *purging);
    addPhase(report, profile + "After", profile + ", afterwards", *steady);
    report.figure(profile + "Ratio", profile + ": throughput while purging against afterwards",
                  ratio(purging->perSecond, steady->perSecond), "x");
    report.figure(profile + "PurgeSeconds", profile + ": the purge had ended after", fixed(took.count() / 1'000'000, 3),
                  "s");
    if (profile == "plain")
        if (const auto described = (*site)->describe(report); !described)
            return described;
    return judgeOnly(**site, report);
}

} // namespace

Result<void> measureProfiles(const Options& options, Report& report)
{
    for (const char* profile : {"plain", "time", "hash"})
        if (const auto measured = measureProfile(options, profile, report); !measured)
            return measured;
    return {};
}

} // namespace tekil::bench
