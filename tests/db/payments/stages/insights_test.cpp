// The Insights rollups against a recount of the payments, which shares no SQL with them.
#include "core/metrics/insights.h"
#include "tests/db/payments/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class InsightsTest : public QObject {
    Q_OBJECT

    std::string sql(const std::string& text) const { return m_shop->books.sql(text); }

    OperationPtr charge(const std::string& status, const std::string& members = {})
    {
        const OperationPtr started = m_shop->accepted(m_shop->order(R"("description":"test")"));
        return status == "unknown" ? m_shop->lose(started)
                                   : m_shop->answer(started, {status, started->id.text(), {}, members});
    }
    // Spreads the payments that are still young over the past weeks.
    void age() const
    {
        sql("update tekil.payment p set created_at = now() - interval '1 hour' - interval '37 hours' * n.place from "
            "(select "
            "operation_id, row_number() over (order by created_at) as place from tekil.payment where created_at > "
            "now() - "
            "interval '30 min') n where n.operation_id = p.operation_id");
    }
    bool step(int batch = 1'000) const
    {
        return sql("select tekil.roll_up_insights(" + std::to_string(batch) + ")") == "t";
    }
    // Whether the job has caught up. It waits for every transaction of the cluster, such as autovacuum's.
    bool catchUp()
    {
        must(metrics::rollUpInsights(m_shop->books.engine));
        return sql("select counted_from = '-infinity' and counted_until > now() - interval '1 min' and not exists "
                   "(select "
                   "from tekil.insight_change where created_at < counted_until) from tekil.insight_progress")
               == "t";
    }
    void dispute(const OperationPtr& payment) const
    {
        sql("insert into tekil.dispute (dispute_id, operation_id, provider_id, merchant_id, source, line_ids, status, "
            "is_inquiry, is_answered, amount_minor, taken_minor, currency, fee_minor, fee_currency, is_waiting, "
            "opened_at) "
            "select gen_random_uuid(), operation_id, provider_id, merchant_id, 'event', '{}', 'open', false, false, 1, "
            "0, "
            "currency, 0, currency, false, now() from tekil.payment where operation_id = '"
            + payment->id.text() + "'");
    }

    static std::string periods()
    {
        return "(select array_agg(f) as froms, array_agg(f + d) as untils from (select extract(epoch from "
               "now())::bigint / "
               "900 * 900 - 900 as t) n, lateral (values (t - 86400 * 400, 86400 * 400), (t - 86400 * 9 - 2700, 86400 "
               "* 7 "
               "+ 900), (t - 86400 * 3, 86400 * 2)) v (f, d)) q";
    }
    std::string rolledUp() const
    {
        return sql(
            "select string_agg(concat_ws(' ', slot, payments, completed, failed, unknown, refunded, disputed, "
            "checkouts_ended, checkouts_completed, responses, slow_responses, volume_minor, refunded_minor, (select "
            "string_agg(d.code || '=' || d.payments, ',' order by d.code) from console.insight_declines(froms, "
            "untils, '', '', '') d where d.slot = i.slot)), '; ' order by slot) from "
            + periods() + ", console.insights(froms, untils, 'provider', '', '', '') i");
    }
    std::string recounted() const
    {
        return sql(
            "with f as (select slot, p.*, coalesce(stage, status) as shown, exists (select from tekil.staged_payment "
            "s where payment_id = p.operation_id and return_url is not null) as is_page, (select min(ended_at - "
            "started_at) from tekil.provider_attempt a where a.operation_id = p.operation_id and http_status is not "
            "null and p.completed_at is not null) as took from "
            + periods()
            + ", unnest(froms, untils) with ordinality r (f, u, slot), tekil.payment p where created_at >= "
              "to_timestamp(f) and created_at < to_timestamp(u)) select string_agg(line, '; ' order by slot) from "
              "(select slot, concat_ws(' ', slot, count(*), sum((shown = 'Completed')::int), sum((shown = "
              "'Failed')::int), sum((shown = 'Unknown')::int), sum((refunded_minor > 0)::int), sum((operation_id in "
              "(select operation_id from tekil.dispute where status <> 'voided'))::int), sum((is_page and "
              "completed_at is not null)::int), sum((is_page and shown = 'Completed')::int), count(took), count(*) "
              "filter (where took > '1 s'), sum(coalesce(captured_minor, amount_minor) * (shown = 'Completed')::int), "
              "sum(refunded_minor), (select string_agg(code || '=' || n, ',' order by code) from (select "
              "coalesce(decline_code, failure_code) as code, count(*) as n from f g where g.slot = f.slot and "
              "g.shown = 'Failed' group by 1) c)) as line from f group by slot) l");
    }

    std::unique_ptr<StagedShop> m_shop;

private Q_SLOTS:
    void init() { m_shop = std::make_unique<StagedShop>(); }
    void cleanup() { m_shop.reset(); }

    void lateChangesAgreeWithARecount()
    {
        const auto paid = charge("captured"), unknown = charge("unknown"), page = m_shop->page(),
                   abandoned = m_shop->page();
        const auto hold = m_shop->hold(), canceled = m_shop->hold();
        charge("declined", R"(,"declineCode":"expired_card")");
        charge("unknown");
        QCOMPARE(m_shop->books.count("insight_change"), "0"s); // young payments write nothing
        sql("update tekil.provider_attempt set started_at = started_at - interval '2 s' where operation_id = '"
            + paid->id.text() + "'");
        dispute(paid);
        age();
        QTRY_VERIFY(catchUp());
        QCOMPARE(rolledUp(), recounted());
        QVERIFY2(rolledUp().starts_with("1 9 2 1 2 0 1 0 0 3 1 20000 0 expired_card=1;"), rolledUp().c_str());

        m_shop->resolve(unknown, "not_charged");
        m_shop->report(page, {"captured", "PAID"});
        m_shop->report(abandoned, {"expired", "GONE"});
        m_shop->answer(m_shop->capture(hold, R"({"amount":"40.00"})"), {"captured", "HOLD"});
        m_shop->answer(m_shop->cancel(canceled), {"canceled", "HOLD"});
        m_shop->finish(m_shop->accepted(OperationKind::Refund),
                       {.proof = providers::Proof::Captured, .reference = "REFUND", .httpStatus = 200});
        dispute(page);
        dispute(page);
        sql("update tekil.dispute set status = 'voided', closed_at = now() where operation_id = '" + paid->id.text()
            + "'");
        QTRY_VERIFY(catchUp());
        QCOMPARE(rolledUp(), recounted());
        QVERIFY2(rolledUp().starts_with("1 9 4 3 1 1 1 2 1 7 1 34000 1000 expired=1,expired_card=1,not_charged=1;"),
                 rolledUp().c_str());
    }

    void notChargedIsCountedBySource()
    {
        const auto manual = charge("unknown"), settled = charge("unknown");
        m_shop->resolve(manual, "not_charged");
        age();
        QTRY_VERIFY(catchUp());
        sql("update tekil.provider_attempt set send_before = now() - interval '1 s'");
        sql("select tekil.end_unknown_payment('" + settled->id.text()
            + "', 'not_charged', null, 'settlement', 'f', now())");
        QTRY_VERIFY(catchUp());
        QCOMPARE(sql("select string_agg(code || '=' || payments, ' ' order by code) from " + periods()
                     + ", console.insight_reasons(froms, untils, '', '', '') where slot = 1"),
                 "not_charged/operator=1 not_charged/settlement=1"s);
        QCOMPARE(rolledUp(), recounted());
    }

    void aBackfillSurvivesChangesAndLostSteps()
    {
        std::vector<OperationPtr> unknown;
        unknown.reserve(8);
        for (int i = 0; i < 8; ++i)
            unknown.push_back(charge("unknown"));
        age();
        sql("delete from tekil.insight_change"); // as after an upgrade
        QTRY_VERIFY(sql("select counted_from is not null from tekil.insight_progress") == "t" || step(2));
        QCOMPARE(sql("select backfill_percent from console.insight_progress"), "22"s);
        for (const OperationPtr& payment : unknown) {
            m_shop->resolve(payment, "not_charged");
            sql("begin; select tekil.roll_up_insights(1); rollback"); // a killed engine
            step(1);
        }
        QTRY_VERIFY(catchUp());
        QCOMPARE(rolledUp(), recounted());
        QCOMPARE(sql("select counted_from_us is null and backfill_percent is null from console.insight_progress"),
                 "t"s);
    }

    // A payment is as old as its claim, which another engine may take over much later.
    void aPaymentAcceptedLateIsCounted()
    {
        age();
        QTRY_VERIFY(catchUp());
        const auto late = m_shop->order(R"("description":"test")");
        m_shop->context.inFlight.add(late);
        m_shop->run<operations::ClaimStep>(late);
        sql("update tekil.idempotency_record set created_at = created_at - interval '2 hours' where operation_id = '"
            + late->id.text() + "'");
        m_shop->run<operations::AcceptStep>(late);
        QTRY_VERIFY(catchUp());
        QVERIFY2(rolledUp().starts_with("1 2 "), rolledUp().c_str());
        QCOMPARE(rolledUp(), recounted());
    }

    void aSecondEngineLeavesTheWorkToTheFirst()
    {
        age();
        auto first = must(db::Transaction::begin(m_shop->books.engine));
        must(first.run({"test.step", "select tekil.roll_up_insights(10)"}));
        QVERIFY(!step());
        must(first.commit());
        QTRY_VERIFY(catchUp());
        QCOMPARE(rolledUp(), recounted());
    }

    void theSweepWaitsForATransactionThatCommitsLate()
    {
        auto slow = must(db::Transaction::begin(m_shop->books.engine));
        must(slow.run({"test.write", "select pg_current_xact_id()"}));
        for (int i = 0; i < 3; ++i)
            step();
        QCOMPARE(sql("select counted_until is null from tekil.insight_progress"), "t"s);
        must(slow.commit());
        QTRY_VERIFY(catchUp());
    }

    void aClockSetBackOrAnotherClusterStopsNothing()
    {
        age();
        QTRY_VERIFY(catchUp());
        sql("update tekil.insight_progress set horizon = now() + interval '1 hour', counted_until = now() + interval "
            "'1 hour'");
        QVERIFY(step());
        sql("update tekil.insight_progress set next_xid = '900000000000'");
        QTRY_VERIFY(catchUp());
        QCOMPARE(rolledUp(), recounted());
    }
};

TEKIL_TEST(InsightsTest)

#include "insights_test.moc"
