// The default broker: what it costs in payment throughput, and how it drains a large backlog.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/interrupt.h"
#include "app/bench/measurements/machine.h"
#include "app/bench/measurements/payment_writer.h"
#include "app/bench/measurements/seeding.h"
#include "sql_bench.h"

#include <algorithm>
#include <thread>

namespace tekil::bench {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr std::int64_t kSeconds = 10;
constexpr int kRounds = 5;
constexpr std::size_t kConnections = 512;
constexpr std::int64_t kBacklogPayments = 500'000; // two messages each
constexpr std::int64_t kDrainSeconds = 900;
constexpr auto kWithoutMessages = "api,recovery,reconcile,actions,metrics,retention";

Result<std::int64_t> backlogOf(Site& site)
{
    const auto rows = site.owner().run(sql::bench::figures::outboxBacklog, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->int64(0, 0);
}

Result<std::chrono::nanoseconds> messageCpu(Site& site)
{
    const auto backends = site.owner().run(sql::bench::figures::messageProcesses, {}, db::Mode::Reads);
    if (!backends)
        return backends.error();
    std::chrono::nanoseconds total{};
    for (const char* thread : {"relay", "background"})
        total += cpuOfThreads(site.enginePid(), thread);
    for (int row = 0; row < backends->count(); ++row)
        total += cpuOfThreads(backends->int64(row, 0), "postgres");
    return total;
}

struct Round {
    std::int64_t rate = 0;
    std::int64_t backlog = 0;       // when the load ended
    std::int64_t cpuPerMyriad = 0; // the message jobs' share of all CPU time
};

// Starts an engine with or without the relay and the worker, on an empty outbox, and runs the load.
Result<Round> runRound(Site& site, const Options& options, PaymentWriter& writer, bool relays)
{
    if (const auto started = site.startEngine(); !started)
        return started.error();
    if (const auto drained = site.awaitNoBacklog(); !drained)
        return drained.error();
    site.stopEngine();
    const auto started = relays ? site.startEngine() : site.startEngine({"--roles", kWithoutMessages});
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    if (const auto warm = started ? warmUp(site, connections, writer) : started; !warm)
        return warm.error();
    const auto cpuBefore = messageCpu(site);
    const CpuUse allBefore = site.cpu();
    const auto load = pay(
        site, {.to = {}, .connections = connections, .duration = secondsOr(options, kSeconds), .write = {}}, writer);
    if (!load)
        return load.error();
    const auto backlog = backlogOf(site);
    if (!backlog)
        return backlog.error();
    const auto cpuAfter = messageCpu(site);
    if (!cpuBefore || !cpuAfter)
        return (cpuBefore ? cpuAfter : cpuBefore).error();
    const std::chrono::nanoseconds all = std::max(site.cpu().since(allBefore).sum(), 1ms);
    site.stopEngine();
    return Round{.rate = perSecond(load->of(201), load->elapsed),
                 .backlog = *backlog,
                 .cpuPerMyriad = 10'000 * (*cpuAfter - *cpuBefore) / all};
}

Result<void> finish(Site& site, Report& report)
{
    if (auto started = site.startEngine(); !started)
        return started;
    if (auto described = site.describe(report); !described)
        return described;
    return site.judge(report);
}

} // namespace

// Pairs of rounds in alternating order, so that table growth and machine noise affect both sides alike.
Result<void> measureRelay(const Options& options, Report& report)
{
    auto opened = openSite(options);
    if (!opened)
        return opened.error();
    Site& site = **opened;
    PaymentWriter writer(site);
    std::vector<std::int64_t> with, without, percents, shares, backlogs;
    for (int pair = 0; pair < (options.rounds > 0 ? options.rounds : kRounds); ++pair) {
        for (const bool relays : {pair % 2 == 0, pair % 2 != 0}) {
            const auto round = runRound(site, options, writer, relays);
            if (!round)
                return round.error();
            (relays ? with : without).push_back(round->rate);
            if (relays) {
                shares.push_back(round->cpuPerMyriad);
                backlogs.push_back(round->backlog);
            }
        }
        percents.push_back(100 * with.back() / std::max<std::int64_t>(without.back(), 1));
    }
    report.figure("rateWithout", "payments a second without relay and worker (median)", median(without), "/s");
    report.figure("rateWith", "with them", median(with), "/s");
    report.figure("ratio", "with / without, median of the pairs", fixed(median(percents), 2));
    report.figure("ratioLowest", "  lowest pair", fixed(std::ranges::min(percents), 2));
    report.figure("ratioHighest", "  highest pair", fixed(std::ranges::max(percents), 2));
    report.figure("cpuShare", "their threads' and backends' share of all CPU time", fixed(median(shares), 2), "%");
    report.figure("largestBacklog", "largest backlog when a load ended", std::ranges::max(backlogs), "messages");
    return finish(site, report);
}

Result<void> measureBacklog(const Options& options, Report& report)
{
    auto opened = openSite(options);
    if (!opened)
        return opened.error();
    Site& site = **opened;
    if (auto seeded = seed(site, {.payments = options.payments > 0 ? options.payments : kBacklogPayments,
                                  .provider = site.parties().directProvider,
                                  .withUnsentMessages = true});
        !seeded)
        return seeded;
    const auto messages = backlogOf(site);
    if (!messages)
        return messages.error();
    if (auto started = site.startEngine({"--roles", "api,relay,worker"}); !started)
        return started;
    const auto began = Clock::now();
    std::int64_t earlyKiB = 0;
    for (std::int64_t left = *messages; left > 0; std::this_thread::sleep_for(100ms)) {
        const auto backlog = backlogOf(site);
        if (!backlog)
            return backlog.error();
        if (auto on = goOn(); !on)
            return on;
        left = *backlog;
        if (earlyKiB == 0 && left <= *messages * 9 / 10)
            earlyKiB = peakResidentKiB(site.enginePid());
        if (Clock::now() - began > secondsOr(options, kDrainSeconds))
            return Error{ErrorCode::Refused, std::to_string(left) + " messages are still unsent"};
    }
    const auto took = Clock::now() - began;
    const std::int64_t lastKiB = peakResidentKiB(site.enginePid());
    report.figure("messages", "messages", *messages);
    report.figure("seconds", "drained in", fixed(took / 100ms, 1), "s");
    report.figure("rate", "messages a second", perSecond(static_cast<std::uint64_t>(*messages), took), "/s");
    report.figure("peakEarly", "tekild's peak memory after a tenth", fixed(earlyKiB * 10 / 1024, 1), "MiB");
    report.figure("peakLast", "after all", fixed(lastKiB * 10 / 1024, 1), "MiB");
    report.figure("memoryRatio", "after all / after a tenth", ratio(lastKiB, earlyKiB));
    return finish(site, report);
}

} // namespace tekil::bench
