#include "app/sandbox/demo_history.h"

#include "app/sandbox/bank_books.h"
#include "app/sandbox/history_writer.h"
#include "app/sandbox/settlement_feed.h"
#include "core/base/clock.h"
#include "core/base/money.h"
#include "sql_demo.h"
#include "sql_queries.h"
#include "tekil_version.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <future>
#include <memory>

namespace tekil::sandbox {

namespace {

using namespace std::chrono_literals;
using Age = std::chrono::microseconds;
using Days = std::chrono::days;
namespace history = sql::demo::history;

constexpr std::int64_t kHistoryPayments = 3'000; // before the last hour
constexpr int kHistoryDays = 30;
constexpr int kOldBankDays = 3; // in one of its files
constexpr Age kOutageBegan = Days(9) + 16h, kOutageEnded = kOutageBegan - 40min;
constexpr Age kUnknownRefund = 1h + 40min;

constexpr const char* kPayoutProfile = "bank-payouts";
constexpr const char* kPayoutToml = R"(# The bank's weekly report of its payouts.
title = "Bank payouts"
kind = "transactions"
charsets = ["utf-8"]
separator = ","
zone = "UTC"
dates = ["yyyy-MM-dd"]
sign = "kind"
ignore = []

[columns]
required = ["type", "payout", "gross", "currency", "value_date"]
key = ["payout"]
type = "entry"
payout = "payout_reference"
gross = "paid"
currency = "currency"
value_date = "value_date"

[kinds]
payout = "payout"
)";

// The events of the month. Ages count back from the start of the seeding; the statement history.plan has the payments.
class Story {
public:
    Story(HistoryWriter& writer, DemoCustomer example, std::int64_t nowUs)
        : m_writer(writer), m_example(std::move(example)), m_nowUs(nowUs)
    {
    }

    std::int64_t us(Age age) const { return m_nowUs - age.count(); }
    std::string time(Age age) const { return rfc3339(us(age)); }
    // The banks close their day on the hour, six to seven hours before the start.
    Age cutOff(int daysAgo) const { return Age(m_nowUs) % 1h + 6h + Days(daysAgo); }
    // The file that resolves the outage's payments.
    Age afterOutage() const { return cutOff(9) - 30min; }

    // From then on, the metrics are counted from the payments. No modelled bucket of five minutes reaches past it.
    Age lastHour() const { return Age(m_nowUs) % 5min + 1h; }

    static constexpr Age kLastCutOff = 12min; // of the modern bank

    // Before the planned payments, which spend this money.
    void topUpExampleAccount()
    {
        for (const auto& [age, invoice, minor] :
             {std::tuple<Age, const char*, std::int64_t>(Days(20) + 5h, "TOP-7188", 400'000),
              {Days(4) + 2h, "TOP-7604", 300'000}}) {
            m_writer.beginStep(us(age));
            db::Params params;
            params.add(m_writer.engine()).add(invoice).add(minor).add(m_example.id).add(m_example.accountId);
            m_writer.run(history::cardPayment, params);
        }
    }

    void play(const std::function<void(int percent)>& onProgress)
    {
        addSettlementFiles();
        addPayouts();
        addCheckouts();
        addRefunds();
        addUnknownPayments();
        addCases();
        addDisputes();
        addTransfers();
        addWithdrawals();
        addHolds();
        addDayCloses();
        std::size_t done = 0;
        std::int64_t endedUs = 0;
        for (const auto& [age, step] : m_steps) {
            onProgress(static_cast<int>(100 * done++ / m_steps.size()));
            // Steps that follow the banks' cut-off can coincide with others. Each waits for the one before it.
            const std::int64_t startUs = std::max(us(age), endedUs);
            const std::int64_t shiftUs = startUs - wallClockUs();
            m_writer.beginStep(startUs);
            step();
            endedUs = wallClockUs() + shiftUs;
        }
    }

private:
    using Step = std::function<void()>;
    using MakeRequest = std::function<HistoryRequest()>;

    void at(Age age, Step step) { m_steps.emplace(age, std::move(step)); }

    // The request at `age`, and what becomes of it `after` that.
    void requestAt(Age age, MakeRequest make, Age after, std::function<void(const std::string& id)> then)
    {
        const auto id = std::make_shared<std::string>();
        at(age, [this, id, make = std::move(make)] { *id = m_writer.request(make()); });
        if (then)
            at(age - after, [id, then = std::move(then)] { then(*id); });
    }
    void pendingAt(Age age, MakeRequest make) { requestAt(age, std::move(make), {}, {}); }
    void approvedAt(Age age, const char* approver, MakeRequest make)
    {
        requestAt(age, std::move(make), 23min,
                  [this, approver](const std::string& id) { m_writer.approve(id, approver); });
    }

    std::string payment(const char* tag) { return m_writer.textOf(history::tagged, db::Params().add(tag)); }
    std::string caseOf(const char* tagOrKind) { return m_writer.textOf(history::caseOf, db::Params().add(tagOrKind)); }
    std::string day(Age age) const { return time(age).substr(0, 10); }

    MakeRequest refund(const char* tag, int percent, const char* code, const char* reason,
                       const char* by = "operations1")
    {
        return [=, this] {
            const auto paid = m_writer.run(history::tagged, db::Params().add(tag));
            return HistoryRequest{.by = by,
                                  .kind = "reverse_payment",
                                  .object = payment(tag),
                                  .amountMinor = paid ? paid->int64(0, 1) * percent / 100 : 0,
                                  .reasonCode = code,
                                  .reason = reason};
        };
    }

    MakeRequest onCase(const char* kind, const char* tagOrKind, const char* reason, const char* evidence = "")
    {
        return [=, this] {
            return HistoryRequest{.kind = kind,
                                  .object = caseOf(tagOrKind),
                                  .reasonCode = "investigated",
                                  .reason = reason,
                                  .evidence = evidence};
        };
    }

    HistoryFile fileOf(const std::string& provider, Age from, Age until)
    {
        return {.provider = provider,
                .name = SettlementFeed::fileName(provider, us(until)),
                .content = m_writer.settlementCsv(provider, us(from), us(until))};
    }

    void addSettlementFiles();
    void addPayouts();
    void importPayouts(int newest, int oldest);
    void addCheckouts();
    void addRefunds();
    void addUnknownPayments();
    void addCases();
    void addDisputes();
    void addTransfers();
    void addWithdrawals();
    void addHolds();
    void addDayCloses();

    HistoryWriter& m_writer;
    DemoCustomer m_example;
    std::int64_t m_nowUs;
    std::multimap<Age, Step, std::greater<>> m_steps;
};

// One file of oldbank is cut off. Its last one is held, so the payments that it covers stay Unknown.
void Story::addSettlementFiles()
{
    for (int days = 0; days < kHistoryDays; ++days)
        at(cutOff(days) - 30min, [this, days] {
            m_writer.import(fileOf(kModernBank, cutOff(days + 1), cutOff(days)));
            if (days % kOldBankDays != 0)
                return;
            HistoryFile old = fileOf(kOldBank, cutOff(days + kOldBankDays), cutOff(days));
            if (days == 3)
                old.content.resize(std::min(old.content.size(), old.content.find("trailer,")));
            m_writer.import(old);
        });
    at(cutOff(6) - 10min, [this] {
        HistoryFile damaged = fileOf(kModernBank, cutOff(7), cutOff(6));
        if (const std::size_t line = damaged.content.find("charge,"); line != std::string::npos)
            damaged.content.erase(line, damaged.content.find('\n', line) + 1 - line);
        m_writer.import(damaged);
    });
    at(kLastCutOff - 2min, [this] { m_writer.import(fileOf(kModernBank, cutOff(0), kLastCutOff)); });
    pendingAt(40s, [this] {
        HistoryFile uploaded = fileOf(kOldBank, cutOff(0), 1min);
        uploaded.channel = reconciliation::Channel::Hand;
        return HistoryRequest{.kind = "apply_settlement",
                              .object = m_writer.import(uploaded),
                              .reasonCode = "proved",
                              .reason = "The bank's file transfer was down, so its support sent this file by email."};
    });
}

// One payout a day. The newest are still expected, one deposit has no reference, and two are short.
void Story::importPayouts(int newest, int oldest)
{
    constexpr int kWrittenOffDay = 16, kShortDay = 13, kUnnamedDay = 3, kFirstArrived = 2;
    constexpr std::int64_t kShortMinor = 3'500;
    std::string payouts = "entry,payout_reference,paid,currency,value_date\n";
    std::string deposits = "Booking Date;Amount;Currency;Reference;Details\n";
    for (int days = oldest; days >= newest; --days) {
        const auto settled = m_writer.run(history::settled,
                                          db::Params().add(time(cutOff(days + 1))).add(time(cutOff(days))));
        const std::int64_t minor = settled ? settled->int64(0, 0) : 0;
        const std::string paysOn = day(cutOff(days < kFirstArrived ? days - kFirstArrived : days));
        const std::string reference = "PO" + std::to_string(48'230 - days);
        payouts += csvLine({"payout", reference, decimalFromMinor(minor, 2), "TRY", paysOn});
        if (days < kFirstArrived)
            continue;
        std::string arrived = decimalFromMinor(minor - (days == kWrittenOffDay || days == kShortDay ? kShortMinor : 0),
                                               2);
        std::ranges::replace(arrived, '.', ',');
        deposits.append(paysOn).append(";").append(arrived).append(";TRY;EFT").append(std::to_string(771'900 - days));
        deposits.append(days == kUnnamedDay ? ";Card sales" : ";Card sales " + reference).append("\n");
    }
    const std::string suffix = day(cutOff(newest)) + ".csv";
    m_writer.import({kModernBank, "payouts-" + suffix, payouts, kPayoutProfile, reconciliation::Channel::Command});
    m_writer.import({kModernBank, "statement-" + suffix, deposits, "statement-csv", reconciliation::Channel::Command});
    m_writer.postPayouts();
}

void Story::addPayouts()
{
    at(Days(kHistoryDays) - 2h, [this] { m_writer.saveProfile(kPayoutProfile, kPayoutToml); });
    for (int newest = 0; newest < kHistoryDays; newest += 7)
        at(cutOff(newest) - 1h, [this, newest] { importPayouts(newest, std::min(newest + 6, kHistoryDays - 1)); });
    approvedAt(cutOff(14) - 4h, "finance2",
               onCase("write_off", "payout_short", "The bank deducted its annual terminal fee from this payout.",
                      "Fee notice 2291 from the bank's merchant desk."));
    at(Days(6), [this] {
        m_writer.take("operations1", caseOf("payout_short"));
        m_writer.note("operations1", "case", caseOf("payout_short"),
                      "Asked the bank whether it took its fee twice (ticket 89240).");
    });
}

// Two a day, of which about one in four is abandoned.
void Story::addCheckouts()
{
    for (int number = 1; number < 2 * kHistoryDays - 2; ++number)
        at(number * 12h + number * 37 % 170 * 1min + 7s, [this, number] {
            m_writer.checkout("WEB-" + std::to_string(6'900 - number), 4'000 + number * 13 % 20 * 500,
                              number % 5 != 2 && number % 16 != 4);
        });
}

void Story::addRefunds()
{
    const auto startRefund = [this](std::optional<std::string> tag, Age from, Age until) {
        m_writer.run(history::startRefund,
                     db::Params().add(m_writer.engine()).add(tag).add(time(from)).add(time(until)));
    };
    for (int days = 0; days < kHistoryDays - 2; ++days) {
        const Age age = Days(days) + 50min + days * 7 % 20 * 1h;
        at(age, [this, startRefund, days] {
            startRefund(std::nullopt, Days(days + 2), Days(days + 1));
            m_writer.sendWaiting();
        });
    }
    at(kUnknownRefund, [this, startRefund] {
        startRefund("unknown refund", {}, {});
        m_writer.sendWaiting(false);
    });
    approvedAt(Days(23), "finance1",
               refund("cancelled order", 100, "customer_request", "The order was never shipped."));
    approvedAt(Days(16), "finance2", refund("example refund", 15, "merchant_request", "One item was out of stock."));
    approvedAt(Days(10), "finance2", refund("damaged goods", 40, "merchant_request", "Two items arrived damaged."));
    approvedAt(22h, "finance1", refund("cancelled event", 100, "merchant_request", "The concert was cancelled."));
    requestAt(Days(14) + 3h,
              refund("disputed refund", 100, "customer_request", "The customer says the ticket never arrived."), 50min,
              [this](const std::string& id) {
                  m_writer.reject(id, "finance1", "The merchant's log shows that the ticket was used at the gate.");
              });
    requestAt(Days(4) + 20h, refund("forgotten refund", 50, "wrong_amount", "A discount was not applied.", "finance2"),
              24h, [this](const std::string& id) { m_writer.run(history::expireRequest, db::Params().add(id)); });
    pendingAt(35min, refund("pending refund", 100, "customer_request",
                            "The customer cancelled the order before it shipped.", "finance2"));
}

void Story::addUnknownPayments()
{
    const auto resolution = [this](const char* kind, const char* tag, const char* reason, const char* evidence) {
        return [=, this] {
            return HistoryRequest{.kind = kind,
                                  .object = payment(tag),
                                  .reasonCode = "provider_answer",
                                  .reason = reason,
                                  .evidence = evidence};
        };
    };
    approvedAt(kOutageEnded - 1h, "finance1",
               resolution("resolve_not_charged", "outage 1", "The customer wants to pay again.",
                          "Ticket 88412: the bank has no record of this charge."));
    approvedAt(kOutageEnded - 2h, "finance2",
               resolution("resolve_charged", "outage 3", "The parcel is waiting for this payment.",
                          "Ticket 88415: the bank confirms the charge."));
    approvedAt(Days(8), "finance1", [] {
        return HistoryRequest{.by = "admin1",
                              .kind = "change_limit",
                              .object = "alarm_unknown_count",
                              .amountMinor = 20,
                              .reasonCode = "policy",
                              .reason = "oldbank has no status inquiry, so about ten Unknown payments are normal."};
    });
    at(3h, [this] {
        m_writer.note("operations1", "payment", payment("unknown for hours"),
                      "The bank has confirmed by phone that it never received this charge (ticket 90177).");
    });
}

void Story::addCases()
{
    approvedAt(cutOff(18) - 3h, "finance1",
               onCase("return_charge", "returned duplicate", "The bank booked the charge twice and has reversed one.",
                      "Ticket 86930: the second charge was returned to the card."));
    approvedAt(cutOff(13) - 2h, "finance2",
               onCase("book_difference", "posted difference", "The bank captured less than was requested."));
    pendingAt(4min, onCase("book_difference", "open difference", "The bank captured less than was requested."));
    at(2h, [this] {
        m_writer.note("operations1", "case", caseOf("open duplicate"),
                      "The customer called: the card shows two charges.");
    });
}

// One is won, one is open, and one is lost after the wallet was spent, which leaves a debt.
void Story::addDisputes()
{
    const auto pay = [this](Age age, const char* invoice, std::int64_t minor,
                            const std::optional<std::string>& customer) {
        at(age, [=, this] {
            m_writer.run(history::cardPayment,
                         db::Params().add(m_writer.engine()).add(invoice).add(minor).add(customer).addNull());
        });
    };
    const auto report = [this](Age age, const char* invoice, const char* status, const char* reason) {
        at(age, [=, this] {
            const std::string event = m_writer.textOf(history::disputeEvent,
                                                      db::Params().add(invoice).add(status).add(reason));
            m_writer.run(history::applyDisputeEvent, db::Params().add(event).add(m_writer.engine()));
        });
    };
    pay(Days(26) + 5h, "WEB-7104", 124'900, {});
    report(Days(21) + 2h, "WEB-7104", "disputed", "product_not_received");
    report(Days(7) + 3h, "WEB-7104", "dispute_won", "product_not_received");
    pay(Days(19) + 7h, "TOP-7322", 75'000, "C-20417");
    report(Days(12) + 4h, "TOP-7322", "disputed", "fraudulent");
    report(Days(2) + 5h, "TOP-7322", "dispute_lost", "fraudulent");
    pay(Days(5) + 9h, "WEB-7589", 289'000, {});
    report(Days(1) + 3h, "WEB-7589", "disputed", "product_unacceptable");
}

// The marketplace pays its sellers' wallets. One transfer is more than it has.
void Story::addTransfers()
{
    int number = 0;
    for (const auto& [age, minor] : {std::pair<Age, std::int64_t>(Days(20) + 3h, 84'000),
                                     {Days(13) + 6h, 126'550},
                                     {Days(6) + 2h, 97'500},
                                     {Days(2) + 7h, 950'000'000},
                                     {5h, 43'990}})
        at(age, [this, seller = ++number, amountMinor = minor] {
            m_writer.textOf(history::transfer, db::Params().add(m_writer.engine()).add(seller).add(amountMinor));
        });
}

// Above 5,000 lira a withdrawal needs approval. The Unknown one never reached oldbank, so no file resolves it.
void Story::addWithdrawals()
{
    using Then = std::function<void(const std::string& id)>;
    const auto withdraw = [this](Age age, std::string_view merchant, std::int64_t minor, const char* destination,
                                 Age after = {}, Then then = {}) {
        const auto id = std::make_shared<std::string>();
        at(age, [=, this] {
            db::Params params;
            params.add(m_writer.engine()).add(merchant).add("W-" + day(age)).add(minor).add(destination);
            *id = m_writer.textOf(history::startWithdrawal, params);
            m_writer.sendWaiting(merchant != kOldBanksMerchant);
        });
        if (then)
            at(age - after, [id, then = std::move(then)] { then(*id); });
    };
    withdraw(Days(22) + 2h, "market", 150'000, "ba_market_main");
    withdraw(Days(15) + 1h, "market", 620'000, "ba_market_main", 40min,
             [this](const std::string& id) { m_writer.approve(id, "finance1"); });
    withdraw(Days(11) + 3h, "market", 98'000, "ba_market_old", Days(2),
             [this](const std::string& id) { m_writer.returnWithdrawal(kModernBank, id); });
    withdraw(Days(5) + 4h, "market", 210'000, "ba_market_main");
    withdraw(2h + 10min, kOldBanksMerchant, 75'000, "ba_kargo_main");
    withdraw(25min, "market", 780'000, "ba_market_new");
}

// On the example account: one is canceled, one is captured in part, and one still holds its money.
void Story::addHolds()
{
    const auto step = [this](Age age, const char* kind, const char* invoice, std::int64_t minor) {
        at(age, [=, this] {
            db::Params params;
            params.add(m_writer.engine()).add(kind).add(invoice).add(minor).add(m_example.accountId).add(m_example.id);
            m_writer.run(history::startHoldStep, params);
            m_writer.sendWaiting();
        });
    };
    step(Days(23) + 2h, "authorization", "45460", 62'000);
    step(Days(21) + 5h, "cancellation", "45460", 62'000);
    step(Days(13) + 3h, "authorization", "45710", 120'000);
    step(Days(10) + 8h, "capture", "45710", 105'000);
    step(Days(2) + 4h, "authorization", "45915", 20'000);
}

// A day can be closed only after its rows have been moved back in time. Yesterday stays open.
void Story::addDayCloses()
{
    constexpr Age kClosedAt = 75min;
    at(kClosedAt, [=, this] {
        m_writer.run(history::backdateSteps);
        m_writer.beginStep(us(kClosedAt));
        for (const auto& [daysAgo, reason] : {std::pair(8, "First close. The opening balances agree with the bank."),
                                              std::pair(2, "Catching up on the past week.")}) {
            const std::string closed = m_writer.textOf(sql::demo::days::name, db::Params().add(daysAgo));
            m_writer.carry("finance1", closed, "{unknown_payment,unknown_refund,missing_file,quarantined_file}",
                           "Waiting for the bank to send its file again.");
            m_writer.carry("finance1", closed, std::nullopt, "Under investigation; reviewed with operations.");
            m_writer.closeDay(closed, "finance1", "finance2", reason);
        }
    });
}

// The engine would do this too, but only some seconds after the Overview has opened.
void rollUpInsights(HistoryWriter& writer)
{
    constexpr int kMostSteps = 20, kBatch = 10'000;
    for (int step = 0; step < kMostSteps; ++step) {
        const auto isWaiting = writer.run(sql::metrics::rollUpInsights, db::Params().add(kBatch));
        if (!isWaiting || (!isWaiting->boolean(0, 0) && writer.textOf(history::isRolledUp) == "true"))
            return;
    }
}

db::Params planParams(const Story& story, const DemoWorld& world)
{
    std::vector<std::int64_t> accounts, typical;
    std::vector<std::string> ids, currencies;
    for (const DemoCustomer& customer : world.customers) {
        accounts.push_back(customer.accountId);
        ids.push_back(customer.id);
        currencies.emplace_back(customer.currency.code());
        typical.push_back(customer.typicalMinor);
    }
    db::Params params;
    params.add(story.time({})).add(kHistoryPayments).add(story.time(kOutageBegan)).add(story.time(kOutageEnded));
    params.add(accounts).add(ids).add(currencies).add(typical);
    params.add(story.time(story.lastHour())).add(world.example->accountId).add(world.example->id);
    return params;
}

db::Params outageParams(const Story& story, Age until)
{
    db::Params params;
    params.add(story.time(until)).add(story.time(kOutageBegan)).add(story.time(kOutageEnded));
    params.add(story.time(story.afterOutage()));
    return params;
}

using Statements = std::vector<std::pair<sql::Statement, db::Params>>;

// On a connection of their own, so that they use the second core.
std::future<Result<void>> runBeside(const std::string& ownerDsn, Statements statements)
{
    return std::async(std::launch::async, [ownerDsn, statements = std::move(statements)]() -> Result<void> {
        auto owner = db::Connection::open(ownerDsn, historySettings());
        if (!owner)
            return owner.error();
        for (const auto& [statement, params] : statements)
            if (const auto ran = owner->run(statement, params); !ran)
                return ran.error();
        return {};
    });
}

Statements modelledMetrics(const Story& story, const std::string& unknownSince)
{
    db::Params metrics = outageParams(story, story.lastHour());
    metrics.add(unknownSince).add(story.time(kUnknownRefund)).add(story.time({}));
    return {{history::rhythm, {}},
            {history::incidents, {}},
            {history::metrics, metrics},
            {history::refusals, db::Params().add(story.time(kOutageBegan)).add(story.time(kOutageEnded))}};
}

Statements countedMetrics(const Story& story)
{
    const db::Params since = db::Params().add(story.time(story.lastHour()));
    return {{history::countMetrics, db::Params(since).add(story.time({}))}, {history::rollUpMetrics, since}};
}

void planPayments(HistoryWriter& writer, Story& story, const HistoryOptions& options, const DemoWorld& world)
{
    constexpr Age kBeginning = Days(kHistoryDays) + 5h;
    for (const sql::Statement& statement :
         {history::rhythm, history::incidents, history::rewriteTimes, history::timeline, history::stepTime,
          history::idAt, history::planTable, history::cardPayments, history::checkouts, history::holds})
        writer.run(statement);
    writer.run(history::beginStep, db::Params().add(story.time(kBeginning)).add(rfc3339(options.worldBeganUs)));
    writer.run(history::engine, db::Params().add(writer.engine()).add(story.time({})).add(TEKIL_VERSION));
    writer.run(history::plan, planParams(story, world));
    writer.run(history::allowRefunds);
    story.topUpExampleAccount();
    // Files post on past days. Without the accounts' money in the past, those days would end with debts.
    writer.run(history::backdateSteps);
    writer.beginStep(story.us(kBeginning));
}

// The percentages follow the steps' usual shares of the time.
Result<void> writeHistory(HistoryWriter& writer, Story& story, const HistoryOptions& options, const DemoWorld& world)
{
    using enum DemoProgress::Step;
    planPayments(writer, story, options, world);
    auto modelled = runBeside(options.ownerDsn, modelledMetrics(story, writer.textOf(history::unknownSince)));
    writer.processPlannedPayments([&](int percent) { options.onProgress({Payments, 8 + percent * 22 / 100}); });
    story.play([&](int percent) { options.onProgress({Events, 35 + percent * 55 / 100}); });
    writer.run(history::stopInquiries);
    writer.run(history::backdateSteps);
    writer.run(history::parkWebhooks, db::Params().add(story.time({})));
    options.onProgress({Charts, 92});
    if (const Result<void> written = modelled.get(); !written)
        return written;
    // The first step notes which transactions the rollups must wait for, so it comes before the other connection's.
    writer.run(sql::metrics::rollUpInsights, db::Params().add(1));
    auto counted = runBeside(options.ownerDsn, countedMetrics(story));
    rollUpInsights(writer);
    if (const Result<void> written = counted.get(); !written)
        return written;
    writer.run(history::alarms, outageParams(story, {}));
    options.onProgress({Charts, 100});
    return writer.result();
}

} // namespace

Result<std::optional<std::int64_t>> seedHistory(const HistoryOptions& options, const DemoWorld& world)
{
    auto owner = db::Connection::open(options.ownerDsn, historySettings());
    if (!owner)
        return owner.error();
    const auto wanted = owner->run(history::isWanted, {}, db::Mode::Reads);
    if (!wanted)
        return wanted.error();
    if (!wanted->boolean(0, 0) || !world.example)
        return std::optional<std::int64_t>();

    HistoryWriter writer(*std::move(owner), options.ownerDsn, world);
    Story story(writer, *world.example, options.worldBeganUs / 1'000'000 * 1'000'000);
    const std::filesystem::path folder = settlementFolder(options.directory);
    for (const Result<void>& done : {writeHistory(writer, story, options, world),
                                     SettlementFeed::skipTo(folder, kModernBank, story.us(Story::kLastCutOff)),
                                     SettlementFeed::skipTo(folder, kOldBank, story.us({}))})
        if (!done)
            return Error{done.error().code, "cannot seed the demo's history: " + done.error().detail};
    spdlog::info("demo: seeded a month of history in {} ms", (wallClockUs() - options.worldBeganUs) / 1'000);
    return std::optional(story.us({}));
}

Result<void> continueMetrics(db::Connection& owner, std::int64_t fromUs)
{
    const std::int64_t untilUs = wallClockUs() / 1'000'000 * 1'000'000;
    const auto counted = owner.run(history::countMetrics, db::Params().add(rfc3339(fromUs)).add(rfc3339(untilUs)));
    return counted ? Result<void>() : counted.error();
}

} // namespace tekil::sandbox
