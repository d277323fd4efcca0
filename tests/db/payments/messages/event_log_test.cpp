// The events that a merchant can list: who gets them, their order under concurrent relays, and their retention.
#include "core/payments/outbox/event_retention.h"
#include "tests/db/payments/messages/outbox.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;

namespace {

struct EventLog : Outbox {
    void subscribe() const { sql("insert into tekil.event_subscription select merchant_id from tekil.merchant"); }
    std::string page(const std::string& what, const std::string& after = "null",
                     const std::string& rest = "50, 1000") const
    {
        return sql("select " + what + " from tekil.event_page(" + std::to_string(merchant) + ", '{}', " + after + ", "
                   + rest + ")");
    }
    std::string payments(const std::string& after = "null") const
    {
        return page("string_agg(body::json #>> '{data,operationId}', ' ')", after);
    }
};

void relayOutcome(db::Connection& connection, Uuid payment)
{
    must(connection.run(sql::messages::completeOutbox,
                        db::Params().add(std::vector{payment}).add(std::vector<std::int32_t>{2})));
}

} // namespace

class EventLogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyASubscribersRelayedEventsAreKept()
    {
        EventLog log;
        log.complete();
        log.drain();
        QCOMPARE(log.count("merchant_event"), "0");
        QCOMPARE(log.page("problem"), "off");
        log.subscribe();
        log.complete();
        log.sql("update tekil.outbox_message set state = 'parked', body = 'damaged'");
        log.sql("delete from tekil.outbox_message");
        log.complete(true);
        log.drain();
        QCOMPARE(log.page("string_agg(body::json ->> 'type', ' ')"), "payment.unknown payment.completed");
        QCOMPARE(log.page("count(body) || ' ' || count(place)", "null", "50, 1"), "1 2"); // a short page has a cursor
    }

    void aCursorNeverPassesAnEventThatCommitsLater()
    {
        EventLog log;
        log.subscribe();
        const Uuid oldest = log.complete(), slow = log.complete(), fast = log.complete();
        db::Connection first = log.connect(), second = log.connect();
        must(second.exec("set lock_timeout = 0"));
        auto open = must(db::Transaction::begin(first));
        relayOutcome(first, slow);
        auto other = inThread([&] { relayOutcome(second, fast); });
        const bool hasRun = stepUntil(
            [] {},
            [&] {
                return !log.payments().empty()
                       || log.sql("select count(*) from pg_locks where locktype = 'advisory' and not granted "
                                  "and database = (select oid from pg_database where datname = current_database())")
                              == "1";
            });
        const std::string seen = log.payments();
        must(open.commit());
        other.get();
        QVERIFY(hasRun);
        QCOMPARE(seen, "");
        QCOMPARE(log.payments(), slow.text() + " " + fast.text());

        log.sql("update tekil.merchant_event set position = position + 3600000000"); // the clock is set back
        const std::string cursor = log.page("max(place)");
        log.drain();
        QCOMPARE(log.payments(cursor), oldest.text());
    }

    void aCursorStillWorksAfterARestore()
    {
        EventLog log;
        log.subscribe();
        log.complete();
        log.drain();
        const std::string cursor = log.page("max(place)");
        log.sql("delete from tekil.merchant_event");
        const Uuid later = log.complete();
        log.drain();
        QCOMPARE(log.payments(cursor), later.text());
    }

    void aCursorExpiresOnlyIfItWouldSkipAnEvent()
    {
        EventLog log;
        log.subscribe();
        std::vector<std::string> cursors;
        Uuid last;
        for (const int days : {32, 31, 29}) {
            last = log.complete();
            log.drain();
            cursors.push_back(log.sql("update tekil.merchant_event set position = position - 86400000000 * "
                                      + std::to_string(days) + of(last) + " returning position"));
        }
        must(messages::purgeEvents(log.engine));
        QCOMPARE(log.count("merchant_event"), "1");
        QCOMPARE(log.page("problem", cursors[0]), "expired");
        QCOMPARE(log.payments(cursors[1]), last.text());
        QCOMPARE(log.payments(), last.text());
    }
};

TEKIL_TEST(EventLogTest)
#include "event_log_test.moc"
