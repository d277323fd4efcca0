// The cost of a payment with millions of rows in the tables, against empty ones, for time-sorted and random keys.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/interrupt.h"
#include "app/bench/measurements/seeding.h"
#include "core/admin/setup/accounts.h"
#include "sql_bench.h"
#include "sql_queries.h"

#include <algorithm>
#include <array>

namespace tekil::bench {

namespace {

constexpr std::int64_t kPayments = 1'000'000;
constexpr std::int64_t kSeconds = 10;
constexpr std::size_t kConnections = 512;
constexpr int kRounds = 3;

struct Cost {
    std::int64_t perSecond = 0;
    std::int64_t wallUs = 0; // of a payment, at that rate
    std::int64_t cpuUs = 0;  // of engine and PostgreSQL
};

// The engine runs only during its round, so that its background jobs do not disturb the other site.
Result<Cost> runRound(const Options& options, Site& site, Keys keys)
{
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    PaymentWriter writer(site, keys);
    const auto started = site.startEngine();
    if (const auto warm = started ? warmUp(site, connections, writer) : started; !warm)
        return warm.error();
    const CpuUse before = site.cpu();
    const auto paid = pay(
        site, {.to = {}, .connections = connections, .duration = secondsOr(options, kSeconds), .write = {}}, writer);
    const CpuUse use = site.cpu().since(before);
    if (const auto settled = paid ? site.awaitNoBacklog() : paid.error(); !settled)
        return settled.error();
    site.stopEngine();
    const auto payments = static_cast<std::int64_t>(std::max<std::uint64_t>(paid->of(201), 1));
    return Cost{.perSecond = perSecond(paid->of(201), paid->elapsed),
                .wallUs = paid->elapsed.count() / 1000 / payments,
                .cpuUs = (use.engine + use.postgres).count() * 1000 / payments};
}

// The best round of each site. The rounds alternate, because the machine's speed drifts.
Result<std::array<Cost, 2>> compare(const Options& options, const std::array<Site*, 2>& sites, Keys keys)
{
    std::array<Cost, 2> best;
    for (int round = 0; round < (options.rounds > 0 ? options.rounds : kRounds); ++round)
        for (std::size_t i = 0; i < sites.size(); ++i) {
            const auto cost = runRound(options, *sites[i], keys);
            if (!cost)
                return cost.error();
            if (cost->perSecond > best[i].perSecond)
                best[i] = *cost;
        }
    return best;
}

// Seeds a temporary workspace. One given with --workspace is measured as it is.
Result<std::int64_t> fill(const Options& options, Site& site, Keys keys)
{
    if (options.site.keep.empty()) {
        const auto seeded = seed(site, {.payments = options.payments > 0 ? options.payments : kPayments,
                                        .keys = keys,
                                        .provider = site.parties().directProvider});
        if (!seeded)
            return seeded.error();
    }
    const auto estimate = site.owner().run(sql::bench::console::estimate, {}, db::Mode::Reads);
    if (!estimate)
        return estimate.error();
    return estimate->int64(0, 0);
}

void tell(Report& report, const std::string& prefix, const std::string& label, const Cost& cost)
{
    report.figure(prefix + "PerSecond", label + ": payments a second", cost.perSecond, "/s");
    report.figure(prefix + "Wall", label + ": time each", cost.wallUs, "us");
    report.figure(prefix + "Cpu", label + ": CPU each, tekild and PostgreSQL", cost.cpuUs, "us");
}

Result<void> measureKeys(const Options& options, Keys keys, Report& report, Cost& cost)
{
    auto site = openSite(options);
    if (!site)
        return site.error();
    const auto start = std::chrono::steady_clock::now();
    const auto payments = fill(options, **site, keys);
    if (!payments)
        return payments.error();
    const auto seeding = std::chrono::steady_clock::now() - start;
    Options temporary = options;
    temporary.site.keep.clear();
    const auto baseline = openSite(temporary);
    const auto costs = baseline ? compare(options, {baseline->get(), site->get()}, keys) : baseline.error();
    if (!costs)
        return costs.error();
    const auto& [empty, full] = *costs;
    cost = full;
    const std::string name = keys == Keys::V7 ? "v7" : "v4";
    const auto sizes = (*site)->owner().run(sql::bench::figures::tables, {}, db::Mode::Reads);
    if (!sizes)
        return sizes.error();
    constexpr std::int64_t kMiB = 1024 * 1024;
    tell(report, name + "Empty", name + " keys, empty", empty);
    tell(report, name + "Full", name + " keys, " + std::to_string(*payments) + " rows", full);
    report.figure(name + "Ratio", name + " keys, time each against empty", ratio(full.wallUs, empty.wallUs), "x");
    report.figure(name + "CpuRatio", name + " keys, CPU each against empty", ratio(full.cpuUs, empty.cpuUs), "x");
    report.figure(name + "TablesMiB", name + " keys, tables", sizes->int64(0, 0) / kMiB, "MiB");
    report.figure(name + "IndexesMiB", name + " keys, indexes", sizes->int64(0, 1) / kMiB, "MiB");
    report.figure(name + "SeedSeconds", name + " keys, seeding and vacuum", fixed(seeding.count() / 1'000'000, 3), "s");
    if (keys == Keys::V7 || options.keys == "v4")
        if (const auto described = (*site)->describe(report); !described)
            return described;
    const auto judged = judgeOnly(**baseline, report);
    return judged ? judgeOnly(**site, report) : judged;
}

} // namespace

Result<void> measureRows(const Options& options, Report& report)
{
    if (!options.site.keep.empty() && options.keys == "both")
        return Error{ErrorCode::InvalidArgument, "with --workspace, name the keys it was seeded with: --keys v7 or v4"};
    Cost sorted, random;
    for (const Keys keys : {Keys::V7, Keys::V4})
        if (options.keys == "both" || options.keys == (keys == Keys::V7 ? "v7" : "v4"))
            if (const auto measured = measureKeys(options, keys, report, keys == Keys::V7 ? sorted : random); !measured)
                return measured;
    if (options.keys == "both")
        report.figure("v4AgainstV7", "full tables, CPU each with v4 keys against v7", ratio(random.cpuUs, sorted.cpuUs),
                      "x");
    return {};
}

Result<void> seedWorkspace(const Options& options, Report& report)
{
    Options own = options;
    own.site.bankRuns = false;
    auto site = openSite(own);
    if (!site)
        return site.error();
    const std::int64_t payments = options.payments > 0 ? options.payments : kPayments;
    const auto start = std::chrono::steady_clock::now();
    if (const auto seeded = seed(**site, {.payments = payments,
                                          .keys = options.keys == "v4" ? Keys::V4 : Keys::V7,
                                          .mode = options.allFinal ? "ended" : "mixed",
                                          .provider = (*site)->parties().directProvider});
        !seeded)
        return seeded;
    for (const auto* statement : {&sql::bench::seed::insights, &sql::bench::seed::segments,
                                  &sql::bench::seed::metricHistory, &sql::bench::site::vacuum})
        if (const auto done = runLong((*site)->owner(), *statement); !done)
            return done.error();
    const auto seeding = std::chrono::steady_clock::now() - start;
    const auto problems = runLong((*site)->owner(), sql::ledger::verify);
    if (!problems)
        return problems.error();
    for (int row = 0; row < problems->count(); ++row)
        if (!problems->isNull(row, 1))
            report.refuse("verify does not hold: " + std::string(problems->text(row, 1)) + ": "
                          + std::string(problems->text(row, 2)));
    report.figure("payments", "payments seeded", payments);
    report.figure("seconds", "seeding and vacuum", fixed(seeding.count() / 1'000'000, 3), "s");
    report.circumstance("workspace", "workspace", (*site)->workspaceDirectory().string());
    return (*site)->describe(report);
}

} // namespace tekil::bench
