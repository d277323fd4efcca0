// A large report is matched before its last transaction, and costs what its lines hold. Costs are pages read.
#include "core/base/money.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <memory>
#include <string>
#include <vector>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;
using Counts = SettlementBooks::Counts;

class LargeReportsTest : public QObject {
    Q_OBJECT

    static constexpr const char* kColumns
        = "transactionDate,transactionType,paymentId,paymentTxId,conversationId,paidPrice\n";

    std::unique_ptr<SettlementBooks> m_books;
    int m_payments = 0, m_rows = 0;
    std::string m_now; // in Istanbul
    std::string m_matchedEarly;

    std::string sql(const std::string& text) const { return m_books->sql(text); }
    // Completed payments of 10.00, with the references CAP-i0 and so on.
    std::vector<Wanted> pay(int count)
    {
        std::vector<Wanted> payments;
        payments.reserve(static_cast<std::size_t>(count));
        for (int i = 0; i < count; ++i)
            payments.push_back(m_books->pay("i" + std::to_string(m_payments++), 1'000));
        return payments;
    }
    Uuid refund(const Wanted& payment, std::int64_t amountMinor, const std::string& proof = "captured")
    {
        const Uuid id = Uuid::next();
        RefundBooks::startWith(m_books->engine, id, payment.id, amountMinor);
        m_books->end(id, m_books->send(id), {.proof = proof, .reference = std::nullopt});
        return id;
    }
    std::string row(const std::string& type, const Wanted& payment, std::int64_t amountMinor, bool hasId = true)
    {
        return m_now + "," + type + ",CAP-" + payment.invoice + "," + std::to_string(++m_rows) + ","
               + (hasId ? payment.id.text() : "") + "," + decimalFromMinor(amountMinor, 2) + "\n";
    }
    reconciliation::ImportReport import(const std::string& rows, std::size_t stepLines)
    {
        const auto goesOn = [this](const reconciliation::ImportProgress& progress) {
            if (progress.phase == reconciliation::ImportPhase::Matching)
                m_matchedEarly = m_books->count("settlement_match_all");
            return true;
        };
        return m_books->import(kColumns + rows, {.profile = reconciliation::shippedProfile("iyzico-sftp"),
                                                 .provider = "bank",
                                                 .goesOn = goesOn,
                                                 .stepLines = stepLines});
    }
    // What an import adds to a statistic of the tables.
    std::int64_t costOf(const std::string& statistic, const std::string& rows, std::size_t stepLines)
    {
        const auto read = [&] {
            must(m_books->engine.exec("select pg_stat_force_next_flush()"));
            must(m_books->importer.exec("select pg_stat_force_next_flush()"));
            sql("select pg_stat_force_next_flush()");
            return std::stoll(sql("select " + statistic));
        };
        const std::int64_t before = read();
        import(rows, stepLines);
        return read() - before;
    }
    std::string refundsByLine() const
    {
        return sql("select string_agg(coalesce(m.leg_id::text, 'none'), ' ' order by l.line_id) "
                   "from tekil.settlement_line l left join tekil.settlement_match m using (line_id) "
                   "where l.kind = 'refund'");
    }

private Q_SLOTS:
    void init()
    {
        m_books = std::make_unique<SettlementBooks>();
        m_now = sql("select to_char(now() at time zone 'Europe/Istanbul', 'YYYY-MM-DD HH24:MI:SS')");
    }
    void cleanup() { QCOMPARE(m_books->complaints(), ""s); }

    void refundsCostTheSameAtAnySize()
    {
        const auto costEach = [this](int count) {
            std::string rows;
            for (const Wanted& payment : pay(count)) {
                refund(payment, 500);
                rows += row("auth", payment, 1'000) + row("refund", payment, 500);
            }
            return costOf("sum(pg_stat_get_blocks_fetched(oid)) from pg_class where relname like 'refund%'", rows,
                          1'000)
                   / count;
        };
        const std::int64_t small = costEach(10), large = costEach(100);
        QVERIFY2(small > 0 && large <= 2 * small, qPrintable(QStringLiteral("%1, then %2").arg(small).arg(large)));
        QCOMPARE(m_books->count("settlement_match where rule = 'R4'"), "110"s);
    }

    void refundsAndItemsMatchAlikeInStepsAndAtOnce_data()
    {
        QTest::addColumn<int>("stepLines");
        QTest::newRow("in steps") << 1;
        QTest::newRow("at once") << 1'000;
    }
    void refundsAndItemsMatchAlikeInStepsAndAtOnce()
    {
        QFETCH(int, stepLines);
        const auto payments = pay(4);
        const Wanted &twice = payments[0], &basket = payments[1], &unsure = payments[2], &over = payments[3];
        const Uuid first = refund(twice, 100), second = refund(twice, 100), ofItems = refund(basket, 500);
        refund(unsure, 200, "unknown");
        refund(unsure, 200, "unknown");
        // Each payment's lines are apart, and some refunds come before their charges.
        std::string rows = row("refund", twice, 100);
        rows += row("refund", basket, 300);
        for (const Wanted& payment : {basket, over})
            rows += row("auth", payment, 400);
        rows += row("auth", twice, 1'000, false);
        rows += row("refund", unsure, 200); // one line cannot end two Unknown refunds
        for (const Wanted& payment : {basket, over})
            rows += row("auth", payment, 600);
        rows += row("refund", basket, 200);
        rows += row("refund", twice, 100, false);
        rows += row("auth", over, 50); // its first two items fit, but all three do not
        const auto report = import(rows, static_cast<std::size_t>(stepLines));
        QCOMPARE(report.matches, (Counts{{"R3", 1}, {"R4", 2}, {"R8", 4}}));
        QCOMPARE(refundsByLine(),
                 first.text() + " " + ofItems.text() + " none " + ofItems.text() + " " + second.text());
        QCOMPARE(m_matchedEarly, stepLines == 1 ? "7"s : "0"s);
    }

    void aDiscardedImportLeavesNoMatchOfAnotherFile()
    {
        const auto payments = pay(2);
        import(row("auth", payments[0], 400), 1'000);
        const std::string rows = row("auth", payments[0], 600) + row("auth", payments[1], 300)
                                 + row("auth", payments[1], 700);
        const auto preview = m_books->import(kColumns + rows, {.profile = reconciliation::shippedProfile("iyzico-sftp"),
                                                               .provider = "bank",
                                                               .preview = true,
                                                               .stepLines = 1});
        QCOMPARE(preview.matches, (Counts{{"R8", 4}}));
        QCOMPARE(m_books->count("settlement_match_all"), "0"s);
        QCOMPARE(import(rows, 1).matches, (Counts{{"R8", 4}}));
        QCOMPARE(m_matchedEarly, "2"s);
    }

    void linesWithoutIdsReadEachPaymentOnce()
    {
        const auto costEach = [this](int count) {
            std::string rows;
            for (const Wanted& payment : pay(count))
                rows += row("auth", payment, 1'000, false);
            return costOf("seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = 'payment'", rows, 1)
                   / count;
        };
        const std::int64_t small = costEach(20), large = costEach(200);
        QVERIFY2(small > 0 && 2 * large <= 3 * small, qPrintable(QStringLiteral("%1, then %2").arg(small).arg(large)));
        QCOMPARE(m_matchedEarly, "220"s);
        QCOMPARE(m_books->count("settlement_reference"), "0"s);
    }

    void aFewLinesWithoutIdsReadOnlyTheirPayments()
    {
        const auto payments = pay(100);
        sql("update tekil.payment set provider_reference = 'CAP-" + payments[1].invoice + "' where invoice_id = '"
            + payments[2].invoice + "'; insert into tekil.compact_reference values ('" + payments[2].id.text()
            + "', 'CAP-" + payments[1].invoice + "'); select pg_stat_force_next_flush()");
        m_now = "2020-01-01 00:00:00"; // no payment is of those days
        const std::string rows = row("auth", payments[0], 1'000, false) + row("auth", payments[1], 1'000, false)
                                 + row("auth", {.key = "", .invoice = "stranger"}, 1'000, false);
        must(m_books->importer.reconnect()); // without the plans of an empty table
        must(m_books->importer.exec("set enable_seqscan = off")); // as the planner decides for a large table
        const std::int64_t read = costOf(
            "seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = 'payment'", rows, 1'000);
        must(m_books->importer.exec("reset enable_seqscan"));
        QVERIFY2(read > 0 && read < 50, std::to_string(read).c_str());
        // Two payments have the second line's reference, so it names neither.
        QCOMPARE(sql("select string_agg(payment_id::text, ' ') from tekil.settlement_line"), payments[0].id.text());
    }

    void manyLinesWithoutIdsFindPaymentsOfOtherDays()
    {
        m_now = "2020-01-01 00:00:00";
        std::string rows;
        for (const Wanted& payment : pay(40))
            rows += row("auth", payment, 1'000, false);
        QCOMPARE(import(rows, 10).matches, (Counts{{"R3", 40}}));
    }
};

TEKIL_TEST(LargeReportsTest)
#include "large_reports_test.moc"
