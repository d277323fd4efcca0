// Alarms as the engines evaluate them, with no console.
#include "tests/db/monitoring/metrics/two_engines.h"
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;

namespace {

void setThreshold(TwoEngines& fleet, const std::string& metric, const std::string& value)
{
    fleet.books.sql("update tekil.action_limit set value = " + value + " where limit_id = 'alarm_" + metric + "'");
}

void holdBacklog(TwoEngines& fleet, int messages, int seconds)
{
    fleet.books.sql("delete from tekil.outbox_backlog_change; insert into tekil.outbox_backlog_change values ("
                    + std::to_string(messages) + ")");
    fleet.tick(seconds);
}

std::string active(const TwoEngines& fleet)
{
    return fleet.books.sql("select string_agg(concat_ws(' ', subject, cause), ', ') from console.active_alarms()");
}

// Refuses one payment every `period` seconds.
void refuseFor(TwoEngines& fleet, std::string_view cause, int seconds, int period)
{
    for (int passed = 0; passed < seconds; passed += period) {
        fleet.a.refused(
            {fleet.books.merchant, "shop", "provider-unavailable", 503, "", "", fleet.books.provider, cause});
        fleet.tick(0);
        fleet.second += period;
    }
    fleet.tick(0);
}

std::string recorded(const TwoEngines& fleet, const std::string& kind)
{
    return fleet.books.sql("select string_agg(concat_ws(' ', subject, cause, value), ', ') from tekil.alarm "
                           "where cleared_at is null and kind = '"
                           + kind + "'");
}

} // namespace

class AlarmsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anAlarmHasADelayAndHysteresis()
    {
        TwoEngines fleet;
        setThreshold(fleet, "outbox_backlog", "100");
        fleet.books.sql("update tekil.alarm_rule set raise_after = '3 s', clear_after = '4 s'");
        holdBacklog(fleet, 900, 3);
        holdBacklog(fleet, 100, 1); // restarts the delay
        holdBacklog(fleet, 150, 3);
        QCOMPARE(active(fleet), "");
        holdBacklog(fleet, 101, 1);
        QCOMPARE(active(fleet), "outbox_backlog");
        QCOMPARE(fleet.exported("tekil_alarms_active{priority=\"2\"}"), "1");
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"outbox_backlog\"}"), "1");
        holdBacklog(fleet, 80, 4);
        holdBacklog(fleet, 81, 10); // below the threshold, but above the clearing level
        holdBacklog(fleet, 80, 4);
        QCOMPARE(active(fleet), "outbox_backlog");
        fleet.tick();
        QCOMPARE(active(fleet), "");
        QCOMPARE(fleet.exported("tekil_alarms_active{priority=\"2\"}"), "0");
        QCOMPARE(fleet.books.sql(
                     "select string_agg(concat_ws(' ', peak::int, threshold, (cleared_us - raised_us) / 1000000), ',')"
                     " from console.alarm_history"),
                 "150 100 19");
    }

    void anAlarmWithoutAThresholdIsOff()
    {
        TwoEngines fleet;
        fleet.books.sql("update tekil.alarm_rule set raise_after = '0'");
        setThreshold(fleet, "outbox_backlog", "null");
        holdBacklog(fleet, 1'000'000, 2);
        QCOMPARE(active(fleet), "");
        setThreshold(fleet, "outbox_backlog", "100");
        fleet.tick();
        QCOMPARE(active(fleet), "outbox_backlog");
        setThreshold(fleet, "outbox_backlog", "null");
        fleet.tick();
        QCOMPARE(active(fleet), "");
    }

    void theBacklogAlarmIsOnByDefault()
    {
        TwoEngines fleet;
        fleet.books.sql("update tekil.alarm_rule set raise_after = '0'");
        holdBacklog(fleet, 1'000, 2);
        QCOMPARE(active(fleet), "");
        holdBacklog(fleet, 1'001, 2);
        QCOMPARE(active(fleet), "outbox_backlog");
    }

    void parkedMessagesRaiseAnAlarmForTheirStage()
    {
        TwoEngines fleet;
        fleet.books.sql(
            "update tekil.outbox_message set state = 'parked';"
            "insert into tekil.queue_message values ('x', null, '', 'parked', 1, now(), 'bad', now());"
            "insert into tekil.webhook_endpoint select merchant_id, 'https://shop.example', false"
            " from tekil.payment;"
            "insert into tekil.webhook_delivery select operation_id, 2, merchant_id, 'PaymentCompleted', '',"
            " 'parked', 9, now(), null, null, now() from tekil.payment");
        fleet.tick(6);
        QCOMPARE(fleet.books.sql("select string_agg(subject || ' ' || value, ', ' order by subject) from tekil.alarm"),
                 "outbox 2, queue 1, webhook 1");
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"parked_messages\"}"), "1");
        fleet.books.sql("update tekil.outbox_message set state = 'pending'; delete from tekil.queue_message;"
                        "update tekil.webhook_delivery set state = 'pending'");
        fleet.tick(6);
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"parked_messages\"}"), "0");
    }

    void oneOverdueMessageRaisesAnAlarmUnlessItIsBehindAParkedOne()
    {
        TwoEngines fleet;
        const std::string kinds = "select string_agg(kind, ' ') from console.active_alarms()";
        fleet.books.sql("update tekil.outbox_message set next_at = now() - interval '30 s'");
        QCOMPARE(fleet.books.sql(kinds), "");
        fleet.books.sql("update tekil.outbox_message set next_at = now() - interval '2 min'");
        fleet.tick(6);
        QCOMPARE(fleet.books.sql(kinds), "outbox_overdue");
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"outbox_overdue\"}"), "1");
        fleet.books.sql("update tekil.outbox_message set state = 'parked' where sequence = 1");
        QCOMPARE(fleet.books.sql(kinds), "parked_messages");
    }

    void aWebhookThatFailsForAQuarterOfAnHourRaisesAnAlarm()
    {
        TwoEngines fleet;
        const std::string alarms = "select string_agg(kind || ' ' || subject, ', ') from console.active_alarms()";
        fleet.books.sql(
            "insert into tekil.webhook_endpoint select merchant_id, 'https://shop.example', false from tekil.payment;"
            "insert into tekil.webhook_delivery select operation_id, 2, merchant_id, 'PaymentCompleted', '',"
            " 'pending', 9, now(), now() + interval '71:46', 'HTTP 500', now() from tekil.payment");
        QCOMPARE(fleet.books.sql(alarms), "");
        fleet.books.sql("update tekil.webhook_delivery set retry_until = now() + interval '71:44'");
        QCOMPARE(fleet.books.sql(alarms), "webhook_failing shop");
    }

    void relaysWithDifferentBrokersRaiseAnAlarm()
    {
        const TwoEngines fleet;
        const std::string alarms = "select count(*) from console.active_alarms() where kind = 'mixed_brokers'";
        fleet.books.sql("insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, broker, "
                        "heartbeat_at) select gen_random_uuid(), 'tekild', '', '', 1, r::text[], b, now() + '1 h' from "
                        "(values ('{relay}', 'amqp'), ('{api}', 'postgres')) v (r, b)");
        QCOMPARE(fleet.books.sql(alarms), "0");
        fleet.books.sql("update tekil.engine_instance set roles = '{api,relay}'");
        QCOMPARE(fleet.books.sql(alarms), "1");
    }

    void lastingRefusalsRaiseAnAlarmUntilPaymentsAreAcceptedAgain()
    {
        TwoEngines fleet;
        refuseFor(fleet, "unreachable", 30, 10);
        QCOMPARE(recorded(fleet, "provider_refusing"), "");
        refuseFor(fleet, "rate_limited", 10, 10);
        QCOMPARE(recorded(fleet, "provider_refusing"), "bank rate_limited 4");
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"provider_refusing\"}"), "1");
        fleet.accept(fleet.b, 1);
        fleet.tick(5);
        QCOMPARE(recorded(fleet, "provider_refusing"), "bank rate_limited 4");
        fleet.tick(5);
        QCOMPARE(recorded(fleet, "provider_refusing"), "");
        refuseFor(fleet, "rate_limited", 10, 10); // starts a new run
        QCOMPARE(recorded(fleet, "provider_refusing"), "");
    }

    void aClientThatRetriesEachMinuteKeepsOneAlarmActive()
    {
        TwoEngines fleet;
        refuseFor(fleet, "credentials", 180, 60);
        QCOMPARE(recorded(fleet, "provider_refusing"), "bank credentials 3");
        QCOMPARE(fleet.books.sql("select count(*) from tekil.alarm where kind = 'provider_refusing'"), "1");
        fleet.second += 30;
        fleet.tick(0);
        QCOMPARE(recorded(fleet, "provider_refusing"), "");
    }

    void onlyRejectionsInARowRaiseAnAlarm()
    {
        using enum metrics::ProviderVerdict;
        TwoEngines fleet;
        const auto alarmAfter = [&fleet](std::initializer_list<metrics::ProviderVerdict> verdicts) {
            for (const metrics::ProviderVerdict verdict : verdicts)
                fleet.a.providerVerdict(fleet.books.provider, verdict);
            fleet.tick(0);
            fleet.second += 31;
            fleet.tick(0);
            return recorded(fleet, "provider_refusing");
        };
        QCOMPARE(alarmAfter({Rejected, Rejected, Processed, Rejected, Rejected, Rejected, Rejected}), "");
        QCOMPARE(alarmAfter({Rejected}), "bank rejected 1");
    }

    void enablingAProviderClearsItsAlarm()
    {
        TwoEngines fleet;
        fleet.books.sql("update tekil.provider set disabled = true");
        refuseFor(fleet, "disabled", 30, 30);
        QCOMPARE(recorded(fleet, "provider_refusing"), "bank disabled 1");
        fleet.books.sql("update tekil.provider set disabled = false");
        fleet.tick(5);
        QCOMPARE(recorded(fleet, "provider_refusing"), "");
    }

    void aWrongClockRaisesAnAlarmUntilItIsSet()
    {
        const RefundBooks books;
        books.sql("insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, heartbeat_at) "
                  "values ('"
                  + books.instance.text() + "', 'tekild', '', 'pay1', 7, '{api}', now() + '1 h')");
        std::int64_t ahead = 0;
        metrics::Recorder recorder([&] { return wallClockUs() + ahead * 1'000'000; });
        metrics::Sampler sampler(recorder, {.dsn = books.database.dsn(), .instance = books.instance});
        const auto alarmAt = [&](std::int64_t seconds) {
            ahead = seconds;
            // Each sample narrows the offset down to its own round trip.
            for (int sample = 0; sample < 3; ++sample)
                if (const auto sampled = sampler.step(); !sampled)
                    return sampled.error().detail;
            return books.sql(
                "select concat_ws(' ', subject, cause, value) from console.active_alarms() where kind = 'clock'");
        };
        QCOMPARE(alarmAt(4), "");
        QCOMPARE(alarmAt(600), "pay1:7 fast 600");
        QCOMPARE(alarmAt(4), "pay1:7 fast 4");
        QCOMPARE(alarmAt(0), "");
        QCOMPARE(alarmAt(-90), "pay1:7 slow 90");
        books.sql("update tekil.engine_instance set ended_at = now()");
        QCOMPARE(alarmAt(-90), "");
    }

    void theHolidayCalendarWarnsNinetyDaysBeforeItEnds()
    {
        TwoEngines fleet;
        const auto alarmAt = [&](const std::string& moment) {
            return fleet.books.sql("select subject || ' ' || (worsened_at > began_at) from tekil.alarm_conditions('"
                                   + moment + "Z') where kind = 'holidays_ending'");
        };
        QCOMPARE(alarmAt("2030-10-02 23:59"), "");
        QCOMPARE(alarmAt("2030-10-03 00:00"), "2030 false");
        QCOMPARE(alarmAt("2031-01-01 00:00"), "2030 true");
        fleet.books.sql("insert into tekil.holiday (day, name) values ('2031-01-01', 'Yılbaşı')");
        QCOMPARE(alarmAt("2031-01-01 00:00"), "");
        fleet.books.sql("delete from tekil.holiday where day >= '2025-01-01'");
        fleet.tick(10);
        QCOMPARE(fleet.exported("tekil_alarm_firing{alarm=\"holidays_ending\"}"), "1");
    }

    void failingOrSilentWalArchivingRaisesAnAlarm()
    {
        const TestDatabase database;
        database.sql("alter system set archive_mode = on"); // only the copy starts with it
        const ServerCopy server(TestCluster::instance().socketDirectory(), database.name(),
                                ServerCopy::Method::Snapshot);
        database.sql("alter system reset archive_mode");
        const auto alarmIn = [&](const std::string& time) {
            return server.sql("select count(*) from tekil.alarm_conditions(now() + '" + time
                              + "') where kind = 'wal_archive'");
        };
        const auto archiveWith = [&](const std::string& command) {
            server.sql("alter system set archive_command = '" + command + "'");
            server.sql("select pg_reload_conf(), pg_logical_emit_message(false, '', ''), pg_switch_wal()");
        };
        QCOMPARE(alarmIn("1 hour"), "0");
        archiveWith("false");
        QTRY_COMPARE_WITH_TIMEOUT(alarmIn("61 s"), "1", 60'000);
        QCOMPARE(alarmIn("-1 hour"), "0");
        archiveWith("true");
        QTRY_COMPARE_WITH_TIMEOUT(alarmIn("1 hour"), "0", 120'000);

        server.sql("alter system set archive_timeout = '1h'");
        server.sql("select pg_reload_conf()");
        QCOMPARE(alarmIn("3 hours"), "0"); // nothing writes
        server.sql("insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, heartbeat_at)"
                   " values (gen_random_uuid(), 'tekild', '1', 'pay1', 7, '{}', now() + '1 day')");
        QTRY_COMPARE_WITH_TIMEOUT(alarmIn("3 hours"), "1", 60'000);
        QCOMPARE(alarmIn("1 hour"), "0");
    }

    void aKilledEnginesAlarmEndsWithItsReplacementOnAnyHost()
    {
        const TestDatabase database;
        // The times are seconds from the moment of the evaluation.
        const auto alarmsWith = [&](const std::string& host, const std::string& role, int started, int lastBeat) {
            const auto at = [](int seconds) { return "to_timestamp(" + std::to_string(seconds) + ")"; };
            database.sql("insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, "
                         "started_at, heartbeat_at) values (gen_random_uuid(), 'tekild', '1', '"
                         + host + "', 1, '{" + role + "}', " + at(started) + ", " + at(lastBeat) + ")");
            return database.sql(
                "select string_agg(subject, ' ') from tekil.alarm_conditions(to_timestamp(0)) where kind = 'engine'");
        };
        QCOMPARE(alarmsWith("peer", "api", -900, 0), "");
        QCOMPARE(alarmsWith("killed", "api", -900, -60), "killed");
        QCOMPARE(alarmsWith("other-role", "relay", -50, 0), "killed");
        database.sql("update tekil.engine_instance set heartbeat_at = to_timestamp(-45), ended_at = to_timestamp(-45) "
                     "where host = 'peer'");
        QCOMPARE(alarmsWith("peer", "api", -40, 0), "killed");
        QCOMPARE(alarmsWith("replacement", "api", -30, 0), "");
    }

    void aTransactionOpenForFiveMinutesRaisesAnAlarm()
    {
        TwoEngines fleet;
        const std::string firing = "tekil_alarm_firing{alarm=\"long_transaction\"}";
        db::Connection report = connectTo(fleet.books.database, "tekil_engine");
        must(report.exec("begin isolation level repeatable read"));
        must(report.exec("select count(*) from tekil.outbox_message"));
        fleet.tick();
        fleet.books.sql("update tekil.open_transaction set first_seen_at = first_seen_at - interval '290 s'");
        fleet.tick(9);
        QCOMPARE(fleet.exported(firing), "0");
        fleet.tick(8);
        QCOMPARE(fleet.exported(firing), "1");
        must(report.exec("commit"));
        fleet.tick(7);
        QCOMPARE(fleet.exported(firing), "0");
    }

    void aRatioNeedsEnoughRequestsAndNamesItsMerchant()
    {
        TwoEngines fleet;
        for (int i = 0; i < 99; ++i)
            fleet.a.claimed(fleet.books.merchant, true);
        fleet.tick(7);
        QCOMPARE(active(fleet), "");
        fleet.b.claimed(fleet.books.merchant, true);
        fleet.tick(7);
        QCOMPARE(active(fleet), "duplicate_ratio merchant:shop");
    }

    void aFastProviderIsNotBlamedForLatency()
    {
        using namespace std::chrono_literals;
        TwoEngines fleet;
        fleet.books.sql("update tekil.alarm_rule set raise_after = '0', min_events = 1");
        fleet.a.responded(fleet.books.merchant, 9s);
        fleet.a.providerResponded(fleet.books.provider, "bank", 50ms);
        fleet.tick();
        QCOMPARE(active(fleet), "latency");
        fleet.a.providerResponded(fleet.books.provider, "bank", 8s);
        fleet.tick();
        QCOMPARE(active(fleet), "latency provider:bank");
    }

    void alarmsThatNoEngineEvaluatesAreNotShownAsCurrent()
    {
        TwoEngines fleet;
        setThreshold(fleet, "outbox_backlog", "1");
        fleet.books.sql(
            "update tekil.alarm_rule set raise_after = '0';"
            "insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, started_at, "
            "heartbeat_at)"
            " values (gen_random_uuid(), 'tekild', '0', 'host', 1, '{api}', now() - interval '1 h', now() + '1 h')");
        fleet.tick();
        QCOMPARE(active(fleet), "outbox_backlog");
        fleet.books.sql("update tekil.metric_task set ran_at = now() - interval '61 seconds'");
        QCOMPARE(active(fleet), "evaluation");
        QCOMPARE(fleet.books.sql("select count(alarm_priority) from console.metrics()"), "0");
    }

    void ledgerProblemsAreExportedAndKeptInTheHistory()
    {
        TwoEngines fleet;
        QCOMPARE(fleet.exported("tekil_books_problems"), "0");
        fleet.books.sql("insert into tekil.books_problem values ('account', '101', 'differs', now(), now())");
        fleet.tick(10);
        QCOMPARE(fleet.exported("tekil_books_problems"), "1");
        QCOMPARE(fleet.exported("tekil_alarms_active{priority=\"1\"}"), "1");
        fleet.books.sql("delete from tekil.books_problem");
        fleet.tick(5);
        QCOMPARE(fleet.books.sql(
                     "select string_agg(kind || ' ' || (cleared_at is not null), ',') from console.alarm_history"),
                 "books true");
    }
};

TEKIL_TEST(AlarmsTest)

#include "alarms_test.moc"
