// Stored, plotted and exported values against known traffic.
#include "tests/db/monitoring/metrics/two_engines.h"
#include "tests/support/database_reuse.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <future>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

class SamplingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void latencyBucketsAreEqualInSqlAndCpp()
    {
        std::string bounds;
        for (const std::int64_t bound : metrics::kLatencyBoundsUs)
            bounds += (bounds.empty() ? "{" : ",") + std::to_string(bound);
        QCOMPARE(TestDatabase().sql("select tekil.latency_bounds()"), bounds + "}");
    }

    void thePeakOfTwoEnginesSurvivesEveryRollup()
    {
        TwoEngines fleet;
        fleet.accept(fleet.a, 50);
        fleet.accept(fleet.b, 10);
        fleet.tick();
        fleet.accept(fleet.a, 30);
        fleet.accept(fleet.b, 40);
        fleet.tick(9);
        QCOMPARE(fleet.exported("tekil_peak_tps"), "70");
        QCOMPARE(fleet.plotted("max(tps)::int", 3'600), "13");
        for (const auto& [span, step] : {std::pair(300, "1"),
                                         {3'600, "10"},
                                         {21'600, "60"},
                                         {86'400, "300"},
                                         {604'800, "3600"},
                                         {2'592'000, "10800"},
                                         {31'536'000, "86400"}})
            QCOMPARE(fleet.plotted("max(peak_tps) || ' ' || max(step_seconds)", span), std::string("70 ") + step);
        QCOMPARE(fleet.plotted("max(subject) || ' ' || max(peak_tps)", 86'400, "merchant"), "shop 70");
        QCOMPARE(fleet.plotted("max(subject) || ' ' || max(peak_tps)", 86'400, "provider"), "bank 70");
    }

    void percentilesComeFromMergedHistograms()
    {
        TwoEngines fleet;
        for (int i = 0; i < 980; ++i)
            fleet.a.responded(fleet.books.merchant, 9ms);
        for (int i = 0; i < 20; ++i)
            fleet.b.responded(fleet.books.merchant, 900ms);
        fleet.b.providerResponded(fleet.books.provider, "bank", 1min);
        fleet.tick(10);
        // Averaging the engines' medians would give about 440 ms.
        for (const int span : {300, 31'536'000})
            QCOMPARE(fleet.plotted("concat_ws(' ', max(p50), max(p95), max(p99))", span), "8.776 9.923 875.000");
        QCOMPARE(fleet.plotted("max(p99)", 300, "provider"), "30000.000");
    }

    void theDuplicateRatioIsWeightedByRequestsAndCoversSixtySeconds()
    {
        TwoEngines fleet;
        fleet.accept(fleet.a, 90);
        for (int i = 0; i < 30; ++i)
            fleet.b.claimed(fleet.books.merchant, true);
        fleet.tick(60);
        QCOMPARE(fleet.exported("tekil_duplicate_ratio"), "0.25");
        fleet.accept(fleet.a, 480);
        fleet.tick(10);
        QCOMPARE(fleet.exported("tekil_duplicate_ratio"), "0");
        QCOMPARE(fleet.plotted("count(*) filter (where duplicate_ratio = 25)"), "60");
        QCOMPARE(fleet.plotted("max(peak_duplicate_ratio)::int", 31'536'000), "25");
        QCOMPARE(fleet.plotted("max(peak_duplicate_ratio)::int", 31'536'000, "merchant"), "25");
    }

    void databaseWideGaugesCountOnce()
    {
        TwoEngines fleet;
        RefundBooks& books = fleet.books;
        for (const char* invoice : {"2", "3", "4"})
            books.finish({.id = books.sent(invoice, 100).id, .proof = "unknown", .code = "no_answer"});
        const std::string now = "to_timestamp(" + std::to_string(fleet.second) + ")";
        books.sql("update tekil.idempotency_record set created_at = " + now + " - interval '99 seconds'");
        fleet.tick();
        QCOMPARE(
            fleet.plotted("concat_ws(' ', unknown_payments, reconcile_age, outbox_backlog, hot_account_rate::int)", 1),
            "3 100 8 100");
        QCOMPARE(fleet.plotted("subject || ' ' || unknown_payments", 1, "provider"), "bank 3");
        QCOMPARE(fleet.exported("tekil_unknown_payments"), "3");

        const Uuid refund = Uuid::next();
        books.start(refund, 100);
        RefundAnswer silence;
        silence.proof = "unknown";
        silence.code = "no_answer";
        QCOMPARE(books.end(refund, books.send(refund), silence), "done Unknown");
        books.sql("update tekil.refund set created_at = " + now + " - interval '498 seconds'");
        fleet.tick();
        QCOMPARE(fleet.exported("tekil_unknown_refunds"), "1");
        QCOMPARE(fleet.exported("tekil_reconcile_age_seconds"), "500");
    }

    void theBacklogFollowsTheOutbox()
    {
        TwoEngines fleet;
        fleet.books.pay("2", 100);
        fleet.books.sql("update tekil.outbox_message set state = 'sent' where sequence = 1");
        fleet.tick(11);
        QCOMPARE(fleet.exported("tekil_outbox_backlog"), "2");
        QCOMPARE(fleet.books.sql("select count(*) from tekil.outbox_backlog_change"), "1");
        fleet.books.sql("delete from tekil.outbox_message where operation_id = '" + fleet.books.paid.id.text() + "'");
        fleet.tick();
        QCOMPARE(fleet.exported("tekil_outbox_backlog"), "1");
    }

    void idleSecondsAreZeroAndUnsampledSecondsAreGaps()
    {
        TwoEngines fleet;
        fleet.tick(5);
        fleet.second += 20;
        fleet.tick(5);
        QCOMPARE(fleet.plotted("count(*) || ' ' || max(peak_tps)", 30), "10 0");
    }

    void countsThatCouldNotBeStoredArriveLaterInTheirOwnSecond()
    {
        TwoEngines fleet;
        fleet.books.sql("alter table tekil.metric_sample add constraint refuse check (accepted = 0)");
        for (int i = 0; i < 12; ++i) {
            fleet.accept(fleet.a, 7);
            ++fleet.second;
            QVERIFY(!fleet.samplerA.step().ok());
        }
        fleet.books.sql("alter table tekil.metric_sample drop constraint refuse");
        fleet.tick(8);
        QCOMPARE(fleet.plotted("max(peak_tps) || ' ' || (sum(tps) * 10)::int", 3'600), "7 84");
    }

    void anEngineWithAWrongClockUsesTheDatabaseClock()
    {
        const TestDatabase database;
        metrics::Recorder recorder([] { return wallClockUs() + 3'600'000'000; });
        metrics::Sampler sampler(recorder, {.dsn = database.dsn(), .monitorsDatabase = false});
        QVERIFY(sampler.step().ok());
        recorder.accepted(1, 1);
        sampler.stop(true);
        QCOMPARE(database.sql("select sum(accepted) from tekil.metric_sample where step_seconds = 1 and scope = 'all'"
                              " and at between now() - interval '1 minute' and now() + interval '1 minute'"),
                 "1");
    }

    void historyIsBoundedInSubjectsAndAge()
    {
        TwoEngines fleet;
        for (int merchant = 1; merchant <= 500; ++merchant) {
            fleet.a.accepted(merchant, 1);
            if (merchant % 100 == 0)
                fleet.tick();
        }
        fleet.tick(5);
        QCOMPARE(
            fleet.books.sql(
                "select max(n) from (select count(*) n from tekil.metric_sample group by step_seconds, scope, at) x"),
            "20");
        const std::string kept = "select string_agg(step_seconds || ':' || accepted, ' ' order by step_seconds)"
                                 " from tekil.metric_sample where scope = 'all' and accepted > 0";
        fleet.second += 397 * 86'400;
        fleet.tick();
        QCOMPARE(fleet.books.sql(kept), "3600:500 10800:500 86400:500");
        fleet.second += 4 * 86'400;
        fleet.tick();
        QCOMPARE(fleet.books.sql(kept), "");
    }

    void aLockWaitIsMeasuredWithItsBlockerWhileATableIsLocked()
    {
        TwoEngines fleet;
        db::Connection waiter = must(
            db::Connection::open(fleet.books.database.dsn(), {.applicationName = "tekil accept", .lockTimeoutMs = 0}));
        std::future<bool> waited;
        auto blocker = must(db::Transaction::begin(fleet.books.owner));
        const std::string pid(must(blocker.exec("lock table tekil.payment; select pg_backend_pid()")).text(0, 0));
        waited = inThread([&] { return waiter.exec("select from tekil.payment").ok(); });
        QTRY_COMPARE(fleet.books.sql("select count(*) from pg_locks where not granted"), "1");
        for (int i = 0; i < 2; ++i) {
            fleet.second += 10;
            QVERIFY(!fleet.samplerA.step().ok());
            QVERIFY(!fleet.samplerB.step().ok());
        }
        QCOMPARE(fleet.exported("tekil_db_lock_wait_seconds_total"), "2");
        QCOMPARE(
            fleet.books.sql("select blocked_by[1] from console.open_transaction where application = 'tekil accept'"),
            pid);
        QCOMPARE(fleet.books.sql("select login from console.open_transaction where pid = " + pid), "tekil_owner");
        blocker.rollback();
        QVERIFY(waited.get());
        fleet.tick();
        QCOMPARE(fleet.books.sql("select count(*) from console.open_transaction"), "0");
    }

    void samplingDoesNotReadOldPayments()
    {
        const NewDatabases forTheirStatistics;
        Books books(1'000'000);
        for (int i = 0; i < 40; ++i)
            books.finish(
                {.id = books.sent(std::to_string(i), 100).id, .proof = "captured", .reference = std::to_string(i)});
        books.sql("update tekil.outbox_message set next_at = now() + '1 h'"); // an alarm reads the first overdue one
        const auto rowsRead = [&books] {
            books.sql("select pg_terminate_backend(pid, 20000) from pg_stat_activity where usename like "
                      "'tekil%'"); // flushes statistics
            books.sql("select pg_stat_force_next_flush()"); // and those of this session
            return books.sql(
                "select sum(seq_tup_read + idx_tup_fetch) from pg_stat_user_tables where relname in ('payment',"
                " 'idempotency_record', 'outbox_message', 'key_event', 'ledger_entry', 'provider_attempt')");
        };
        const std::string before = rowsRead();
        metrics::Recorder recorder([] { return wallClockUs() + 120'000'000; });
        metrics::Sampler sampler(recorder, {.dsn = books.database.dsn(), .followsDatabaseClock = false});
        QVERIFY(sampler.step().ok());
        QCOMPARE(books.sql("select max(outbox_backlog) from tekil.metric_sample"), "80");
        QCOMPARE(rowsRead(), before);
    }
};

TEKIL_TEST(SamplingTest)

#include "sampling_test.moc"
