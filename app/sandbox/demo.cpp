#include "app/sandbox/demo.h"

#include "app/sandbox/demo_history.h"
#include "app/sandbox/settlement_feed.h"
#include "app/sandbox/staged_traffic.h"
#include "app/sandbox/traffic.h"
#include "app/sandbox/webhook_receiver.h"
#include "core/base/clock.h"
#include "core/jobs/periodic_task.h"
#include "sql_demo.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <array>

namespace tekil::sandbox {

namespace {

using namespace std::chrono_literals;

// A bank as it is on a bad day: mostly quick, sometimes slow, now and then a decline or no answer at all.
// Both banks execute every refund, so that a visitor's first approval does not fail by chance. Nor does a payment of
// 10, which Try a payment sends.
constexpr const char* kBankScript = R"({
  "seed": 20260305,
  "rules": [
    { "when": { "kind": "refund" }, "do": "delay", "ms": 350 },
    { "when": { "amount": "10" }, "do": "delay", "ms": 350 },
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
    { "when": { "kind": "refund" }, "do": "delay", "ms": 350 },
    { "when": { "everyNth": 37 }, "do": "drop", "how": "fin", "ms": 700 },
    { "when": { "everyNth": 23 }, "do": "decline", "declineCode": "insufficient_limit", "ms": 200 },
    { "do": "delay", "ms": 180 }
  ]
})";

// The bank closes every connection without booking. Only operators, or the files that lack these payments, resolve
// them.
constexpr const char* kOutageScript = R"({
  "idempotent": false, "inquiry": false, "rules": [ { "do": "close", "how": "rst", "ms": 400 } ]
})";

// Books one charge twice. The settlement file reveals it, and the engine opens a case.
constexpr const char* kDoubleBookingRule
    = R"({ "when": { "kind": "charge", "times": 1 }, "do": "capture", "twice": true },)";

// Loses a response, so that a settlement file soon has an Unknown payment to resolve.
constexpr const char* kLostResponseRule = R"({ "when": { "kind": "charge", "times": 1 }, "do": "drop", "ms": 700 },)";

// A settlement period ends this long ago, so that its payments are no longer in flight.
constexpr std::int64_t kSettlementLagUs = 5'000'000;

// After an outage the files come sooner, so that its Unknown payments are resolved while the visitor watches.
constexpr std::chrono::milliseconds kShortSettlementPeriod = 40s, kAfterOutage = 5min;

constexpr std::chrono::days kHoldLifetime{30}; // the history's oldest hold must not have expired when it is seeded

constexpr std::uintmax_t kLeastFreeBytes = 250'000'000;

// Files come and go while it is read, so errors are passed over.
std::uintmax_t sizeOf(const std::filesystem::path& directory)
{
    std::uintmax_t bytes = 0;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(directory, failed), end; !failed && entry != end;
         entry.increment(failed)) {
        std::error_code gone;
        if (entry->is_directory(gone) && !entry->is_symlink(gone))
            bytes += sizeOf(entry->path());
        else if (const std::uintmax_t size = entry->file_size(gone); !gone)
            bytes += size;
    }
    return bytes;
}

std::string withFirstRule(std::string script, std::string_view rule)
{
    return script.insert(script.find('[') + 1, rule);
}

} // namespace

struct Demo::Impl {
    explicit Impl(DemoOptions given)
        : options(std::move(given)), scenarios({.name = "demo scenarios"}, [this] { return playScenarios(); }),
          reversal({.name = "demo reversal", .period = 3s}, [this] { return requestReversal(); }),
          settlement({.name = "demo settlement", .period = std::min(options.settlementPeriod, kShortSettlementPeriod)},
                     [this] { return deliverFiles(); }),
          salaries({.name = "demo salaries", .period = 15s}, [this] { return refillAccounts(); }),
          stages({.name = "demo stages", .period = 55s, .startsAtOnce = true}, [this] { return playStages(); }),
          disk({.name = "demo disk", .period = 60s}, [this] { return checkDisk(); })
    {
    }

    Result<void> seed();
    Result<void> startBank(std::unique_ptr<Bank>& slot, const char* script, const char* books);
    Result<void> prepareWork();
    Result<void> playScenarios();
    Result<void> requestReversal();
    Result<void> deliverFiles();
    Result<void> refillAccounts();
    Result<void> playStages();
    Result<void> checkDisk();
    std::array<jobs::PeriodicTask*, 6> tasks()
    {
        return {&scenarios, &reversal, &settlement, &salaries, &stages, &disk};
    }
    std::atomic<std::chrono::nanoseconds>& endOf(DemoScenario scenario)
    {
        return ends.at(static_cast<std::size_t>(scenario));
    }

    const DemoOptions options;
    std::optional<db::Connection> owner; // belongs to `salaries` once the traffic runs
    DemoWorld world;
    http::Loop loop{{.name = "demo", .threads = 1}};
    std::unique_ptr<Bank> bank;
    std::unique_ptr<Bank> oldBank;
    std::unique_ptr<http::Server> webhooks;
    std::unique_ptr<Traffic> traffic;
    std::unique_ptr<StagedTraffic> stagedTraffic;
    std::vector<SettlementFeed> feeds;
    std::optional<std::string> requesterDsn; // until a reversal waits for approval
    std::array<std::atomic<std::chrono::nanoseconds>, 4> ends{};
    std::optional<std::int64_t> metricsUntilUs; // of a history that this start has seeded
    std::chrono::milliseconds sinceFiles{};
    bool inOutage = false;
    std::atomic<bool> isAtDiskLimit = false;
    jobs::PeriodicTask scenarios, reversal, settlement, salaries, stages, disk;
};

Result<void> Demo::Impl::seed()
{
    const std::int64_t beganUs = wallClockUs();
    options.onProgress({});
    auto seeded = seedDemo(*owner, options.directory, {{kModernBank, bank.get()}, {kOldBank, oldBank.get()}});
    if (!seeded)
        return seeded.error();
    world = *std::move(seeded);
    auto receiver = startWebhookReceiver(loop, *owner, "bilet");
    if (!receiver)
        return receiver.error();
    webhooks = *std::move(receiver);
    if (!options.withHistory)
        return {};
    const auto filled = seedHistory({options.ownerDsn, options.directory, beganUs, options.onProgress}, world);
    if (!filled)
        return filled.error();
    metricsUntilUs = *filled;
    return {};
}

Result<void> Demo::Impl::startBank(std::unique_ptr<Bank>& slot, const char* script, const char* books)
{
    auto started = Bank::start(
        loop,
        {.listen = "127.0.0.1:0", .script = script, .books = options.directory / books, .holdLifetime = kHoldLifetime});
    if (!started)
        return started.error();
    slot = *std::move(started);
    return {};
}

// A restart adds no second case or reversal while the first is still open.
Result<void> Demo::Impl::prepareWork()
{
    for (const auto& [provider, source] : world.banks) {
        auto feed = SettlementFeed::open(*owner, *source, provider, settlementFolder(options.directory));
        if (!feed)
            return feed.error();
        feeds.push_back(*std::move(feed));
    }
    const auto open = owner->run(sql::demo::openWork, {}, db::Mode::Reads);
    if (!open)
        return open.error();
    if (!open->boolean(0, 1))
        requesterDsn = options.ownerDsn + " " + world.logins["operations1"]; // later keywords override earlier ones
    if (!open->boolean(0, 0))
        if (auto scripted = bank->setScript(withFirstRule(kBankScript, kDoubleBookingRule)); !scripted)
            return scripted;
    return oldBank->setScript(withFirstRule(kOldBankScript, kLostResponseRule));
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
    const std::chrono::nanoseconds now = bootTime(), outageEnd = endOf(DemoScenario::ProviderOutage).load();
    sinceFiles += kShortSettlementPeriod;
    const bool isDue = sinceFiles >= options.settlementPeriod || (outageEnd > 0s && now < outageEnd + kAfterOutage);
    if (!isDue || isAtDiskLimit || now < outageEnd)
        return {};
    sinceFiles = {};
    for (SettlementFeed& feed : feeds)
        if (auto delivered = feed.deliver(wallClockUs() - kSettlementLagUs); !delivered)
            return delivered;
    return {};
}

Result<void> Demo::Impl::refillAccounts()
{
    if (!owner->healthy())
        if (auto connected = owner->reconnect(); !connected)
            return connected;
    return paySalaries(*owner, world.customers);
}

Result<void> Demo::Impl::playStages()
{
    if (!isAtDiskLimit)
        stagedTraffic->playRound();
    return {};
}

// The ledger is append-only, so the demo cannot make room by deleting its past.
Result<void> Demo::Impl::checkDisk()
{
    std::error_code unknown; // then the space is the largest number
    const bool isFull = sizeOf(options.directory) > options.diskLimitBytes
                        || std::filesystem::space(options.directory, unknown).available < kLeastFreeBytes;
    traffic->setPaused(isFull);
    if (!isAtDiskLimit.exchange(isFull) && isFull)
        spdlog::warn("demo: the traffic has stopped, because the workspace exceeds {} MB or its disk is almost full",
                     options.diskLimitBytes / 1'000'000);
    return {};
}

Demo::Demo(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

Demo::~Demo()
{
    stop();
}

Result<std::unique_ptr<Demo>> Demo::open(DemoOptions options)
{
    std::unique_ptr<Demo> demo(new Demo(std::make_unique<Impl>(std::move(options))));
    Impl& impl = *demo->m_impl;
    auto owner = db::Connection::open(impl.options.ownerDsn, {.applicationName = "tekil demo"});
    if (!owner)
        return owner.error();
    impl.owner.emplace(*std::move(owner));
    if (const auto started = impl.startBank(impl.bank, kBankScript, "demo-bank-books"); !started)
        return started.error();
    if (const auto started = impl.startBank(impl.oldBank, kOldBankScript, "demo-old-bank-books"); !started)
        return started.error();
    if (const auto seeded = impl.seed(); !seeded)
        return seeded.error();
    if (const auto prepared = impl.prepareWork(); !prepared)
        return prepared.error();
    return demo;
}

Result<void> Demo::startTraffic(const std::string& engineUrl)
{
    if (m_impl->traffic)
        return {};
    if (m_impl->metricsUntilUs)
        if (const auto filled = continueMetrics(*m_impl->owner, *m_impl->metricsUntilUs); !filled)
            return filled;
    auto staged = StagedTraffic::create(m_impl->loop, engineUrl, m_impl->world);
    if (!staged)
        return staged.error();
    m_impl->stagedTraffic = *std::move(staged);
    auto traffic = Traffic::start(m_impl->loop, engineUrl, m_impl->world, m_impl->options.gap);
    if (!traffic)
        return traffic.error();
    m_impl->traffic = *std::move(traffic);
    if (const auto checked = m_impl->checkDisk(); !checked)
        return checked;
    for (jobs::PeriodicTask* task : m_impl->tasks())
        task->start();
    return {};
}

std::string Demo::bankUrl() const
{
    return m_impl->bank->url();
}

std::string Demo::apiKey() const
{
    return m_impl->world.merchants.front().apiKey;
}

void Demo::play(DemoScenario scenario)
{
    m_impl->endOf(scenario) = bootTime() + kDemoScenarioDuration;
}

bool Demo::isAtDiskLimit() const
{
    return m_impl->isAtDiskLimit;
}

Result<std::int64_t> Demo::openAccount(std::int64_t balanceMinor) const
{
    auto owner = db::Connection::open(m_impl->options.ownerDsn, {.applicationName = "tekil demo"});
    if (!owner)
        return owner.error();
    const auto opened = owner->run(sql::demo::customers::openOne,
                                   db::Params().add(m_impl->world.merchants.front().name).add(balanceMinor));
    if (!opened)
        return opened.error();
    return opened->int64(0, 0);
}

void Demo::stopTraffic()
{
    if (m_impl->stagedTraffic)
        m_impl->stagedTraffic->stop();
    for (jobs::PeriodicTask* task : m_impl->tasks())
        task->stop();
    if (m_impl->traffic)
        m_impl->traffic->stop();
}

void Demo::stop()
{
    if (!m_impl->bank)
        return;
    stopTraffic();
    for (Bank* bank : {m_impl->bank.get(), m_impl->oldBank.get()})
        if (bank)
            bank->drain(1s);
    if (m_impl->webhooks)
        m_impl->webhooks->drain(1s);
    m_impl->loop.stop();
    m_impl->traffic.reset();
    m_impl->stagedTraffic.reset();
    m_impl->webhooks.reset();
    m_impl->bank.reset();
    m_impl->oldBank.reset();
}

} // namespace tekil::sandbox
