// Charges at a fixed rate for a long time, with every role. Each interval is sampled, and the last is compared with the
// first.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/machine.h"
#include "app/bench/measurements/payment_writer.h"
#include "sql_bench.h"

#include <algorithm>

namespace tekil::bench {

namespace {

constexpr std::int64_t kSeconds = 3'600, kRate = 1'500;
constexpr int kIntervals = 12;
constexpr std::size_t kConnections = 512;
constexpr std::int64_t kBytesEach = 4'000; // of a payment whose key has not expired
constexpr std::int64_t kKiB = 1'024, kMegabyte = 1'000'000;

struct Reading {
    std::string name, label, unit;
    std::int64_t value = 0;
    bool isDetail = false; // reported only for the first and the last interval
};
using Sample = std::vector<Reading>; // every interval has the same readings

Result<void> checkDiskSpace(const Options& options, std::int64_t payments)
{
    std::error_code failed;
    const auto free = static_cast<std::int64_t>(std::filesystem::space(options.site.directory, failed).available);
    if (failed || payments * kBytesEach <= free)
        return {};
    return Error{ErrorCode::InvalidArgument, std::to_string(payments) + " payments need about "
                                                 + std::to_string(payments * kBytesEach / kMegabyte) + " MB, and "
                                                 + options.site.directory.string() + " has "
                                                 + std::to_string(free / kMegabyte) + " MB: lower --rate or --seconds"};
}

Result<void> addTables(Site& site, Sample& sample)
{
    const auto tables = site.owner().run(sql::bench::figures::shortLived, {}, db::Mode::Reads);
    if (!tables)
        return tables.error();
    Reading rows{"shortLivedRows", "rows of short-lived tables", ""};
    Reading size{"shortLivedSize", "size of short-lived tables", "KiB"};
    Sample details;
    for (int row = 0; row < tables->count(); ++row) {
        const std::string name(tables->text(row, 0));
        rows.value += tables->int64(row, 1);
        size.value += tables->int64(row, 2) / kKiB;
        details.push_back({name + "Rows", "rows of " + name, "", tables->int64(row, 1), true});
        details.push_back({name + "Size", "size of " + name, "KiB", tables->int64(row, 2) / kKiB, true});
    }
    sample.insert(sample.end(), {rows, size});
    sample.insert(sample.end(), details.begin(), details.end());
    return {};
}

// Adds the interval's responses to `total`.
Result<Sample> runInterval(Site& site, const LoadPlan& plan, PaymentWriter& writer, LoadResult& total)
{
    const CpuUse before = site.cpu();
    auto load = pay(site, plan, writer);
    if (!load)
        return load.error();
    const CpuUse use = site.cpu().since(before);
    for (const auto& [status, count] : load->statuses)
        total.statuses[status] += count;
    total.broken += load->broken;
    total.unsent += load->unsent;
    const auto payments = static_cast<std::int64_t>(std::max<std::uint64_t>(load->of(201), 1));
    const std::chrono::microseconds cpu = use.engine + use.postgres;
    Sample sample{{"rate", "payments", "/s", perSecond(load->of(201), std::max(load->elapsed, plan.duration))},
                  {"p99", "p99", "us", percentile(load->latenciesUs[201], 990)},
                  {"cpuEach", "CPU of tekild and PostgreSQL per payment", "us", cpu.count() / payments},
                  {"engineMemory", "resident memory of tekild", "KiB", residentKiB(site.enginePid())},
                  {"postgresMemory", "private memory of PostgreSQL", "KiB", familyPrivateKiB(site.postgresPid())}};
    if (const auto added = addTables(site, sample); !added)
        return added.error();
    return sample;
}

void addSamples(Report& report, const std::vector<Sample>& samples)
{
    for (std::size_t place = 0; place < samples.front().size(); ++place) {
        const Reading& first = samples.front()[place];
        report.figure(first.name + "Ratio", first.label + ", last interval divided by first",
                      ratio(samples.back()[place].value, first.value));
        for (std::size_t interval = 1; interval <= samples.size(); ++interval)
            if (!first.isDetail || interval == 1 || interval == samples.size())
                report.figure(first.name + "In" + std::to_string(interval), "  interval " + std::to_string(interval),
                              samples[interval - 1][place].value, first.unit);
    }
}

} // namespace

Result<void> measureSoak(const Options& options, Report& report)
{
    const std::chrono::seconds duration = secondsOr(options, kSeconds);
    const std::int64_t rate = options.rate > 0 ? options.rate : kRate;
    const int intervals = options.rounds > 0 ? options.rounds : kIntervals;
    const auto fits = checkDiskSpace(options, rate * duration.count());
    const auto site = fits ? openRunningSite(options) : fits.error();
    if (!site)
        return site.error();
    const LoadPlan plan{.to = {},
                        .connections = options.connections > 0 ? options.connections : kConnections,
                        .ratePerSecond = rate,
                        .duration = std::chrono::nanoseconds(duration) / intervals,
                        .write = {}};
    PaymentWriter writer(**site);
    if (auto warm = warmUp(**site, plan.connections, writer); !warm)
        return warm;
    LoadResult total;
    std::vector<Sample> samples;
    for (int interval = 0; interval < intervals; ++interval) {
        auto sample = runInterval(**site, plan, writer, total);
        if (!sample)
            return sample.error();
        samples.push_back(*std::move(sample));
    }
    report.figure("payments", "payments", static_cast<std::int64_t>(total.of(201)));
    report.figure("unsent", "requests that were due and found no connection", static_cast<std::int64_t>(total.unsent));
    addStatuses(report, total);
    addSamples(report, samples);
    report.circumstance("load-shape", "load",
                        std::to_string(rate) + " requests a second for " + std::to_string(duration.count()) + " s, in "
                            + std::to_string(intervals) + " intervals");
    return conclude(**site, report);
}

} // namespace tekil::bench
