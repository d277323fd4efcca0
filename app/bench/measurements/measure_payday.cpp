// Payday: light traffic, then thousands of clients at once, then light traffic again.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"

namespace tekil::bench {

Result<void> measurePayday(const Options& options, Report& report)
{
    constexpr std::int64_t kSeconds = 5, kQuietRate = 100, kPayments = 50'000;
    constexpr std::size_t kQuietConnections = 256, kClients = 2'000;
    const auto site = openRunningSite(options);
    if (!site)
        return site.error();
    PaymentWriter writer(**site);
    const LoadPlan quiet{.to = {},
                         .connections = kQuietConnections,
                         .ratePerSecond = kQuietRate,
                         .duration = secondsOr(options, kSeconds),
                         .write = {}};
    if (const auto warm = warmUp(**site, 1, writer); !warm)
        return warm;
    auto before = pay(**site, quiet, writer);
    if (!before)
        return before.error();
    auto burst = pay(**site,
                     {.to = {},
                      .connections = options.connections > 0 ? options.connections : kClients,
                      .atMost = static_cast<std::uint64_t>(options.payments > 0 ? options.payments : kPayments),
                      .write = {}},
                     writer);
    if (!burst)
        return burst.error();
    auto after = pay(**site, quiet, writer);
    if (!after)
        return after.error();
    report.figure("burstSeconds", "the burst, until its last response", fixed(burst->elapsed.count() / 1'000'000, 3),
                  "s");
    report.figure("burstPerSecond", "payments a second in it", perSecond(burst->of(201), burst->elapsed), "/s");
    addStatuses(report, *burst);
    addLatencies(report, "before", "before,", before->latenciesUs[201]);
    addLatencies(report, "burst", "in the burst,", burst->latenciesUs[201]);
    addLatencies(report, "after", "right afterwards,", after->latenciesUs[201]);
    report.figure("recovery", "p50 afterwards against before",
                  ratio(percentile(after->latenciesUs[201], 500), percentile(before->latenciesUs[201], 500)), "x");
    return conclude(**site, report);
}

} // namespace tekil::bench
