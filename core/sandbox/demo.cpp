#include "core/sandbox/demo.h"

#include "core/base/clock.h"
#include "core/jobs/periodic_task.h"
#include "core/sandbox/settlement_feed.h"
#include "core/sandbox/traffic.h"
#include "core/sandbox/webhook_receiver.h"
#include "sql_queries.h"

#include <array>

namespace tekil::sandbox {

namespace {

using namespace std::chrono_literals;

// A bank as it is on a bad day: mostly quick, sometimes slow, now and then a decline or no answer at all.
constexpr const char* kBankScript = R"({
  "seed": 20260305,
  "rules": [
    { "when": { "everyNth": 19 }, "do": "decline", "declineCode": "do_not_honor", "ms": 120 },
    { "when": { "everyNth": 47 }, "do": "drop", "how": "fin", "ms": 300 },
    { "when": { "everyNth": 61 }, "do": "delay", "ms": 4200 },
    { "when": { "everyNth": 83 }, "do": "error", "status": 503, "book": false },
    { "when": { "share": "0.3" }, "do": "delay", "ms": 350 },
    { "do": "delay", "ms": 60 }
  ]
})";

constexpr const char* kOldBankScript = R"({
  "seed": 1071, "idempotent": false, "inquiry": false,
  "rules": [
    { "when": { "everyNth": 37 }, "do": "drop", "how": "fin", "ms": 700 },
    { "when": { "everyNth": 23 }, "do": "decline", "declineCode": "insufficient_limit", "ms": 200 },
    { "do": "delay", "ms": 180 }
  ]
})";

// Charges are booked but every response is lost, so only a settlement file can resolve them.
constexpr const char* kOutageScript = R"({
  "idempotent": false, "inquiry": false, "rules": [ { "do": "drop", "how": "rst", "ms": 400 } ]
})";

// Books one charge twice. The settlement file reveals it, and the engine opens a case.
constexpr const char* kDoubleBookingRule
    = R"({ "when": { "kind": "charge", "times": 1 }, "do": "capture", "twice": true },)";

// Loses two responses, so that the first settlement file has Unknown payments to resolve.
constexpr const char* kLostResponsesRule = R"({ "when": { "kind": "charge", "times": 2 }, "do": "drop", "ms": 700 },)";

// A settlement period ends this long ago, so that its payments are no longer in flight.
constexpr std::int64_t kSettlementLagUs = 5'000'000;

std::string withFirstRule(std::string script, std::string_view rule)
{
    return script.insert(script.find('[') + 1, rule);
}

} // namespace

struct Demo::Impl {
    explicit Impl(std::chrono::milliseconds settlementPeriod)
        : scenarios({.name = "demo scenarios"}, [this] { return playScenarios(); }),
          reversal({.name = "demo reversal", .period = 3s}, [this] { return requestReversal(); }),
          settlement({.name = "demo settlement", .period = settlementPeriod}, [this] { return deliverFiles(); })
    {
    }

    Result<void> prepareWork(db::Connection& owner, const DemoOptions& options, const DemoWorld& world);
    Result<void> playScenarios();
    Result<void> requestReversal();
    Result<void> deliverFiles();
    std::atomic<std::chrono::nanoseconds>& endOf(DemoScenario scenario)
    {
        return ends.at(static_cast<std::size_t>(scenario));
    }

    http::Loop loop{{.name = "demo", .threads = 1}};
    std::unique_ptr<Bank> bank;
    std::unique_ptr<Bank> oldBank;
    std::unique_ptr<http::Server> webhooks;
    std::unique_ptr<Traffic> traffic;
    std::vector<SettlementFeed> feeds;
    std::optional<std::string> requesterDsn; // until a reversal waits for approval
    std::array<std::atomic<std::chrono::nanoseconds>, 4> ends{};
    bool inOutage = false;
    jobs::PeriodicTask scenarios, reversal, settlement;
};

// A restart adds no second case or reversal while the first is still open.
Result<void> Demo::Impl::prepareWork(db::Connection& owner, const DemoOptions& options, const DemoWorld& world)
{
    for (const auto& [provider, source] : {std::pair(kModernBank, bank.get()), std::pair(kOldBank, oldBank.get())}) {
        auto feed = SettlementFeed::open(owner, *source, provider, options.directory / "demo-settlement");
        if (!feed)
            return feed.error();
        feeds.push_back(*std::move(feed));
    }
    const auto open = owner.run(sql::demo::openWork, {}, db::Mode::Reads);
    if (!open)
        return open.error();
    if (!open->boolean(0, 1))
        requesterDsn = options.ownerDsn + " " + world.operationsLogin; // later keywords override earlier ones
    if (!open->boolean(0, 0))
        if (auto scripted = bank->setScript(withFirstRule(kBankScript, kDoubleBookingRule)); !scripted)
            return scripted;
    return oldBank->setScript(withFirstRule(kOldBankScript, kLostResponsesRule));
}

Result<void> Demo::Impl::playScenarios()
{
    const auto plays = [this](DemoScenario scenario) { return bootTime() < endOf(scenario).load(); };
    if (plays(DemoScenario::ProviderOutage) != inOutage) {
        inOutage = !inOutage;
        if (auto scripted = oldBank->setScript(inOutage ? kOutageScript : kOldBankScript); !scripted)
            return scripted;
    }
    if (inOutage)
        traffic->surge(kOldBanksMerchant, 12, 0);
    if (plays(DemoScenario::RetryStorm))
        traffic->surge("bilet", 6, 20);
    if (plays(DemoScenario::PaydayBurst))
        traffic->surge("market", 150, 0);
    // Spread over three merchants, so that no account becomes hot.
    if (plays(DemoScenario::RelayStopped))
        for (const std::string_view merchant : {"shop", "market", "bilet"})
            traffic->surge(merchant, 8, 0);
    return {};
}

Result<void> Demo::Impl::requestReversal()
{
    if (!requesterDsn)
        return {};
    auto requester = db::Connection::open(*requesterDsn, {.applicationName = "tekil demo"});
    if (!requester)
        return requester.error();
    const auto answer = requester->run(sql::demo::requestReversal, db::Params().add(kOldBanksMerchant));
    if (!answer)
        return answer.error();
    if (answer->count() == 0)
        return {};
    requesterDsn.reset();
    if (answer->text(0, 0) != "done")
        return Error{ErrorCode::Refused, "the demo's reversal request was refused"};
    return {};
}

Result<void> Demo::Impl::deliverFiles()
{
    if (bootTime() < endOf(DemoScenario::ProviderOutage).load())
        return {};
    for (SettlementFeed& feed : feeds)
        if (auto delivered = feed.deliver(wallClockUs() - kSettlementLagUs); !delivered)
            return delivered;
    return {};
}

Demo::Demo(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

Demo::~Demo()
{
    stop();
}

Result<std::unique_ptr<Demo>> Demo::start(DemoOptions options)
{
    auto impl = std::make_unique<Impl>(options.settlementPeriod);
    auto bank = Bank::start(
        impl->loop, {.listen = "127.0.0.1:0", .script = kBankScript, .books = options.directory / "demo-bank-books"});
    if (!bank)
        return bank.error();
    impl->bank = *std::move(bank);
    auto oldBank = Bank::start(
        impl->loop,
        {.listen = "127.0.0.1:0", .script = kOldBankScript, .books = options.directory / "demo-old-bank-books"});
    if (!oldBank)
        return oldBank.error();
    impl->oldBank = *std::move(oldBank);
    auto owner = db::Connection::open(options.ownerDsn, {.applicationName = "tekil demo"});
    if (!owner)
        return owner.error();
    auto world = seedDemo(*owner, options.directory, {.modern = impl->bank->url(), .old = impl->oldBank->url()});
    if (!world)
        return world.error();
    if (const auto prepared = impl->prepareWork(*owner, options, *world); !prepared)
        return prepared.error();
    auto webhooks = startWebhookReceiver(impl->loop, *owner, "bilet");
    if (!webhooks)
        return webhooks.error();
    impl->webhooks = *std::move(webhooks);
    auto traffic = Traffic::start(impl->loop, options.engineUrl, *std::move(world), options.gap);
    if (!traffic)
        return traffic.error();
    impl->traffic = *std::move(traffic);
    for (jobs::PeriodicTask* task : {&impl->scenarios, &impl->reversal, &impl->settlement})
        task->start();
    return std::unique_ptr<Demo>(new Demo(std::move(impl)));
}

std::string Demo::bankUrl() const
{
    return m_impl->bank->url();
}

void Demo::play(DemoScenario scenario)
{
    m_impl->endOf(scenario) = bootTime() + kDemoScenarioDuration;
}

void Demo::stopTraffic()
{
    for (jobs::PeriodicTask* task : {&m_impl->scenarios, &m_impl->reversal, &m_impl->settlement})
        task->stop();
    m_impl->traffic->stop();
}

void Demo::stop()
{
    if (!m_impl->traffic)
        return;
    stopTraffic();
    m_impl->bank->drain(1s);
    m_impl->oldBank->drain(1s);
    m_impl->webhooks->drain(1s);
    m_impl->loop.stop();
    m_impl->traffic.reset();
    m_impl->webhooks.reset();
    m_impl->bank.reset();
    m_impl->oldBank.reset();
}

} // namespace tekil::sandbox
