// Throughput and latency with the Redis cache against without it, at three shares of duplicate requests.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"
#include "app/bench/measurements/redis_server.h"

#include <array>
#include <charconv>
#include <deque>
#include <unordered_map>

namespace tekil::bench {

namespace {

constexpr std::int64_t kSeconds = 10;
constexpr int kRounds = 2;
constexpr std::size_t kConnections = 128;
constexpr std::array kDuplicatePercents{1U, 20U, 80U};
constexpr std::size_t kRepeatable = 20'000; // the latest completed requests
constexpr auto kWarmUp = std::chrono::milliseconds(1'500);

// New payments, mixed with repeats of completed ones.
class Mix {
public:
    explicit Mix(const Site& site) : m_site(site), m_writer(site) {}

    Result<LoadResult> run(std::size_t connections, std::chrono::nanoseconds duration, unsigned duplicatePercent);
    std::vector<std::uint32_t>& replayLatenciesUs() { return m_replayLatenciesUs; }

private:
    struct Sent {
        std::string request; // empty for a repeat
        std::chrono::steady_clock::time_point at;
    };
    void write(std::uint64_t number, std::string& out, unsigned duplicatePercent);
    void answered(std::uint64_t number, int status);

    const Site& m_site;
    PaymentWriter m_writer;
    std::minstd_rand m_random;
    std::unordered_map<std::uint64_t, Sent> m_inFlight;
    std::deque<std::string> m_completed;
    std::vector<std::uint32_t> m_replayLatenciesUs;
};

Result<LoadResult> Mix::run(std::size_t connections, std::chrono::nanoseconds duration, unsigned duplicatePercent)
{
    m_replayLatenciesUs.clear();
    return runLoad(
        {.to = m_site.engine(),
         .connections = connections,
         .duration = duration,
         .write = [&](std::uint64_t number, std::string& out) { write(number, out, duplicatePercent); },
         .onAnswer = [this](std::uint64_t number, int status, std::string_view) { answered(number, status); }});
}

void Mix::write(std::uint64_t number, std::string& out, unsigned duplicatePercent)
{
    Sent& sent = m_inFlight[number] = {{}, std::chrono::steady_clock::now()};
    if (!m_completed.empty() && m_random() % 100 < duplicatePercent) {
        out += m_completed[m_random() % m_completed.size()];
        return;
    }
    m_writer.write(sent.request);
    out += sent.request;
}

void Mix::answered(std::uint64_t number, int status)
{
    Sent sent = std::move(m_inFlight.extract(number).mapped());
    if (status != 201)
        return;
    if (sent.request.empty())
        m_replayLatenciesUs.push_back(
            static_cast<std::uint32_t>((std::chrono::steady_clock::now() - sent.at) / std::chrono::microseconds(1)));
    else
        m_completed.push_back(std::move(sent.request));
    if (m_completed.size() > kRepeatable)
        m_completed.pop_front();
}

struct Figures {
    std::int64_t rate = 0, p50Us = 0, p99Us = 0, replayP50Us = 0;
    std::int64_t replays = 0, hits = 0;
};

std::int64_t cacheHits(const Site& site)
{
    constexpr std::string_view kSeries = "\ntekil_cache_hits_total ";
    const std::string text = fetch(site.admin(), "/metrics");
    std::int64_t hits = 0;
    if (const std::size_t at = text.find(kSeries); at != std::string::npos)
        std::from_chars(text.data() + at + kSeries.size(), text.data() + text.size(), hits);
    return hits;
}

// A new engine for each part, warmed up with the payments that the first duplicates repeat.
Result<Figures> measurePart(Site& site, const Options& options, const std::vector<std::string>& engineArguments,
                            unsigned duplicatePercent)
{
    site.stopEngine();
    if (const auto started = site.startEngine(engineArguments); !started)
        return started.error();
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    Mix mix(site);
    if (const auto warm = mix.run(connections, kWarmUp, 0); !warm)
        return warm.error();
    auto load = mix.run(connections, secondsOr(options, kSeconds), duplicatePercent);
    if (!load)
        return load.error();
    if (const auto settled = site.awaitNoBacklog(); !settled)
        return settled.error();
    return Figures{.rate = perSecond(load->of(201), load->elapsed),
                   .p50Us = percentile(load->latenciesUs[201], 500),
                   .p99Us = percentile(load->latenciesUs[201], 990),
                   .replayP50Us = percentile(mix.replayLatenciesUs(), 500),
                   .replays = std::ssize(mix.replayLatenciesUs()),
                   .hits = cacheHits(site)};
}

void addFigures(Report& report, unsigned duplicatePercent, const Figures& off, const Figures& on)
{
    if (on.hits == 0 || off.rate == 0) {
        report.refuse("no request was served from the cache, or none without it");
        return;
    }
    const std::string name = "duplicates" + std::to_string(duplicatePercent);
    const std::string label = std::to_string(duplicatePercent) + "% duplicates: ";
    const auto compare = [&](const char* member, const std::string& what, std::int64_t Figures::* figure) {
        const bool isRate = figure == &Figures::rate;
        const auto text = [&](const Figures& of) { return isRate ? std::to_string(of.*figure) : fixed(of.*figure, 3); };
        report.figure(name + member + "Off", label + what + " without Redis", text(off), isRate ? "/s" : "ms");
        report.figure(name + member + "On", "  with Redis", text(on), isRate ? "/s" : "ms");
        report.figure(name + member + "Ratio", "  with / without",
                      ratio(on.*figure, std::max<std::int64_t>(off.*figure, 1)));
    };
    compare("Rate", "responses", &Figures::rate);
    compare("P50", "p50", &Figures::p50Us);
    compare("P99", "p99", &Figures::p99Us);
    compare("ReplayP50", "p50 of duplicates", &Figures::replayP50Us);
    report.figure(name + "HitShare", label + "duplicates served by Redis", ratio(100 * on.hits, on.replays), "%");
}

} // namespace

Result<void> measureCache(const Options& options, Report& report)
{
    auto opened = openSite(options);
    if (!opened)
        return opened.error();
    Site& site = **opened;
    const auto redis = RedisServer::start(site.scratch());
    if (!redis)
        return redis.error();
    const std::array<std::vector<std::string>, 2> arguments{{{}, {"--cache", redis->url}}};
    for (const unsigned duplicatePercent : kDuplicatePercents) {
        std::array<Figures, 2> best;
        for (int part = 0; part < 2 * (options.rounds > 0 ? options.rounds : kRounds); ++part) {
            const auto side = static_cast<std::size_t>((part + 1) / 2 % 2); // off, on, on, off: the tables grow
            const auto figures = measurePart(site, options, arguments[side], duplicatePercent);
            if (!figures)
                return figures.error();
            if (figures->rate > best[side].rate)
                best[side] = *figures;
        }
        addFigures(report, duplicatePercent, best[0], best[1]);
    }
    report.note("Closed loop. A duplicate repeats one of the latest 20,000 completed requests.");
    if (auto described = site.describe(report); !described)
        return described;
    return site.judge(report);
}

} // namespace tekil::bench
