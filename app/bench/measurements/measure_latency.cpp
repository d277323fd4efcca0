// Tail latency at half of the best throughput, against the median of a lone request.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"

namespace tekil::bench {

Result<void> measureLatency(const Options& options, Report& report)
{
    constexpr std::int64_t kSeconds = 12;
    constexpr std::size_t kConnections = 512, kOpenLoopConnections = 2'048;
    const auto site = openRunningSite(options);
    if (!site)
        return site.error();
    const auto seconds = secondsOr(options, kSeconds);
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    PaymentWriter writer(**site);
    if (const auto warm = warmUp(**site, 1, writer); !warm)
        return warm;
    auto lone = pay(**site, {.to = {}, .connections = 1, .duration = seconds, .write = {}}, writer);
    if (!lone)
        return lone.error();
    const auto full = pay(**site, {.to = {}, .connections = connections, .duration = seconds, .write = {}}, writer);
    if (const auto settled = full ? (*site)->awaitNoBacklog() : full.error(); !settled)
        return settled;
    const std::int64_t best = perSecond(full->of(201), full->elapsed);
    auto half = pay(**site,
                    {.to = {},
                     .connections = kOpenLoopConnections,
                     .ratePerSecond = std::max<std::int64_t>(best / 2, 1),
                     .duration = seconds,
                     .write = {}},
                    writer);
    if (!half)
        return half.error();
    report.figure("best", "best throughput, closed loop", best, "/s");
    addLatencies(report, "lone", "a lone request,", lone->latenciesUs[201]);
    addLatencies(report, "half", "at half of the best, open loop,", half->latenciesUs[201]);
    addStatuses(report, *half);
    report.figure("ratio", "p99 at half against p50 alone",
                  ratio(percentile(half->latenciesUs[201], 990), percentile(lone->latenciesUs[201], 500)), "x");
    return conclude(**site, report);
}

} // namespace tekil::bench
