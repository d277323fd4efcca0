// Throughput and latency of the operations beside a plain charge: checkouts with a capture, refunds and transfers.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/interrupt.h"
#include "app/bench/measurements/payment_writer.h"
#include "core/base/uuid.h"
#include "core/http/server.h"
#include "sql_bench.h"

#include <algorithm>
#include <thread>

namespace tekil::bench {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr std::int64_t kCheckouts = 2'000, kRefunds = 3'000, kTransfers = 10'000;
constexpr std::int64_t kWave = 500; // checkouts at a time, which bounds the events that the bank sends at once
constexpr std::size_t kConnections = 64, kShopConnections = 128;
constexpr auto kCheckout = R"("capture":"manual","checkout":{"returnUrl":"https://shop.example/back"})";
constexpr auto kCard = R"("paymentMethod":{"token":"pm_1"},"customerId":"C-1","metadata":{"channel":"web"})";
constexpr std::int64_t kWalletMinor = 1'000'000'000'000;

enum class Operation : std::uint8_t { Payment, Refund, Transfer }; // the columns of completed_operations.sql

// One kind of request, over all of its loads.
struct Step {
    int status = 0; // of a success
    std::chrono::nanoseconds elapsed{};
    std::vector<std::uint32_t> latenciesUs = {};

    Result<void> run(Endpoint to, const Options& options, std::int64_t requests, decltype(LoadPlan::write) write)
    {
        auto load = runLoad({.to = to,
                             .connections = options.connections > 0 ? options.connections : kConnections,
                             .atMost = static_cast<std::uint64_t>(requests),
                             .write = std::move(write)});
        if (!load)
            return load.error();
        elapsed += load->elapsed;
        const std::vector<std::uint32_t>& succeeded = load->latenciesUs[status];
        latenciesUs.insert(latenciesUs.end(), succeeded.begin(), succeeded.end());
        if (std::ssize(succeeded) == requests)
            return {};
        std::string responses;
        for (const auto& [other, count] : load->statuses)
            responses += ", " + std::to_string(count) + " with " + std::to_string(other);
        return Error{ErrorCode::Refused, "not every response was " + std::to_string(status) + ": "
                                             + std::to_string(requests) + " requests" + responses};
    }

    void addTo(Report& report, const std::string& name, const std::string& label)
    {
        report.figure(name + "PerSecond", label, perSecond(latenciesUs.size(), elapsed), "/s");
        addLatencies(report, name, "  latency", latenciesUs);
    }
};

// Waits until `count` payments have this status, and returns their rows of payments_in_status.sql.
Result<db::Rows> awaitStatus(Site& site, std::string_view status, std::int64_t count)
{
    const auto until = Clock::now() + std::chrono::seconds(site.options().patience);
    while (true) {
        auto rows = site.owner().run(sql::bench::figures::paymentsInStatus, db::Params().add(status), db::Mode::Reads);
        if (!rows || rows->count() == count)
            return rows;
        if (const auto on = goOn(); !on)
            return on.error();
        if (Clock::now() > until)
            return Error{ErrorCode::Refused, std::to_string(rows->count()) + " of " + std::to_string(count)
                                                 + " payments became " + std::string(status)};
        std::this_thread::sleep_for(25ms);
    }
}

// Writes a POST to a route below each payment of `payments`.
decltype(LoadPlan::write) forEachPayment(const Site& site, const PaymentWriter& writer, const db::Rows& payments,
                                         const std::string& route, std::string_view body)
{
    return [&site, &writer, &payments, route, body](std::uint64_t number, std::string& out) {
        const auto row = static_cast<int>(number);
        writer.post(out, static_cast<std::size_t>(payments.int64(row, 1) - site.parties().firstMerchant),
                    "/payments/" + std::string(payments.text(row, 0)) + route, body);
    };
}

// Reports the CPU time since `before`, and refuses the report unless `count` operations are Completed.
Result<void> concludeOperations(Site& site, Report& report, Operation operation, std::int64_t count,
                                const CpuUse& before)
{
    if (auto settled = site.awaitNoBacklog(); !settled)
        return settled;
    addCpu(report, site.cpu().since(before), static_cast<std::uint64_t>(count));
    const auto rows = site.owner().run(sql::bench::figures::completedOperations, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    const std::int64_t completed = rows->int64(0, static_cast<int>(operation));
    if (completed != count)
        report.refuse(std::to_string(completed) + " of " + std::to_string(count) + " operations are Completed");
    if (const std::int64_t refunded = site.bankCount("refunds"); operation == Operation::Refund && refunded != count)
        report.refuse("the bank booked " + std::to_string(refunded) + " of " + std::to_string(count) + " refunds");
    report.figure("operations", "operations Completed", completed);
    return conclude(site, report);
}

// The provider gets checkouts and manual capture, and its bank reports each customer's decision by an event.
Result<void> startWithEvents(Site& site)
{
    const std::string secret = Uuid::random().text();
    const auto provider = site.owner().run(sql::bench::site::allowStages,
                                           db::Params().add(site.parties().provider).add(secret));
    if (const auto started = provider ? site.startEngine() : provider.error(); !started)
        return started.error();
    return site.tellBank("/events", R"({"url":"http://127.0.0.1:)" + std::to_string(site.engine().port) + "/providers/"
                                        + std::string(provider->text(0, 0)) + R"(/events","secret":")" + secret
                                        + "\"}");
}

struct Checkouts {
    Step create{.status = 202}, approve{.status = 303}, capture{.status = 201};
    std::chrono::nanoseconds authorizing{}; // from the first approval until every payment is Authorized

    // Customers approve the open pages. Returns the payments once their events have been applied.
    Result<db::Rows> authorize(Site& site, const Options& options, std::int64_t count)
    {
        const auto open = awaitStatus(site, "AwaitingCustomer", count);
        if (!open)
            return open.error();
        const auto approved = approve.run(site.bank(), options, count, [&open](std::uint64_t number, std::string& out) {
            out.append("POST ").append(open->text(static_cast<int>(number), 2));
            out += " HTTP/1.1\r\nHost: bench\r\nContent-Type: application/x-www-form-urlencoded\r\n"
                   "Content-Length: 14\r\n\r\naction=approve";
        });
        return approved ? awaitStatus(site, "Authorized", count) : approved.error();
    }

    Result<void> runWave(Site& site, const Options& options, PaymentWriter& writer, std::int64_t count)
    {
        const auto created = create.run(site.engine(), options, count,
                                        [&writer](std::uint64_t, std::string& out) { writer.write(out, kCheckout); });
        const auto began = Clock::now();
        const auto held = created ? authorize(site, options, count) : created.error();
        if (!held)
            return held.error();
        authorizing += Clock::now() - began;
        return capture.run(site.engine(), options, count, forEachPayment(site, writer, *held, "/capture", "{}"));
    }
};

// A wave interleaves checkouts, card charges, the captures of the wave before, and refunds of a fifth of the one before
// that.
Result<void> runShop(Site& site, const Options& options, Report& report)
{
    const int wave = static_cast<int>(options.payments > 0 ? options.payments : kWave);
    PaymentWriter writer(site);
    db::Rows held, captured;
    std::vector<std::uint32_t> latenciesUs;
    const auto began = Clock::now();
    for (int round = 0; round < (options.rounds > 0 ? options.rounds : 20); ++round) {
        std::vector<std::string> requests;
        for (int row = 0; row < wave; ++row) {
            writer.write(requests.emplace_back(), kCheckout);
            writer.write(requests.emplace_back(), kCard);
            if (round > 0)
                forEachPayment(site, writer, held, "/capture", "{}")(row, requests.emplace_back());
            if (round > 1 && row % 5 == 0)
                forEachPayment(site, writer, captured, "/refunds", R"({"amount":"0.50"})")(row,
                                                                                           requests.emplace_back());
        }
        auto load = runLoad(
            {.to = site.engine(),
             .connections = options.connections > 0 ? options.connections : kShopConnections,
             .atMost = requests.size(),
             .write = [&requests](std::uint64_t number, std::string& out) { out += requests[number]; }});
        auto authorized = load ? Checkouts().authorize(site, options, wave) : load.error();
        if (!authorized)
            return authorized.error();
        if (load->of(201) + load->of(202) + load->of(402) != requests.size())
            report.refuse("a request was refused");
        for (const auto& [status, each] : load->latenciesUs)
            latenciesUs.insert(latenciesUs.end(), each.begin(), each.end());
        captured = std::exchange(held, *std::move(authorized));
    }
    auto delivered = site.awaitNoBacklog();
    Step{.elapsed = Clock::now() - began, .latenciesUs = latenciesUs}.addTo(report, "requests", "merchants' requests");
    return delivered;
}

} // namespace

Result<void> measureShop(const Options& options, Report& report)
{
    std::atomic<std::int64_t> webhooks = 0;
    http::Loop loop({.name = "shop", .threads = 1});
    const auto receive = [&webhooks](const http::Request&, const http::Responder& responder) {
        ++webhooks;
        responder.answer(http::jsonResponse(200, "{}"));
    };
    const auto shop = http::Server::start(loop, {.handler = receive});
    const auto opened = shop ? openSite(options) : shop.error();
    if (!opened)
        return opened.error();
    Site& site = **opened;
    db::Params params;
    auto set = site.owner().run(sql::bench::site::allowRefunds, params.add(site.parties().provider));
    set = set ? site.owner().run(sql::bench::site::addWebhooks, params.add((*shop)->url())) : set.error();
    auto done = set ? startWithEvents(site) : set.error();
    done = done ? site.scriptBank(R"({"rules":[{"when":{"kind":"charge","everyNth":10},"do":"decline"}]})") : done;
    done = done ? runShop(site, options, report) : done;
    loop.stop();
    report.figure("webhooks", "webhooks delivered", webhooks.load());
    return done ? conclude(site, report) : done;
}

Result<void> measureCaptures(const Options& options, Report& report)
{
    const auto site = openSite(options);
    if (const auto started = site ? startWithEvents(**site) : site.error(); !started)
        return started.error();
    const std::int64_t count = options.payments > 0 ? options.payments : kCheckouts;
    PaymentWriter writer(**site);
    Checkouts checkouts;
    const CpuUse before = (*site)->cpu();
    const auto began = Clock::now();
    for (std::int64_t left = count; left > 0; left -= kWave)
        if (auto done = checkouts.runWave(**site, options, writer, std::min(left, kWave)); !done)
            return done;
    const auto payments = static_cast<std::uint64_t>(count);
    report.figure("paymentsPerSecond", "payments, from checkout to capture", perSecond(payments, Clock::now() - began),
                  "/s");
    checkouts.create.addTo(report, "checkouts", "checkouts created");
    report.figure("authorizedPerSecond", "approved, and Authorized by an event",
                  perSecond(payments, checkouts.authorizing), "/s");
    checkouts.capture.addTo(report, "captures", "captures");
    return concludeOperations(**site, report, Operation::Payment, count, before);
}

Result<void> measureRefunds(const Options& options, Report& report)
{
    const auto site = openSite(options);
    if (!site)
        return site.error();
    const auto allowed = (*site)->owner().run(sql::bench::site::allowRefunds,
                                              db::Params().add((*site)->parties().provider));
    if (const auto started = allowed ? (*site)->startEngine() : allowed.error(); !started)
        return started.error();
    const std::int64_t count = options.payments > 0 ? options.payments : kRefunds;
    PaymentWriter writer(**site);
    Step charge{.status = 201}, refund{.status = 201};
    const auto charged = charge.run((*site)->engine(), options, count,
                                    [&writer](std::uint64_t, std::string& out) { writer.write(out); });
    const auto settled = charged ? (*site)->awaitNoBacklog() : charged;
    const auto paid = settled ? awaitStatus(**site, "Completed", count) : settled.error();
    if (!paid)
        return paid.error();
    const CpuUse before = (*site)->cpu();
    if (auto done = refund.run((*site)->engine(), options, count,
                               forEachPayment(**site, writer, *paid, "/refunds", R"({"amount":"0.50"})"));
        !done)
        return done;
    refund.addTo(report, "refunds", "refunds");
    charge.addTo(report, "charges", "the charges before them");
    return concludeOperations(**site, report, Operation::Refund, count, before);
}

Result<void> measureTransfers(const Options& options, Report& report)
{
    const auto site = openRunningSite(options);
    if (!site)
        return site.error();
    const std::size_t merchants = (*site)->parties().apiKeys.size();
    const std::size_t each = std::max<std::size_t>(2, (*site)->options().accounts / merchants);
    const auto opened = (*site)->owner().run(
        sql::bench::site::openWallets, db::Params().add((*site)->parties().firstMerchant).add(merchants).add(each));
    if (!opened)
        return opened.error();
    std::vector<std::int64_t> wallets(static_cast<std::size_t>(opened->count()));
    std::ranges::generate(wallets, [&opened, row = 0]() mutable { return opened->int64(row++, 0); });
    if (const auto funded = (*site)->owner().run(sql::bench::site::fundAccounts,
                                                 db::Params().add(wallets).add(kWalletMinor).add("tekil-bench"));
        !funded)
        return funded.error();

    const std::int64_t count = options.payments > 0 ? options.payments : kTransfers;
    const PaymentWriter writer(**site);
    std::minstd_rand random(std::random_device{}());
    const auto write = [&](std::uint64_t number, std::string& out) {
        const std::size_t merchant = random() % merchants, from = random() % each;
        const std::size_t to = (from + 1 + random() % (each - 1)) % each;
        writer.post(out, merchant, "/transfers",
                    R"({"reference":"transfer-)" + std::to_string(number) + R"(","fromAccountId":)"
                        + std::to_string(wallets[merchant * each + from]) + R"(,"toAccountId":)"
                        + std::to_string(wallets[merchant * each + to]) + R"(,"amount":"5.00","currency":"TRY"})");
    };
    Step transfer{.status = 201};
    const CpuUse before = (*site)->cpu();
    if (auto done = transfer.run((*site)->engine(), options, count, write); !done)
        return done;
    transfer.addTo(report, "transfers", "transfers between " + std::to_string(wallets.size()) + " wallets");
    return concludeOperations(**site, report, Operation::Transfer, count, before);
}

} // namespace tekil::bench
