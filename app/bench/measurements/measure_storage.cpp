// WAL and stored bytes per payment. Each round pays, lets its keys expire and vacuums, as a day would. The first round
// leaves the free space that later ones reuse, so the figures come from the growth after it.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/payment_writer.h"
#include "sql_bench.h"

#include <algorithm>

namespace tekil::bench {

namespace {

constexpr std::int64_t kPayments = 20'000; // of one round
constexpr int kRounds = 5;
constexpr std::size_t kConnections = 512;

using Sizes = std::map<std::string, std::int64_t>; // by table

Result<Sizes> vacuumedSizes(Site& site)
{
    if (const auto vacuumed = runLong(site.owner(), sql::bench::site::vacuum); !vacuumed)
        return vacuumed.error();
    const auto rows = site.owner().run(sql::bench::figures::tableBytes, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    Sizes sizes;
    for (int row = 0; row < rows->count(); ++row)
        sizes.emplace(rows->text(row, 0), rows->int64(row, 1));
    return sizes;
}

struct Round {
    std::int64_t payments = 0, wal = 0;
    Sizes sizes;
};

Result<Round> runRound(const Options& options, Site& site, PaymentWriter& writer)
{
    const auto before = site.walBytes();
    if (!before)
        return before.error();
    const auto paid = pay(site,
                          {.to = {},
                           .connections = options.connections > 0 ? options.connections : kConnections,
                           .atMost = static_cast<std::uint64_t>(options.payments > 0 ? options.payments : kPayments),
                           .write = {}},
                          writer);
    if (const auto settled = paid ? site.awaitNoBacklog() : paid.error(); !settled)
        return settled.error();
    const auto after = site.walBytes();
    if (!after)
        return after.error();
    if (const auto expired = runLong(site.owner(), sql::bench::site::expireKeys); !expired)
        return expired.error();
    const auto purged = site.awaitPurge("0");
    auto sizes = purged ? vacuumedSizes(site) : purged.error();
    if (!sizes)
        return sizes.error();
    return Round{
        .payments = static_cast<std::int64_t>(paid->of(201)), .wal = *after - *before, .sizes = *std::move(sizes)};
}

} // namespace

Result<void> measureStorage(const Options& options, Report& report)
{
    const auto site = openRunningSite(options);
    if (!site)
        return site.error();
    PaymentWriter writer(**site);
    auto first = runRound(options, **site, writer);
    if (!first)
        return first.error();
    Round later;
    for (int round = 0; round < (options.rounds > 0 ? options.rounds : kRounds); ++round) {
        auto next = runRound(options, **site, writer);
        if (!next)
            return next.error();
        later = {
            .payments = later.payments + next->payments, .wal = later.wal + next->wal, .sizes = std::move(next->sizes)};
    }
    const std::int64_t payments = std::max<std::int64_t>(later.payments, 1);
    std::int64_t growth = 0;
    for (const auto& [table, bytes] : later.sizes) {
        const std::int64_t own = bytes - first->sizes[table];
        growth += own;
        if (own / payments > 0)
            report.figure(table, table + " with its indexes", own / payments, "B");
    }
    report.figure("storedEach", "all tables and indexes per payment, keys expired", growth / payments, "B");
    report.figure("walEach", "WAL per payment, without the purge and VACUUM", later.wal / payments, "B");
    return conclude(**site, report);
}

} // namespace tekil::bench
