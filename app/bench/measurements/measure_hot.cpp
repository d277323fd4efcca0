// Payments a second into one merchant's account, in each posting mode, against the same load over 10,000 of them.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"
#include "core/admin/setup/accounts.h"

#include <algorithm>
#include <array>

namespace tekil::bench {

namespace {

constexpr std::int64_t kSeconds = 10;
constexpr std::size_t kConnections = 512;
constexpr std::size_t kAccounts = 10'000;
constexpr int kRounds = 2;
constexpr int kShards = 8;

struct Mode {
    ledger::PostingMode mode;
    const char* name;
    const char* label;
    std::int64_t rate = 0;
};

Result<std::unique_ptr<Site>> openReady(const Options& options, std::size_t merchants)
{
    SiteOptions at = options.site;
    at.accounts = options.spread > 0 ? options.spread : kAccounts;
    at.merchants = std::min(merchants, at.accounts);
    auto site = Site::open(at);
    if (!site)
        return site;
    if (const auto started = (*site)->startEngine(); !started)
        return started.error();
    if (options.engines > 1)
        if (const auto started = (*site)->startSecondEngine(); !started)
            return started.error();
    return site;
}

Result<std::int64_t> rateAt(Site& site, const Options& options, PaymentWriter& writer)
{
    const std::size_t connections = options.connections > 0 ? options.connections : kConnections;
    const auto paid = pay(
        site, {.to = {}, .connections = connections, .duration = secondsOr(options, kSeconds), .write = {}}, writer);
    if (!paid)
        return paid.error();
    return perSecond(paid->of(201), paid->elapsed);
}

Result<void> measureModes(const Options& options, int rounds, std::array<Mode, 3>& modes, Report& report)
{
    auto site = openReady(options, 1);
    if (!site)
        return site.error();
    PaymentWriter writer(**site);
    if (const auto warm = warmUp(**site, options.connections > 0 ? options.connections : kConnections, writer); !warm)
        return warm;
    for (int round = 0; round < rounds; ++round) {
        for (Mode& mode : modes) {
            const auto shards = mode.mode == ledger::PostingMode::Sharded ? std::optional(kShards) : std::nullopt;
            auto switched = ledger::setPostingMode((*site)->owner(), Uuid::next(), (*site)->parties().firstCollection,
                                                   mode.mode, shards, "tekil-bench");
            if (!switched)
                return switched;
            const auto rate = rateAt(**site, options, writer);
            if (!rate)
                return rate.error();
            mode.rate = std::max(mode.rate, *rate);
        }
    }
    return judgeOnly(**site, report);
}

} // namespace

Result<void> measureHot(const Options& options, Report& report)
{
    using ledger::PostingMode;
    const int rounds = options.rounds > 0 ? options.rounds : kRounds;
    std::array<Mode, 3> modes{Mode{PostingMode::Plain, "plain", "into one account, plain"},
                              Mode{PostingMode::Sharded, "sharded", "into one account, sharded (8)"},
                              Mode{PostingMode::AppendOnly, "appendOnly", "into one account, append-only"}};
    if (const auto measured = measureModes(options, rounds, modes, report); !measured)
        return measured;

    auto site = openReady(options, kAccounts);
    if (!site)
        return site.error();
    const std::size_t merchants = (*site)->parties().apiKeys.size();
    PaymentWriter writer(**site);
    if (const auto warm = warmUp(**site, options.connections > 0 ? options.connections : kConnections, writer); !warm)
        return warm;
    std::int64_t spread = 0;
    for (int round = 0; round < rounds; ++round) {
        const auto rate = rateAt(**site, options, writer);
        if (!rate)
            return rate.error();
        spread = std::max(spread, *rate);
    }
    report.figure("spread", "over " + std::to_string(merchants) + " merchants' accounts: payments a second", spread,
                  "/s");
    for (const Mode& mode : modes) {
        report.figure(mode.name, std::string(mode.label) + ": payments a second", mode.rate, "/s");
        report.figure(std::string(mode.name) + "Ratio", "  against the spread load", ratio(mode.rate, spread), "x");
    }
    report.circumstance("load-shape", "load",
                        std::to_string(options.engines) + " engines, closed loop, all ended; payers spread over "
                            + std::to_string((*site)->options().accounts) + " accounts throughout; best of "
                            + std::to_string(rounds) + " rounds of "
                            + std::to_string(secondsOr(options, kSeconds).count()) + " s");
    if (const auto described = (*site)->describe(report); !described)
        return described;
    return judgeOnly(**site, report);
}

} // namespace tekil::bench
