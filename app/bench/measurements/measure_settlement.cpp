// A settlement file is imported while payments go on: how long it takes, what it holds in memory, and what they feel of
// it.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/machine.h"
#include "app/bench/measurements/payment_writer.h"
#include "app/bench/measurements/seeding.h"
#include "sql_bench.h"

#include <atomic>
#include <fstream>
#include <thread>

namespace tekil::bench {

namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

constexpr std::int64_t kLines = 1'000'000;
constexpr std::int64_t kRate = 1'000;
constexpr std::int64_t kAloneSeconds = 20;
constexpr std::int64_t kChunk = 50'000;
constexpr std::size_t kConnections = 1'024;
constexpr auto kSlice = std::chrono::seconds(1);
constexpr auto kPatience = std::chrono::minutes(30);

// Every seeded charge that was captured, as their provider would tell them.
Result<std::int64_t> writeFile(Site& site, const fs::path& path)
{
    std::ofstream file(path, std::ios::binary);
    file << "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\r\n";
    std::int64_t lines = 0, sum = 0;
    std::string after = "2000-01-01", last(Uuid().text());
    while (true) {
        const auto rows = runLong(site.owner(), sql::bench::settlement::lines,
                                  db::Params().add(site.parties().directProvider).add(after).add(last).add(kChunk));
        if (!rows)
            return rows.error();
        if (rows->int64(0, 1) == 0)
            break;
        file << rows->text(0, 0);
        lines += rows->int64(0, 1);
        sum += rows->int64(0, 2);
        after = rows->text(0, 3);
        last = rows->text(0, 4);
    }
    const auto days = site.owner().run(sql::bench::settlement::days, {}, db::Mode::Reads);
    if (!days)
        return days.error();
    file << "trailer," << days->text(0, 0) << ',' << lines << ",," << fixed(sum, 2) << ",TRY,\r\n";
    file.close();
    if (!file)
        return Error{ErrorCode::IoFailed, path.string() + " cannot be written"};
    return lines;
}

// `tekild settlement import` on a thread of its own.
class Import {
public:
    static Result<std::unique_ptr<Import>> start(const Site& site, const fs::path& file)
    {
        const auto program = siblingProgram("tekild");
        if (!program)
            return program.error();
        auto child = std::make_unique<Child>(std::vector<std::string>{*program, "settlement", "import", file.string(),
                                                                      "--provider", site.parties().directProviderName,
                                                                      "--dsn", site.engineDsn(), "--json"},
                                             std::vector<std::string>(), site.scratch() / "import.log");
        return std::unique_ptr<Import>(new Import(std::move(child), site.scratch() / "import.log"));
    }
    ~Import() { m_reader.join(); }
    Import(const Import&) = delete;
    Import& operator=(const Import&) = delete;

    bool isOver()
    {
        if (!m_over)
            m_peakKiB = std::max(m_peakKiB, peakResidentKiB(m_child->pid()));
        return m_over;
    }
    std::int64_t peakKiB() const { return m_peakKiB; }
    std::chrono::nanoseconds took() const { return m_end - m_start; }
    const Result<int>& code() const { return m_code; }
    // What it said last on stderr.
    std::string lastWords() const
    {
        std::ifstream in(m_errors);
        std::string last;
        for (std::string line; std::getline(in, line);)
            if (!line.empty())
                last = line;
        return last;
    }

private:
    Import(std::unique_ptr<Child> child, fs::path errors) : m_child(std::move(child)), m_errors(std::move(errors))
    {
        m_reader = std::thread([this] {
            m_code = m_child->readToEnd(m_output, kPatience);
            m_end = Clock::now();
            m_over = true;
        });
    }

    std::unique_ptr<Child> m_child;
    const fs::path m_errors;
    const Clock::time_point m_start = Clock::now();
    Clock::time_point m_end;
    std::string m_output;
    Result<int> m_code = 0;
    std::int64_t m_peakKiB = 0;
    std::atomic<bool> m_over = false;
    std::thread m_reader;
};

// VACUUM and ANALYZE, again and again.
class Maintenance {
public:
    explicit Maintenance(db::Connection connection) : m_connection(std::move(connection))
    {
        m_thread = std::jthread([this](const std::stop_token& over) {
            for (; !over.stop_requested() && m_connection.run(sql::bench::settlement::vacuum); ++m_runs)
                std::this_thread::sleep_for(kSlice);
        });
    }
    std::int64_t stop()
    {
        m_thread.request_stop();
        m_thread.join();
        return m_runs;
    }

private:
    db::Connection m_connection;
    std::int64_t m_runs = 0;
    std::jthread m_thread;
};

void addTo(LoadResult& all, const LoadResult& one)
{
    all.unsent += one.unsent;
    for (const auto& [status, latencies] : one.latenciesUs)
        all.latenciesUs[status].insert(all.latenciesUs[status].end(), latencies.begin(), latencies.end());
    for (const auto& [status, count] : one.statuses)
        all.statuses[status] += count;
}

void tell(const Import& import, std::int64_t lines, Report& report)
{
    report.figure("lines", "lines of the file", lines);
    report.figure("seconds", "read, proved, matched and applied", fixed(import.took().count() / 1'000'000, 3), "s");
    report.figure("eachLine", "  each line", import.took().count() / 1000 / std::max<std::int64_t>(lines, 1), "us");
    report.figure("importPeak", "memory of the import, at most", import.peakKiB() / 1024, "MiB");
    if (!import.code())
        report.refuse(import.code().error().detail);
    else if (*import.code() != 0)
        report.refuse("the import ended with " + std::to_string(*import.code()) + ": " + import.lastWords());
}

} // namespace

Result<void> measureSettlement(const Options& options, Report& report)
{
    auto site = openSite(options);
    if (!site)
        return site.error();
    if (const auto seeded = seed(**site, {.payments = options.payments > 0 ? options.payments : kLines,
                                          .provider = (*site)->parties().directProvider});
        !seeded)
        return seeded;
    const fs::path file = (*site)->scratch() / "settlement.csv";
    const auto lines = writeFile(**site, file);
    if (!lines)
        return lines.error();
    if (const auto started = (*site)->startEngine(); !started)
        return started;
    PaymentWriter writer(**site);
    if (const auto warm = warmUp(**site, 64, writer); !warm)
        return warm;
    LoadPlan plan{.to = {},
                  .connections = kConnections,
                  .ratePerSecond = options.rate > 0 ? options.rate : kRate,
                  .duration = secondsOr(options, kAloneSeconds),
                  .write = {}};
    auto alone = pay(**site, plan, writer);
    if (!alone)
        return alone.error();
    std::optional<Maintenance> maintenance;
    if (options.vacuum) {
        auto connection = db::Connection::open((*site)->ownerDsn(), {.statementTimeoutMs = 0, .lockTimeoutMs = 0});
        if (!connection)
            return connection.error();
        maintenance.emplace(*std::move(connection));
    }
    auto import = Import::start(**site, file);
    if (!import)
        return import.error();
    LoadResult beside;
    plan.duration = kSlice;
    while (!(*import)->isOver()) {
        const auto slice = pay(**site, plan, writer);
        if (!slice)
            return slice.error();
        addTo(beside, *slice);
    }
    report.figure("rate", "payments a second, by schedule", plan.ratePerSecond, "/s");
    addLatencies(report, "alone", "payments alone, request to 201,", alone->latenciesUs[201]);
    addLatencies(report, "beside", "payments beside the import, request to 201,", beside.latenciesUs[201]);
    report.figure("p99Ratio", "p99 beside the import against alone",
                  ratio(percentile(beside.latenciesUs[201], 990), percentile(alone->latenciesUs[201], 990)), "x");
    if (maintenance)
        report.figure("vacuums", "runs of VACUUM (ANALYZE) beside it", maintenance->stop());
    addStatuses(report, beside);
    tell(**import, *lines, report);
    if (const auto described = (*site)->describe(report); !described)
        return described;
    return (*site)->judge(report);
}

} // namespace tekil::bench
