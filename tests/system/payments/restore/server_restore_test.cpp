// Real restores and failovers of a PostgreSQL server, while the providers keep what they were sent.
#include "tests/support/exhaustive.h"
#include "tests/support/server_copy.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <csignal>
#include <fstream>

using namespace tekil::test;
using namespace std::string_literals;
using Method = ServerCopy::Method;

namespace {

constexpr std::size_t kIdempotent = 2, kInquiry = 3, kFinal = 4, kNeither = 5; // in kProviderClasses
constexpr int kWait = 60'000;
const std::string kPayments = "select string_agg(status, ' ' order by created_at) from tekil.payment";
const std::string kRefunds = "select string_agg(status, ' ' order by created_at) from tekil.refund";
const std::string kRestoreAlarms = "select count(*) from console.active_alarms() where kind = 'restore'";

Reply refund(const Engine& engine, std::size_t provider, const std::string& paymentId, const std::string& key)
{
    return exchange(engine.port(), "POST", "/payments/" + paymentId + "/refunds", Site::headers(provider, key),
                    R"({"amount":4})");
}

Reply step(const Engine& engine, const Reply& payment, const std::string& path, const std::string& key,
           const std::string& body = "{}")
{
    return exchange(engine.port(), "POST", "/payments/" + payment.member("operationId") + path,
                    Site::headers(kInquiry, key), body);
}

Reply hold(const Engine& engine)
{
    return Site::post(engine.port(), kInquiry, payment("10.00", "TRY", R"("capture":"manual")"), freshKey());
}

Reply withdraw(const Engine& engine, std::size_t provider, const std::string& key, const std::string& amount = "10.00")
{
    return exchange(engine.port(), "POST", "/withdrawals", Site::headers(provider, key),
                    R"({"accountId":101,"currency":"TRY","destination":{"token":"ba_1"},"amount":")" + amount
                        + R"(","reference":")" + key + "\"}");
}

std::string openWallet(const Engine& engine)
{
    return exchange(engine.port(), "POST", "/accounts", Site::headers(kNeither, freshKey()), R"({"currency":"TRY"})")
        .member("accountId");
}
const std::string kPauseAlarms
    = "select count(*) from tekil.alarm_conditions(now() + '1 min') where kind = 'outgoing_paused'";
const std::string kWithdrawals = "select string_agg(concat_ws(':', reference, status, failure_code), ' ' order by "
                                 "created_at) from tekil.withdrawal";
const std::string kCheckout = "\"checkout\":{\"returnUrl\":\"https://shop.example\"}";
const std::string kStages
    = "select string_agg(concat_ws(':', stage, captured_minor), ' ' order by created_at) from tekil.payment";

} // namespace

class ServerRestoreTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Banks> m_banks;
    std::unique_ptr<Site> m_site;

    ServerCopy copy(Method method) const
    {
        return {TestCluster::instance().socketDirectory(), m_site->database().name(), method};
    }

    void leaveUnsent(std::size_t provider, const std::string& fault = "attempt.before:crash") const
    {
        const auto engine = m_site->start("api", fault);
        QCOMPARE(Site::post(engine->port(), provider, payment("10.00"), freshKey()).status, 0);
    }

    void addOperator(const std::string& login, const std::string& role) const
    {
        m_site->sql("select tekil.make_operator('" + login + "', '" + role + "', 'SCRAM-SHA-256$4096:AAAA$BBBB:CCCC')");
    }

    void checkLedger(const ServerCopy& server, const std::string& inDoubt = {}) const
    {
        std::vector<BankCharge> charges = m_banks->charges();
        QCOMPARE(std::erase_if(charges, [&](const BankCharge& charge) { return charge.operationId == inDoubt; }),
                 inDoubt.empty() ? 0U : 1U);
        const Texts complaints = judgeBooks(server.dsn(), charges, m_banks->refunds());
        QCOMPARE(complaints.empty() ? ""s : complaints.front(), ""s);
        const Ended verified = server.tekild({"verify"});
        QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    }

    static void addMethods(Method sample)
    {
        QTest::addColumn<Method>("method");
        QTest::addColumn<bool>("isReported");
        for (const auto& [name, method] : {std::pair("new timeline", Method::NewTimeline),
                                           {"dump", Method::Dump},
                                           {"snapshot, server restored", Method::Snapshot}})
            if (method == sample || isExhaustive())
                QTest::newRow(name) << method << (method == Method::Snapshot);
    }

private Q_SLOTS:
    void initTestCase() { makeClusterDurable(); }
    void init()
    {
        m_banks = std::make_unique<Banks>("");
        m_site = std::make_unique<Site>(*m_banks);
        m_site->sql("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true, approve_above = 50");
    }
    void cleanup() { m_site.reset(); }

    void aRestoreSendsNothingTwice_data() { addMethods(Method::NewTimeline); }
    void aRestoreSendsNothingTwice()
    {
        QFETCH(Method, method);
        QFETCH(bool, isReported);
        const std::string paid
            = Site::post(m_site->start("api")->port(), kNeither, payment("10.00"), freshKey()).member("operationId");
        m_site->sql("select tekil.start_refund(gen_random_uuid(), '" + paid + "', 400, null, 'test', null)");
        for (const std::size_t provider : {kIdempotent, kInquiry, kNeither})
            leaveUnsent(provider);
        leaveUnsent(kNeither, "accept.before:crash");
        const ServerCopy restored = copy(method);

        // After an ordinary crash, all of them are sent.
        TestCluster::instance().crashAndRestart();
        auto engine = m_site->start();
        QTRY_COMPARE_WITH_TIMEOUT(m_site->sql(kPayments), "Completed Completed Completed Completed Completed"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(m_site->sql(kRefunds), "Completed"s, kWait);
        QCOMPARE(m_site->sql(kRestoreAlarms), "0"s);
        engine.reset();

        if (isReported)
            QCOMPARE(restored.tekild({"server", "restored"}).exitCode, 0);
        else
            QVERIFY(restored.tekild({"verify"}).output.find("run tekild server restored") != std::string::npos);
        engine = m_site->start({}, {}, restored.dsn());
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kPayments), "Completed Completed Completed Unknown Unknown"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kRefunds), "Unknown"s, kWait);
        QCOMPARE(m_banks->charges().size(), 5U);
        QCOMPARE(m_banks->refunds().size(), 1U);
        QCOMPARE(restored.sql(kRestoreAlarms), isReported ? "0"s : "1"s);
        checkLedger(restored);
    }

    void stagedPaymentsCatchUpAfterARestore()
    {
        auto engine = m_site->start("api");
        const Reply captured = hold(*engine), canceled = hold(*engine), unsent = hold(*engine), retried = hold(*engine);
        const Reply page = Site::post(engine->port(), kInquiry, payment("10.00", "TRY", kCheckout), freshKey());
        QCOMPARE(step(*m_site->start("api", "attempt.before:crash"), unsent, "/capture", "unsent").status, 0);
        for (const std::string& members : {R"("capture":"manual")"s, kCheckout})
            QCOMPARE(Site::post(m_site->start("api", "accept.before:crash")->port(), kInquiry,
                                payment("10.00", "TRY", members), freshKey())
                         .status,
                     0);
        const ServerCopy restored = copy(Method::NewTimeline);

        engine = m_site->start();
        QCOMPARE(step(*engine, captured, "/capture", "part", R"({"amount":4})").status, 201);
        QCOMPARE(step(*engine, canceled, "/cancel", "cancel").status, 201);
        QCOMPARE(step(*engine, retried, "/capture", "retried").status, 201);
        const std::string url = page.member("redirectUrl");
        QCOMPARE(exchange(m_banks->portOf(kProviderClasses[kInquiry]), "POST", url.substr(url.find('/', 8)), {},
                          "action=approve")
                     .status,
                 303);
        const std::string ends = "Completed:400 Canceled Completed Completed Completed Authorized AwaitingCustomer";
        QTRY_COMPARE_WITH_TIMEOUT(m_site->sql(kStages), ends, kWait);

        // The merchant repeats a capture whose key was lost, before anything is asked.
        engine = m_site->start("api", {}, restored.dsn());
        QCOMPARE(step(*engine, retried, "/capture", "retried").member("declineCode"), "already_captured"s);
        engine = m_site->start({}, {}, restored.dsn());
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kStages), ends, kWait);
        QCOMPARE(m_banks->charges().size(), 4U);
        checkLedger(restored);
    }

    void aRestorePaysNoWithdrawalTwice_data() { addMethods(Method::Snapshot); }
    void aRestorePaysNoWithdrawalTwice()
    {
        QFETCH(Method, method);
        QFETCH(bool, isReported);
        for (const auto& [provider, key] :
             {std::pair(kIdempotent, "resent"), {kInquiry, "found"}, {kNeither, "unknown"}})
            QCOMPARE(withdraw(*m_site->start("api", "attempt.before:crash"), provider, key).status, 0);
        QCOMPARE(withdraw(*m_site->start("api", "accept.before:crash"), kInquiry, "claimed").status, 0);
        auto engine = m_site->start("api");
        const std::string approved = withdraw(*engine, kInquiry, "approved", "60.00").member("withdrawalId");
        QCOMPARE(withdraw(*engine, kInquiry, "waiting", "60.00").status, 202);
        QCOMPARE(withdraw(*engine, kFinal, "proved", "60.00").status, 202);
        const ServerCopy restored = copy(method);

        m_site->sql("select tekil.end_approval('" + approved + "', 'approved', false)");
        engine = m_site->start();
        QTRY_COMPARE_WITH_TIMEOUT(m_site->sql("select count(*) from tekil.withdrawal where status = 'Completed'"), "5"s,
                                  kWait);
        engine.reset();

        if (isReported)
            QCOMPARE(restored.tekild({"server", "restored"}).exitCode, 0);
        engine = m_site->start({}, {}, restored.dsn());
        QTRY_COMPARE_WITH_TIMEOUT(
            restored.sql(kWithdrawals),
            "resent:Completed found:Completed unknown:Unknown claimed:Completed approved:Completed waiting:Unknown "
            "proved:Failed:not_approved"s,
            kWait);
        QCOMPARE(m_banks->steps().size(), 5U);
        QCOMPARE(restored.sql("select reserved_minor from tekil.account where account_id = 101"), "7000"s);
        checkLedger(restored);
    }

    void aRestorePausesOutgoingMoneyAndReusesNoNumber_data() { addMethods(Method::Dump); }
    void aRestorePausesOutgoingMoneyAndReusesNoNumber()
    {
        QFETCH(Method, method);
        QFETCH(bool, isReported);
        auto engine = m_site->startWithLongLease("api");
        const std::string paid
            = Site::post(engine->port(), kNeither, payment("10.00"), freshKey()).member("operationId");
        QCOMPARE(withdraw(*engine, kNeither, "kept").status, 201);
        const ServerCopy first = copy(method), second = copy(method);
        std::int64_t wallet = std::stoll(openWallet(*engine));
        QCOMPARE(withdraw(*engine, kNeither, "lost").status, 201);
        QCOMPARE(refund(*engine, kNeither, paid, "lost-refund").status, 201);

        for (const ServerCopy* restored : {&first, &second}) {
            if (isReported)
                QCOMPARE(restored->tekild({"server", "restored"}).exitCode, 0);
            engine = m_site->start("api", {}, restored->dsn());
            const std::int64_t earlier = std::exchange(wallet, std::stoll(openWallet(*engine)));
            QCOMPARE_GT(wallet, earlier);
            QCOMPARE(restored->sql("select count(*) from pg_sequences where last_value >= 1000 and sequencename ~ "
                                   "'_(merchant|provider|operator|case|file|line|notification)_id_seq$'"),
                     "7"s);
            QCOMPARE(withdraw(*engine, kNeither, "lost").problem(), "outgoing-paused"s);
            QCOMPARE(refund(*engine, kNeither, paid, "lost-refund").problem(), "outgoing-paused"s);
            QCOMPARE(restored->sql(kPauseAlarms), "1"s);
        }
        QCOMPARE(m_banks->steps().size() + m_banks->refunds().size(), 3U);
        QCOMPARE(withdraw(*engine, kNeither, "kept").header("Idempotent-Replayed"), "true"s);
        QCOMPARE(Site::post(engine->port(), kNeither, payment("1.00"), freshKey()).status, 201);

        QCOMPARE(second.tekild({"server", "resume", "--reason", " "}).exitCode, 1);
        QCOMPARE(withdraw(*engine, kNeither, "new").status, 503);
        QCOMPARE(second.tekild({"server", "resume", "--reason", "compared"}).exitCode, 0);
        QCOMPARE(withdraw(*engine, kNeither, "new").status, 201);
        QCOMPARE(second.sql(kPauseAlarms), "0"s);
        QCOMPARE(second.sql("select facts ->> 'reason' from tekil.audit_log where act = 'server.resume'"), "compared"s);
    }

    void aFailoverPausesUnlessEnginesConfirmThatNothingWasLost_data()
    {
        QTest::addColumn<bool>("isSynchronous");
        QTest::addColumn<bool>("losesAnEngine");
        QTest::addColumn<bool>("hasSecondStandby");
        QTest::addColumn<int>("status");
        QTest::newRow("all engines confirm") << false << false << false << 201;
        QTest::newRow("one engine cannot") << false << true << false << 503;
        QTest::newRow("one is enough with a synchronous standby") << true << true << false << 201;
        QTest::newRow("but not beside an asynchronous one") << true << true << true << 503;
    }

    void aFailoverPausesUnlessEnginesConfirmThatNothingWasLost()
    {
        QFETCH(bool, isSynchronous);
        QFETCH(bool, losesAnEngine);
        QFETCH(bool, hasSecondStandby);
        QFETCH(int, status);
        ServerCopy primary = copy(Method::Snapshot);
        const auto configure = [](const ServerCopy& server, const std::string& setting) {
            server.sql("alter system set " + setting);
            server.sql("select pg_reload_conf()");
        };
        // The checkpoint of a second base backup must not remove WAL that the first standby has yet to read.
        configure(primary, "wal_keep_size = '128MB'");
        const ServerCopy standby(primary.host(), m_site->database().name(), Method::Standby);
        configure(standby, "primary_conninfo = 'user=postgres host=" + primary.host() + "'");
        configure(primary, isSynchronous ? "synchronous_standby_names = '*'" : "synchronous_standby_names = ''");
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select sync_state from pg_stat_replication"),
                                  isSynchronous ? "sync"s : "async"s, kWait);
        std::optional<ServerCopy> second;
        if (hasSecondStandby)
            configure(second.emplace(primary.host(), m_site->database().name(), Method::Standby),
                      "primary_conninfo = 'user=postgres host=" + primary.host() + "'");
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select count(*) from pg_stat_replication where state = 'streaming'"),
                                  hasSecondStandby ? "2"s : "1"s, kWait);
        const std::string both = primary.dsn() + " host=" + primary.host() + "," + standby.host();
        const auto engine = m_site->start("api", {}, both), other = m_site->start("api", {}, both);
        QCOMPARE(withdraw(*engine, kNeither, "before").status, 201);
        QVERIFY(!openWallet(*engine).empty());
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select count(*) from tekil.engine_instance where beats > 1"), "2"s,
                                  kWait);

        if (losesAnEngine)
            other->process().send(SIGKILL);
        // A fast shutdown sends all WAL to the standby first.
        std::ifstream pidFile(primary.host() + "/data/postmaster.pid");
        pid_t postmaster = 0;
        QVERIFY(pidFile >> postmaster && kill(postmaster, SIGINT) == 0);
        QTRY_VERIFY_WITH_TIMEOUT(!std::filesystem::exists(primary.host() + "/data/postmaster.pid"), kWait);
        standby.sql("select pg_promote()");
        QTRY_COMPARE_WITH_TIMEOUT(withdraw(*engine, kNeither, "before").status, 201, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(withdraw(*engine, kNeither, "after").status, status, kWait);
        QCOMPARE(standby.sql(kPauseAlarms), status == 503 ? "1"s : "0"s);
        QCOMPARE(std::stoll(openWallet(*engine)) > 1'000'000, status == 503);
    }

    void aPauseStopsOnlyTheNewClaimsOfAnOlderEngine()
    {
        m_site->sql("insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, "
                    "schema_version) values (gen_random_uuid(), 'tekild', '0.2.0', 'old', 1, '{api}', 82); "
                    "insert into tekil.outgoing_pause (since) values (to_timestamp(x'01a200000000'::bigint / 1000))");
        const auto claims = [&](const std::string& time) {
            return m_site->sql(
                "select count(*) from tekil.engine_instance i, tekil.claim_keys(array[row (1, '" + time + "', '" + time
                + "-0000-7000-8000-000000000000', 'withdrawal', null, 1, sha256(''), 101, 1, null, 'sale', 'w', false, "
                  "100, 'TRY', null, null, null, null, null, 'ba_1', null)::tekil.claim_row], i.instance_id, '1 min')");
        };
        QCOMPARE(claims("01a20001"), "0"s);
        QCOMPARE(claims("01a1ffff"), "1"s);
    }

    void aFailoverThatLosesOnlyAWalletIsNoticed()
    {
        ServerCopy primary = copy(Method::Snapshot);
        const std::string standbyLink = primary.host() + "/standby";
        const auto engine = m_site->start({}, {}, primary.dsn() + " host=" + primary.host() + "," + standbyLink);
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select beats > 0 from tekil.engine_instance"), "t"s, kWait);
        const ServerCopy standby(primary.host(), m_site->database().name(), Method::NewTimeline);
        std::filesystem::create_directory_symlink(standby.host(), standbyLink);
        standby.sql("update tekil.engine_instance set beats = 9999, heartbeat_at = now() + interval '1 h'");
        QVERIFY(!openWallet(*engine).empty());

        primary.crash();
        QTRY_COMPARE_WITH_TIMEOUT(standby.sql("select kind from tekil.reconciliation_case"), "commits_lost"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(withdraw(*engine, kNeither, "after").problem(), "outgoing-paused"s, kWait);
    }

    void aRejectionAfterAnUndetectedSnapshotAsksTheProviderFirst()
    {
        auto engine = m_site->start("api");
        const std::string paid = withdraw(*engine, kInquiry, "paid", "60.00").member("withdrawalId");
        QCOMPARE(withdraw(*engine, kInquiry, "unpaid", "60.00").status, 202);
        const ServerCopy restored = copy(Method::Snapshot);
        m_site->sql("select tekil.end_approval('" + paid + "', 'approved', false)");
        engine = m_site->start();
        QTRY_COMPARE_WITH_TIMEOUT(m_banks->steps().size(), 1U, kWait);

        engine = m_site->start({}, {}, restored.dsn());
        restored.sql("select tekil.move_request(request_id, 'rejected', 'reject') from tekil.action_request");
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kWithdrawals), "paid:Completed unpaid:Failed:rejected"s, kWait);
        QCOMPARE(m_banks->steps().size(), 1U);
        checkLedger(restored);
    }

    void aFailoverRewritesLostSteps()
    {
        ServerCopy primary = copy(Method::Snapshot);
        const std::string standbyLink = primary.host() + "/standby";
        const auto engine = m_site->start({}, {}, primary.dsn() + " host=" + primary.host() + "," + standbyLink);
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select beats > 0 from tekil.engine_instance"), "t"s, kWait);
        const ServerCopy standby(primary.host(), m_site->database().name(), Method::NewTimeline);
        std::filesystem::create_directory_symlink(standby.host(), standbyLink);
        standby.sql("update tekil.engine_instance set beats = 0");
        const Reply captured = hold(*engine);
        QCOMPARE(step(*engine, captured, "/capture", "part", R"({"amount":4})").status, 201);
        QCOMPARE(step(*engine, hold(*engine), "/cancel", "cancel").status, 201);
        const std::string checkout = payment("10.00", "TRY", kCheckout);
        const std::string page = Site::post(engine->port(), kInquiry, checkout, "page").member("redirectUrl");
        const Reply withdrawn = withdraw(*engine, kNeither, "out");
        QCOMPARE(withdraw(*engine, kInquiry, "waiting", "60.00").status, 202);

        primary.crash();
        QTRY_COMPARE_WITH_TIMEOUT(standby.sql(kStages), "Completed:400 Canceled AwaitingCustomer"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(Site::post(engine->port(), kInquiry, checkout, "page").member("redirectUrl"), page,
                                  kWait);
        QCOMPARE(step(*engine, captured, "/capture", "part", R"({"amount":4})").status, 201);
        QCOMPARE(withdraw(*engine, kNeither, "out").member("withdrawalId"), withdrawn.member("withdrawalId"));
        QTRY_COMPARE_WITH_TIMEOUT(standby.sql(kWithdrawals), "out:Completed waiting:Unknown"s, kWait);
        QCOMPARE(m_banks->steps().size(), 6U);
        checkLedger(standby);
    }

    void anUndetectedSnapshotIsCaughtByInquiry()
    {
        const std::string paid
            = Site::post(m_site->start("api")->port(), kInquiry, payment("10.00"), freshKey()).member("operationId");
        m_site->sql("select tekil.start_refund(gen_random_uuid(), '" + paid + "', 400, null, 'test', null)");
        leaveUnsent(kInquiry);
        leaveUnsent(kInquiry, "accept.before:crash");
        const ServerCopy restored = copy(Method::Snapshot);
        auto engine = m_site->start();
        QTRY_VERIFY_WITH_TIMEOUT(m_banks->charges().size() == 3 && m_banks->refunds().size() == 1, kWait);
        engine = m_site->start({}, {}, restored.dsn());
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kPayments), "Completed Completed Completed"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(restored.sql(kRefunds), "Completed"s, kWait);
        QCOMPARE(m_banks->charges().size(), 3U);
        QCOMPARE(m_banks->refunds().size(), 1U);
        checkLedger(restored);
    }

    void aFailedInquiryPastTheDeadlineIsUnknownAfterARestart()
    {
        leaveUnsent(kInquiry);
        const std::string noInquiry = std::to_string(m_banks->portOf(kProviderClasses[kNeither]));
        m_site->sql("update tekil.provider set send_deadline = '1 ms', base_url = 'http://127.0.0.1:" + noInquiry
                    + "'");
        TestCluster::instance().crashAndRestart();
        const auto engine = m_site->start();
        QTRY_VERIFY_WITH_TIMEOUT(m_site->sql(kPayments) != "Processing", kWait);
        QCOMPARE(m_site->sql(kPayments), "Unknown"s);
        QCOMPARE(m_site->judge(m_banks->charges()), ""s);
    }

    void aFailoverKeepsOperatorsAndRewritesALostRefund_data()
    {
        QTest::addColumn<bool>("keepsHeartbeats");
        QTest::newRow("heartbeats lost") << false;
        QTest::newRow("heartbeats kept") << true;
    }

    void aFailoverKeepsOperatorsAndRewritesALostRefund()
    {
        QFETCH(bool, keepsHeartbeats);
        const std::string login = keepsHeartbeats ? "failover_a" : "failover_b";
        addOperator(login, "finance");
        ServerCopy primary = copy(Method::Snapshot);
        const std::string standbyLink = primary.host() + "/standby";
        const auto engine = m_site->start({}, {}, primary.dsn() + " host=" + primary.host() + "," + standbyLink);
        QTRY_COMPARE_WITH_TIMEOUT(primary.sql("select beats > 0 from tekil.engine_instance"), "t"s, kWait);
        const ServerCopy standby(primary.host(), m_site->database().name(), Method::NewTimeline);
        std::filesystem::create_directory_symlink(standby.host(), standbyLink);
        standby.sql(keepsHeartbeats
                        ? "update tekil.engine_instance set beats = 9999, heartbeat_at = now() + interval '1 h'"
                        : "update tekil.engine_instance set beats = 0");
        const std::string paid
            = Site::post(engine->port(), kNeither, payment("10.00"), freshKey()).member("operationId");
        const Reply first = refund(*engine, kNeither, paid, "refund-key");
        QCOMPARE(first.status, 201);

        const std::string invoice = payment("7.00"), large = payment("1000000001.00");
        m_banks->setRules(R"({"do":"decline"})");
        QCOMPARE(Site::post(engine->port(), kNeither, invoice, "declined").status, 402);
        m_banks->setRules("");
        const std::string second = Site::post(engine->port(), kNeither, invoice, "second").member("operationId");
        primary.sql("select tekil.fund_account(gen_random_uuid(), 101, 100000, 'lost')");
        const std::string unfunded = Site::post(engine->port(), kNeither, large, "unfunded").member("operationId");

        primary.crash();
        QTRY_VERIFY_WITH_TIMEOUT(refund(*engine, kNeither, paid, "refund-key").status != 503, kWait);
        const Reply retry = refund(*engine, kNeither, paid, "refund-key");
        QCOMPARE(retry.status, 201);
        QCOMPARE(retry.member("refundId"), first.member("refundId"));
        QCOMPARE(m_banks->refunds().size(), 1U);
        QCOMPARE(standby.sql("select role from console.session()", login), "finance"s);
        QCOMPARE(Site::post(engine->port(), kNeither, payment("1.00"), freshKey()).status, 201);
        QCOMPARE(Site::post(engine->port(), kNeither, invoice, "second").member("operationId"), second);
        QCOMPARE(Site::post(engine->port(), kNeither, large, "unfunded").status, 409);
        QCOMPARE(standby.sql("select string_agg(kind, ' ' order by kind) from tekil.reconciliation_case"),
                 "claim_in_doubt commits_lost"s);
        checkLedger(standby, unfunded);
    }

    void operatorsAreReboundAfterADump()
    {
        addOperator("dump_z", "finance");
        addOperator("dump_a", "support");
        addOperator("dump_gone", "auditor");
        const ServerCopy restored = copy(Method::Dump);
        restored.sql("drop role dump_gone");
        QCOMPARE(restored.tekild({"verify"}).exitCode, 1);
        const Ended done = restored.tekild({"server", "restored", "--json"});
        QCOMPARE(done.exitCode, 0);
        QVERIFY(done.output.find(R"({"login":"dump_gone","password":)") != std::string::npos);
        for (const auto& [login, role] :
             {std::pair("dump_z", "finance"s), {"dump_a", "support"s}, {"dump_gone", "auditor"s}})
            QCOMPARE(restored.sql("select role from console.session()", login), role);
        QCOMPARE(
            restored.sql(
                "select count(*) from tekil.audit_log where act = 'server.restored' and facts::text !~ 'password'"),
            "1"s);
        QCOMPARE(restored.tekild({"server", "restored"}).exitCode, 0);
        QCOMPARE(restored.tekild({"verify"}).exitCode, 0);
    }
};

TEKIL_TEST(ServerRestoreTest)

#include "server_restore_test.moc"
