// A kind that this console does not know yet is shown as it is written: an alarm is never dropped.
#include "ui/toolkit/texts/alarms.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/installation_alarms.h"
#include "ui/toolkit/texts/setup_fields.h"
#include "ui/toolkit/widgets/text/code_text.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;
namespace sqlAlarms = sql::console::alarms;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(Alarms)
};

Alarm::Standing standingOf(const QString& word)
{
    return word == u"shelved"_s        ? Alarm::Standing::Shelved
           : word == u"acknowledged"_s ? Alarm::Standing::Acknowledged
                                       : Alarm::Standing::Open;
}

bool isAboutEvaluation(const Alarm& alarm)
{
    return alarm.kind == u"metric"_s && alarm.subject == u"evaluation"_s;
}

bool isOutage(const Alarm& alarm)
{
    return alarm.kind == u"provider"_s || alarm.kind == u"provider_refusing"_s;
}

bool isEffectOf(const Alarm& cause, const Alarm& alarm)
{
    if (!isOutage(cause) || (cause.standing != Alarm::Standing::Open && alarm.standing == Alarm::Standing::Open))
        return false;
    if (alarm.kind == u"metric"_s)
        return alarm.subject != u"reconcile_age"_s && alarm.cause == u"provider:"_s + cause.subject;
    return alarm.subject == cause.subject && (alarm.kind == u"provider_refusing"_s || alarm.kind == u"fetch_failing"_s);
}

QString withCause(const QString& title, const Alarm& alarm)
{
    if (alarm.cause.isEmpty())
        return title;
    const QString name = alarm.cause.section(u':', 1);
    return title + u" · "_s + (alarm.cause.startsWith(u"account:"_s) ? Words::tr("account %1").arg(name) : name);
}

QString parkedAlarmTitle(const QString& stage, int items)
{
    constexpr int kMostCounted = 10'000; // by tekil.alarm_conditions
    const QString count = formatter().count(items) + (items < kMostCounted ? QString() : u"+"_s);
    if (stage == u"webhook"_s)
        return Words::tr("Parked webhooks: %1").arg(count);
    return stage == u"queue"_s ? Words::tr("Parked worker messages: %1").arg(count)
                               : Words::tr("Parked outbox messages: %1").arg(count);
}

QString withdrawalAlarmTitle(const QString& subject, int items)
{
    if (subject == u"processing"_s)
        return Words::tr("Withdrawals stuck in Processing: %1").arg(items);
    return subject == u"overdue"_s ? Words::tr("Overdue Unknown withdrawals: %1").arg(items)
                                   : Words::tr("Unknown withdrawals: %1").arg(items);
}

QString refusalCause(const QString& cause)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"disabled", QT_TRANSLATE_NOOP("Alarms", "the provider is disabled")},
        {"credentials", QT_TRANSLATE_NOOP("Alarms", "an engine cannot use its credentials")},
        {"unauthorized", QT_TRANSLATE_NOOP("Alarms", "it rejects authentication")},
        {"forbidden", QT_TRANSLATE_NOOP("Alarms", "the API key lacks a permission")},
        {"rejected", QT_TRANSLATE_NOOP("Alarms", "it rejects every payment as invalid")},
        {"rate_limited", QT_TRANSLATE_NOOP("Alarms", "its rate limit is reached")},
    });
    if (const auto text = textOfCode("Alarms", kTexts, cause))
        return *text;
    return cause == u"busy"_s ? Words::tr("too many payments are in flight") : Words::tr("it is not responding");
}

QString refusalNextStep(const QString& cause)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"disabled",
         QT_TRANSLATE_NOOP("Alarms", "Enable the provider in Setup, or move its merchants to another one.")},
        {"credentials",
         QT_TRANSLATE_NOOP("Alarms",
                           "Check the engine's log and its secrets key, or replace the provider's secret in Setup.")},
        {"unauthorized", QT_TRANSLATE_NOOP("Alarms", "Check your access with the provider.")},
        {"forbidden", QT_TRANSLATE_NOOP("Alarms", "Check your access with the provider.")},
        {"rejected",
         QT_TRANSLATE_NOOP(
             "Alarms",
             "Read the provider's error in a Failed payment's attempts, and check your account's settings there.")},
        {"rate_limited",
         QT_TRANSLATE_NOOP("Alarms", "Request a higher limit from the provider, then raise its rate in Setup.")},
    });
    if (const auto text = textOfCode("Alarms", kTexts, cause))
        return *text;
    return cause == u"busy"_s ? Words::tr("Check the provider's latency in Metrics, or add an engine.")
                              : Words::tr("Check the network and contact the provider.");
}

QString fetchNextStep(const QString& cause)
{
    if (cause == u"overdue"_s)
        return Words::tr("Start an engine with the reconcile role.");
    if (cause == u"unauthorized"_s)
        return Words::tr("Check that the API key is valid and may read settlement data.");
    return Words::tr("Read the provider's last fetch error in Setup. The fetch is retried automatically.");
}

QString keyAlarmTitle(const QString& subject)
{
    const QString name = subject.section(u' ', 1);
    if (subject.startsWith(u"provider "_s))
        return Words::tr("An engine cannot decrypt the secrets of provider %1").arg(name);
    if (subject.startsWith(u"webhook "_s))
        return Words::tr("An engine cannot decrypt the webhook secret of %1").arg(name);
    if (subject.startsWith(u"channel "_s))
        return Words::tr("An engine cannot decrypt the secret of notification channel %1").arg(name);
    return subject == u"unencrypted"_s ? Words::tr("Secrets or card tokens are stored unencrypted")
                                       : Words::tr("An engine cannot decrypt the card tokens of open payments");
}

QString clockAlarmTitle(const Alarm& alarm)
{
    return (alarm.cause == u"fast"_s ? Words::tr("The clock of engine %1 is %2 fast", "host:pid, a duration")
                                     : Words::tr("The clock of engine %1 is %2 slow", "host:pid, a duration"))
        .arg(alarm.subject, formatter().age(alarm.thousandths * 1'000));
}

} // namespace

Query alarmsQuery()
{
    return statement(sqlAlarms::now);
}

QVector<Alarm> alarmsOf(const Rows& rows)
{
    QVector<Alarm> alarms;
    for (const Row& row : rows)
        alarms << Alarm{.kind = row.text(0),
                        .subject = row.text(1),
                        .priority = static_cast<int>(row.int64(2)),
                        .thousandths = row.int64(3),
                        .sinceUs = row.int64(4),
                        .threshold = row.int64Or(5, 0),
                        .cause = row.text(6),
                        .standing = standingOf(row.text(7)),
                        .answeredBy = row.text(8),
                        .reason = row.text(11),
                        .answeredUs = row.int64Or(9, 0),
                        .untilUs = row.int64Or(10, 0)};
    return alarms;
}

QVector<Alarm> byCause(QVector<Alarm> alarms)
{
    std::ranges::stable_sort(alarms, {}, [](const Alarm& one) {
        return std::tuple(one.standing != Alarm::Standing::Open, one.kind != u"provider"_s, !isOutage(one));
    });
    for (auto cause = alarms.begin(); cause != alarms.end();) {
        const auto others = std::stable_partition(cause + 1, alarms.end(),
                                                  [cause](const Alarm& one) { return isEffectOf(*cause, one); });
        while (++cause != others)
            cause->isEffect = true;
    }
    return alarms;
}

Act acknowledgeAct(const Alarm& alarm, std::int64_t nowUs)
{
    return {statement(sqlAlarms::acknowledge, {{u":kind"_s, alarm.kind}, {u":subject"_s, alarm.subject}}),
            Words::tr("acknowledge the alarm “%1”").arg(alarmTitle(alarm, nowUs))};
}

Act shelveAct(const Alarm& alarm, int minutes, const QString& reason, std::int64_t nowUs)
{
    return {statement(sqlAlarms::shelve, {{u":kind"_s, alarm.kind},
                                          {u":subject"_s, alarm.subject},
                                          {u":minutes"_s, minutes},
                                          {u":reason"_s, reason}}),
            Words::tr("snooze the alarm “%1”").arg(alarmTitle(alarm, nowUs))};
}

Shape shapeOf(const Alarm& alarm)
{
    if (alarm.priority == 1)
        return alarm.standing == Alarm::Standing::Open ? Shape::Alarm1 : Shape::Alarm1Acknowledged;
    return alarm.priority == 2 ? Shape::Alarm2 : Shape::Alarm3;
}

QString alarmTitle(const Alarm& alarm, std::int64_t nowUs)
{
    if (const auto known = installationAlarm(alarm))
        return known->title;
    const QString age = formatter().age(std::max<std::int64_t>(0, nowUs - alarm.sinceUs));
    const auto items = static_cast<int>(std::min<std::int64_t>(alarm.thousandths / 1'000, 1'000'000));
    if (isAboutEvaluation(alarm))
        return Words::tr("Alarms are not being evaluated");
    if (alarm.kind == u"metric"_s)
        return withCause(metricTitle(alarm.subject) + u' ' + valueText(alarm.thousandths, unitOf(alarm.subject)),
                         alarm);
    if (alarm.kind == u"books"_s)
        return Words::tr("The ledger is out of balance");
    if (alarm.kind == u"unknown"_s)
        return Words::tr("Oldest Unknown payment: %1", "an age").arg(age);
    if (alarm.kind == u"case"_s)
        return alarm.subject == u"critical"_s ? Words::tr("%n critical cases", nullptr, items)
                                              : Words::tr("%n cases to review", nullptr, items);
    if (alarm.kind == u"refund"_s)
        return alarm.subject == u"overdue"_s ? Words::tr("Overdue Unknown refunds: %1").arg(items)
                                             : Words::tr("Unknown refunds: %1").arg(items);
    if (alarm.kind == u"withdrawal"_s)
        return withdrawalAlarmTitle(alarm.subject, items);
    if (alarm.kind == u"restore"_s)
        return Words::tr("The database was restored or promoted");
    if (alarm.kind == u"override"_s)
        return (alarm.subject.startsWith(u"refund"_s) ? Words::tr("Refund …%1 was resolved without approval")
                                                      : Words::tr("Payment …%1 was resolved without approval"))
            .arg(alarm.subject.right(8));
    if (alarm.kind == u"provider"_s && alarm.cause == u"unauthorized"_s)
        return Words::tr("%1 rejects authentication").arg(alarm.subject);
    if (alarm.kind == u"provider"_s && alarm.cause == u"rate_limited"_s)
        return Words::tr("%1 is limiting requests").arg(alarm.subject);
    if (alarm.kind == u"provider"_s)
        return Words::tr("%1 is not responding", "a provider").arg(alarm.subject);
    if (alarm.kind == u"provider_refusing"_s)
        return Words::tr("Payments through %1 are being refused").arg(alarm.subject);
    if (alarm.kind == u"fetch_failing"_s)
        return Words::tr("Settlement data of %1 cannot be fetched").arg(alarm.subject);
    if (alarm.kind == u"posting_failing"_s)
        return Words::tr("Settlements of %1 cannot be posted").arg(alarm.subject);
    if (alarm.kind == u"payout_late"_s)
        return Words::tr("Late payouts from %1: %2").arg(alarm.subject).arg(items);
    if (alarm.kind == u"unsettled_withdrawal"_s)
        return Words::tr("%1 withdrew money that is not settled").arg(alarm.subject);
    if (alarm.kind == u"fetch_rejected"_s)
        return Words::tr("Rejected rows fetched from %1: %2").arg(alarm.subject).arg(items);
    if (alarm.kind == u"clock"_s)
        return clockAlarmTitle(alarm);
    if (alarm.kind == u"secrets_key"_s)
        return keyAlarmTitle(alarm.subject);
    if (alarm.kind == u"engine"_s)
        return Words::tr("No heartbeat from the engine on %1", "a computer").arg(alarm.subject);
    if (alarm.kind == u"parked_messages"_s)
        return parkedAlarmTitle(alarm.subject, items);
    if (alarm.kind == u"outbox_overdue"_s)
        return Words::tr("Outbox overdue by %1", "a duration").arg(age);
    if (alarm.kind == u"dispute_deadline"_s)
        return Words::tr("Dispute evidence is due soon at %1").arg(alarm.subject);
    if (alarm.kind == u"authorization_expiring"_s)
        return Words::tr("%n authorizations of %1 expire soon", "a merchant", static_cast<int>(items))
            .arg(alarm.subject);
    if (alarm.kind == u"webhook_failing"_s)
        return Words::tr("Webhooks to %1 are failing").arg(alarm.subject);
    if (alarm.kind == u"webhook_disabled"_s)
        return Words::tr("Webhooks to %1 are disabled after HTTP 410").arg(alarm.subject);
    if (alarm.kind == u"notification_failing"_s)
        return Words::tr("Notifications to %1 are failing").arg(alarm.subject);
    if (alarm.kind == u"mixed_brokers"_s)
        return Words::tr("Engines use different brokers");
    if (alarm.kind == u"long_transaction"_s)
        return Words::tr("Transaction open for %1", "a duration").arg(age);
    if (alarm.kind == u"wal_archive"_s)
        return Words::tr("PostgreSQL cannot archive its WAL");
    if (alarm.kind == u"holidays_ending"_s)
        return Words::tr("The holiday calendar ends with %1", "a year").arg(alarm.subject);
    return alarm.kind + u": "_s + alarm.subject;
}

QString liveAlarmTitle(const Alarm& alarm, std::int64_t nowUs)
{
    if (alarm.kind != u"metric"_s || isAboutEvaluation(alarm))
        return alarmTitle(alarm, nowUs);
    const QString title = Words::tr("%1 above %2", "a metric, its threshold")
                              .arg(metricTitle(alarm.subject), thresholdText(alarm.subject, alarm.threshold));
    return alarm.isEffect ? title : withCause(title, alarm);
}

QString alarmDetail(const Alarm& alarm, std::int64_t nowUs)
{
    QString since = Words::tr("since %1").arg(momentText(alarm.sinceUs, nowUs));
    const auto items = static_cast<int>(std::min<std::int64_t>(alarm.thousandths / 1'000, 1'000'000));
    if (alarm.kind == u"books"_s)
        return Words::tr("%n findings", nullptr, items) + u" · "_s + since;
    if (alarm.kind == u"unknown"_s)
        return Words::tr("limit %1 h").arg(alarm.threshold) + u" · "_s + Words::tr("%n payments", nullptr, items);
    if (alarm.kind == u"provider"_s)
        return since + u" · "_s + Words::tr("new payments are queued or rejected");
    if (alarm.kind == u"provider_refusing"_s)
        return since + u" · "_s + refusalCause(alarm.cause);
    if (alarm.kind == u"fetch_failing"_s)
        return since + u" · "_s + choiceText(u"fetchError"_s, alarm.cause);
    return since;
}

QString alarmNextStep(const Alarm& alarm)
{
    if (const auto known = installationAlarm(alarm))
        return known->nextStep;
    if (alarm.kind == u"books"_s)
        return Words::tr("Run tekild verify and escalate the rows that it lists.");
    if (alarm.kind == u"case"_s)
        return Words::tr("Review the cases in the Inbox.");
    if (alarm.kind == u"withdrawal"_s && alarm.subject == u"processing"_s)
        return Words::tr("Check that engines with the actions and recovery roles run and can reach the provider.");
    if (alarm.kind == u"refund"_s || alarm.kind == u"withdrawal"_s)
        return Words::tr("Confirm the outcome with the provider, then resolve it on the Unknown page.");
    if (alarm.kind == u"restore"_s)
        return Words::tr("Review Unknown payments and import the latest settlement files.");
    if (alarm.kind == u"override"_s)
        return Words::tr("Review the audit entry with the database owner.");
    if (alarm.kind == u"provider"_s && alarm.cause == u"unauthorized"_s)
        return Words::tr("Check your access with the provider.");
    if (alarm.kind == u"provider"_s && alarm.cause == u"rate_limited"_s)
        return Words::tr("Sending resumes automatically. If this repeats, request a higher limit.");
    if (alarm.kind == u"provider"_s)
        return Words::tr("Check the network and contact the provider.");
    if (alarm.kind == u"provider_refusing"_s)
        return refusalNextStep(alarm.cause);
    if (alarm.kind == u"fetch_failing"_s)
        return fetchNextStep(alarm.cause);
    if (alarm.kind == u"posting_failing"_s)
        return Words::tr("Void the file if it is wrong. %1", "a file and its error").arg(alarm.cause);
    if (alarm.kind == u"payout_late"_s)
        return Words::tr("Import the bank statement, or contact the provider.");
    if (alarm.kind == u"unsettled_withdrawal"_s)
        return Words::tr("Import the provider's reports, or limit this merchant to settled money in Setup.");
    if (alarm.kind == u"fetch_rejected"_s)
        return Words::tr("They are not in the ledger. Read the reasons in the provider's latest files.");
    if (alarm.kind == u"clock"_s)
        return Words::tr("Check time synchronization on the engine's host and on the database's host.");
    if (alarm.kind == u"secrets_key"_s)
        return alarm.subject == u"unencrypted"_s
                   ? Words::tr("Create a secrets key, and start every engine with --secrets-key-file.")
                   : Words::tr("Restart the engine with the right secrets key. If that key is lost, set the secrets "
                               "again in Setup.");
    if (alarm.kind == u"engine"_s)
        return Words::tr("Check the engine's log and restart it.");
    if (alarm.kind == u"parked_messages"_s)
        return Words::tr("Fix the cause, then retry or discard them in the Inbox.");
    if (alarm.kind == u"outbox_overdue"_s)
        return Words::tr("Check that an engine with the relay role runs and can reach the broker.");
    if (alarm.kind == u"dispute_deadline"_s)
        return Words::tr("Submit the evidence at the provider. A dispute without it is lost.");
    if (alarm.kind == u"authorization_expiring"_s)
        return Words::tr("Ask the merchant to capture or cancel them. Otherwise they are canceled when they expire.");
    if (alarm.kind == u"webhook_failing"_s)
        return Words::tr("Read the last error on the merchant's page in Setup, and contact the merchant.");
    if (alarm.kind == u"webhook_disabled"_s)
        return Words::tr("Its events are kept. Contact the merchant, then resend them or set a new URL in Setup.");
    if (alarm.kind == u"notification_failing"_s)
        return Words::tr("Read the channel's last error in Setup, fix the cause and send a test.");
    if (alarm.kind == u"mixed_brokers"_s)
        return Words::tr("RabbitMQ's subscribers miss messages. Start every relay and worker with the same broker.");
    if (alarm.kind == u"long_transaction"_s)
        return Words::tr("It blocks vacuum. Find it on the Engines tab of Metrics, and have it ended.");
    if (alarm.kind == u"wal_archive"_s)
        return Words::tr("A restore would lose recent payments. Have the database administrator repair archiving.");
    if (alarm.kind == u"holidays_ending"_s)
        return Words::tr("Payout due dates depend on it. Have the next year's holidays added to tekil.holiday.");
    if (isAboutEvaluation(alarm))
        return Words::tr("Start an engine with the metrics role.");
    return metricNextStep(alarm.kind == u"unknown"_s ? u"unknown_age"_s : alarm.subject);
}

QString standingWords(const Alarm& alarm, std::int64_t nowUs)
{
    switch (alarm.standing) {
    case Alarm::Standing::Open: return {};
    case Alarm::Standing::Acknowledged:
        return Words::tr("acknowledged by %1 at %2").arg(alarm.answeredBy, momentText(alarm.answeredUs, nowUs));
    case Alarm::Standing::Shelved:
        return Words::tr("snoozed by %1 until %2: %3")
            .arg(alarm.answeredBy, momentText(alarm.untilUs, nowUs), alarm.reason);
    }
    return {};
}

AlarmPlace placeOf(const Alarm& alarm)
{
    if (const auto known = installationAlarm(alarm))
        return known->place;
    if (alarm.kind == u"refund"_s)
        return {u"unknown"_s, u"tab:refunds"_s};
    if (alarm.kind == u"withdrawal"_s)
        return alarm.subject == u"processing"_s ? AlarmPlace{u"withdrawals"_s, {}}
                                                : AlarmPlace{u"unknown"_s, u"tab:withdrawals"_s};
    if (alarm.kind == u"unknown"_s || alarm.kind == u"restore"_s)
        return {u"unknown"_s, {}};
    if (alarm.kind == u"case"_s)
        return {u"reconciliation"_s, alarm.subject};
    if (alarm.kind == u"provider"_s)
        return {u"unknown"_s, u"provider:"_s + alarm.subject};
    if (alarm.kind == u"notification_failing"_s)
        return {u"settings"_s, u"kind:channel"_s};
    if (alarm.kind == u"payout_late"_s)
        return {u"inbox"_s, u"kind:payout provider:"_s + alarm.subject};
    if (alarm.kind == u"unsettled_withdrawal"_s)
        return {u"clearing"_s, {}};
    if (alarm.kind == u"fetch_rejected"_s || alarm.kind == u"posting_failing"_s)
        return {u"reconciliation"_s, {}};
    if (alarm.kind == u"fetch_failing"_s || (alarm.kind == u"provider_refusing"_s && alarm.cause == u"disabled"_s))
        return {u"providers"_s, u"provider:"_s + alarm.subject};
    if (alarm.kind == u"provider_refusing"_s || alarm.kind == u"clock"_s || alarm.kind == u"secrets_key"_s)
        return {u"engines"_s, {}};
    if (alarm.kind == u"parked_messages"_s)
        return {u"messages"_s, u"tab:parked stage:"_s + alarm.subject};
    if (alarm.kind == u"outbox_overdue"_s || alarm.subject == u"outbox_backlog"_s)
        return {u"messages"_s, u"tab:waiting stage:outbox"_s};
    if (alarm.kind == u"dispute_deadline"_s)
        return {u"disputes"_s, u"open"_s};
    if (alarm.kind == u"authorization_expiring"_s)
        return {u"payments"_s, u"state:expiring merchant:"_s + alarm.subject};
    if (alarm.kind == u"webhook_failing"_s || alarm.kind == u"webhook_disabled"_s)
        return {u"messages"_s, u"tab:waiting stage:webhook merchant:"_s + alarm.subject};
    if (alarm.kind == u"engine"_s || alarm.kind == u"mixed_brokers"_s || alarm.kind == u"long_transaction"_s
        || alarm.subject == u"db_lock_wait"_s || isAboutEvaluation(alarm))
        return {u"engines"_s, {}};
    if (alarm.subject == u"unknown_count"_s)
        return {u"unknown"_s, {}};
    if (alarm.kind == u"metric"_s)
        return {u"metrics"_s, alarm.subject + u' ' + alarm.cause.section(u':', 0, 0)};
    return {u"overview"_s, {}};
}

} // namespace tekil::ui
