// An engine is killed at every named place of a refund, before providers of every class and banks of every behaviour;
// another one is started, the merchant retries with its key, and the bookkeeper judges. A database has one open refund
// at a time, so that exactly this refund is at exactly that place. One scenario in eight is played, or all with
// TEKIL_CRASH_ALL.
#include "tests/support/crash_sample.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <signal.h>

#include <atomic>
#include <future>
#include <mutex>
#include <set>
#include <thread>

using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t kWorkers = 6;
constexpr auto kPatience = 120s;
constexpr int kStride = 8;

struct Behaviour {
    const char* name;
    const char* amount; // by which the bank knows what to do
};
constexpr std::array<Behaviour, 9> kBehaviours{{{"answered", "1.00"},
                                                {"dropped", "2.00"},
                                                {"slow", "3.00"},
                                                {"declined", "4.00"},
                                                {"5xx", "5.00"},
                                                {"reset", "6.00"},
                                                {"throttled", "7.00"},
                                                {"throttled, refused", "8.00"},
                                                {"reset, throttled", "9.00"}}};
constexpr const char* kRules = R"(
    {"when":{"kind":"refund","amount":"2.00","attempt":1},"do":"drop"},
    {"when":{"kind":"refund","amount":"3.00","attempt":1},"do":"delay","ms":2600},
    {"when":{"kind":"refund","amount":"4.00"},"do":"decline"},
    {"when":{"kind":"refund","amount":"5.00","attempt":1},"do":"error","status":503},
    {"when":{"kind":"refund","amount":"7.00","attempt":1},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"kind":"refund","amount":"8.00","attempt":1},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"kind":"refund","amount":"8.00","attempt":2},"do":"error","status":400,"errorCode":"3005"},
    {"when":{"kind":"refund","amount":"9.00","attempt":1},"do":"close"},
    {"when":{"kind":"refund","amount":"9.00","attempt":2},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"kind":"refund","amount":"6.00","attempt":1},"do":"close","how":"rst"})";
constexpr std::size_t kDropped = 1;

struct Scenario {
    std::size_t provider, behaviour;
    std::string place;
    std::string name() const
    {
        return std::string(providerClass(provider).name) + " / " + kBehaviours[behaviour].name + " / " + place;
    }
};

std::vector<Scenario> allScenarios()
{
    std::vector<Scenario> all;
    for (std::size_t provider = 0; provider < kAllClasses; ++provider) {
        for (const char* place :
             {"refund.start.before", "refund.start.after", "refund.take.before", "refund.take.after", "slot.acquired",
              "refund.attempt.before", "refund.attempt.after", "send.before", "send.checked", "send.after",
              "answer.received", "refund.finish.before", "refund.finish.after", "reply.before", "reply.after"})
            for (std::size_t behaviour = 0; behaviour < kBehaviours.size(); ++behaviour)
                all.push_back({provider, behaviour, place});
        if (providerClass(provider).canInquiry)
            for (const char* place : {"inquiry.before", "inquiry.after", "refund.finish.before:2"})
                all.push_back({provider, kDropped, place});
    }
    return all;
}

class RefundCrashTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        makeClusterDurable();
        m_banks = std::make_unique<Banks>(kRules);
    }
    void cleanupTestCase() { m_banks.reset(); }
    void whereverItIsKilledARefundIsGivenBackOnce();

private:
    std::string play(const Site& site, std::uint16_t shopPort, const Scenario& scenario) const;
    std::string goOn(const Site& site, const Scenario& scenario, const std::string& operation, const std::string& key,
                     const Reply& first) const;

    std::unique_ptr<Banks> m_banks;
};

std::string bodyOf(const Scenario& scenario)
{
    return std::string("{\"amount\":\"") + kBehaviours[scenario.behaviour].amount + "\"}";
}

Reply ask(std::uint16_t port, const Scenario& scenario, const std::string& operation, const std::string& key,
          bool waits = true)
{
    Texts headers = Site::headers(scenario.provider, key);
    if (!waits)
        headers.emplace_back("Prefer: respond-async");
    return exchange(port, "POST", "/payments/" + operation + "/refunds", headers, bodyOf(scenario));
}

// "" where all is well. The engine at `shopPort` takes requests, but sends no refund.
std::string RefundCrashTest::play(const Site& site, std::uint16_t shopPort, const Scenario& scenario) const
{
    const Reply paid = Site::post(shopPort, scenario.provider, paymentFor(providerClass(scenario.provider), "100.00"),
                                  freshKey());
    if (paid.status != 201)
        return "not paid: " + paid.body;
    const std::string operation = paid.member("operationId"), key = freshKey();
    const bool dies = scenario.place.starts_with("refund.take"); // before anybody can ask it
    if (dies && ask(shopPort, scenario, operation, key, false).status != 202)
        return "the refund was not taken";
    const auto killed = site.start("api,recovery", scenario.place.find(':') == std::string::npos
                                                       ? scenario.place + ":crash"
                                                       : scenario.place.substr(0, scenario.place.find(':')) + ":crash"
                                                             + scenario.place.substr(scenario.place.find(':')));
    Reply first;
    if (!dies && killed)
        first = ask(killed->port(), scenario, operation, key);
    if (killed && killed->process().wait(kPatience) != -SIGKILL)
        return "the place was never reached";
    return goOn(site, scenario, operation, key, first);
}

std::string ofRefunds(const Site& site, const std::string& operation, const std::string& aggregate)
{
    return site.sql("select " + aggregate + " from tekil.refund where operation_id = '" + operation + "'");
}

bool isSettled(const Site& site, const ProviderClass& provider, const std::string& operation)
{
    const std::string state = ofRefunds(site, operation, "max(status)");
    if (state == "Completed" || state == "Failed")
        return true;
    if (state != "Unknown" || provider.canIdempotent || provider.notFoundFinal)
        return false;
    return !provider.canInquiry || ofRefunds(site, operation, "max(recovery_tries) > 0") == "t";
}

std::string RefundCrashTest::goOn(const Site& site, const Scenario& scenario, const std::string& operation,
                                  const std::string& key, const Reply& first) const
{
    const ProviderClass& provider = providerClass(scenario.provider);
    const auto second = site.start("api,recovery");
    if (!second)
        return "the second engine does not start";
    const auto until = std::chrono::steady_clock::now() + kPatience;
    Reply last;
    while (true) {
        last = ask(second->port(), scenario, operation, key);
        if (last.status == 201 || last.status == 402 || (last.status == 409 && isSettled(site, provider, operation)))
            break;
        if (last.status != 409 && last.status != 202)
            return "a retry was answered " + std::to_string(last.status) + " " + last.body;
        if (std::chrono::steady_clock::now() > until)
            return "it does not end: " + ofRefunds(site, operation, "max(status)");
        std::this_thread::sleep_for(200ms);
    }
    if ((first.status == 201 || first.status == 402) && first.body != last.body)
        return "the merchant was told two ends: " + first.body + " and " + last.body;
    if (ofRefunds(site, operation, "count(*)") != "1")
        return "there is not one refund";
    const int sent = std::stoi(
        site.sql("select count(*) from tekil.refund_attempt a join tekil.refund r using (refund_id) "
                 "where a.state <> 'not_sent' and r.operation_id = '"
                 + operation + "'"));
    if (!provider.canIdempotent && sent > 1)
        return "it was sent " + std::to_string(sent) + " times to a provider that cannot tell";
    return second->terminate() == 0 ? "" : "the second engine does not end in order";
}

void RefundCrashTest::whereverItIsKilledARefundIsGivenBackOnce()
{
    const std::vector<Scenario> scenarios = crashSample(allScenarios(), kStride);
    QVERIFY2(!scenarios.empty(), "TEKIL_CRASH_ONLY matches nothing");
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    QStringList wrong;
    const auto work = [&] {
        const Site site(*m_banks, {.hasAdapters = true});
        site.sql("update tekil.merchant set refunds_allowed = true");
        site.sql("update tekil.provider set breaker_open = '100 ms', definite_refusals = '{400}'");
        const auto shop = site.startWithLongLease("api");
        for (std::size_t i = next++; i < scenarios.size(); i = next++) {
            const std::string complaint = shop ? play(site, shop->port(), scenarios[i]) : "no engine starts";
            // A refund that stays Unknown must not come due in the next scenario.
            site.sql("update tekil.refund set locked_until = 'infinity' where status = 'Unknown'");
            const std::lock_guard lock(mutex);
            if (complaint.empty())
                continue;
            wrong << QString::fromStdString(scenarios[i].name() + ": " + complaint);
            qInfo("%s", qPrintable(wrong.last())); // at once: a run may be cut short
        }
        const bool shutDown = !shop || shop->terminate() == 0;
        // One check covers every scenario that used this database.
        const std::string books = site.judge(m_banks->charges(), m_banks->refunds());
        const std::lock_guard lock(mutex);
        if (!shutDown)
            wrong << QStringLiteral("the engine that took the payments does not shut down cleanly");
        if (!books.empty())
            wrong << QString::fromStdString(books);
    };
    std::vector<std::thread> workers;
    for (std::size_t i = 0; i < std::min(kWorkers, scenarios.size()); ++i)
        workers.emplace_back(work);
    for (std::thread& worker : workers)
        worker.join();
    std::set<std::string> given;
    for (const BankRefund& refund : m_banks->refunds())
        if (!given.insert(refund.refundId).second)
            wrong << QString::fromStdString("given back twice: " + refund.refundId);
    qInfo("%zu scenarios, %d complaints, %zu refunds at the banks", scenarios.size(), static_cast<int>(wrong.size()),
          given.size());
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

} // namespace

TEKIL_TEST(RefundCrashTest)
#include "crash_test.moc"
