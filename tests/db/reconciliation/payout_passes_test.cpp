// Payouts that are matched in many transactions get the results of one, whatever happens between the batches.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <memory>
#include <string>
#include <vector>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class PayoutPassesTest : public QObject {
    Q_OBJECT

    static constexpr const char* kResults = R"(
        select concat_ws(' | ',
            (select string_agg(concat_ws(' ', a.payout_id, a.part, a.arrived_minor, a.rule, d.line_id), ', '
                               order by a.payout_id, a.part, d.line_id)
               from tekil.payout_arrival a join tekil.deposit_arrival d using (arrival_id)),
            (select string_agg(concat_ws(' ', line_id, rule, payouts), ', ' order by line_id, payouts)
               from tekil.settlement_proposal),
            (select string_agg(concat_ws(' ', kind, subject, at_risk_minor), ', ' order by kind, subject)
               from tekil.reconciliation_case where kind like 'payout%'),
            (select count(*) from tekil.payout where next_at <= clock_timestamp())))";

    std::unique_ptr<SettlementBooks> m_books;

    std::string sql(const std::string& text) const { return m_books->sql(text); }
    // Whether another batch follows.
    bool matchBatch(int most = 1)
    {
        return must(m_books->engine.exec("select from tekil.match_payouts(gen_random_uuid(), " + std::to_string(most)
                                         + ") where what = 'more'"))
                   .count()
               > 0;
    }
    void finishPass()
    {
        for (int batches = 0; matchBatch(); ++batches)
            QVERIFY(batches < 100);
        QCOMPARE(m_books->count("payout_candidate") + m_books->count("planned_fit"), "00"s);
    }
    // Payouts PAYOUT7000 and so on, each with a deposit that names it.
    void importNamedPayouts(int count)
    {
        std::vector<Paid> payouts;
        std::vector<Came> deposits;
        for (int i = 0; i < count; ++i) {
            payouts.push_back({"PAYOUT" + std::to_string(7'000 + i), 1'000 + i});
            deposits.push_back({"06.03.2026", payouts.back().reference, payouts.back().amountMinor});
        }
        m_books->import(payoutFile(payouts));
        m_books->import(statementOf(deposits));
    }

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), ""s); }

    void batchesGiveTheResultsOfOneTransaction()
    {
        m_books->import(payoutFile({{"PAYOUT7001", 1'000},
                                    {"PAYOUT7002", 1'000},
                                    {"PAYOUT7003", 300},
                                    {"PAYOUT7004", 400},
                                    {"PAYOUT7005", 5'000},
                                    {"PAYOUT7006", 6'000},
                                    {"PAYOUT7007", 77'000}}));
        m_books->import(posExtract(*m_books, {{"9000001", "454360", 2'000},
                                              {"9000002", "454360", 2'000},
                                              {"9000003", "454360", 3'300},
                                              {"9000004", "454360", 4'400}}));
        m_books->import(statementOf({{"06.03.2026", "PAYOUT7001 PAYOUT7002", 1'000},
                                     {"06.03.2026", "PAYOUT7003 PAYOUT7004", 700},
                                     {"06.03.2026", "PAYOUT7005", 4'900},
                                     {"06.03.2026", "EFT", 6'000},
                                     {"06.03.2026", "POS 9000001 9000002", 2'000},
                                     {"06.03.2026", "POS 9000003", 3'300},
                                     {"09.03.2026", "POS 9000004", 4'400},
                                     {"20.03.2026", "EFT", 1}}));
        must(m_books->owner.exec("begin; select tekil.settle_payouts(gen_random_uuid(), null)"));
        const std::string atOnce(must(m_books->owner.exec(kResults)).text(0, 0));
        must(m_books->owner.exec("rollback"));

        finishPass();
        QCOMPARE(sql(kResults), atOnce);
        QCOMPARE(m_books->count("payout_arrival"), "6"s);
        // Either merchant could have had the deposit that names both, had the other been out of sight.
        QCOMPARE(m_books->count("payout where merchant_no in ('9000001', '9000002') and next_at is not null"), "2"s);
    }

    void eachTransactionBooksOneBatch()
    {
        importNamedPayouts(7);
        for (const char* booked : {"3", "6", "7"}) {
            QVERIFY(matchBatch(3));
            QCOMPARE(m_books->count("payout_arrival"), booked);
            must(m_books->engine.reconnect());
        }
        QVERIFY(!matchBatch(3));
    }

    void aChangeBetweenBatchesStopsThePlannedMatches_data()
    {
        QTest::addColumn<QString>("change");
        QTest::newRow("payout") << "update tekil.payout set names = '{OTHER9999}' where next_at is not null";
        QTest::newRow("deposit") << "update tekil.deposit set is_counted = false "
                                    "where line_id in (select line_id from tekil.open_deposit)";
        QTest::newRow("refusal")
            << "insert into tekil.settlement_proposal (rule, line_id, payouts, at, outcome, ended_by, ended_at, reason)"
               " select rule, deposits[1], payouts, now(), 'refused', 'ada', now(), 'wrong' from tekil.planned_fit";
    }
    void aChangeBetweenBatchesStopsThePlannedMatches()
    {
        QFETCH(QString, change);
        importNamedPayouts(3);
        QVERIFY(matchBatch());
        sql(change.toStdString());
        finishPass();
        sql("update tekil.deposit set is_counted = true"); // for the ledger check
        QCOMPARE(m_books->count("payout_arrival"), "1"s);
    }

    void aRivalThatIsImportedBetweenBatchesCounts()
    {
        importNamedPayouts(2);
        m_books->import(posExtract(*m_books, {{"9000001", "454360", 2'000}}));
        m_books->import(statementOf({{"06.03.2026", "POS 9000001 9000002", 2'000}}));
        QVERIFY(matchBatch());
        m_books->import(posExtract(*m_books, {{"9000002", "454360", 2'000}}));
        finishPass();
        QCOMPARE(m_books->count("payout_arrival"), "2"s);
    }

    void anEngineMatchesManyPayoutsWithoutATimeout()
    {
        importNamedPayouts(520);
        sql("create function public.refuse_timeout() returns trigger language plpgsql as $$ begin "
            "assert current_setting('statement_timeout') = '0'; return null; end $$; "
            "create trigger refuse_timeout after insert on tekil.payout_arrival execute function "
            "public.refuse_timeout()");
        auto engine = must(db::Connection::open(m_books->database.dsn("tekil_engine"),
                                                jobs::batchSettings("test", std::chrono::minutes(1))));
        m_books->applyWith(engine);
        sql("drop function public.refuse_timeout cascade");
        QCOMPARE(sql("select count(*) || ' in ' || count(distinct at) from tekil.payout_arrival"), "520 in 2"s);
        QCOMPARE(must(engine.exec("show statement_timeout")).text(0, 0), "1min"s);
    }
};

TEKIL_TEST(PayoutPassesTest)
#include "payout_passes_test.moc"
