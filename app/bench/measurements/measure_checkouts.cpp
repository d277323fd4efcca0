// What open checkouts cost plain charges. Two sites take turns, one with the checkouts and one without.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"
#include "sql_bench.h"

#include <algorithm>

namespace tekil::bench {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::int64_t kCheckouts = 100'000;
constexpr std::int64_t kSeconds = 10;
constexpr int kRounds = 7;
constexpr std::size_t kConnections = 512;
constexpr std::size_t kCheckoutConnections = 64;

Result<void> openCheckouts(Site& site, PaymentWriter& writer, std::int64_t count, Report& report)
{
    if (const auto allowed = site.owner().run(sql::bench::site::allowCheckouts,
                                              db::Params().add(site.parties().provider));
        !allowed)
        return allowed.error();
    if (auto scripted = site.scriptBank(R"({"pageLifetimeMs":86400000})"); !scripted)
        return scripted;
    if (auto started = site.startEngine(); !started)
        return started;
    const auto load = runLoad({.to = site.engine(),
                               .connections = kCheckoutConnections,
                               .atMost = static_cast<std::uint64_t>(count),
                               .write = [&writer](std::uint64_t, std::string& out) {
                                   writer.write(out, R"("checkout":{"returnUrl":"https://shop.example/back"})");
                               }});
    if (!load)
        return load.error();
    report.figure("checkoutsPerSecond", "checkouts created", perSecond(load->of(202), load->elapsed), "/s");
    auto drained = site.awaitNoBacklog();
    site.stopEngine();
    return drained;
}

struct Round {
    std::int64_t rate = 0;
    std::int64_t inquiriesPerMinute = 0;
};

// Only the measured site has an engine, and it leaves no work behind.
Result<Round> runRound(Site& site, const Options& options, PaymentWriter& writer)
{
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    const auto started = site.startEngine();
    if (const auto warm = started ? warmUp(site, connections, writer) : started; !warm)
        return warm.error();
    const std::int64_t asked = site.bankCount("inquiries");
    const auto began = Clock::now();
    const auto load = pay(
        site, {.to = {}, .connections = connections, .duration = secondsOr(options, kSeconds), .write = {}}, writer);
    if (!load)
        return load.error();
    const auto inquiries = static_cast<std::uint64_t>(site.bankCount("inquiries") - asked);
    const Round round{perSecond(load->of(201), load->elapsed), perSecond(60 * inquiries, Clock::now() - began)};
    if (const auto drained = site.awaitNoBacklog(); !drained)
        return drained.error();
    site.stopEngine();
    for (const auto* statement : {&sql::bench::site::vacuum, &sql::bench::site::checkpoint}) {
        auto admin = db::Connection::open(site.adminDsn());
        if (const auto done = admin ? runLong(*admin, *statement) : admin.error(); !done)
            return done.error();
    }
    return round;
}

} // namespace

Result<void> measureCheckouts(const Options& options, Report& report)
{
    auto with = openSite(options);
    auto without = with ? openSite(options) : with.error();
    if (!without)
        return without.error();
    PaymentWriter writerWith(**with), writerWithout(**without);
    if (auto opened = openCheckouts(**with, writerWith, options.payments > 0 ? options.payments : kCheckouts, report);
        !opened)
        return opened;
    std::vector<std::int64_t> ratesWith, ratesWithout, perMille, inquiries;
    for (int pair = 0; pair < (options.rounds > 0 ? options.rounds : kRounds); ++pair) {
        for (const bool hasCheckouts : {pair % 2 == 0, pair % 2 != 0}) {
            const auto round = hasCheckouts ? runRound(**with, options, writerWith)
                                            : runRound(**without, options, writerWithout);
            if (!round)
                return round.error();
            (hasCheckouts ? ratesWith : ratesWithout).push_back(round->rate);
            inquiries.push_back(round->inquiriesPerMinute);
        }
        perMille.push_back(1'000 * ratesWith.back() / std::max<std::int64_t>(ratesWithout.back(), 1));
    }
    const auto open = (*with)->owner().run(sql::bench::figures::openCheckouts, {}, db::Mode::Reads);
    if (!open)
        return open.error();
    report.figure("openCheckouts", "open checkouts", open->int64(0, 0));
    report.figure("dueCheckouts", "  due for an inquiry at the end", open->int64(0, 1));
    report.figure("rateWith", "charges with them, median", median(ratesWith), "/s");
    report.figure("rateWithout", "charges without them, median", median(ratesWithout), "/s");
    report.figure("percent", "with against without, median of the pairs", fixed(median(perMille), 1), "%");
    report.figure("percentLeast", "  the lowest pair", fixed(std::ranges::min(perMille), 1), "%");
    report.figure("percentMost", "  the highest pair", fixed(std::ranges::max(perMille), 1), "%");
    report.figure("inquiriesPerMinute", "status inquiries, at most", std::ranges::max(inquiries), "/min");
    if (auto judged = judgeOnly(**without, report); !judged)
        return judged;
    return conclude(**with, report);
}

} // namespace tekil::bench
