// The Messages page, its alarms, and messages in a payment's timeline.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/metrics/messages/messages_page.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/messages/message_dialogs.h"
#include "ui/records/messages/message_filter.h"
#include "ui/toolkit/texts/alarms.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QPlainTextEdit>
#include <QTextDocument>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::messages;
using namespace Qt::Literals::StringLiterals;

class MessagesPageTest : public ConsoleTest {
    Q_OBJECT

    MessagesPage* m_page = nullptr;
    QString m_payment;

    void open(const QString& login, const QString& filter = {})
    {
        m_page = static_cast<MessagesPage*>(m_console->signInAt(u"messages"_s, login)->page());
        m_page->showFiltered(filter);
        settle();
    }
    MessagesPage* panel() const { return m_page; }
    inbox::InboxPage* parked() const { return static_cast<inbox::InboxPage*>(m_console->window()->page(u"inbox"_s)); }
    QStringList parkedStages() const
    {
        settle();
        QStringList stages;
        for (int row = 0; row < parked()->model()->rowCount(); ++row)
            stages << parked()->problemAt(row).cause;
        stages.sort();
        return stages;
    }
    MessageDetail* inspectParked(const QString& stage) const
    {
        parked()->showFiltered(u"stage:"_s + stage);
        settle();
        parked()->table()->select(parked()->model()->recordId(0));
        settle();
        return parked()->detail()->findChild<MessageDetail*>();
    }
    QStringList column(const QString& id) const
    {
        QStringList cells;
        const KeysetModel& model = *panel()->model();
        for (int row = 0; row < model.rowCount(); ++row)
            cells << model.index(row, model.columnOf(id)).data().toString();
        return cells;
    }
    QString tile(MessageSummary::Tile which) const { return m_page->summary()->tile(which)->face().value; }
    void click(const QString& action) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(panel()->acts()->button(action)->isEnabled(), kWait);
        QTest::mouseClick(panel()->acts()->button(action), Qt::LeftButton);
    }
    void inspect(int row) const
    {
        panel()->open(panel()->model()->recordId(row));
        settle();
    }
    void addQueued(int count, const std::string& state) const
    {
        m_console->sql("insert into tekil.queue_message select 'id ' || n || ' \"a\", b', null, '', '" + state
                       + "', 1, date_trunc('day', now()) - interval '1 day' - n / 7 * interval '1 s', null, now()"
                         " from generate_series(1, "
                       + std::to_string(count) + ") n");
    }

private Q_SLOTS:
    // Parked, newest first: a webhook, a message of no payment, and an outbox message that blocks the next one.
    void init()
    {
        ConsoleTest::init();
        m_payment = QString::fromStdString(m_console->seed().payment("Completed", "45982"));
        m_console->sql(
            "set local default_toast_compression = lz4;"
            "update tekil.outbox_message set state = 'parked', tries = 5, last_error = 'the body is too large',"
            " body = repeat('x', 10000000) where sequence = 1;"
            "insert into tekil.queue_message values ('<b>id</b> 1', null, '<h1>no JSON', 'parked', 1, "
            "clock_timestamp(),"
            " '<i>not JSON</i>', now());"
            "insert into tekil.webhook_endpoint select merchant_id, 'https://shop.example/hook?token=secret', false"
            " from tekil.payment;"
            "insert into tekil.webhook_delivery select operation_id, sequence, merchant_id, kind,"
            " (select response from tekil.payment_text), 'parked', 14,"
            " clock_timestamp(), now(), 'HTTP 500', now() from tekil.outbox_message join tekil.payment using"
            " (operation_id) where sequence = 2");
    }

    void theSummaryCountsEachStageAndReportsAMissingRelay()
    {
        addQueued(10'001, "pending");
        m_console->sql("update tekil.outbox_message set created_at = now() - interval '2 h 5 min'");
        open(u"support1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(tile(MessageSummary::Tile::Backlog), u"2"_s, kWait);
        QVERIFY(tile(MessageSummary::Tile::Oldest).startsWith(u"2 h"_s));
        QCOMPARE(tile(MessageSummary::Tile::Queue), u"10,000+"_s);
        QCOMPARE(tile(MessageSummary::Tile::Webhooks), u"0"_s);
        QCOMPARE(tile(MessageSummary::Tile::Parked), u"3"_s);
        const MessageBand* warning = m_page->summary()->warning();
        QVERIFY(warning->isVisible() && warning->sentence().contains(u"relay role"_s));
        m_console->seed().runEngine(true);
        m_console->sql("update tekil.engine_instance set roles = '{relay}'");
        QTRY_VERIFY_WITH_TIMEOUT(warning->sentence().contains(u"worker role"_s), kWait);
        m_console->sql("update tekil.engine_instance set roles = '{relay,worker}'");
        QTRY_VERIFY_WITH_TIMEOUT(!warning->isVisible(), kWait);
        QTest::mouseClick(m_page->summary()->tile(MessageSummary::Tile::Backlog), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(column(u"state"_s), QStringList{u"Blocked"_s}, kWait);
    }

    void aWaitingWebhookShowsItsAttemptsAndItsNextAttempt()
    {
        const std::int64_t nextUs = std::stoll(
            m_console->sql("update tekil.webhook_delivery set state = 'pending', next_at = now() + interval '1 h'"
                           " returning (extract(epoch from next_at) * 1000000)::bigint"));
        open(u"operations1"_s, u"tab:waiting stage:webhook"_s);
        QTRY_COMPARE_WITH_TIMEOUT(column(u"state"_s), QStringList{u"Retrying"_s}, kWait);
        QVERIFY(column(u"next"_s).front().endsWith(formatter().shortTime(nextUs)));
        QCOMPARE(column(u"error"_s), QStringList{u"HTTP 500"_s});
        inspect(0);
        shootScreens(*m_console->window(), u"messages-waiting"_s);
        click(u"retry"_s);
        QTRY_VERIFY_WITH_TIMEOUT(column(u"next"_s).value(0).startsWith(u"Due since"_s), kWait);
        QCOMPARE(column(u"attempts"_s), QStringList{u"14"_s});
        m_console->sql("delete from tekil.webhook_delivery");
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(panel()->detail()).contains(u"delivered or discarded"_s), kWait);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->model()->rowCount(), 0, kWait);
    }

    void theFilterNarrowsTheList()
    {
        m_console->openInbox(u"support1"_s, {});
        const QStringList ofPayment{u"outbox"_s, u"webhook"_s};
        const auto merchant = QString::fromStdString(m_console->sql("select merchant from console.record"));
        for (const auto& [filter, stages] :
             QVector<std::pair<QString, QStringList>>{{u"stage:queue"_s, {u"queue"_s}},
                                                      {u"merchant:"_s + merchant, ofPayment},
                                                      {u"merchant:nobody"_s, {}},
                                                      {u"payment:"_s + m_payment, ofPayment},
                                                      {m_payment, ofPayment},
                                                      {u"invoice:\"45 982\""_s, {}},
                                                      {u"45982 type:payment.completed"_s, {u"webhook"_s}}}) {
            typeInto(parked()->filterField(), filter);
            QTRY_COMPARE_WITH_TIMEOUT(parkedStages(), stages, kWait);
        }
        m_console->sql("update tekil.webhook_delivery set state = 'pending'");
        open(u"support1"_s, u"45982 type:payment.completed stage:webhook"_s);
        QTRY_COMPARE_WITH_TIMEOUT(column(u"stage"_s), QStringList{u"Webhook"_s}, kWait);
        for (const QString& wrong : {u"state:x"_s, u"stage:"_s, u"stage:x"_s, u"type:x"_s, u"payment:1"_s, u"\"a"_s,
                                     u"stage:queue stage:outbox"_s})
            QVERIFY2(!Filter::parse(messageSyntax(), wrong, {}).error.isEmpty(), qPrintable(wrong));
    }

    void theDetailShowsThePayloadAsTextAndLeadsToThePayment()
    {
        m_console->openInbox(u"operations1"_s, {});
        const MessageDetail* detail = inspectParked(u"queue"_s);
        QTRY_COMPARE_WITH_TIMEOUT(detail->payload()->toPlainText(), u"<h1>no JSON"_s, kWait);
        QVERIFY(!detail->acts()->button(u"payment"_s)->isEnabled());
        for (const QLabel* label : detail->findChildren<QLabel*>())
            QVERIFY2(label->textFormat() == Qt::PlainText && !label->toolTip().contains(u"<b>"_s),
                     qPrintable(label->text()));
        inspectParked(u"outbox"_s);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(detail).contains(u"first 16,000 of 10,000,000 bytes"_s), kWait);
        inspectParked(u"webhook"_s);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(detail).contains(u"https://shop.example/hook\n"_s), kWait);
        shootScreens(*m_console->window(), u"messages-parked"_s);
        QTest::mouseClick(detail->acts()->button(u"payment"_s), Qt::LeftButton);
        QCOMPARE(m_console->window()->page()->id(), u"record"_s);
        QCOMPARE(m_console->window()->page()->place().record, m_payment);
    }

    void supportSeesNoPayloadAndCannotAct()
    {
        m_console->openInbox(u"support1"_s, {});
        const MessageDetail* detail = inspectParked(u"webhook"_s);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(detail).contains(u"may not see payloads"_s), kWait);
        QVERIFY(detail->payload()->toPlainText().isEmpty());
        for (const QString& action : {u"retry"_s, u"discard"_s})
            QVERIFY2(!detail->acts()->button(action)->isEnabled(), qPrintable(action));
        open(u"support1"_s);
        inspect(0);
        for (const QString& action : {u"retry"_s, u"retryAll"_s})
            QVERIFY2(!panel()->acts()->button(action)->isEnabled(), qPrintable(action));
    }

    void parkedMessagesOfOneStageAndMerchantAreResentTogether()
    {
        addQueued(4, "parked");
        m_console->openInbox(u"operations1"_s, {});
        Button* resend = inspectParked(u"queue"_s)->acts()->button(u"retry"_s);
        QCOMPARE(resend->text(), u"Resend 5 messages"_s);
        QTest::mouseClick(resend, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(parked()->model()->rowCount(), 0, kWait);
        QCOMPARE(m_console->sql("select count(*) from tekil.queue_message where state = 'pending' and tries = 0"), "5");
        QCOMPARE(m_console->sql("select count(*) from console.message where state = 'parked'"), "2");
    }

    void retryAllTakesOnlyTheMessagesThatItCounted()
    {
        addQueued(kMostMessages + 11, "pending");
        m_console->sql("update tekil.queue_message set next_at = now() + interval '1 h' where state = 'pending'");
        open(u"finance1"_s, u"stage:queue"_s);
        const std::string later = "select count(*) from tekil.queue_message where next_at > now()";
        click(u"retryAll"_s);
        auto* dialog = openDialog<RetryAllDialog>();
        QVERIFY(dialog);
        QTRY_COMPARE_WITH_TIMEOUT(dialog->actButton()->text(), u"Retry 5,000"_s, kWait);
        QVERIFY(textsUnder(dialog).contains(u"More than 5,000"_s));
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql(later), "11", kWait);
        click(u"retryAll"_s);
        dialog = openDialog<RetryAllDialog>();
        QVERIFY(dialog);
        QTRY_COMPARE_WITH_TIMEOUT(dialog->actButton()->text(), u"Retry 11"_s, kWait);
        m_console->sql("insert into tekil.queue_message values ('late', null, '', 'pending', 1, now() + interval '1 "
                       "h', null, now())");
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql(later), "1", kWait);
    }

    void aDiscardNeedsAReasonWhichTheTimelineShows()
    {
        m_console->openInbox(u"operations1"_s, {});
        const ActionBar* row = inspectParked(u"webhook"_s)->acts();
        QTest::mouseClick(row->button(u"discard"_s), Qt::LeftButton);
        auto* dialog = openDialog<DiscardDialog>();
        QVERIFY(dialog);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QVERIFY(dialog->isVisible());
        QTest::keyClicks(dialog->reasonField(), u"shop has closed"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(parked()->model()->rowCount(), 0, kWait);
        QTest::mouseClick(row->button(u"payment"_s), Qt::LeftButton);
        const auto* inspector = recordIn(m_console->window());
        QTRY_VERIFY_WITH_TIMEOUT(inspector && inspector->record(), kWait);
        const history::HistoryStep last = history::stepsOf(*inspector->record()).back();
        QCOMPARE(last.text, u"operations1 discarded webhook payment.completed"_s);
        QCOMPARE(last.details, u"shop has closed"_s);
    }

    void pagingKeepsEveryMessageWhenTimesAreEqual()
    {
        open(u"support1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->statusParts(), QStringList{u"Messages: 1"_s}, kWait);
        addQueued(450, "pending");
        QTRY_VERIFY_WITH_TIMEOUT(panel()->statusParts().front().endsWith(u"or more"_s), kWait);
        m_console->window()->session()->setPaused(true); // a refresh would fill in rows that paging had skipped
        settle();
        KeysetModel* model = panel()->model();
        QTRY_VERIFY_WITH_TIMEOUT((model->fetchMore({}), model->rowCount() == 451), kWait);
        QVERIFY(!model->canFetchMore({}));
    }

    void aLongListIsReadFromTheIndexes()
    {
        m_console->sql(
            "insert into tekil.outbox_message select operation_id, n, 'PaymentUnknown', '',"
            " (array['pending', 'parked'])[n % 2 + 1], 0, now() + n * interval '1 s', now()"
            " from tekil.payment, generate_series(3, 40000) n;"
            "insert into tekil.webhook_delivery select operation_id, sequence, merchant_id, kind, body, state,"
            " 0, next_at, null, null, now() from tekil.outbox_message join tekil.payment using (operation_id)"
            " where sequence > 2;"
            "insert into tekil.queue_message select sequence, null, '', state, 0, next_at, null, now()"
            " from tekil.outbox_message; analyze");
        m_console->sql("create function public.plan_of(q text) returns setof text language plpgsql"
                       " as $$begin return query execute 'explain (analyze, costs off, timing off) ' || q; end$$");
        for (const MessageList list : {MessageList::Parked, MessageList::Waiting}) {
            QString query = retryableQuery(list, {}, 201).text;
            const std::string mostRows = m_console->sql(
                "select max(substring(p from 'rows=(\\d+)')::int) from public.plan_of($q$"
                + query.replace(u":limit"_s, u"201"_s).toStdString() + "$q$) p");
            QVERIFY2(std::stoi(mostRows) < 1'000, mostRows.c_str());
        }
    }

    void aWebhookAttemptShowsItsOutcomeAndItsNextAttempt()
    {
        constexpr std::int64_t kAtUs = 1'772'719'629'000'000; // 2026-03-05T14:07:09Z
        const auto attempt = [](int number, const QString& outcome, QJsonObject facts) {
            facts.insert(u"type"_s, u"payment.completed"_s);
            facts.insert(u"attempt"_s, number);
            facts.insert(u"outcome"_s, outcome);
            return payments::KeyEvent{u"webhook"_s, facts, kAtUs + number, {}, {}};
        };
        payments::PaymentRecord record;
        record.events = {
            attempt(1, u"failed"_s, {{u"httpStatus"_s, 500}, {u"nextAt"_s, u"2026-03-05T14:07:14.000Z"_s}}),
            attempt(2, u"parked"_s, {{u"error"_s, u"connection refused"_s}}),
            attempt(3, u"delivered"_s, {{u"httpStatus"_s, 204}})};
        QStringList lines;
        for (const history::HistoryStep& event : history::stepsOf(record))
            lines << event.text + u'|' + event.details;
        QCOMPARE(lines, (QStringList{u"Webhook payment.completed failed, attempt 1|HTTP 500 · next attempt at "_s
                                         + momentText(kAtUs + 5'000'000, kAtUs),
                                     u"Webhook payment.completed parked after attempt 2|connection refused"_s,
                                     u"Webhook payment.completed delivered, attempt 3|"_s}));
    }

    void anAlarmNamesItsSubjectAndItsCause()
    {
        const auto alarm = [](const QString& kind, const QString& subject, const QString& cause) {
            Alarm made;
            made.kind = kind;
            made.subject = subject;
            made.cause = cause;
            made.thousandths = 600'000;
            return made;
        };
        const Alarm gone = alarm(u"webhook_disabled"_s, u"shop"_s, {});
        QCOMPARE(alarmTitle(gone, 0), u"Webhooks to shop are disabled after HTTP 410"_s);
        QCOMPARE(placeOf(gone).filter, u"tab:waiting stage:webhook merchant:shop"_s);
        QCOMPARE(alarmTitle(alarm(u"clock"_s, u"pay1:7"_s, u"slow"_s), 0).simplified(),
                 u"The clock of engine pay1:7 is 10 min 00 s slow"_s);
        const Alarm refusing = alarm(u"provider_refusing"_s, u"bank"_s, u"disabled"_s);
        QCOMPARE(alarmTitle(refusing, 0), u"Payments through bank are being refused"_s);
        QVERIFY(alarmDetail(refusing, 0).endsWith(u"the provider is disabled"_s));
        QVERIFY(alarmNextStep(refusing).startsWith(u"Enable the provider"_s));
        const Alarm fetch = alarm(u"fetch_failing"_s, u"stripe"_s, u"unauthorized"_s);
        QCOMPARE(alarmTitle(fetch, 0), u"Settlement data of stripe cannot be fetched"_s);
        QVERIFY(alarmDetail(fetch, 0).endsWith(u"Credentials rejected"_s));
    }

    void aParkedAlarmOpensItsStage()
    {
        Alarm alarm;
        alarm.kind = u"parked_messages"_s;
        alarm.subject = u"webhook"_s;
        alarm.thousandths = 2'000;
        QCOMPARE(alarmTitle(alarm, 0), u"Parked webhooks: 2"_s);
        const auto [pageId, filter] = placeOf(alarm);
        open(u"support1"_s, u"tab:waiting"_s);
        Q_EMIT m_page->listWanted(pageId, filter);
        QCOMPARE(m_console->window()->page(), parked());
        QCOMPARE(parkedStages(), QStringList{u"webhook"_s});
    }
};

TEKIL_TEST(MessagesPageTest)

#include "messages_test.moc"
