// The response times of the merchants' lists over millions of payments, for easy and hard filters.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/interrupt.h"
#include "core/base/clock.h"
#include "core/base/json.h"
#include "sql_bench.h"

#include <algorithm>

namespace tekil::bench {

namespace {

constexpr std::int64_t kPayments = 1'000'000;
constexpr std::int64_t kChunk = 100'000;
constexpr std::size_t kMerchants = 100;
constexpr int kPages = 5;
constexpr std::int64_t kDayUs = 86'400'000'000;

// As in sql/bench/lists.sql.
enum Merchant : std::uint8_t { Large, Dormant, Small };

struct Search {
    std::string name;
    Merchant merchant;
    std::string target;
    bool findsItems = true; // on its first page
};

std::vector<Search> searches()
{
    const std::string past = rfc3339(wallClockUs() - 25 * kDayUs), earlier = rfc3339(wallClockUs() - 28 * kDayUs);
    return {{"unfiltered", Large, "/payments?limit=50"},
            {"longestPage", Large, "/payments?limit=200"},
            {"smallMerchant", Small, "/payments?limit=50"},
            {"dormantMerchant", Dormant, "/payments?limit=50"},
            {"deepCursor", Large, "/payments?createdTo=" + past},
            {"period", Large, "/payments?createdFrom=" + earlier + "&createdTo=" + past},
            {"completed", Large, "/payments?status=Completed"},
            {"failed", Large, "/payments?status=Failed"},
            {"rareAuthorized", Large, "/payments?status=Authorized"},
            {"rareUnknown", Large, "/payments?status=Unknown"},
            {"noCanceled", Large, "/payments?status=Canceled", false},
            {"noProcessing", Large, "/payments?status=Processing", false},
            {"smallMerchantNoFailed", Small, "/payments?status=Failed", false},
            {"invoice", Large, "/payments?invoiceId=100"},
            {"customer", Large, "/payments?customerId=C-100"},
            {"commonMetadata", Large, "/payments?metadata.channel=web"},
            {"rareMetadata", Large, "/payments?metadata.order=A-102"},
            {"absentMetadata", Large, "/payments?metadata.channel=app", false},
            {"commonAndRareMetadata", Large, "/payments?metadata.channel=web&metadata.order=A-102"},
            {"failedMetadataInPeriod", Large, "/payments?status=Failed&metadata.channel=web&createdTo=" + past},
            {"completedCustomer", Large, "/payments?status=Completed&customerId=C-100"},
            {"rareStatusNoMetadata", Large, "/payments?status=Authorized&metadata.channel=web", false},
            {"commonWithoutOverlap", Dormant, "/payments?status=Failed&metadata.channel=web", false},
            {"refunds", Large, "/refunds?limit=50"},
            {"refundsNoFailed", Large, "/refunds?status=Failed", false},
            {"refundsOfCustomer", Large, "/refunds?customerId=C-50"},
            {"balances", Large, "/balances?limit=50"}};
}

Result<void> fill(Site& site, std::int64_t payments)
{
    db::ConnectionSettings settings;
    settings.statementTimeoutMs = 0;
    settings.extra = {{"work_mem", "256MB"}, {"wal_compression", "off"}};
    auto connection = db::Connection::open(site.adminDsn(), settings);
    if (const auto done = connection ? connection->run(sql::bench::seed::withoutTriggers) : connection.error(); !done)
        return done.error();
    const Parties& parties = site.parties();
    for (std::int64_t first = 1; first <= payments; first += kChunk) {
        db::Params params;
        params.add(first).add(std::min(first + kChunk - 1, payments)).add(payments).add(parties.firstMerchant);
        params.add(parties.firstAccount).add(parties.firstCollection).add(parties.directProvider);
        if (const auto done = runLong(*connection, sql::bench::lists::payments, params); !done)
            return done.error();
    }
    for (const auto* statement : {&sql::bench::site::vacuum, &sql::bench::site::checkpoint})
        if (const auto done = runLong(*connection, *statement); !done)
            return done.error();
    return {};
}

struct TimedPage {
    JsonValue json;
    std::int64_t us = 0;
};

Result<TimedPage> get(const Site& site, Merchant merchant, const std::string& target)
{
    std::string body;
    LoadPlan plan{.to = site.engine(), .connections = 1, .atMost = 1, .write = {}};
    plan.write = [&](std::uint64_t, std::string& out) {
        out += "GET " + target + " HTTP/1.1\r\nHost: bench\r\nAuthorization: Bearer " + site.parties().apiKeys[merchant]
               + "\r\n\r\n";
    };
    plan.onAnswer = [&body](std::uint64_t, int, std::string_view answer) { body = answer; };
    auto result = runLoad(plan);
    if (!result)
        return result.error();
    auto json = parseJson(body);
    if (result->of(200) != 1 || !json)
        return Error{ErrorCode::IoFailed, "GET " + target + " failed: " + body};
    return TimedPage{*std::move(json), result->latenciesUs[200].front()};
}

// The slowest of the search's first pages, each read once.
Result<std::int64_t> slowestUs(const Site& site, const Search& search, Report& report)
{
    std::int64_t slowest = 0;
    std::string cursor;
    for (int number = 0; number < kPages && (number == 0 || !cursor.empty()); ++number) {
        const auto page = get(site, search.merchant, search.target + (number == 0 ? "" : "&cursor=" + cursor));
        if (!page)
            return page.error();
        if (number == 0 && page->json.members.front().value.items.empty() == search.findsItems)
            report.refuse(search.name + " has an unexpected first page");
        cursor = page->json.textOf("nextCursor");
        slowest = std::max(slowest, page->us);
    }
    return slowest;
}

} // namespace

Result<void> measureLists(const Options& options, Report& report)
{
    Options own = options;
    own.site.bankRuns = false;
    own.site.merchants = kMerchants;
    own.site.accounts = std::max(own.site.accounts, kMerchants);
    const auto opened = openSite(own);
    if (!opened)
        return opened.error();
    Site& site = **opened;
    const std::int64_t payments = options.payments > 0 ? options.payments : kPayments;
    if (auto filled = fill(site, payments); !filled)
        return filled;
    // The other roles would work on the seeded payments, which have no ledger.
    if (auto started = site.startEngine({"--roles", "api"}); !started)
        return started;
    for (const Merchant merchant : {Large, Dormant, Small}) // opens the connection and caches the API keys
        if (const auto warm = get(site, merchant, "/disputes"); !warm)
            return warm.error();
    std::int64_t slowest = 0;
    for (const Search& search : searches()) {
        const auto us = slowestUs(site, search, report);
        if (!us)
            return us.error();
        report.figure(search.name, search.name + ": slowest page", fixed(*us / 100, 1), "ms");
        slowest = std::max(slowest, *us);
    }
    report.figure("slowest", "slowest of all", fixed(slowest / 100, 1), "ms");
    report.figure("payments", "payments", payments);
    return site.describe(report);
}

} // namespace tekil::bench
