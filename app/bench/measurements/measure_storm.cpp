// A same-key storm: every request is sent by all connections, so each key has one winner and hundreds of duplicates.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"
#include "sql_bench.h"

namespace tekil::bench {

Result<void> measureStorm(const Options& options, Report& report)
{
    constexpr std::int64_t kSeconds = 10;
    constexpr std::size_t kConnections = 512;
    const auto site = openRunningSite(options);
    if (!site)
        return site.error();
    const std::size_t copies = options.connections > 0 ? options.connections : kConnections;
    const auto seconds = secondsOr(options, kSeconds);
    PaymentWriter writer(**site);
    std::string request;
    std::int64_t keys = 0;
    const auto repeat = [&](std::uint64_t number, std::string& out) {
        if (number % copies == 0) {
            request.clear();
            writer.write(request);
            ++keys;
        }
        out += request;
    };
    auto storm = runLoad({.to = (*site)->engine(), .connections = copies, .duration = seconds, .write = repeat});
    if (const auto settled = storm ? (*site)->awaitNoBacklog() : storm.error(); !settled)
        return settled;
    const auto ended = (*site)->owner().run(sql::bench::site::ended, db::Params().add((*site)->parties().provider),
                                            db::Mode::Reads);
    if (!ended)
        return ended.error();
    if (ended->int64(0, 0) != keys)
        report.refuse(std::to_string(keys) + " keys made " + std::to_string(ended->int64(0, 0)) + " payments");
    const auto distinct = pay(**site, {.to = {}, .connections = copies, .duration = seconds, .write = {}}, writer);
    if (!distinct)
        return distinct.error();

    const std::int64_t rate = perSecond(storm->answered(), storm->elapsed);
    report.figure("keys", "keys, each with one payment", keys);
    report.figure("requestsPerSecond", "responses a second", rate, "/s");
    report.figure("ratio", "  against distinct payments", ratio(rate, perSecond(distinct->of(201), distinct->elapsed)),
                  "x");
    addStatuses(report, *storm);
    addLatencies(report, "inFlight", "409 while the first is in flight,", storm->latenciesUs[409]);
    addLatencies(report, "replay", "201, first or replayed,", storm->latenciesUs[201]);
    return conclude(**site, report);
}

} // namespace tekil::bench
