// A month of simulated days, a second and a half each: merchants pay, tekil-bank loses answers, delays, doubles,
// misprices and forgets, and each day's file is put into the watched folder after its end. At the end every payment
// with evidence has ended, every planted discrepancy is one case, nothing else is, and the books agree with the bank's.
#include "core/base/clock.h"
#include "tests/support/engine_lab.h"
#include "tests/support/exhaustive.h"
#include "tests/support/in_thread.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <fstream>
#include <future>
#include <map>
#include <random>
#include <thread>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

const int kDays = isExhaustive() ? 30 : 15;
constexpr auto kDay = 1'500ms;
constexpr int kMostQuietDays = 80; // at the end, until all time is covered in which a charge may have been booked
constexpr int kCalm = 8; // payments a day that meet no fault

// What an amount brings at the bank, and what must stand here at the end.
struct Fate {
    const char* amount;
    const char* rule; // of the bank's script, "" where it does as it is told
    const char* status;
    const char* discrepancy; // the kind of its case, "" where there must be none
    int everyDays;
};
constexpr std::array<Fate, 11> kFates{{
    {"10.00", "", "Completed", "", 1},
    {"11.00", R"("do":"drop")", "Completed", "", 1},
    {"12.00", R"("do":"drop","how":"rst")", "Completed", "", 2},
    {"13.00", R"("do":"capture","hold":"after")", "Completed", "", 2},
    {"14.00", R"("do":"close")", "Failed", "", 2},
    {"15.00", R"("do":"capture","twice":true)", "Completed", "duplicate_charge", 5},
    {"16.00", R"("do":"capture","books":"16.01")", "Completed", "amount_mismatch", 5},
    {"17.00", R"("do":"capture","books":"0")", "Completed", "missing_charge", 6},
    {"18.00", R"("do":"decline")", "Failed", "", 3},
    // Booked after the month, when complete files have long proved that it was not.
    {"19.00", R"("do":"late_capture","hold":"capture","answer":"drop")", "Failed", "late_capture", 6},
    {"20.00", R"("do":"drop","books":"20.01")", "Unknown", "amount_mismatch", 6},
}};

std::string script()
{
    std::string rules;
    for (const Fate& fate : kFates)
        if (*fate.rule != '\0')
            rules += std::string(rules.empty() ? "" : ",") + R"({"when":{"amount":")" + fate.amount + "\"}," + fate.rule
                     + "}";
    return R"({"idempotent":false,"inquiry":false,"rules":[)" + rules + "]}";
}

class Month {
public:
    Month();
    void live();
    std::string whatWaits();
    int filesIn(const char* place) const;
    bool importsAllFiles() const;
    std::string casesAsPlanted() const;
    std::string paymentsAsPlanted() const;
    std::vector<BankCharge> booksWithoutWhatWasPlanted() const;
    bool settles() { return lab.becomes(kWaiting, "0 0"); }
    void put(const std::string& name, const std::string& content) const;
    std::string fileOf(std::int64_t fromUs, std::int64_t toUs) const;

    // Payments whose end is not known, those aside that other money was taken for, and what is still to be concluded.
    static constexpr const char* kWaiting
        = "select (select count(*) from tekil.payment where status in ('Processing', 'Unknown') and amount_minor <> "
          "2000) "
          "|| ' ' || (select count(*) from tekil.settlement_consequence where state <> 'done')";
    EngineLab lab{{.config = "folder_quiet_time = \"300ms\"\n"}};
    std::filesystem::path folder;
    int planted = 0;
    int quietDays = 0;

private:
    void pay(int day, std::mt19937_64& random);
    void passQuietDaysUntil(std::int64_t& beganUs, const std::function<bool()>& isDone);

    BankHold m_hold{lab, script()};
    std::vector<std::future<Reply>> m_waiting;
};

// With a short lease the time is short, too, in which a charge may still be on its way.
Month::Month()
    : lab({.environment = {},
           .capability = "none",
           .providerArguments = {"--timeout", "3s", "--inquiry-grace", "100ms"},
           .config = "lease = \"4s\"\n"}),
      folder(lab.directory() / "from-bank")
{
    std::filesystem::create_directory(folder);
    lab.admin({"provider", "settlement", "--name", "bank", "--profile", "tekil-bank", "--folder", folder.string(),
               "--grace", "200ms"},
              "providerId");
}

std::string Month::fileOf(std::int64_t fromUs, std::int64_t toUs) const
{
    return lab.send("GET", "/settlement?from=" + rfc3339(fromUs) + "&to=" + rfc3339(toUs), {}, {}, lab.bankPort()).body;
}

// As whoever delivers files should: whole under its name, or not there.
void Month::put(const std::string& name, const std::string& content) const
{
    const auto unfinished = folder / (name + ".part");
    std::ofstream(unfinished, std::ios::binary) << content;
    std::filesystem::rename(unfinished, folder / name);
}

void Month::pay(int day, std::mt19937_64& random)
{
    std::vector<const char*> amounts(kCalm, kFates[0].amount);
    for (const Fate& fate : kFates) {
        if (day % fate.everyDays != 0)
            continue;
        amounts.push_back(fate.amount);
        planted += *fate.discrepancy != '\0' ? 1 : 0;
    }
    std::shuffle(amounts.begin(), amounts.end(), random);
    for (const char* amount : amounts)
        m_waiting.push_back(inThread([this, body = payment(amount)] {
            const std::string key = freshKey();
            Reply reply = lab.post(body, key, {"Prefer: wait=1"});
            for (int again = 0; again < 100 && reply.status == 503; ++again) { // refused before anything was written
                std::this_thread::sleep_for(100ms);
                reply = lab.post(body, key, {"Prefer: wait=1"});
            }
            return reply;
        }));
}

void Month::live()
{
    std::mt19937_64 random(20'260'305);
    std::int64_t began = wallClockUs();
    std::this_thread::sleep_for(500ms); // what is covered begins before the first payment, by more than the grace
    for (int day = 1; day <= kDays; ++day) {
        const auto ends = std::chrono::steady_clock::now() + kDay;
        pay(day, random);
        std::this_thread::sleep_until(ends);
        const std::int64_t ended = wallClockUs();
        const std::string file = fileOf(began, ended);
        const std::string name = "day-" + std::to_string(day) + ".csv";
        if (day % 7 == 0) // it comes cut first, inside a line
            put("cut-" + name, file.substr(0, file.find("Z\r\n")));
        put(name, file);
        if (day % 10 == 0) // and again under another name
            put("again-" + name, file);
        began = ended;
    }
    for (auto& each : m_waiting)
        each.get();
    passQuietDaysUntil(began, [this] { return lab.sql(kWaiting) == "0 0"; });
    m_hold.release();
    passQuietDaysUntil(began, [this] { return casesAsPlanted().empty(); });
}

void Month::passQuietDaysUntil(std::int64_t& beganUs, const std::function<bool()>& isDone)
{
    while (importsAllFiles() && quietDays < kMostQuietDays && !isDone()) {
        std::this_thread::sleep_for(kDay);
        const std::int64_t endedUs = wallClockUs();
        put("after-" + std::to_string(++quietDays) + ".csv", fileOf(beganUs, endedUs));
        beganUs = endedUs;
    }
}

std::string Month::whatWaits()
{
    return lab.owner(
               "select string_agg(p.amount_minor || ' ' || p.status || ' since ' || p.created_at || ', booked in ' || "
               "tekil.charge_window(p.operation_id) || ', lines ' || (select count(*) from tekil.settlement_line l "
               "where l.payment_id = p.operation_id), E'\\n') from tekil.payment p where p.status in ('Processing', "
               "'Unknown')")
           + "\ncovered " + lab.owner("select tekil.settlement_cover(provider_id, null) from tekil.provider") + "\n"
           + lab.engine().log();
}

// Without the texts beside them.
int Month::filesIn(const char* place) const
{
    int files = 0;
    for (const auto& file : std::filesystem::directory_iterator(folder / place))
        files += file.path().extension() == ".csv" ? 1 : 0;
    return files;
}

// Imports run at low priority and fall behind on a busy machine, so the timeout applies to each file.
bool Month::importsAllFiles() const
{
    for (int waiting = filesIn("."); waiting > 0; waiting = filesIn("."))
        if (!eventually([&] { return filesIn(".") < waiting; }))
            return false;
    return true;
}

std::string Month::casesAsPlanted() const
{
    std::string amounts;
    for (const Fate& fate : kFates)
        amounts += std::string(amounts.empty() ? "" : ", ") + "(" + fate.amount + "::numeric, '" + fate.discrepancy
                   + "')";
    // Both ways: what was planted and is no case, and what is a case and was not planted.
    return lab.owner(
        "with fate (amount, kind) as (values " + amounts
        + "), planted as (select p.operation_id, f.kind from tekil.payment p join fate f on f.amount * 100 = "
          "p.amount_minor where f.kind <> ''), found as (select c.operation_id, c.kind from "
          "tekil.reconciliation_case c) select coalesce(string_agg(d.what, '; '), '') from (select 'lacks ' "
          "|| kind || ' of ' || operation_id as what from (select * from planted except all select * from "
          "found) l union all select 'has ' || kind || ' of ' || coalesce(operation_id::text, 'nothing') from "
          "(select * from found except all select * from planted) m) d");
}

std::string Month::paymentsAsPlanted() const
{
    std::string amounts;
    for (const Fate& fate : kFates)
        amounts += std::string(amounts.empty() ? "" : ", ") + "(" + fate.amount + "::numeric, '" + fate.status + "')";
    return lab.owner("with fate (amount, status) as (values " + amounts
                     + ") select coalesce(string_agg(distinct p.amount_minor || ' is ' || p.status, '; '), '') from "
                       "tekil.payment p join fate f on f.amount * 100 = p.amount_minor where p.status <> f.status");
}

// The bank's books as they would be had it done what it answered.
std::vector<BankCharge> Month::booksWithoutWhatWasPlanted() const
{
    std::vector<BankCharge> out;
    std::map<std::string, int> seen;
    for (BankCharge charge : lab.charges()) {
        if (++seen[charge.operationId] > 1)
            continue;
        if (charge.amount.ends_with(".01"))
            charge.amount.back() = '0';
        out.push_back(std::move(charge));
    }
    // What it answered and never booked.
    std::string ids = lab.owner("select coalesce(string_agg(operation_id::text, ' '), '') from tekil.payment "
                                "where amount_minor = 1700");
    for (std::size_t at = 0; at < ids.size(); at += 37)
        out.push_back({ids.substr(at, 36), "17.00", "TRY"});
    return out;
}

} // namespace

class MonthTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyDiscrepancyIsFoundOnceAndEveryEvidenceEndsAPayment();
};

void MonthTest::everyDiscrepancyIsFoundOnceAndEveryEvidenceEndsAPayment()
{
    Month month;
    month.live();
    QVERIFY2(month.importsAllFiles(), month.whatWaits().c_str());
    QVERIFY2(month.settles(), month.whatWaits().c_str());
    QCOMPARE(month.paymentsAsPlanted(), std::string());
    QCOMPARE(month.casesAsPlanted(), std::string());
    QCOMPARE(month.lab.count("reconciliation_case"), month.planted);
    QCOMPARE(month.lab.judge(month.booksWithoutWhatWasPlanted()), std::string());
    // Every file was taken once: the cut ones are refused, the repeated ones changed nothing.
    QCOMPARE(month.filesIn("refused"), kDays / 7);
    QCOMPARE(month.filesIn("done"), kDays + month.quietDays + kDays / 10);
    QCOMPARE(month.lab.count("settlement_file where state = 'imported'"), kDays + month.quietDays);
    qInfo("%lld payments in %d days; %d discrepancies planted, each found once; no false alarm",
          static_cast<long long>(month.lab.count("payment")), kDays, month.planted);
}

TEKIL_TEST(MonthTest)
#include "month_test.moc"
