// What a notification channel receives, and when.
#include "core/admin/notifications/notifier.h"
#include "core/admin/secrets/secret_store.h"
#include "core/base/digest.h"
#include "tests/db/admin/people/notification_servers.h"
#include "tests/db/admin/people/setup_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// Plays an engine in SQL, on a clock that the test moves.
class ChannelDesk : public SetupDesk {
public:
    explicit ChannelDesk(const std::string& prefix) : SetupDesk("notify_" + prefix)
    {
        const std::string fields = JsonWriter()
                                       .member("change", "add")
                                       .member("channelKind", "chat")
                                       .member("channelUrl", "http://127.0.0.1:" + chat.port())
                                       .boolean("allowPrivate", true)
                                       .take();
        const std::string sealed = "'\\x" + hex(must(sealSecret("/hook/hunter2", key.publicKey()))) + "'";
        TEKIL_CHECK(approveAndRun(change("adm1", {"change_channel", "chat", fields, sealed})) == "executed");
    }

    std::string now() const { return "(clock_timestamp() + interval '" + std::to_string(seconds) + " seconds')"; }
    void raise(const std::string& kind, const std::string& subject, int priority, const std::string& cause = "") const
    {
        sql("insert into tekil.alarm (kind, subject, priority, began_at, raised_at, value, peak, threshold, cause) "
            "values ('"
            + kind + "', " + test::quoted(subject) + ", " + std::to_string(priority) + ", " + now() + ", " + now()
            + ", 12, 14, 10, nullif('" + cause + "', ''))");
    }
    void clearAlarms() const { sql("update tekil.alarm set cleared_at = " + now() + " where cleared_at is null"); }
    // Moves the clock, then delivers all that is due. Returns the titles, each followed by "|".
    std::string deliverAfter(int delay, const std::string& error = "null")
    {
        seconds += delay;
        std::string titles;
        for (;;) {
            const db::Rows rows = must(engine.exec(
                "select t.title, t.body, tekil.record_notification((t.channel).channel_id, (t.channel).lease_epoch, "
                "t.last_id, "
                + error + ", '0', " + now() + ") from tekil.take_notifications('{" + key.ids().front() + "}', '45 s', "
                + now() + ") t"));
            if (rows.count() == 0)
                return titles;
            titles += std::string(rows.text(0, 0)) + '|';
            bodies += std::string(rows.text(0, 1)) + '\n';
        }
    }

    SecretsKey key = must(SecretsKey::fromText(std::string(32, 'k')));
    ChatServer chat;
    int seconds = 0;
    std::string bodies;
};

bool mentions(const std::string& text, const std::string& part)
{
    return text.find(part) != std::string::npos;
}

} // namespace

class NotificationsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void twoEnginesSendEachMessageOnceAndInOrder()
    {
        ChannelDesk desk("twice");
        notifications::Notifier first(desk.key), second(desk.key), keyless({});
        const auto run = [&](const std::string& query) {
            for (notifications::Notifier* notifier : {&keyless, &first, &second})
                must(notifier->step(desk.engine));
            return desk.sql(query);
        };
        desk.chat.respondWith(503);
        desk.raise("metric", "unknown_count", 1, "provider:bank");
        desk.clearAlarms();
        QTRY_COMPARE(run("select last_error from tekil.notification_channel"), "HTTP 503"s);
        desk.chat.respondWith(200);
        desk.sql("update tekil.notification_channel set retry_at = null");
        QTRY_COMPARE(run("select count(sent_at) || '/' || count(*) from tekil.notification"), "2/2"s);
        const auto texts = desk.chat.accepted();
        QCOMPARE(texts.size(), 2U);
        QVERIFY2(texts[0].starts_with("/hook/hunter2 [Tekil] Alarm, priority 1: Too many payments are Unknown\n"
                                      "Unknown payments: 12 (threshold 10)\nLargest share: provider bank\nRaised: 2"),
                 texts[0].c_str());
        QVERIFY(
            mentions(texts[1], "Cleared, priority 1: Too many payments are Unknown\nUnknown payments at the peak: 14"));

        const std::string tested = "select test_result from tekil.notification_channel";
        QCOMPARE(desk.change("adm1", {"change_channel", "chat", R"({"change":"test"})"}).code, "done"s);
        QTRY_COMPARE((must(first.step(desk.engine)), desk.sql(tested)), "passed"s);
        QVERIFY(mentions(desk.chat.accepted().at(2), "Test of the channel chat"));
        QVERIFY(mentions(must(notifications::testChannel(desk.owner, "chat", {})).value_or(""), "cannot decrypt"));
        QCOMPARE(desk.sql(tested), "failed"s);
    }

    void priorityOneRepeatsUntilItIsAcknowledged()
    {
        ChannelDesk desk("repeat");
        desk.raise("metric", "unknown_count", 1);
        desk.raise("metric", "latency", 2);
        const std::string reminder = "Not acknowledged, priority 1: Too many payments are Unknown|";
        QCOMPARE(desk.deliverAfter(2),
                 "Alarm, priority 1: Too many payments are Unknown|Alarm, priority 2: Requests are slow|"s);
        QCOMPARE(desk.deliverAfter(840), ""s);
        QCOMPARE(desk.deliverAfter(61), reminder);
        QCOMPARE(desk.deliverAfter(901), reminder);
        QCOMPARE(desk.call("ops1", "shelve(gen_random_uuid(), 'metric', 'unknown_count', 60, 'known')").code, "done"s);
        QCOMPARE(desk.deliverAfter(901), ""s);
        QCOMPARE(desk.deliverAfter(901), reminder);
        QCOMPARE(desk.call("ops1", "acknowledge(gen_random_uuid(), 'metric', 'unknown_count')").code, "done"s);
        QCOMPARE(desk.deliverAfter(8 * 86'400), ""s);
        QCOMPARE(desk.deliverAfter(60), ""s); // the purge has kept the rows of the open alarms
        desk.clearAlarms();
        QCOMPARE(std::ranges::count(desk.deliverAfter(2), '|'), 2);
        QCOMPARE(desk.deliverAfter(8 * 86'400), ""s);
        QCOMPARE(desk.sql("select count(*) from tekil.notification"), "0"s);
    }

    void anAcknowledgedAlarmIsRepeatedOnceWhenItWorsens()
    {
        ChannelDesk desk("worse");
        const auto openCase = [&desk] {
            desk.sql("insert into tekil.reconciliation_case (kind, severity, instance_id, facts, subject, opened_at) "
                     "values ('duplicate_charge', 'critical', gen_random_uuid(), '{}', gen_random_uuid(), "
                     + desk.now() + ")");
        };
        openCase();
        desk.raise("case", "critical", 2);
        QCOMPARE(desk.deliverAfter(2), "Alarm, priority 2: Critical reconciliation cases are open|"s);
        QCOMPARE(desk.call("ops1", "acknowledge(gen_random_uuid(), 'case', 'critical')").code, "done"s);
        QCOMPARE(desk.deliverAfter(901), ""s);
        openCase();
        QCOMPARE(desk.deliverAfter(31), "Not acknowledged, priority 2: Critical reconciliation cases are open|"s);
        QCOMPARE(desk.deliverAfter(901), ""s);
    }

    void aFailingChannelBacksOffAndRaisesAnAlarm()
    {
        ChannelDesk desk("failing");
        desk.raise("metric", "latency", 2);
        const std::string title = "Alarm, priority 2: Requests are slow|";
        for (const int pause : {2, 2, 4, 8, 16, 32, 64, 120, 120})
            QCOMPARE(desk.deliverAfter(pause, "'HTTP 404'"), title);
        QCOMPARE(desk.deliverAfter(60, "'HTTP 404'"), ""s);
        const auto alarm = [&desk] {
            return desk.sql("select max(subject) from tekil.alarm_conditions(" + desk.now()
                            + ") where kind = 'notification_failing'");
        };
        QCOMPARE(alarm() + " " + desk.setting("channel", "chat", "lastError"), "chat HTTP 404"s);
        QCOMPARE(desk.deliverAfter(60), title);
        QCOMPARE(alarm(), ""s);
    }

    void aClosedMailboxIsReportedAndTheOthersAreMailedOnce()
    {
        ChannelDesk desk("closed");
        MailServer closed(MailServer::Tls::None, {}, "RCPT TO:<b", "550 closed"), reopened(MailServer::Tls::None);
        const auto use = [&desk](const MailServer& server) {
            desk.sql("update tekil.notification_channel set kind = 'email', secret = null, sender = 't@example.org', "
                     "recipients = 'a@example.org,b@example.org', url = 'smtp://127.0.0.1:"
                     + server.port() + "'");
        };
        const std::string alarms
            = "select count(*) from tekil.alarm_conditions(now() + '6 min') where kind = 'notification_failing'";
        use(closed);
        desk.raise("metric", "latency", 2);
        notifications::Notifier notifier(desk.key);
        QTRY_VERIFY(
            notifier.step(desk.engine).ok()
            && mentions(desk.setting("channel", "chat", "lastError"), "b@example.org was refused (550 closed)"));
        QVERIFY(mentions(closed.transcript(), "Requests are slow"));
        QCOMPARE(desk.deliverAfter(200), ""s);
        QCOMPARE(desk.sql(alarms), "1"s);

        use(reopened);
        QCOMPARE(must(notifications::testChannel(desk.owner, "chat", desk.key)).value_or("sent"), "sent"s);
        QCOMPARE(desk.sql(alarms), "0"s);
    }

    void anEngineOfSchema82LeavesNewKindsToOthers()
    {
        for (const std::string kind : {"teams", "discord"}) {
            ChannelDesk desk(kind);
            desk.sql("update tekil.notification_channel set kind = '" + kind + "'");
            desk.raise("metric", "latency", 2);
            QCOMPARE(desk.deliverAfter(0), ""s);
            notifications::Notifier notifier(desk.key);
            QTRY_VERIFY(notifier.step(desk.engine).ok()
                        && desk.sql("select count(sent_at) from tekil.notification") == "1");
            QCOMPARE(desk.chat.accepted().size(), 1U);
        }
    }

    void anotherEngineTakesOverAfterTheLease()
    {
        ChannelDesk desk("lease");
        desk.raise("metric", "latency", 2);
        QCOMPARE(desk.sql("select count(*) from tekil.take_notifications('{" + desk.key.ids().front()
                          + "}', '45 s', clock_timestamp())"),
                 "1"s);
        QCOMPARE(desk.deliverAfter(2), ""s);
        QCOMPARE(desk.deliverAfter(45), "Alarm, priority 2: Requests are slow|"s);
    }

    void noCustomerDataOrMarkupIsSent()
    {
        ChannelDesk desk("private");
        desk.raise("metric", "hot_account_rate", 3, "account:987654321");
        desk.raise("engine", "<!channel>\r\n@all", 2);
        const std::string account = desk.sql("select tekil.open_account('TRY', 'Ayse Yilmaz', 'customer')");
        desk.change("adm1", {"change_account", account, R"({"change":"set","owner":"Ayse Kaya"})"});
        QCOMPARE(desk.deliverAfter(2), "Alarm, priority 3: One account takes most payments|"
                                       "Alarm, priority 2: No heartbeat from the engine on ??channel????all|"
                                       "Approval needed: open, rename or close an account|"s);
        QVERIFY(mentions(desk.bodies, "Requested by: notify_private_adm1"));
        for (const char* hidden : {"987654321", "Ayse", "needed"})
            QVERIFY2(!mentions(desk.bodies, hidden), hidden);
        QCOMPARE(desk.deliverAfter(2), ""s);
    }

    void aDecidedRequestIsNotAnnouncedLate()
    {
        ChannelDesk desk("late");
        const Said request = desk.change("adm1", {"change_merchant", "shop", R"({"change":"set","rate":5})"});
        QVERIFY(desk.deliverAfter(2, "'down'").starts_with("Approval needed"));
        desk.withdraw("adm1", request);
        QCOMPARE(desk.deliverAfter(5), ""s);
    }

    void aBurstOrARestoreBecomesASummary()
    {
        ChannelDesk desk("burst");
        int next = 0;
        const auto raise = [&](int count) {
            for (int i = 0; i < count; ++i)
                desk.raise("provider", "p" + std::to_string(++next), 2);
        };
        raise(3);
        desk.deliverAfter(0, "'down'");
        desk.sql("select tekil.after_restore(gen_random_uuid())");
        QCOMPARE(desk.deliverAfter(5), "Summary of 3 notifications|"s);
        raise(40);
        QCOMPARE(desk.deliverAfter(2), "Summary of 40 notifications|"s);
        QVERIFY(mentions(desk.bodies, "provider p43 are failing\nMore about alarms, not listed: 15\n"));
        raise(28);
        QCOMPARE(std::ranges::count(desk.deliverAfter(2), '|'), 28);
        raise(2);
        QCOMPARE(desk.deliverAfter(2), ""s);
        QCOMPARE(desk.deliverAfter(300), "Summary of 2 notifications|"s);
        desk.raise("books", "books", 1);
        QCOMPARE(desk.deliverAfter(2), "Alarm, priority 1: The ledger is out of balance|"s);
    }

    void theSecretIsHiddenAndFollowsAKeyRotation()
    {
        ChannelDesk desk("rotate");
        QCOMPARE(desk.sql("select count(*) from (select a::text from tekil.audit_log a union all select r::text from "
                          "tekil.action_request r union all select e::text from tekil.setup_entry e) x (t) "
                          "where t like '%hunter2%' or t like '%' || encode('hunter2', 'hex') || '%'"),
                 "0"s);
        const SecretsKey next = must(SecretsKey::fromText(std::string(32, 'n')));
        SecretsKey both = next;
        both.addOld(desk.key);
        QCOMPARE(must(secrets::encryptOutdated(desk.engine, both)), 1);
        QCOMPARE(must(notifications::testChannel(desk.owner, "chat", next)).value_or("sent"), "sent"s);
        QCOMPARE(desk.approveAndRun(desk.change("adm1", {"change_channel", "chat", R"({"change":"remove"})"})),
                 "executed"s);
        QCOMPARE(desk.sql("select count(*) from tekil.stored_secret"), "0"s);
    }

    void everyAlarmHasAHeadline()
    {
        const TestDatabase database;
        QCOMPARE(
            database.sql("select string_agg(n, ' ') from (select metric from tekil.alarm_rule union all select kind "
                         "from tekil.alarm_kind where kind not in ('metric', 'unknown', 'case', 'backlog')) k (n) "
                         "where n not in (select name from tekil.alarm_headline)"),
            ""s);
    }
};

TEKIL_TEST(NotificationsTest)
#include "notifications_test.moc"
