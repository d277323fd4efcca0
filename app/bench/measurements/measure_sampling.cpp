// The sampler's share of all CPU time under full load. Where the CPUs are the limit, that is its cost in throughput.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/machine.h"
#include "app/bench/measurements/payment_writer.h"
#include "sql_bench.h"

namespace tekil::bench {

namespace {

constexpr std::int64_t kSeconds = 60;
constexpr std::size_t kConnections = 512;

} // namespace

Result<void> measureSampling(const Options& options, Report& report)
{
    auto opened = openSite(options);
    if (!opened)
        return opened.error();
    Site& site = **opened;
    if (auto started = site.startEngine(); !started)
        return started;
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    PaymentWriter writer(site);
    if (auto warm = warmUp(site, connections, writer); !warm)
        return warm;
    const auto backend = site.owner().run(sql::bench::figures::samplerProcess, {}, db::Mode::Reads);
    if (!backend)
        return backend.error();
    if (backend->count() != 1)
        return Error{ErrorCode::Refused, "the sampler is not connected"};
    const auto samplerCpu = [&] {
        return cpuOfThreads(backend->int64(0, 0), "postgres") + cpuOfThreads(site.enginePid(), "metrics");
    };

    const auto samplerBefore = samplerCpu();
    const CpuUse before = site.cpu();
    const auto load = pay(
        site, {.to = {}, .connections = connections, .duration = secondsOr(options, kSeconds), .write = {}}, writer);
    if (!load)
        return load.error();
    const auto sampler = std::chrono::duration_cast<std::chrono::milliseconds>(samplerCpu() - samplerBefore);
    const CpuUse used = site.cpu().since(before);
    if (sampler.count() <= 0)
        return Error{ErrorCode::Refused, "cannot read the sampler's CPU time from /proc"};

    report.figure("rate", "payments a second", perSecond(load->of(201), load->elapsed), "/s");
    report.figure("samplerCpu", "CPU of the sampler's thread and PostgreSQL process", fixed(sampler.count(), 3), "s");
    report.figure("samplerShare", "its share of all CPU time", ratio(100 * sampler.count(), used.sum().count()), "%");
    addCpu(report, used, load->of(201));
    if (auto described = site.describe(report); !described)
        return described;
    return site.judge(report);
}

} // namespace tekil::bench
