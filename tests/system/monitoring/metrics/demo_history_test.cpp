// The demo's seeded past, with a real engine. The functions share one workspace and run in order.
#include "app/sandbox/demo.h"
#include "app/sandbox/demo_customers.h"
#include "core/admin/workspace/workspace.h"
#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/sql_pool.h"
#include "tests/support/templates.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

#include <unistd.h>

#include <fstream>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

// The engine of the history stops one second before the seeding starts.
const std::string kSeededAt
    = "(select max(ended_at) + interval '1 second' from tekil.engine_instance where host = 'pay-01')";

} // namespace

class DemoHistoryTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory{
        QString::fromStdString(scratchDirectory() + "/tekil-test-" + std::to_string(getpid()) + "-XXXXXX")};
    std::optional<workspace::Workspace> m_workspace;
    std::unique_ptr<sandbox::Demo> m_demo;
    std::unique_ptr<Engine> m_engine;
    std::vector<int> m_percents; // that the demo has reported

    std::string path() const { return m_directory.filePath(QStringLiteral("ws")).toStdString(); }
    std::string sql(const std::string& text) const { return runSql(m_workspace->dsn("tekil_owner"), text); }

    std::string sqlAs(const std::string& login, const std::string& text) const
    {
        std::ifstream logins(path() + "/demo-logins");
        std::string name, role, password;
        while (logins >> name >> role >> password && name != login) {}
        return runSql(m_workspace->dsn(login) + " password=" + password, text);
    }

    void openDemo()
    {
        auto opened = sandbox::Demo::open(
            {.ownerDsn = m_workspace->dsn("tekil_owner"),
             .directory = path(),
             .settlementPeriod = 1s,
             .onProgress = [this](DemoProgress progress) { m_percents.push_back(progress.percent); }});
        QVERIFY2(opened.ok(), opened ? "" : opened.error().detail.c_str());
        m_demo = *std::move(opened);
    }

    void startEngine()
    {
        m_engine = Engine::start({"--workspace", path(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"},
                                 {}, m_directory.filePath(QStringLiteral("tekild.log")).toStdString());
        QVERIFY(m_engine && m_demo->startTraffic("http://127.0.0.1:" + std::to_string(m_engine->port())).ok());
    }

    void awaitFilesOfBothBanks() const
    {
        const std::string now = sql("select now()");
        QTRY_COMPARE(
            sql("select count(distinct provider_id) from tekil.settlement_file where imported_at > '" + now + "'"),
            "2");
    }

    void stopEngine()
    {
        if (m_demo)
            m_demo->stopTraffic();
        if (m_engine)
            m_engine->terminate();
        m_engine.reset();
        m_demo.reset();
    }

    void requestAndApprove(const std::string& kind, const std::string& id, const std::string& amount,
                           const std::string& evidence)
    {
        const std::string subject = "'" + kind + "', '" + id + "', ";
        const std::string request = sqlAs("operations1",
                                          "select console.request_action(gen_random_uuid(), " + subject
                                              + "(v ->> 'objectVersion')::bigint, v ->> 'effectHash', " + amount
                                              + ", 'other', 'A test.', '" + evidence
                                              + "') #>> '{request,requestId}' from console.preview_action(" + subject
                                              + amount + ", '" + evidence + "') v");
        approve(request);
    }

    void approve(const std::string& request)
    {
        sqlAs("finance1",
              "select console.decide_action(gen_random_uuid(), request_id, version, effect_hash, 'approve', null)"
              " from console.action_request where request_id = '"
                  + request + "'");
        QTRY_COMPARE(sql("select case state when 'failed' then to_jsonb(q)::text else state end from "
                         "tekil.action_request q where request_id = '"
                         + request + "'"),
                     "executed");
    }

    std::string problems() const
    {
        const Ended verified = runToEnd({buildDirectory() + "/bin/tekild", "verify", "--workspace", path()});
        return verified.exitCode == 0 ? "" : verified.output;
    }

private Q_SLOTS:
    void initTestCase()
    {
        std::filesystem::permissions(m_directory.path().toStdString(), std::filesystem::perms(0755));
        copyEmptyWorkspace(path());
        m_workspace.emplace(workspace::Workspace::open(path()).value());
        openDemo();
    }

    void cleanupTestCase()
    {
        stopEngine();
        closeSql("");
        m_workspace.reset();
    }

    void everyListHasAPast_data()
    {
        QTest::addColumn<QByteArray>("condition");
        const auto row = [](const char* name, const char* condition) { QTest::newRow(name) << QByteArray(condition); };
        row("a month of payments",
            "count(distinct created_at::date) >= 30 and max(created_at) < now() from tekil.payment");
        // Medians, because the busy last hour and the incidents can fall at any time of day.
        row("a daily rhythm", "percentile_disc(0.5) within group (order by evening)"
                              " > 4 * percentile_disc(0.5) within group (order by night)"
                              " from (select count(*) filter (where h between 19 and 21) as evening,"
                              " count(*) filter (where h between 2 and 4) as night from tekil.payment,"
                              " timezone('Europe/Istanbul', created_at) t, date_part('hour', t) h group by t::date) d");
        row("ordinary balances",
            "count(*) > 300 and max(available_minor) < 5000000 from tekil.account where kind = 'customer'");
        row("every age of Unknown", "count(distinct width_bucket((select max(created_at) from tekil.payment) - "
                                    "created_at, '{5 min, 30 min, 2 hours, 6 hours}'::interval[])) = 5"
                                    " from tekil.payment where status = 'Unknown'");
        row("refunds", "array_agg(status) @> '{Completed, Unknown}' and min(created_at) < now() - interval '20 days' "
                       "from tekil.refund");
        row("withdrawals", "array_agg(status) @> '{Completed, Returned, Unknown, AwaitingApproval}'"
                           " and count(*) filter (where approval = 'approved' and status = 'Completed') = 1"
                           " from console.movement where kind = 'withdrawal'");
        row("settled withdrawals", "count(*) = 0 from console.reconciliation_case where kind like '%withdrawal%'");
        row("transfers", "array_agg(status) @> '{Completed, Failed}' from tekil.merchant_transfer");
        row("requests", "array_agg(state) @> '{pending, executed, rejected, expired}' from tekil.action_request");
        row("cases", "array_agg(state) @> '{open, resolved}' and min(resolved_at) < now() - interval '7 days' from "
                     "tekil.reconciliation_case");
        row("an overdue case", "bool_or(is_overdue) from console.reconciliation_case where state = 'open'");
        row("a recent duplicate",
            "count(*) = 1 from tekil.reconciliation_case c join tekil.payment p using (operation_id)"
            " where c.kind = 'duplicate_charge' and c.state = 'open' and p.created_at > now() - interval '12 hours'");
        row("files", "array_agg(state) @> '{imported, quarantined}' and bool_or(consequences = 'held') from "
                     "tekil.settlement_file");
        row("payouts", "bool_or(awaited_minor = 0) and bool_or(awaited_minor > 0) from tekil.payout_standing");
        row("suggestions",
            "count(payment_id) > 0 and count(payouts) > 0 from tekil.settlement_proposal where outcome is null");
        row("parked messages", "count(*) > 0 from console.message where state = 'parked'");
        row("an outage's refusals", "bool_or(requests > 0) from console.refusal_series(now() - interval '30 days', "
                                    "now(), 'cause') where subject = 'provider-unavailable'");
        row("an outage's alarms", "count(*) > 0 from tekil.alarm where cleared_at is not null");
        row("no open alarm",
            "count(*) = 0 from console.active_alarms() w where not exists (select from tekil.alarm_answer a"
            " where (a.kind, a.subject) = (w.kind, w.subject) and extract(epoch from a.at) * 1000000 >= "
            "w.worsened_us)");
        row("an audit log in order", "count(*) = 0 from (select at < lag(at) over (order by entry_id) as early from "
                                     "tekil.audit_log) l where early");
        row("insights", "payments = (select count(*) from tekil.payment where created_at < counted_until) and payments "
                        "> 4000 from tekil.insight_progress");
        row("closed days", "count(*) = 2 and max(created_at) < now() - interval '1 hour' from tekil.action_request "
                           "where kind = 'close_day' and state = 'executed'");
        row("no debt but the lost dispute's", "count(*) = 1 from tekil.debt_change");
        row("deposits on their own days",
            "count(*) > 20 and bool_and(tekil.business_day(t.posted_at) = s.source_date)"
            " from tekil.settlement_posting s join tekil.ledger_transaction t using (transaction_id)"
            " where s.debit = 'bank'");
        row("closed days with only what they carried",
            "count(*) = 0 from tekil.closed_day d, tekil.day_checklist(d.day)");
        row("guards in force", "count(*) = 0 from pg_trigger where tgenabled <> 'O'");
    }
    void everyListHasAPast()
    {
        QFETCH(QByteArray, condition);
        QCOMPARE(sql("select " + condition.toStdString()), "t");
    }

    void theSeedingReportsItsProgress()
    {
        QVERIFY(std::ranges::is_sorted(m_percents));
        QCOMPARE(m_percents.front(), 0);
        QCOMPARE(m_percents.back(), 100);
        QVERIFY(std::ranges::adjacent_find(m_percents, [](int a, int b) { return b - a > 15; }) == m_percents.end());
    }

    // Only open cases and other waiting work have an alarm.
    void itOpensHealthy()
    {
        QCOMPARE(sql("select string_agg(distinct kind, ' ') from console.active_alarms() where priority < 3"),
                 "case parked_messages refund withdrawal");
        QCOMPARE(sql("select min(priority) from console.active_alarms()"), "2");
        QCOMPARE(sql("select reconcile_age_seconds < 8 * 3600 and unknown_payments < 10 from tekil.metric_sample"
                     " where step_seconds = 1 and scope = 'all' order by at desc limit 1"),
                 "t");
    }

    void theLastHourHasAPeakAStormAndAnOutage()
    {
        const std::string lastHour = " > " + kSeededAt + " - interval '1 hour'";
        const auto busiestMinute = [&](const std::string& rows) {
            return std::stoi(sql("select max(n) from (select sum(r.times) as n from (" + rows
                                 + ") r (at, times) where r.at" + lastHour
                                 + " group by date_trunc('minute', r.at)) m"));
        };
        QVERIFY(busiestMinute("select created_at, 1 from tekil.payment") > 200);
        QVERIFY(busiestMinute(
                    "select at, (facts ->> 'times')::int from tekil.key_event where kind in ('duplicate', 'replay')")
                > 200);
        QCOMPARE(sql("select count(*) > 30 and bool_or(p.status = 'Failed') and bool_or(p.status = 'Completed')"
                     " and bool_and(exists (select from tekil.key_event e where e.operation_id = p.operation_id"
                     " and e.kind = 'inquiry' and e.at > a.cleared_at))"
                     " from tekil.alarm a join tekil.payment p on p.created_at between a.began_at and a.cleared_at"
                     " join tekil.provider v on v.provider_id = p.provider_id and v.name = a.subject"
                     " join tekil.payment_state_change c on c.operation_id = p.operation_id and c.to_status = 'Unknown'"
                     " where a.kind = 'provider' and a.began_at"
                     + lastHour),
                 "t");
    }

    void theLastHoursSamplesAgreeWithItsRecords_data()
    {
        QTest::addColumn<int>("step");
        for (const int step : {1, 10, 60, 300})
            QTest::addRow("%d s", step) << step;
    }
    void theLastHoursSamplesAgreeWithItsRecords()
    {
        QFETCH(int, step);
        const std::string since = "date_bin('5 min', " + kSeededAt + " - interval '1 hour', 'epoch')";
        const std::string bucket = "date_bin('" + std::to_string(step) + " s', at, 'epoch')";
        const std::string counted = sql(
            "select string_agg(concat_ws(' ', at, requests, duplicates), ',' order by at) from (select " + bucket
            + " as at, sum(n) as requests, sum(n * repeats) as duplicates from (select created_at as at, 1 as n, 0 as "
              "repeats"
              " from tekil.payment union all select at, coalesce((facts ->> 'times')::int, 1), (kind <> 'refused')::int"
              " from tekil.key_event where kind in ('duplicate', 'replay', 'mismatch', 'refused')) r where at >= "
            + since + " group by 1) b");
        QVERIFY(!counted.empty());
        QCOMPARE(
            sql("select string_agg(concat_ws(' ', at, requests, duplicates), ',' order by at) from tekil.metric_sample"
                " where scope = 'all' and requests > 0 and step_seconds = "
                + std::to_string(step) + " and at >= " + since),
            counted);
    }

    void theMonthHasAPaydayAStormAndAStoppedRelay()
    {
        QCOMPARE(sql("select concat_ws(' ', max(tps) > 8 * percentile_disc(0.5) within group (order by tps),"
                     " max(peak_duplicate_ratio) > 50, max(outbox_backlog) > 1000)"
                     " from console.metric_series(now() - interval '30 days', now() - interval '1 day', 'all')"),
                 "t t t");
    }

    void aKeysEventsAreStoredInTheOrderOfTheirTimes()
    {
        QCOMPARE(
            sql("select count(*) from (select at < lag(at) over (partition by operation_id order by event_id) as early"
                " from tekil.key_history where at > now() - interval '2 hours') e where early"),
            "0");
    }

    void theExamplePaymentWasRetriedAndChargedOnce()
    {
        QCOMPARE(
            sql("select string_agg(h.kind || coalesce(' ' || (h.facts ->> 'times'), ''), ', ' order by h.at, "
                "h.event_id)"
                " from tekil.payment p join tekil.key_history h using (operation_id) where p.invoice_id = '45982'"),
            "claimed, accepted, attempt, no_answer, duplicate 2, inquiry, replay 1, mismatch 1");
        QCOMPARE(sql("select string_agg(p.status || ' ' || l.kind, ',') from tekil.payment p"
                     " join tekil.settlement_line l on l.payment_id = p.operation_id where p.invoice_id = '45982'"),
                 "Completed sale");
    }

    void theExampleAccountHasEveryKindOfMovement()
    {
        const std::string account = sql("select account_id from tekil.payment where invoice_id = '45982'");
        QCOMPARE(
            sql("select string_agg(distinct source || ' ' || coalesce(stage, status), ', ') from tekil.payment where "
                + account + " in (account_id, collection_account_id)"),
            "account Authorized, account Canceled, account Completed, account Unknown, top_up Completed");
        QCOMPARE(sql("select sum(refunded_minor) from tekil.payment where account_id = " + account), "15000");
        QCOMPARE(sql("select reserved_minor from tekil.account_balance where account_id = " + account), "127870");
        QCOMPARE(sql("select min(posted) > 0 from (select sum(amount_minor) over (order by posted_at) as posted"
                     " from tekil.ledger_entry where account_id = "
                     + account + ") e"),
                 "t");
    }

    void everyChartRangeIsFilled()
    {
        for (const std::string range :
             {"5 min", "15 min", "1 hour", "6 hours", "1 day", "7 days", "30 days", "90 days", "365 days"})
            for (const char* breakdown : {"all", "merchant", "provider"}) {
                const std::string filled = sql(
                    "with seeded as (select max(at) as until from tekil.metric_sample)"
                    " select count(distinct at) filter (where tps > 0 or step_seconds <= 300) "
                    "* min(step_seconds) * interval '1 second'"
                    " >= 0.98 * interval '"
                    + range + "' from seeded, console.metric_series(until - interval '" + range + "', until, '"
                    + breakdown + "')");
                QVERIFY2(filled == "t", (range + " " + breakdown).c_str());
            }
    }

    void theEngineContinuesTheChartsAndRaisesNoAlarm()
    {
        // The parts of an engine's first sample can fall into different seconds, which leaves these without gauges.
        sql("select tekil.sample_transactions(now())");
        const std::string counted = sql("select extract(epoch from now())::bigint - 3");
        sql("select tekil.record_traffic('{" + counted + "}', '{all}', '{0}', '{7}', '{7}', '{0}', '{0}', '{null}')");
        const std::string accepted = "select accepted from tekil.metric_sample where step_seconds = 1 and scope = 'all'"
                                     " and at = to_timestamp("
                                     + counted + ")";
        const std::string acceptedBefore = sql(accepted);
        startEngine();
        const std::string start = "(select max(started_at) from tekil.engine_instance)";
        QTRY_COMPARE(sql("select count(*) from tekil.metric_task where task in ('conditions', 'thresholds', 'rollup')"
                         " and ran_at > "
                         + start + " + interval '6 seconds'"),
                     "3");
        QCOMPARE(sql("select string_agg(kind || ' ' || subject, ', ') from tekil.alarm where raised_at > " + kSeededAt),
                 "");
        QCOMPARE(sql("select count(*) from generate_series(" + kSeededAt + " - interval '1 hour', " + start
                     + " - interval '1 second', '1 second') t where not exists (select from tekil.metric_sample s where"
                       " (s.step_seconds, s.scope, s.at) = (1, 'all', t) and s.unknown_payments is not null)"),
                 "0");
        QCOMPARE(sql(accepted), acceptedBefore);
    }

    void aSecondStartSeedsNothing()
    {
        stopEngine();
        const std::string counts
            = "select (select count(*) from tekil.payment) || ' ' || (select count(*) from tekil.account)"
              " || ' ' || (select count(*) from tekil.ledger_entry)";
        const std::string before = sql(counts);
        openDemo();
        QCOMPARE(sql(counts), before);
    }

    void aSalaryRefillsAnAccountThatRunsLow()
    {
        auto owner = db::Connection::open(m_workspace->dsn("tekil_owner")).value();
        std::vector<sandbox::DemoCustomer> customers = sandbox::seedCustomers(owner).value();
        const auto poor = std::ranges::find(customers, false, &sandbox::DemoCustomer::isPaid);
        const std::string canPay = "select available_minor > 20 * " + std::to_string(poor->typicalMinor)
                                   + " from tekil.account where account_id = " + std::to_string(poor->accountId);
        QVERIFY(sandbox::paySalaries(owner, customers).ok());
        QCOMPARE(sql(canPay), "f");
        poor->isPaid = true;
        QVERIFY(sandbox::paySalaries(owner, customers).ok());
        QCOMPARE(sql(canPay), "t");
    }

    void thePendingRequestsCanStillBeApproved()
    {
        startEngine();
        awaitFilesOfBothBanks();
        for (const std::string kind : {"apply_settlement", "book_difference", "reverse_payment"})
            approve(
                sql("select request_id from tekil.action_request where state = 'pending' and kind = '" + kind + "'"));
        QTRY_COMPARE(sql("select count(*) from tekil.payment where status = 'Unknown' and created_at < now() - "
                         "interval '10 minutes'"),
                     "1");
    }

    void oldPaymentsCanBeReleasedAndRefunded()
    {
        const std::string start = sql("select " + kSeededAt);
        const std::string stillUnknown
            = "select count(*) from tekil.payment where status = 'Unknown' and created_at < '" + start + "'";
        const int unknown = std::stoi(sql(stillUnknown));

        // The held file does not cover it.
        const std::string unsent = sql("select operation_id from tekil.payment where invoice_id = '45987'");
        requestAndApprove("resolve_not_charged", unsent, "null",
                          R"({"kind": "provider_statement", "text": "Not received."})");
        requestAndApprove("reverse_payment",
                          sql("select operation_id from tekil.payment where status = 'Completed' and refunded_minor = 0"
                              " order by created_at limit 1"),
                          "100", "{}");
        awaitFilesOfBothBanks();
        QCOMPARE(std::stoi(sql(stillUnknown)), unknown - 1);
        // Posting the difference has opened one, and nothing else has.
        QCOMPARE(sql("select string_agg(kind, ' ') from tekil.reconciliation_case where opened_at > '" + start + "'"),
                 "suspense");
        std::ifstream books(path() + "/demo-old-bank-books");
        QVERIFY(books.good());
        for (std::string line; std::getline(books, line);)
            QVERIFY(line.find(unsent) == std::string::npos);
    }

    void theLedgerHolds() { QCOMPARE(problems(), ""); }
};

TEKIL_TEST(DemoHistoryTest)

#include "demo_history_test.moc"
