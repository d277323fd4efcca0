// Refused requests are counted exactly and findable by key, within bounds; and the order of a key's events.
#include "core/payments/pipeline/key_events.h"
#include "tests/db/monitoring/metrics/two_engines.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class RefusalsTest : public QObject {
    Q_OBJECT

    static void refuse(metrics::Recorder& engine, std::int64_t merchant, const std::string& key,
                       std::string_view cause = "provider-unavailable", std::string_view detail = {})
    {
        engine.refused({merchant, merchant == 0 ? "" : "shop", cause, 503, key, detail});
    }
    static std::string charted(const TwoEngines& fleet, const std::string& breakdown, std::int64_t span)
    {
        return fleet.books.sql("select string_agg(subject || '=' || n, ' ' order by subject) from (select subject, "
                               "sum(requests) as n from console.refusal_series(to_timestamp("
                               + std::to_string(fleet.second - span) + "), to_timestamp(" + std::to_string(fleet.second)
                               + "), '" + breakdown + "') group by subject) s");
    }
    static std::string found(const TwoEngines& fleet, const std::string& key)
    {
        return fleet.books.sql("select sum((facts ->> 'times')::int) from console.key_requests(null, '" + key + "')");
    }

private Q_SLOTS:
    void countsOfTwoEnginesAddUpByCauseAndMerchant()
    {
        TwoEngines fleet;
        for (metrics::Recorder* engine : {&fleet.a, &fleet.b, &fleet.b})
            refuse(*engine, fleet.books.merchant, "k1");
        refuse(fleet.a, 0, "k2", "forbidden", "a\0b\xff"s);
        fleet.tick(10);
        for (const std::int64_t span : {300, 2'592'000}) {
            QCOMPARE(charted(fleet, "all", span), "=4"s);
            QCOMPARE(charted(fleet, "cause", span), "forbidden=1 provider-unavailable=3"s);
            QCOMPARE(charted(fleet, "merchant", span), "=1 shop=3"s);
        }
        QCOMPARE(fleet.exported(R"(tekil_refused_requests_total{cause="provider-unavailable",merchant="shop"})"), "2"s);
        QCOMPARE(found(fleet, "k1") + found(fleet, "k2"), "31"s);
    }

    void aFloodIsCountedButKeepsFewKeysAndOnlyDisplacesItsOwn()
    {
        TwoEngines fleet;
        fleet.books.sql("insert into tekil.refused_request values (0, 1, 'oldest', 'forbidden', 403, '', 1, now()), "
                        "(0, 100000, 'newest', 'forbidden', 403, '', 1, now())");
        for (int i = 0; i < 20'000; ++i)
            refuse(fleet.a, 0, "flood" + std::to_string(i));
        refuse(fleet.a, fleet.books.merchant, "k1");
        fleet.tick();
        QCOMPARE(charted(fleet, "all", 300), "=20001"s);
        QCOMPARE(fleet.books.sql("select count(*) from tekil.refused_request where idempotency_key like 'flood%'"),
                 "100"s);
        QCOMPARE(found(fleet, "oldest") + "|" + found(fleet, "newest") + "|" + found(fleet, "k1"), "|1|1"s);
    }

    void keysExpireAfterSevenDays()
    {
        TwoEngines fleet;
        refuse(fleet.a, fleet.books.merchant, "k1");
        fleet.tick();
        fleet.second += 7 * 86'400 - 60;
        fleet.tick();
        QCOMPARE(found(fleet, "k1"), "1"s);
        fleet.second += 120;
        fleet.tick();
        QCOMPARE(found(fleet, "k1"), ""s);
    }

    void retriesOfOneSecondKeepTheirOrder()
    {
        RefundBooks books;
        operations::KeyEvents events;
        for (const char* kind : {"replay", "replay", "mismatch", "replay"})
            events.note(books.merchant, "k1", books.paid.id, kind);
        QVERIFY(events.flush(books.engine, books.instance));
        QCOMPARE(books.sql("select string_agg(kind || (facts ->> 'times'), ' ' order by at_us, event_id) "
                           "from console.key_requests(null, 'k1')"),
                 "replay2 mismatch1 replay1"s);
    }
};

TEKIL_TEST(RefusalsTest)

#include "refusals_test.moc"
