// A card shop's whole day: payments, refunds and webhooks, then the provider's report, the bank statement and the
// approved close, while the next day's payments arrive. See app/bench/README.md for the method.
#include "app/bench/measurements/bench.h"
#include "app/bench/measurements/card_shop.h"
#include "app/bench/measurements/day_storage.h"
#include "app/bench/measurements/interrupt.h"
#include "app/bench/measurements/machine.h"
#include "app/bench/measurements/provider_report.h"
#include "core/admin/setup/operators.h"
#include "core/base/clock.h"
#include "core/base/money.h"
#include "core/http/server.h"
#include "sql_bench.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <fstream>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>

namespace tekil::bench {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;
using Work = std::function<Result<void>()>;

constexpr std::int64_t kPayments = 100'000, kRate = 100, kUsualSeconds = 20;
constexpr int kReads = 5; // of each kind; the median counts

// Runs these in order, up to the first error.
Result<void> inOrder(const std::vector<Work>& works)
{
    for (const Work& work : works)
        if (auto done = work(); !done)
            return done;
    return {};
}

template <class T>
Result<void> doneIf(const Result<T>& result)
{
    return result ? Result<void>() : result.error();
}

// Does the work while the plan's requests go on, and adds them to `all`.
Result<void> beside(LoadPlan plan, LoadResult& all, const Work& work)
{
    std::atomic<bool> isOver = false;
    plan.isOver = &isOver;
    Result<LoadResult> load = LoadResult();
    std::thread generator([&] { load = runLoad(plan); });
    auto done = work();
    isOver = true;
    generator.join();
    if (load)
        all.add(*load);
    return done ? doneIf(load) : done;
}

// Prints a line on stderr when a step begins, and every ten seconds until it ends.
class Progress {
public:
    Progress(const std::string& step, const CardShop& shop)
        : m_thread([step, &shop, began = Clock::now()](const std::stop_token& over) {
              std::mutex mutex;
              std::unique_lock lock(mutex);
              do
                  std::fprintf(stderr, "%s: %s s, %s payments so far\n", step.c_str(),
                               std::to_string((Clock::now() - began) / 1s).c_str(),
                               std::to_string(shop.sold()).c_str());
              while (!std::condition_variable_any().wait_for(lock, over, 10s, [&] { return over.stop_requested(); }));
          })
    {
    }

private:
    std::jthread m_thread;
};

class Day {
public:
    Day(Site& site, const Options& options, Report& report)
        : m_site(site), m_options(options), m_report(report), m_shop(site, options),
          m_payments(options.payments > 0 ? options.payments : kPayments),
          m_rate(options.rate > 0 ? options.rate : kRate)
    {
    }

    Result<void> play(const std::string& webhookUrl);

private:
    Result<void> setUp(const std::string& webhookUrl);
    Result<void> trade();
    Result<void> endDay();
    Result<void> expireKeys();
    Result<void> takeUsualLatencies();
    Result<void> read(const std::string& when, int withdrawalStatus);
    Result<void> readBesideNeighbour();
    Result<void> importReport();
    Result<void> awaitFees();
    Result<void> depositPayout();
    Result<void> closeDay();
    Result<void> judge();
    void addTotals();

    Result<void> step(const std::string& name, const std::string& label, const Work& work);
    Result<void> closingStep(const std::string& name, const std::string& label, const Work& work);
    Result<void> await(const sql::Statement& condition, const db::Params& params = {});
    Result<void> measureSize(PartBytes& parts) { return measureParts(m_site.owner(), parts); }
    Result<void> vacuum() { return doneIf(runLong(m_site.owner(), sql::bench::site::vacuum)); }
    Result<void> addOperator(const std::string& login, std::optional<db::Connection>& session);
    Result<void> moveMidnight(std::int64_t seconds);
    milliseconds allCpu() const;
    Result<milliseconds> backgroundCpu();

    Site& m_site;
    const Options& m_options;
    Report& m_report;
    CardShop m_shop;
    const std::int64_t m_payments, m_rate;
    std::optional<db::Connection> m_maker, m_checker;
    std::int64_t m_began = 0; // in seconds since 1970
    std::int64_t m_soldByMorning = 0;
    std::string m_date;
    ProviderReport m_file;
    DayStorage m_storage;
    std::int64_t m_importKiB = 0;
    milliseconds m_lastCpu{}, m_paymentsCpu{}, m_closingCpu{};
    milliseconds m_usualTime{}, m_usualCpu{}; // of backgroundCpu() while the usual latencies were taken
    LoadResult m_usual, m_closing, m_neighbourUsual, m_neighbour;
};

Result<void> Day::play(const std::string& webhookUrl)
{
    return inOrder({
        [&] { return setUp(webhookUrl); },
        [&] { return trade(); },
        [&] { return endDay(); },
        [&] { return expireKeys(); },
        [&] { return takeUsualLatencies(); },
        [&] { return readBesideNeighbour(); },
        [&] { return read("Before", 402); },
        [&] {
            m_soldByMorning = m_shop.sold();
            return measureSize(m_storage.morning);
        },
        [&] { return closingStep("import", "report: import", [&] { return importReport(); }); },
        [&] { return closingStep("fees", "report: fees posted", [&] { return awaitFees(); }); },
        [&] { return closingStep("payout", "bank statement and payout", [&] { return depositPayout(); }); },
        [&] { return read("After", 201); },
        [&] { return closingStep("close", "day close", [&] { return closeDay(); }); },
        [&] { return await(sql::bench::day::hasTraded, db::Params().add(CardShop::kPending)); },
        [&] { return vacuum(); },
        [&] { return measureSize(m_storage.closed); },
        [&] { return step("verify", "verify", [&] { return m_site.verify(m_report); }); },
        [&] { return judge(); },
        [&] { return m_site.describe(m_report); },
    });
}

Result<void> Day::setUp(const std::string& webhookUrl)
{
    const Progress progress("setting up", m_shop);
    m_began = wallClockMs() / 1000;
    return inOrder({[&] { return moveMidnight(m_began - 3600); }, // so that the day does not end by itself
                    [&] { return m_shop.setUp(webhookUrl); }, [&] { return addOperator("maker", m_maker); },
                    [&] { return addOperator("checker", m_checker); }, [&] { return m_site.startEngine(); },
                    [&] { return measureSize(m_storage.empty); }});
}

Result<void> Day::addOperator(const std::string& login, std::optional<db::Connection>& session)
{
    const std::string password = people::makePassword();
    if (const auto added = people::addOperator(m_site.owner(), login, "finance", password); !added)
        return added;
    auto opened = db::Connection::open(
        m_site.ownerDsn() + " user=" + login + " password='" + password + "'",
        {.applicationName = "tekil-bench operator", .statementTimeoutMs = 0, .extra = {{"jit", "off"}}});
    if (!opened)
        return opened.error();
    session.emplace(*std::move(opened));
    return {};
}

Result<void> Day::moveMidnight(std::int64_t seconds)
{
    const auto day = m_site.owner().run(sql::bench::day::setMidnight, db::Params().add(seconds));
    if (day)
        m_date = day->text(0, 0);
    return doneIf(day);
}

Result<void> Day::trade()
{
    const auto done = step("payments", "payments, refunds and webhooks", [&]() -> Result<void> {
        const auto sold = m_shop.sell(m_payments);
        if (!sold)
            return sold.error();
        addStatuses(m_report, *sold);
        return await(sql::bench::day::hasTraded, db::Params().add(CardShop::kPending));
    });
    m_paymentsCpu = m_lastCpu;
    return done ? measureSize(m_storage.evening) : done;
}

Result<void> Day::endDay()
{
    const Progress progress("writing the report", m_shop);
    const std::int64_t midnight = wallClockMs() / 1000 + 1;
    std::this_thread::sleep_for(milliseconds(midnight * 1000 - wallClockMs()));
    const auto moved = moveMidnight(midnight);
    auto file = moved ? writeReport(m_site, m_options.provider, m_began, midnight) : moved.error();
    if (file)
        m_file = *file;
    return doneIf(file);
}

// A day would pass before that, so the rows that make the keys due are vacuumed before the engine's work is measured.
Result<void> Day::expireKeys()
{
    const Work vacuumed = [this] { return vacuum(); };
    return inOrder({[&] {
                        const Progress progress("ageing the keys", m_shop);
                        m_site.stopEngine();
                        return inOrder({vacuumed,
                                        [&] { return doneIf(runLong(m_site.owner(), sql::bench::day::expireKeys)); },
                                        vacuumed});
                    },
                    [&] { return measureSize(m_storage.beforeExpiry); }, [&] { return m_site.startEngine(); },
                    [&] { return step("expiry", "key expiry", [&] { return m_site.awaitPurge("0"); }); },
                    [&] { return measureSize(m_storage.afterExpiry); }, vacuumed});
}

// The first load of each kind warms up the engine's connections and plans.
Result<void> Day::takeUsualLatencies()
{
    const Progress progress("usual latencies", m_shop);
    m_usualTime = secondsOr(m_options, kUsualSeconds);
    for (auto [plan, usual] :
         {std::pair(m_shop.neighbourSales(m_rate), &m_neighbourUsual), {m_shop.steadySales(m_rate), &m_usual}})
        for (const milliseconds part : {m_usualTime / 4, m_usualTime}) {
            plan.duration = part;
            const auto before = backgroundCpu();
            const auto load = before ? runLoad(plan) : before.error();
            const auto after = load ? backgroundCpu() : load.error();
            if (!after)
                return after.error();
            *usual = *load;
            m_usualCpu = *after - *before; // the shops' come last
        }
    return {};
}

// A shop reads its balances and is refused a withdrawal, without a pause, while the neighbour's payments go on.
Result<void> Day::readBesideNeighbour()
{
    const Progress progress("reads beside another merchant's payments", m_shop);
    return beside(m_shop.neighbourSales(m_rate), m_neighbour, [this]() -> Result<void> {
        for (const auto until = Clock::now() + m_usualTime; Clock::now() < until;)
            if (auto done = inOrder({[&] { return m_shop.readBalances(); }, [&] { return m_shop.withdraw(402); }});
                !done)
                return done;
        return {};
    });
}

// What somebody waits for.
Result<void> Day::read(const std::string& when, int withdrawalStatus)
{
    const std::string moment = when == "Before" ? " before the report" : " after the payout";
    const Progress progress("reads" + moment, m_shop);
    const auto query = [this](const sql::Statement& statement, const db::Params& params) {
        return doneIf(m_maker->run(statement, params, db::Mode::Reads));
    };
    const auto timed = [&](const std::string& name, const std::string& label, const Work& work) -> Work {
        return [=, this]() -> Result<void> {
            std::vector<std::int64_t> timesUs;
            for (int run = 0; run < kReads; ++run) {
                const auto began = Clock::now();
                if (auto done = work(); !done)
                    return done;
                timesUs.push_back((Clock::now() - began) / 1us);
            }
            m_report.figure(name + when, label + moment, fixed(median(timesUs), 3), "ms");
            return {};
        };
    };
    return inOrder(
        {timed("balances", "GET /balances", [&] { return m_shop.readBalances(); }),
         timed("withdrawal", "a withdrawal", [&] { return m_shop.withdraw(withdrawalStatus); }),
         timed("checklist", "the checklist",
               [&] { return query(sql::bench::day::checklist, db::Params().add(m_date)); }),
         timed("clearing", "Clearing's first page", [&] { return query(sql::bench::day::clearingPage, {}); })});
}

Result<void> Day::importReport()
{
    const auto peakKiB = m_site.runTekild({"settlement", "import", m_file.file.string(), "--provider",
                                           std::string(CardShop::kProvider), "--profile", m_file.profile});
    if (peakKiB)
        m_importKiB = *peakKiB;
    return doneIf(peakKiB);
}

// The next day's payments keep the clearing report's queue from being empty.
Result<void> Day::awaitFees()
{
    return await(sql::bench::day::areFeesPosted, db::Params().add(m_options.alone ? 0 : m_rate));
}

Result<void> Day::depositPayout()
{
    std::string amount = decimalFromMinor(m_file.payoutMinor, 2);
    std::ranges::replace(amount, '.', ',');
    const std::string file = (m_site.scratch() / "statement.csv").string();
    std::ofstream(file) << "Booking Date;Amount;Currency;Reference;Details\n"
                        << m_date << ';' << amount << ";TRY;B7001;PAYOUT " << m_file.payout << '\n';
    const auto imported = m_site.runTekild(
        {"settlement", "import", file, "--provider", std::string(CardShop::kProvider), "--profile", "statement-csv"});
    return imported ? await(sql::bench::day::isPayoutPosted) : imported.error();
}

Result<void> Day::closeDay()
{
    const db::Params day = db::Params().add(m_date);
    const auto carried = m_maker->run(sql::bench::day::carry, day);
    const auto asked = carried ? m_maker->run(sql::bench::day::requestClose, day) : carried.error();
    if (!asked)
        return asked.error();
    if (asked->isNull(0, 1))
        return Error{ErrorCode::Refused, "cannot request the close: " + std::string(asked->text(0, 0))};
    const auto decided = m_checker->run(sql::bench::day::approveClose, db::Params().add(asked->text(0, 1)));
    if (!decided)
        return decided.error();
    if (decided->text(0, 1) != "done")
        return Error{ErrorCode::Refused, "cannot approve the close: " + std::string(decided->text(0, 0))};
    const auto ended = await(sql::bench::day::hasCloseEnded);
    const auto close = ended ? m_site.owner().run(sql::bench::day::closeResult) : ended.error();
    if (close && close->text(0, 0) != "executed")
        return Error{ErrorCode::Refused,
                     "the close is " + std::string(close->text(0, 0)) + ": " + std::string(close->text(0, 1))};
    return doneIf(close);
}

Result<void> Day::judge()
{
    const auto outcome = runLong(m_site.owner(), sql::bench::day::outcome);
    if (!outcome)
        return outcome.error();
    const std::int64_t completed = outcome->int64(0, 0), lines = outcome->int64(0, 1), matched = outcome->int64(0, 2);
    m_site.judgeBookings(m_report, completed);
    if (matched != lines || outcome->int64(0, 3) != 0)
        m_report.refuse(std::to_string(matched) + " of " + std::to_string(lines) + " lines are matched, and "
                        + std::string(outcome->text(0, 3)) + " cases are open");
    m_report.figure("lines", "lines of the report, all matched", lines);
    addTotals();
    return {};
}

void Day::addTotals()
{
    const auto compare = [this](const std::string& name, const std::string& label, LoadResult& load,
                                LoadResult& usual) {
        const std::int64_t p99 = percentile(load.latenciesUs[201], 990), was = percentile(usual.latenciesUs[201], 990);
        m_report.figure(name + "UsualP99", label + ": usual p99", fixed(was, 3), "ms");
        if (p99 > 0)
            m_report.figure(name + "P99Ratio", "  p99 meanwhile against that", ratio(p99, was), "x");
        m_report.figure(name + "Meanwhile", "  payments meanwhile", static_cast<std::int64_t>(load.sent));
        m_report.figure(name + "Failures", "  of those, neither 201 nor 402",
                        static_cast<std::int64_t>(load.sent - load.of(201) - load.of(402)));
        for (const auto& [status, count] : load.statuses)
            if (status != 201 && status != 402)
                m_report.figure(name + "Status" + std::to_string(status), "    status " + std::to_string(status),
                                static_cast<std::int64_t>(count));
    };
    m_report.figure("cpuRatio", "CPU from the report to the closed day, against the payments",
                    fixed(m_closingCpu * 1000 / std::max(m_paymentsCpu, 1ms), 3), "x");
    m_report.figure("rate", "payments a second, by schedule", m_rate, "/s");
    if (!m_options.alone)
        compare("payments", "the shops' payments, from the report to the close", m_closing, m_usual);
    compare("neighbour", "another merchant's payments during the reads", m_neighbour, m_neighbourUsual);
    m_report.figure("enginePeak", "memory of the engine, at most", m_site.enginePeakKiB() / 1024, "MiB");
    m_report.figure("importPeak", "memory of the import, at most", m_importKiB / 1024, "MiB");
    m_report.figure("bankPeak", "memory of tekil-bank, at most", peakResidentKiB(m_site.bankPid()) / 1024, "MiB");
    m_storage.payments = m_payments;
    m_storage.laterPayments = m_shop.sold() - m_soldByMorning;
    m_storage.addFigures(m_report);
}

// Reports a step's time, and all CPU time of Tekil and PostgreSQL during it.
Result<void> Day::step(const std::string& name, const std::string& label, const Work& work)
{
    const Progress progress(label, m_shop);
    const auto began = Clock::now();
    const milliseconds before = allCpu();
    auto done = work();
    m_lastCpu = allCpu() - before;
    m_report.figure(name + "Seconds", label, fixed((Clock::now() - began) / 1ms, 3), "s");
    m_report.figure(name + "Cpu", "  CPU", fixed(m_lastCpu.count(), 3), "s");
    return done;
}

// A step between the report's arrival and the closed day.
Result<void> Day::closingStep(const std::string& name, const std::string& label, const Work& work)
{
    if (m_options.alone) {
        auto done = step(name, label, work);
        m_closingCpu += m_lastCpu;
        return done;
    }
    const Progress progress(label, m_shop);
    const auto began = Clock::now();
    const milliseconds commandsBefore = cpuOfEndedChildren();
    const auto before = backgroundCpu();
    LoadResult load;
    const auto done = before ? beside(m_shop.steadySales(m_rate), load, work) : before.error();
    const auto after = done ? backgroundCpu() : done.error();
    if (!after)
        return after.error();
    const milliseconds usual = m_usualCpu * ((Clock::now() - began) / 1ms) / m_usualTime.count();
    // The usual load is an estimate, and may exceed a short step's. The commands' time is exact, so it is not reduced.
    const milliseconds cpu = std::max(*after - *before - usual, 0ms) + cpuOfEndedChildren() - commandsBefore;
    m_closingCpu += cpu;
    m_closing.add(load);
    m_report.figure(name + "Seconds", label, fixed((Clock::now() - began) / 1ms, 3), "s");
    m_report.figure(name + "Cpu", "  CPU", fixed(cpu.count(), 3), "s");
    m_report.figure(name + "P99", "  payments' p99 meanwhile", fixed(percentile(load.latenciesUs[201], 990), 3), "ms");
    return {};
}

milliseconds Day::allCpu() const
{
    const CpuUse use = m_site.cpu();
    return use.engine + use.postgres + cpuOfEndedChildren();
}

// Without commands, and without the threads and sessions that serve only requests.
Result<milliseconds> Day::backgroundCpu()
{
    const auto backends = m_site.owner().run(sql::bench::day::requestBackends, {}, db::Mode::Reads);
    if (!backends)
        return backends.error();
    const pid_t engine = m_site.enginePid();
    auto cpu = m_site.cpu().postgres + cpuOfThreads(engine, "reconcile") + cpuOfThreads(engine, "actions");
    for (int row = 0; row < backends->count(); ++row)
        cpu -= cpuOf(static_cast<pid_t>(backends->int64(row, 0)));
    return std::chrono::duration_cast<milliseconds>(cpu);
}

// Polls a condition, for a twentieth of the time at most.
Result<void> Day::await(const sql::Statement& condition, const db::Params& params)
{
    const auto until = Clock::now() + std::chrono::seconds(m_site.options().patience) * 5 + m_payments * 20ms;
    while (Clock::now() < until) {
        const auto asked = Clock::now();
        const auto holds = m_site.owner().run(condition, params, db::Mode::Reads);
        if (!holds || holds->boolean(0, 0))
            return doneIf(holds);
        std::this_thread::sleep_for(std::clamp<Clock::duration>(20 * (Clock::now() - asked), 50ms, 5s));
        if (auto on = goOn(); !on)
            return on;
    }
    return Error{ErrorCode::Refused, "timed out while waiting for " + std::string(condition.name)};
}

} // namespace

Result<void> measureDay(const Options& options, Report& report)
{
    if (options.payments > 0 && options.payments < 5 * CardShop::kPending)
        return Error{ErrorCode::InvalidArgument, "a day needs --payments 100 or more"};
    http::Loop loop({.name = "shop", .threads = 1});
    const auto receiver = http::Server::start(loop,
                                              {.handler = [](const http::Request&, const http::Responder& responder) {
                                                  responder.answer(http::jsonResponse(200, "{}"));
                                              }});
    SiteOptions parties = options.site;
    parties.accounts = parties.merchants = options.shops + 1;
    const auto site = receiver ? Site::open(parties) : receiver.error();
    auto done = site ? Day(**site, options, report).play((*receiver)->url()) : site.error();
    loop.stop();
    return done;
}

} // namespace tekil::bench
