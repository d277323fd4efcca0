// An engine is killed at every named place, before providers of every class and banks of every behaviour; another one
// takes over or is started; the client retries with its key. Each scenario has an operation and an engine of its own,
// so that exactly this operation is at exactly that place. Every kind of operation plays the same scenarios.
#include "tests/support/crash_sample.h"
#include "tests/support/exhaustive.h"
#include "tests/support/in_thread.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <signal.h>

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <fstream>
#include <future>
#include <map>
#include <mutex>
#include <set>
#include <thread>

using namespace tekil::test;
using namespace std::literals;

namespace {

constexpr std::size_t kWorkers = 16;
constexpr std::size_t kStride = 37; // a prime, so that a sample has every provider and behaviour
constexpr std::size_t kQuickStride = 251; // also a prime
constexpr int kTries = 4; // where a machine is so slow that a lease ends before its payment comes to the place
constexpr const char* kNotReached = "the place was never reached";
constexpr auto kPatience = 120s; // for one scenario's end, on a machine that does other work

struct Behaviour {
    const char* name;
    const char* amount; // by which the bank knows what to do
    std::string_view provider = {}, kinds = {}; // if set, only these have it
};
constexpr std::array<Behaviour, 15> kBehaviours{
    {{"answered", "11.00"},
     {"dropped", "12.00"},
     {"slow", "13.00"},
     {"declined", "14.00"},
     {"5xx", "15.00"},
     {"reset", "16.00"},
     {"throttled", "19.00"},
     {"throttled, refused", "20.00"},
     {"reset, throttled", "21.00"},
     {"stuck", "18.00"},
     {"held", "17.00"},
     {"replayed 500", "22.00", "stripe", "checkout capture cancellation"},
     {"executed, replayed 500", "23.00", "stripe", "checkout capture cancellation"},
     {"canceled in the panel", "24.00", "iyzico", "capture cancellation"},
     {"failed form", "25.00", "iyzico", "cancellation"}}};
constexpr std::size_t kStuck = 9; // only for Stripe, where it leads to a cancellation
constexpr const char* kRules = R"(
    {"when":{"amount":"12.00","attempt":1},"do":"drop"},
    {"when":{"amount":"13.00","attempt":1},"do":"delay","ms":2600},
    {"when":{"amount":"14.00"},"do":"decline"},
    {"when":{"amount":"15.00","attempt":1},"do":"error","status":503},
    {"when":{"amount":"16.00","attempt":1},"do":"close","how":"rst"},
    {"when":{"amount":"19.00","attempt":1},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"amount":"20.00","attempt":1},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"amount":"20.00","attempt":2},"do":"error","status":400,"errorCode":"3005"},
    {"when":{"amount":"21.00","attempt":1},"do":"close"},
    {"when":{"amount":"21.00","attempt":2},"do":"error","status":429,"errorCode":"lock_timeout"},
    {"when":{"amount":"22.00","attempt":1},"do":"error","status":500},
    {"when":{"amount":"23.00","attempt":1},"do":"error","status":500,"book":true},
    {"when":{"amount":"18.00"},"do":"error","status":500},
    {"when":{"amount":"17.00","attempt":1},"do":"capture","hold":"after"})";
constexpr std::size_t kNeverAnswered = 10; // the hold is not released
constexpr std::size_t kReplayed = 11, kCanceledInPanel = 13, kFailedForm = 14;

// A cancellation has its authorization's amount, so it gets the same rules for amounts that are 100 higher.
std::string allRules()
{
    return kRules + ","s
           + QString::fromLatin1(kRules)
                 .replace(QLatin1String("{\"amount\":\""), QLatin1String("{\"kind\":\"cancellation\",\"amount\":\"1"))
                 .toStdString();
}

// A kind of operation. One that acts on a payment is posted below that payment's path.
struct Kind {
    std::string_view name;
    const char* pathBelowPayment;
    const char* idMember; // null if the response has only its payment's id
    const char* atTheBank;
    const char* paymentMembers = ""; // of the payment that it is or acts on
    int done = 201;
};
constexpr const char* kManual = R"("capture":"manual")";
constexpr const char* kPage = "\"checkout\":{\"returnUrl\":\"https://shop.example\"}";
constexpr Kind kCharge{"charge", nullptr, "operationId", "/charges"};
constexpr std::array kOtherKinds{Kind{"refund", "/refunds", "refundId", "/refunds"},
                                 Kind{"authorization", nullptr, "operationId", "/authorizations", kManual},
                                 Kind{"checkout", nullptr, "operationId", "/checkouts", kPage, 202},
                                 Kind{"capture", "/capture", nullptr, "/captures", kManual},
                                 Kind{"cancellation", "/cancel", nullptr, "/cancellations", kManual},
                                 Kind{"withdrawal", nullptr, "withdrawalId", "/withdrawals"}};

// The ids of the operations that the banks have executed, once for each execution.
std::vector<std::string> executed(const Banks& banks)
{
    std::vector<std::string> ids = banks.steps();
    const std::set<std::string> steps(ids.begin(), ids.end());
    for (const BankCharge& charge : banks.charges())
        if (!steps.contains(charge.operationId)) // the books' own check counts what a hold was charged
            ids.push_back(charge.operationId);
    for (const BankRefund& refund : banks.refunds())
        ids.push_back(refund.refundId);
    return ids;
}

struct Scenario {
    std::size_t provider;
    std::size_t behaviour;
    std::string first;       // where the engine that the client asked errs: "send.after:crash"
    std::string second = {}; // where the engine that takes over errs; then a third one is started
    bool isWarm = false; // an earlier payment has left a provider connection, so accept also opens the attempt
    Kind kind = kCharge;

    bool crashes() const { return first.ends_with(":crash"); }
    bool pauses() const { return first.ends_with(":pause"); }
    std::string place() const { return first.substr(0, first.find(':')); }
    std::string name() const
    {
        return std::string(kind.name) + " / " + providerClass(provider).name + " / " + kBehaviours[behaviour].name
               + " / " + first + (second.empty() ? "" : ", then " + second) + (isWarm ? ", warm" : "");
    }
};

// Only a new payment has an attempt that commits with its accept. Of those, a checkout is not prepared.
std::vector<Scenario> ofEveryKind(const std::vector<Scenario>& charges)
{
    std::vector<Scenario> all = charges;
    for (const Kind& kind : kOtherKinds)
        for (Scenario scenario : charges) {
            scenario.kind = kind;
            const bool isPrepared = scenario.behaviour == kStuck || scenario.place() == "prepare.after";
            if (kind.name == "checkout" && providerClass(scenario.provider).name == "iyzico"sv
                && kBehaviours[scenario.behaviour].name == "declined"sv)
                continue; // a new form has no card to decline
            if (kind.name == "cancellation" && scenario.behaviour >= kCanceledInPanel
                && (scenario.second == "attempt.after:crash" || scenario.second == "send.after:crash"))
                continue; // a takeover inquires first, which ends it without a send
            const bool isWithdrawal = kind.name == "withdrawal";
            if (isWithdrawal && providerClass(scenario.provider).hasAdapter)
                continue;
            if (kind.pathBelowPayment != nullptr || isWithdrawal ? !scenario.isWarm && !isPrepared
                                                                 : kind.name != "checkout" || !isPrepared)
                all.push_back(scenario);
        }
    std::erase_if(all, [](const Scenario& scenario) {
        const std::string_view kinds = kBehaviours[scenario.behaviour].kinds;
        return !kinds.empty() && kinds.find(scenario.kind.name) == std::string_view::npos;
    });
    return all;
}

template <class Use>
void forEachPair(Use use)
{
    for (std::size_t provider = 0; provider < kAllClasses; ++provider)
        for (std::size_t behaviour = 0; behaviour < kBehaviours.size(); ++behaviour)
            if (behaviour < kStuck || kBehaviours[behaviour].provider == providerClass(provider).name)
                use(provider, behaviour);
}

// The engine that the client asked is killed; another one, running already, goes on.
std::vector<Scenario> firstLife()
{
    std::vector<Scenario> all;
    for (const char* place : {"claim.before", "claim.after", "accept.before", "accept.after", "slot.acquired",
                              "attempt.before", "attempt.after", "send.before", "send.checked", "send.after",
                              "answer.received", "finish.before", "finish.after", "reply.before", "reply.after"})
        forEachPair([&](std::size_t provider, std::size_t behaviour) {
            all.push_back({provider, behaviour, std::string(place) + ":crash"});
        });
    for (std::size_t behaviour = 0; behaviour <= kStuck; ++behaviour)
        for (const char* fault : {"prepare.after:crash", "prepare.after:fail", "prepare.after:pause"})
            all.push_back({kStripeClass, behaviour, fault});
    return all;
}

// The same at the places that an engine reaches only while it waits for the bank.
std::vector<Scenario> duringTheCall()
{
    std::vector<Scenario> all;
    for (std::size_t provider = 0; provider < kAllClasses; ++provider)
        for (const char* place : {"renew.before", "renew.after", "drain"})
            all.push_back({provider, kNeverAnswered, std::string(place) + ":crash"});
    return all;
}

// The engine that takes over is killed too, and one is started again.
std::vector<Scenario> secondLife()
{
    std::vector<Scenario> all;
    forEachPair([&](std::size_t provider, std::size_t behaviour) {
        for (const char* place : {"takeover.before:crash", "takeover.after:crash"})
            all.push_back({provider, behaviour, "send.after:crash", place});
        for (const char* place : {"attempt.after:crash", "send.after:crash", "finish.before:crash"})
            all.push_back({provider, behaviour, "accept.after:crash", place});
        const ProviderClass& can = providerClass(provider);
        if (can.canInquiry)
            for (const char* place : {"inquiry.before:crash", "inquiry.after:crash"})
                all.push_back({provider, behaviour, "send.after:crash", place});
        else if (can.canIdempotent) // the second sending, in places of its own
            for (const char* place : {"attempt.before:crash", "attempt.after:crash", "send.after:crash",
                                      "answer.received:crash", "finish.before:crash:2"})
                all.push_back({provider, behaviour, "send.after:crash", place});
    });
    all.push_back({kStripeClass, kStuck, "send.after:crash", "cancel.after:crash"});
// The first re-send gets the replayed 500, and the second has the new key.
    for (const char* place :
         {"answer.received:crash", "attempt.before:crash:2", "attempt.after:crash:2", "send.after:crash:2"})
        all.push_back({kStripeClass, kReplayed, "send.after:crash", place});
    return all;
}

// Nobody is killed: the place fails as the database or the provider would.
std::vector<Scenario> failures()
{
    std::vector<Scenario> all;
    for (const char* place :
         {"claim.before", "claim.after", "accept.before", "accept.after", "slot.acquired", "attempt.before",
          "attempt.after", "send.before", "send.after", "answer.received", "finish.before", "finish.after"})
        forEachPair([&](std::size_t provider, std::size_t behaviour) {
            all.push_back({provider, behaviour, std::string(place) + ":fail"});
        });
    return all;
}

// Nobody is killed: the holder stands still past its lease, another one takes over and ends what it can, and then the
// holder goes on as if nothing had been.
std::vector<Scenario> pauses()
{
    std::vector<Scenario> all;
    for (const char* place : {"claim.after", "accept.after", "attempt.before", "attempt.after", "send.before",
                              "send.checked", "send.after", "answer.received", "finish.before", "finish.after"})
        forEachPair([&](std::size_t provider, std::size_t behaviour) {
            all.push_back({provider, behaviour, std::string(place) + ":pause"});
        });
    return all;
}

// Around the commit that accepts a payment and opens its attempt.
std::vector<Scenario> warmOnes()
{
    std::vector<Scenario> all;
    for (const char* fault : {"accept.before:crash", "accept.after:crash", "accept.after:fail", "accept.after:pause"})
        forEachPair([&](std::size_t provider, std::size_t behaviour) {
            if (provider != kStripeClass)
                all.push_back({.provider = provider, .behaviour = behaviour, .first = fault, .isWarm = true});
        });
    return all;
}

// What the database knows of one payment in the end.
struct Outcome {
    std::string operation, status;
    int sent = 0, takeovers = 0, claims = 0, inquiries = 0, reevaluations = 0;
    bool beginsWithItsClaim = false;
};

// A function, so that its plan is cached: every scenario polls it, and the views are slow to plan.
constexpr const char* kOutcomeFunction = R"(
    create function public.outcome_of(wanted text) returns text
        language plpgsql stable set plan_cache_mode = force_generic_plan
    as $$ begin return (
        select concat_ws(' ', r.operation_id, r.status,
                   (select count(*) from tekil.provider_attempt a
                     where a.operation_id = r.operation_id and a.state <> 'not_sent'),
                   count(*) filter (where e.kind = 'takeover'), count(*) filter (where e.kind = 'claimed'),
                   count(*) filter (where e.kind = 'inquiry'),
                   (select count(*) from tekil.reevaluation v where v.operation_id = r.operation_id),
                   (array_agg(e.kind order by e.at))[1] = 'claimed')
          from tekil.idempotency_record r join tekil.key_history e using (merchant_id, idempotency_key)
         where r.idempotency_key = wanted group by r.operation_id, r.status);
    end $$)";

Outcome outcomeOf(const Site& site, const std::string& key)
{
    const std::string row = site.sql("select public.outcome_of('" + key + "')");
    Outcome outcome;
    char operation[64] = {}, status[32] = {}, begins = 'f';
    if (std::sscanf(row.c_str(), "%63s %31s %d %d %d %d %d %c", operation, status, &outcome.sent, &outcome.takeovers,
                    &outcome.claims, &outcome.inquiries, &outcome.reevaluations, &begins)
        == 8) {
        outcome.operation = operation;
        outcome.status = status;
        outcome.beginsWithItsClaim = begins == 't';
    }
    return outcome;
}

// A throttled provider is paused only briefly, and a generic one refuses with 400.
std::unique_ptr<Site> makeSite(const Banks& banks, const std::string& timeout = "2s")
{
    auto site = std::make_unique<Site>(banks, SiteOptions{.timeout = timeout, .hasAdapters = true});
    site->sql("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true");
    site->sql("update tekil.provider set breaker_open = '100 ms', definite_refusals = '{400}'");
    site->sql(kOutcomeFunction);
    return site;
}

bool isEnd(const Reply& reply)
{
    return reply.status == 201 || reply.status == 402 || reply.member("status") == "AwaitingCustomer";
}

class Run {
public:
    Run(const Banks& banks, const Site& site, Scenario scenario)
        : m_banks(banks), m_site(site), m_scenario(std::move(scenario)), m_provider(providerClass(m_scenario.provider)),
          m_body(paymentFor(m_provider, kBehaviours[m_scenario.behaviour].amount, m_scenario.kind.paymentMembers)),
          m_key(freshKey())
    {
        if (m_scenario.kind.name != "withdrawal")
            return;
        m_path = "/withdrawals";
        m_body = R"({"currency":"TRY","destination":{"token":"ba_1"},"reference":")" + m_key + R"(","amount":")"
                 + kBehaviours[m_scenario.behaviour].amount + R"(","accountId":)"
                 + site.sql("select min(default_account_id) from tekil.merchant") + "}";
    }
    // "" where all is well. `survivor` goes on; without one an engine is started. `shop` takes the payment that the
    // operation acts on.
    std::string play(const Engine* survivor, const Engine* shop);
    const std::string& operation() const { return m_operation; }

private:
    std::string payFirst(const Engine* shop);
    std::string actAtTheBank(const Reply& paid) const;
    std::string firstEngine();
    std::string secondEngine() const;
    std::string goOn(std::uint16_t port);
    std::string retry(std::uint16_t port);
    std::string judge(std::uint16_t port) const;
    std::string judgeOwnBehaviour() const;
    bool isSettled() const;
    // A checkout whose page had not arrived when its client's wait was over.
    bool wasPageOverdue() const
    {
        return m_scenario.kind.name == "checkout"
               && m_site.sql("select count(*) from tekil.idempotency_record r join tekil.payment_state_change c "
                             "using (operation_id) where c.to_status = 'Failed' and c.cause = 'no_page' "
                             "and r.idempotency_key = '"
                             + m_key + "'")
                      == "1";
    }
    Reply post(std::uint16_t port) const
    {
        return exchange(port, "POST", m_path, Site::headers(m_scenario.provider, m_key), m_body);
    }
    // A new engine opens a database connection for its first authentication. While many engines start, that can time
    // out, and the request gets 503 before it reaches any fault point. This request lacks only its query.
    bool authenticates(std::uint16_t port) const
    {
        return Site::get(port, m_scenario.provider, "/operations").status == 400;
    }
    bool waitFor(const std::string& query) const;
    bool waitUntilKilled();
    void endLeaseOfTheDead() const;
    bool waitUntilStopped() const;
    bool waitUntilFailed() const;

    const Banks& m_banks;
    const Site& m_site;
    const Scenario m_scenario;
    const ProviderClass& m_provider;
    std::string m_path = "/payments", m_body;
    const std::string m_key;
    std::unique_ptr<Engine> m_first;
    std::future<Reply> m_asked;
    Reply m_firstReply, m_lastReply;
    std::string m_operation, m_payment;
};

bool Run::waitFor(const std::string& query) const
{
    const auto until = std::chrono::steady_clock::now() + kPatience;
    while (m_site.sql(query) != "t") {
        if (std::chrono::steady_clock::now() > until)
            return false;
        std::this_thread::sleep_for(100ms);
    }
    return true;
}

std::string Run::payFirst(const Engine* shop)
{
    const auto own = shop == nullptr ? m_site.startWithLongLease("api") : nullptr;
    if (shop == nullptr && own == nullptr)
        return "no engine takes the payment";
    // Another scenario may have paused the provider for a moment.
    const bool cancels = m_scenario.kind.name == "cancellation";
    const std::string amount = kBehaviours[m_scenario.behaviour].amount, key = freshKey();
    const char* members = m_scenario.behaviour == kFailedForm ? kPage : m_scenario.kind.paymentMembers;
    const std::string body = paymentFor(m_provider, cancels ? "1" + amount : "100.00", members);
    Reply paid;
    if (!eventually([&] {
            paid = Site::post((own ? own.get() : shop)->port(), m_scenario.provider, body, key);
            return paid.status == 201 || paid.member("status") == "AwaitingCustomer";
        }))
        return "the payment did not complete: " + paid.body;
    m_payment = paid.member("operationId");
    m_path += "/" + m_payment + m_scenario.kind.pathBelowPayment;
    m_body = cancels ? "{}" : R"({"amount":")" + amount + "\"}";
    return actAtTheBank(paid);
}

// What staff or the customer did before the operation.
std::string Run::actAtTheBank(const Reply& paid) const
{
    const std::uint16_t bank = m_banks.portOf(m_provider);
    if (m_scenario.behaviour == kCanceledInPanel)
        return exchange(bank, "POST", "/panel/cancel/" + m_payment, {}).status == 200 ? ""
                                                                                      : "the panel has no such hold";
    if (m_scenario.behaviour != kFailedForm)
        return {};
    exchange(bank, "POST", "/pay/" + paid.member("providerReference"), {}, "action=fail");
    m_site.sql("select tekil.prompt_inquiry('" + m_payment + "')");
    const auto inquirer = m_scenario.second.empty() ? nullptr : m_site.start("recovery"); // otherwise a survivor runs
    return waitFor("select last_decline_code is not null from tekil.staged_payment where payment_id = '" + m_payment
                   + "'")
               ? ""
               : "the failed attempt is not noticed";
}

std::string Run::firstEngine()
{
    m_first = m_site.start("api", m_scenario.first + (m_scenario.isWarm ? ":2" : ""));
    if (!m_first)
        return "the engine does not start";
    if (!eventually([this] { return authenticates(m_first->port()); }, kPatience))
        return "the engine cannot authenticate the merchant";
    if (m_scenario.isWarm) {
        const std::string body = paymentFor(m_provider, kBehaviours[0].amount);
        if (const Reply paid = Site::post(m_first->port(), m_scenario.provider, body, freshKey()); paid.status != 201)
            return "the payment before it got status " + std::to_string(paid.status) + " " + paid.body;
    }
    m_asked = inThread([this] { return post(m_first->port()); });
    if (m_scenario.place() == "drain") {
        if (!waitFor("select exists (select from tekil.provider_attempt a join tekil.idempotency_record r using "
                     "(operation_id) where a.state = 'open' and r.idempotency_key = '"
                     + m_key + "')"))
            return "nothing was sent";
        const std::string id = outcomeOf(m_site, m_key).operation;
        if (!eventually([&] { return std::ranges::count(executed(m_banks), id) > 0; }))
            return "nothing reached the bank";
        m_first->process().send(SIGTERM);
    }
    if (m_scenario.crashes() && !waitUntilKilled()) {
        m_first->process().kill();
        return kNotReached;
    }
    if (m_scenario.pauses())
        return waitUntilStopped() ? "" : kNotReached;
    m_firstReply = m_asked.get();
    if (!m_scenario.crashes())
        return waitUntilFailed() ? "" : kNotReached;
    endLeaseOfTheDead();
    return {};
}

// Only while nothing was sent. After that, the lease also covers the request on its way, so real time has to pass.
void Run::endLeaseOfTheDead() const
{
    m_site.sql(
        "update tekil.idempotency_record r set locked_until = clock_timestamp() where r.idempotency_key = '" + m_key
        + "' and r.status = 'Processing' and r.lease_epoch = 1 and not exists (select from tekil.provider_attempt a "
          "where a.operation_id = r.operation_id)");
}

// An engine that has answered and lives on has lost its payment to another one before it came to the place.
bool Run::waitUntilKilled()
{
    const auto until = std::chrono::steady_clock::now() + kPatience;
    while (m_asked.wait_for(100ms) != std::future_status::ready && std::chrono::steady_clock::now() < until) {}
    return m_first->process().wait(10s) == -SIGKILL;
}

bool Run::waitUntilStopped() const
{
    const auto until = std::chrono::steady_clock::now() + kPatience;
    while (std::chrono::steady_clock::now() < until) {
        std::ifstream stat("/proc/" + std::to_string(m_first->process().pid()) + "/stat");
        const std::string line{std::istreambuf_iterator<char>(stat), {}};
        if (line.find(") T ") != std::string::npos)
            return true;
        std::this_thread::sleep_for(20ms);
    }
    return false;
}

// A 202 can be sent before the engine reaches the fault point.
bool Run::waitUntilFailed() const
{
    const std::string line = "injected failure at " + m_scenario.place();
    return eventually([&] { return m_first->log().find(line) != std::string::npos; }, 10s);
}

// The holder wakes up, does what it still means to do, and ends in order.
std::string Run::goOn(std::uint16_t port)
{
    m_first->process().goOn();
    m_firstReply = m_asked.get();
    if (m_first->terminate() != 0)
        return "the one that stood still does not end in order";
    return retry(port);
}

std::string Run::secondEngine() const
{
    if (!waitFor("select locked_until < clock_timestamp() from tekil.idempotency_record where idempotency_key = '"
                 + m_key + "'"))
        return "the lease of the dead does not end";
    const auto second = m_site.start("api,recovery", m_scenario.second);
    if (second && second->process().wait(kPatience) != -SIGKILL)
        return "the second place was never reached";
    return {}; // without one: it was killed before it could say that it is ready
}

// Whether the payment is where it can be for ever.
bool Run::isSettled() const
{
    const Outcome now = outcomeOf(m_site, m_key);
    if (now.status == "Completed" || now.status == "Failed")
        return true;
    if (now.status != "Unknown" || m_provider.canIdempotent || m_provider.notFoundFinal)
        return false;
    if (m_scenario.kind.name == "checkout") // its page is found or created again, or else it fails
        return false;
    if (m_scenario.behaviour >= kCanceledInPanel && m_scenario.kind.name == "cancellation") // an inquiry decides it
        return false;
    if (now.reevaluations > 0) // a late response may still prove that nothing was charged
        return false;
    if (!m_provider.canInquiry || now.inquiries == 0)
        return !m_provider.canInquiry;
    if (m_scenario.kind.pathBelowPayment != nullptr && m_provider.name == "iyzico"sv) // it lists no declined refund
        return std::ranges::count(executed(m_banks), now.operation) == 0;
    return !m_banks.knows(m_provider, m_scenario.kind.atTheBank, now.operation);
}

// As a client does: the same request under the same key until it is told an end.
std::string Run::retry(std::uint16_t port)
{
    const auto until = std::chrono::steady_clock::now() + kPatience;
    while (std::chrono::steady_clock::now() < until) {
        m_lastReply = post(port);
        const int status = m_lastReply.status;
        if (isEnd(m_lastReply))
            return {};
        if (status != 409 && status != 202 && status != 503)
            return "a retry was answered " + std::to_string(status) + " " + m_lastReply.body;
        if (status == 409 && m_lastReply.problem() != "key-in-flight")
            return "a retry was told " + m_lastReply.problem();
        if (isSettled() && outcomeOf(m_site, m_key).status == "Unknown")
            return {};
        std::this_thread::sleep_for(300ms);
    }
    return "it does not end: " + outcomeOf(m_site, m_key).status;
}

std::string Run::judge(std::uint16_t port) const
{
    const Outcome end = outcomeOf(m_site, m_key);
    const bool ended = end.status == "Completed" || end.status == "Failed";
    if (!isSettled())
        return "it stands as " + end.status;
    if (!ended && end.sent == 0)
        return "it stays Unknown although the provider executed no attempt";
    if (end.claims != 1 || !end.beginsWithItsClaim)
        return "its history does not begin with one claim";
    const bool repeatsPage = m_scenario.kind.name == "checkout" && m_provider.name == "iyzico"sv;
    if (!m_provider.canIdempotent && !repeatsPage && end.sent > 1)
        return "it was sent " + std::to_string(end.sent) + " times to a provider that cannot tell";
    static const std::set<std::string> kHeld{
        "claim.after",   "accept.before", "accept.after", "slot.acquired", "attempt.before",
        "attempt.after", "send.before",   "send.checked", "send.after",    "answer.received",
        "finish.before", "renew.before",  "renew.after",  "drain"};
    const int least = (kHeld.contains(m_scenario.place()) ? 1 : 0)
                      + (m_scenario.second == "takeover.after:crash" ? 1 : 0);
    if (!m_scenario.first.ends_with(":fail") && end.takeovers < least && !wasPageOverdue())
        return "its history tells " + std::to_string(end.takeovers) + " takeovers";
    const bool firstEnded = isEnd(m_firstReply);
    if (firstEnded && m_firstReply.body != m_lastReply.body)
        return "the client was told two ends: " + m_firstReply.body + " and " + m_lastReply.body;
    const bool hasEffect = std::ranges::count(executed(m_banks), end.operation) > 0;
    // Nobody can pay a lost page, so it fails if it can be neither requested again nor looked up, or not in time.
    const bool isLostPage = m_scenario.kind.name == "checkout" && end.status == "Failed"
                            && ((!m_provider.canIdempotent && !m_provider.canInquiry) || wasPageOverdue());
    if (isLostPage
        && ((m_firstReply.body + m_lastReply.body).find("redirectUrl") != std::string::npos
            || std::ranges::count(m_banks.charges(), end.operation, &BankCharge::operationId) > 0))
        return "it is Failed, but its page was handed out or paid";
    if (ended && !isLostPage && !m_provider.hasAdapter && hasEffect != (end.status == "Completed")
        && (m_scenario.kind.paymentMembers != ""sv || m_scenario.kind.name == "withdrawal"))
        return "it is " + end.status + ", which the bank contradicts";
    const Reply again = post(port);
    if (ended
        && (again.status != (end.status == "Completed" ? m_scenario.kind.done : 402) || again.body != m_lastReply.body
            || again.header("Idempotent-Replayed") != "true"
            || (m_scenario.kind.idMember != nullptr && again.member(m_scenario.kind.idMember) != end.operation)))
        return "it is not replayed: " + again.head + again.body;
    if (!ended && again.status != 409)
        return "an Unknown one is answered " + again.head;
    return judgeOwnBehaviour();
}

std::string Run::judgeOwnBehaviour() const
{
    if (m_scenario.behaviour < kReplayed)
        return {};
    const std::string status = outcomeOf(m_site, m_key).status;
    if (m_scenario.behaviour < kCanceledInPanel)
        return status == "Completed" || wasPageOverdue() ? "" : "it is " + status + " after a replayed 500";
    if (m_scenario.kind.name == "capture" && status != "Failed") // Unknown if its refusal was lost
        return status == "Unknown" ? "" : "a canceled hold was captured";
    return waitFor("select stage = 'Canceled' from tekil.payment where operation_id = '" + m_payment + "'")
               ? ""
               : "its payment does not become Canceled";
}

std::string Run::play(const Engine* survivor, const Engine* shop)
{
    std::string wrong = m_scenario.kind.pathBelowPayment != nullptr ? payFirst(shop) : "";
    if (wrong.empty())
        wrong = firstEngine();
    if (wrong.empty() && !m_scenario.second.empty())
        wrong = secondEngine();
    std::unique_ptr<Engine> started;
    if (wrong.empty() && survivor == nullptr) {
        started = m_site.start();
        survivor = started.get();
        if (survivor == nullptr)
            wrong = "no engine starts again";
    }
    const std::uint16_t port = survivor != nullptr ? survivor->port() : 0;
    if (wrong.empty())
        wrong = retry(port);
    if (wrong.empty() && m_scenario.pauses())
        wrong = goOn(port);
    else if (m_scenario.pauses() && m_first)
        m_first->process().kill(); // else its client would wait for ever
    if (wrong.empty())
        wrong = judge(port);
    m_operation = outcomeOf(m_site, m_key).operation;
    // What stays Unknown must not come due among the next one's.
    m_site.sql("update tekil.idempotency_record set locked_until = 'infinity' where idempotency_key = '" + m_key
               + "' and status = 'Unknown'");
    return wrong;
}

} // namespace

class CrashEverywhereTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        makeClusterDurable();
        m_banks = std::make_unique<Banks>(allRules());
        m_front = makeSite(*m_banks);
    }
    void cleanupTestCase()
    {
        m_front.reset();
        m_banks.reset();
        const bool isForPages = qgetenv("TEKIL_CRASH_ONLY").startsWith("^page"); // see page_results_test.cpp
        QVERIFY2(m_played > 0 || isForPages || !qEnvironmentVariableIsSet("TEKIL_CRASH_ONLY"),
                 "TEKIL_CRASH_ONLY matches nothing");
    }

    void noEffectIsDoubledWhereAnEngineIsKilled() { play(firstLife(), m_front.get()); }
    void noEffectIsDoubledWhereAnEngineIsKilledDuringTheCall()
    {
        play(duringTheCall(), makeSite(*m_banks, "30s").get());
    }
    void noEffectIsDoubledWhereTheOneThatTookOverIsKilledToo() { play(secondLife(), nullptr); }
    void noEffectIsDoubledWhereAStepFails() { play(failures(), m_front.get()); }
    void noEffectIsDoubledWhereAHolderStandsStill() { play(pauses(), m_front.get()); }
    void noEffectIsDoubledWhereAcceptOpensTheAttempt() { play(warmOnes(), m_front.get()); }
    void whatIsDrainedWithAnOpenAttemptKeepsItsLease();

private:
    // With a shared site, one engine there survives all scenarios.
    void play(std::vector<Scenario> scenarios, const Site* shared);
    QStringList doubled() const;

    std::map<std::string, std::string> m_names; // of the scenarios, by their operations
    std::size_t m_played = 0;
    std::unique_ptr<Banks> m_banks;
    std::unique_ptr<Site> m_front; // whose payments go on side by side
};

QStringList CrashEverywhereTest::doubled() const
{
    QStringList wrong;
    std::set<std::string> seen;
    for (const std::string& id : executed(*m_banks)) {
        const std::string name = m_names.contains(id) ? m_names.at(id) : "";
        // A page whose address nobody got is created again.
        if (!seen.insert(id).second && !name.starts_with("checkout / iyzico")
            && !name.starts_with("checkout / stripe / executed, replayed 500"))
            wrong << QString::fromStdString("executed twice: " + id).append(u' ').append(QString::fromStdString(name));
    }
    return wrong;
}

void CrashEverywhereTest::play(std::vector<Scenario> scenarios, const Site* shared)
{
    const bool withSurvivor = shared != nullptr;
    scenarios = ofEveryKind(scenarios);
    const bool isShort = isExhaustive() || scenarios.size() < 2 * kQuickStride;
    scenarios = crashSample(scenarios, isShort ? kStride : kQuickStride);
    m_played += scenarios.size();
    // Without a survivor, a scenario starts three engines. Too many starve PostgreSQL until new connections time out.
    const std::size_t workerCount = std::min(withSurvivor ? kWorkers : kWorkers / 2, scenarios.size());
    const auto began = std::chrono::steady_clock::now();
    const std::unique_ptr<Engine> survivor = withSurvivor ? shared->start() : nullptr;
    const std::unique_ptr<Engine> shop = withSurvivor ? shared->startWithLongLease("api") : nullptr;
    QVERIFY((survivor && shop) || !withSurvivor);
    // Where the one that takes over is killed, it must find its own payment only: a database for each worker.
    std::vector<std::unique_ptr<Site>> sites;
    for (std::size_t i = 0; i < (withSurvivor ? 0 : workerCount); ++i)
        sites.push_back(makeSite(*m_banks));
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    QStringList wrong;
    const auto work = [&](std::size_t worker) {
        const Site& site = withSurvivor ? *shared : *sites[worker];
        while (true) {
            const std::size_t i = next++;
            if (i >= scenarios.size())
                return;
            std::string complaint = kNotReached;
            std::string operation;
            for (int tries = 0; tries < kTries && complaint == kNotReached; ++tries) {
                Run run(*m_banks, site, scenarios[i]);
                complaint = run.play(survivor.get(), shop.get());
                operation = run.operation();
                const std::lock_guard lock(mutex);
                m_names[operation] = scenarios[i].name();
            }
            const std::lock_guard lock(mutex);
            if (complaint.empty())
                continue;
            wrong << QString::fromStdString(scenarios[i].name() + ": " + complaint + " (" + operation + ")");
            qInfo("%s", qPrintable(wrong.last())); // at once: a run may be cut short
        }
    };
    std::vector<std::thread> workers;
    for (std::size_t i = 0; i < workerCount; ++i)
        workers.emplace_back(work, i);
    for (std::thread& worker : workers)
        worker.join();

    const std::vector<BankCharge> charges = m_banks->charges();
    const QStringList twice = doubled();
    const std::vector<BankRefund> refunds = m_banks->refunds();
    std::string complaints = withSurvivor ? shared->judge(charges, refunds) : "";
    for (const auto& site : sites)
        complaints += site->judge(charges, refunds);
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - began);
    qInfo("%zu scenarios, %d double effects, %d complaints, %d s", scenarios.size(), static_cast<int>(twice.size()),
          static_cast<int>(wrong.size()), static_cast<int>(seconds.count()));
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    QVERIFY2(twice.isEmpty(), qPrintable(twice.join(u'\n')));
    QCOMPARE(complaints, std::string());
}

// SIGTERM while the bank has not answered: the engine goes, and nobody may take over before the lease has ended.
void CrashEverywhereTest::whatIsDrainedWithAnOpenAttemptKeepsItsLease()
{
    const Site site(*m_banks, {.timeout = "30s"});
    const std::size_t booked = m_banks->charges().size();
    const std::unique_ptr<Engine> first = site.start("api");
    QVERIFY(first != nullptr);
    std::vector<std::future<Reply>> asked;
    for (std::size_t i = 0; i < kProviderClasses.size(); ++i)
        asked.push_back(inThread([&, i] {
            return Site::post(first->port(), i, payment(kBehaviours[kNeverAnswered].amount),
                              "drain-" + std::to_string(i));
        }));
    const auto until = std::chrono::steady_clock::now() + kPatience;
    while (site.sql("select count(*) from tekil.provider_attempt where state = 'open'") != "6"
           && std::chrono::steady_clock::now() < until)
        std::this_thread::sleep_for(20ms);
    QTRY_COMPARE(m_banks->charges().size(), booked + kProviderClasses.size());
    QVERIFY(first->terminate(12s) == 0);
    for (auto& each : asked) {
        const Reply reply = each.get();
        QVERIFY2(reply.status == 202 || reply.status == 503 || reply.status == 0, reply.head.c_str());
    }
    QCOMPARE(
        site.sql("select count(*) from tekil.idempotency_record r join tekil.provider_attempt a using (operation_id) "
                 "where r.status = 'Processing' and r.lease_holder is not null and a.state = 'open'"),
        std::string("6"));
    const std::string ends = site.sql("select min(locked_until) from tekil.idempotency_record");
    const std::unique_ptr<Engine> second = site.start();
    QVERIFY(second != nullptr);
    while (site.sql("select count(*) from tekil.key_event where kind = 'takeover'") != "6"
           && std::chrono::steady_clock::now() < until)
        std::this_thread::sleep_for(50ms);
    QCOMPARE(site.sql("select count(*) from tekil.key_event where kind = 'takeover' and at >= '" + ends + "'"),
             std::string("6"));
    while (site.sql("select count(*) from tekil.payment where status = 'Completed'") != "5"
           && std::chrono::steady_clock::now() < until)
        std::this_thread::sleep_for(50ms);
    QCOMPARE(
        site.sql("select string_agg(v.name, ' ') from tekil.payment p join tekil.provider v using (provider_id) where "
                 "p.status = 'Unknown'"),
        std::string("none"));
    QVERIFY(second->terminate() == 0);
    QCOMPARE(site.judge(m_banks->charges()), std::string());
}

TEKIL_TEST(CrashEverywhereTest)
#include "crash_everywhere_test.moc"
