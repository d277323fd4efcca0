// The demo's seeded past, with a real engine. The functions share one workspace and run in order.
#include "core/sandbox/demo.h"
#include "core/sandbox/demo_customers.h"
#include "core/workspace/workspace.h"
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

class DemoHistoryTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory{
        QString::fromStdString(scratchDirectory() + "/tekil-test-" + std::to_string(getpid()) + "-XXXXXX")};
    std::optional<workspace::Workspace> m_workspace;
    std::unique_ptr<sandbox::Demo> m_demo;
    std::unique_ptr<Engine> m_engine;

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
            {.ownerDsn = m_workspace->dsn("tekil_owner"), .directory = path(), .settlementPeriod = 1s});
        QVERIFY2(opened.ok(), opened ? "" : opened.error().detail.c_str());
        m_demo = *std::move(opened);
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
        row("a daily rhythm",
            "count(*) filter (where h between 19 and 21) > 4 * count(*) filter (where h between 2 and 4)"
            " from tekil.payment, date_part('hour', timezone('Europe/Istanbul', created_at)) h");
        row("ordinary balances",
            "count(*) > 300 and max(available_minor) < 5000000 from tekil.account where kind = 'customer'");
        row("every age of Unknown", "count(distinct width_bucket((select max(created_at) from tekil.payment) - "
                                    "created_at, '{5 min, 30 min, 2 hours, 1 day}'::interval[])) = 5"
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
            " where c.kind = 'duplicate_charge' and c.state = 'open' and p.created_at > now() - interval '1 hour'");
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
        row("guards in force", "count(*) = 0 from pg_trigger where tgenabled <> 'O'");
    }
    void everyListHasAPast()
    {
        QFETCH(QByteArray, condition);
        QCOMPARE(sql("select " + condition.toStdString()), "t");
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

    void aSecondStartSeedsNothing()
    {
        const std::string counts
            = "select (select count(*) from tekil.payment) || ' ' || (select count(*) from tekil.account)"
              " || ' ' || (select count(*) from tekil.ledger_entry)";
        const std::string before = sql(counts);
        m_demo.reset();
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

    void oldPaymentsCanBeReleasedAndRefunded()
    {
        const std::string start = sql("select now()");
        const std::string stillUnknown
            = "select count(*) from tekil.payment where status = 'Unknown' and created_at < '" + start + "'";
        const int unknown = std::stoi(sql(stillUnknown));
        m_engine = Engine::start({"--workspace", path(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"},
                                 {}, m_directory.filePath(QStringLiteral("tekild.log")).toStdString());
        QVERIFY(m_engine && m_demo->startTraffic("http://127.0.0.1:" + std::to_string(m_engine->port())).ok());

        const std::string oldest = sql(
            "select operation_id from tekil.payment where status = 'Unknown' order by created_at limit 1");
        requestAndApprove("resolve_not_charged", oldest, "null",
                          R"({"kind": "provider_statement", "text": "Not received."})");
        requestAndApprove("reverse_payment",
                          sql("select operation_id from tekil.payment where status = 'Completed' and refunded_minor = 0"
                              " order by created_at limit 1"),
                          "100", "{}");
        const std::string released = sql("select now()");
        QTRY_COMPARE(
            sql("select count(distinct provider_id) from tekil.settlement_file where imported_at > '" + released + "'"),
            "2");
        QCOMPARE(std::stoi(sql(stillUnknown)), unknown - 1);
        QCOMPARE(sql("select count(*) from tekil.reconciliation_case where opened_at > '" + start + "'"), "0");
        std::ifstream books(path() + "/demo-old-bank-books");
        QVERIFY(books.good());
        for (std::string line; std::getline(books, line);)
            QVERIFY(line.find(oldest) == std::string::npos);
    }

    void thePendingRequestsCanStillBeApproved()
    {
        for (const std::string kind : {"apply_settlement", "book_difference", "reverse_payment"})
            approve(
                sql("select request_id from tekil.action_request where state = 'pending' and kind = '" + kind + "'"));
        QTRY_COMPARE(sql("select count(*) from tekil.payment where status = 'Unknown' and created_at < now() - "
                         "interval '10 minutes'"),
                     "1");
    }

    void theLedgerHolds() { QCOMPARE(problems(), ""); }
};

TEKIL_TEST(DemoHistoryTest)

#include "demo_history_test.moc"
