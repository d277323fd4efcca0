// The fees of several payments are one ledger transaction, and each payment still has its own fee everywhere.
#include "sql_queries.h"
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class FeeBatchesTest : public QObject {
    Q_OBJECT

    // As the API and the console's record show it.
    static std::string feeOf(const CardShop& shop, const OperationPtr& sale)
    {
        const std::string id = test::quoted(sale->id.text());
        return shop.books.sql("select concat_ws(' ', ('{\"a\":0' || tekil.merchant_fee(" + id
                              + ") || '}')::jsonb ->> 'fee', (select string_agg(e.amount_minor::text, '/' order by "
                                "e.posted_us, e.line) from console.fee_entries("
                              + id + ") e))");
    }
    static std::string postedFees(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(e.amount_minor::text, ' ' order by e.amount_minor) from "
                              "tekil.ledger_transaction t join tekil.ledger_entry e using (transaction_id) "
                              "where t.kind = 'fee' and e.line = 2");
    }

private Q_SLOTS:
    void aBatchHasOneOwnerDayAndSign()
    {
        Treasury tekil;
        CardShop shop(tekil), other(tekil, "stripe", shop.provider);
        shop.bePlatform();
        const auto a = shop.sell("a", 10'000), b = shop.sell("b", 20'000), c = other.sell("c", 30'000);
        const auto d = other.sell("d", 40'000), e = shop.sell("e", 50'000), f = shop.sell("f", 60'000);
        std::string rows = CardShop::kReportHeader;
        for (const BalanceRow& row : std::vector<BalanceRow>{{"charge", 10'000, 100, "pi_a"},
                                                             {"charge", 30'000, 300, "pi_c"},
                                                             {"charge", 20'000, 200, "pi_b"},
                                                             {"charge", 40'000, 400, "pi_d"},
                                                             {"charge", 50'000, -300, "pi_e"}})
            rows += shop.rowText(row);
        shop.day = shop.day.addDays(-1);
        shop.load(rows + shop.rowText({"charge", 60'000, 600, "pi_f"}));
        QCOMPARE(postedFees(shop), "-300 300 600 700");
        QCOMPARE(feeOf(shop, a), "1.00 -100/100");
        QCOMPARE(feeOf(shop, b), "2.00 -200/200");
        QCOMPARE(feeOf(shop, c), "3.00 -300/300");
        QCOMPARE(feeOf(shop, d), "4.00 -400/400");
        QCOMPARE(feeOf(shop, e), "-3.00 300/-300");
        QCOMPARE(feeOf(shop, f), "6.00 -600/600");
        QCOMPARE(other.balance() + shop.books.failedChecks(), "693.00 0.00 693.00");
    }

    void oneStepPostsForFewMerchants()
    {
        Treasury tekil;
        CardShop first(tekil), second(tekil, "stripe", first.provider), third(tekil, "stripe", first.provider);
        first.bePlatform();
        std::string rows = CardShop::kReportHeader;
        std::int64_t fee = 0;
        for (CardShop* shop : {&first, &second, &first, &third, &second}) {
            const std::string invoice = std::to_string(fee += 100);
            shop->sell(invoice, 10'000);
            rows += first.rowText({"charge", 10'000, fee, "pi_" + invoice});
        }
        first.import(rows);
        constexpr std::int64_t kLines = 10; // of at most two merchants
        must(first.books.engine.run(sql::settlement::clear, db::Params().add(first.books.instance).add(kLines)));
        QCOMPARE(postedFees(first), "200 400");
        first.books.apply();
        QCOMPARE(postedFees(first) + first.books.failedChecks(), "200 400 400 500");
    }

    void theDetailedJournalListsEachFeeAlsoAfterAVoid()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        shop.sell("a", 10'000);
        shop.sell("b", 20'000);
        shop.moveToDay();
        const std::string file = shop.report({{"charge", 10'000, 100, "pi_a"}, {"charge", 20'000, 250, "pi_b"}});
        shop.books.call("ops1", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'carried')");
        QCOMPARE(shop.close(), "executed");
        const auto journal = [&shop] {
            return shop.books.sql(
                "select string_agg(concat_ws(' ', j ->> 'line', j ->> 'invoice', j ->> 'debit', '/', j ->> 'credit', "
                "j ->> 'rows'), ', ') from tekil.day_export_json('2024-03-04', 'detailed-journal', true) t, "
                "cast(t as jsonb) j where j ->> 'description' like 'Tekil fee of payment %' or j ->> 'record' = "
                "'total'");
        };
        const std::string expected = "1 a 1.00 /, 2 a / 1.00, 3 b 2.50 /, 4 b / 2.50, 303.50 / 303.50 8";
        QCOMPARE(postedFees(shop), "350");
        QCOMPARE(journal(), expected);
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(journal() + shop.books.failedChecks(), expected);
    }

    void verifyFindsAWrongFeeAlsoFromAClosedDay()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        for (const char* invoice : {"a", "b", "c"})
            shop.sell(invoice, 10'000);
        shop.report({{"charge", 10'000, 100, "pi_a"}, {"charge", 10'000, 250, "pi_b"}, {"charge", 10'000, -7, "pi_c"}});
        shop.books.moveTo("2024-03-03 12:00Z"); // the file's import; its fees stay on their day
        shop.books.call("ops1", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'carried')");
        QCOMPARE(shop.close(), "executed");
        db::Connection root = connectTo(shop.books.database, "postgres");
        for (const std::string start : {"-infinity", "2024-03-04Z"})
            for (const auto& [change, subject] :
                 {std::pair("select", ""),
                  std::pair("update tekil.clearing_line set fee_minor = 1 where fee_minor = 100", "fee batch"),
                  std::pair("delete from tekil.clearing_line where fee_minor > 0", "fee batch"),
                  std::pair("update tekil.fee_batch set amounts[1] = 1", "fee batch"),
                  std::pair("update tekil.clearing_line set fee_minor = 1 where fee_minor = -7", "fee of line"),
                  std::pair("delete from tekil.clearing_line where fee_minor = -7", "transaction")}) {
                const db::Rows found = must(root.exec(
                    "begin; set local session_replication_role = replica;"s + change
                    + "; select concat(min(regexp_replace(subject, ' \\S+$', ''))) from tekil.verify_token_payments('"
                    + start + "')"));
                must(root.exec("rollback"));
                QCOMPARE(std::string(found.text(0, 0)), subject);
            }
    }

    void anExportIsTheSameInManyParts()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        for (const char* hour : {"09", "10", "11"}) {
            shop.sell(hour, 10'000);
            shop.books.moveTo("2024-03-04 "s + hour + ":00Z");
        }
        shop.report({{"charge", 10'000, 100, "pi_09"}, {"charge", 10'000, 250, "pi_10"}});
        shop.books.call("ops1", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'carried')");
        QCOMPARE(shop.close(), "executed");
        for (const std::string report : {"'detailed-journal'", "'hledger'"}) {
            const std::string period = "'2024-03-04', '2024-03-04', " + report;
            const std::string parts = "tekil.export_parts(tekil.export_of(" + period + "), 2) p";
            QVERIFY(std::stoi(shop.books.sql("select count(*) from " + parts)) >= 4);
            QCOMPARE(shop.books.sql("select string_agg(l, '|') from " + parts + ", console.export_lines(" + period
                                    + ", false, null, true, p.day, p.since, p.until) l"),
                     shop.books.sql("select string_agg(l, '|') from console.period_export(" + period + ", true) l"));
        }
        QCOMPARE(shop.books.sql("select count(*) filter (where l like 'line,%') || ' ' || max(l) filter (where l like "
                                "'end,%') from tekil.day_export('2024-03-04', 'detailed-journal', true) l"),
                 "10 end,2024-03-04,UTC,,,,,,,,,,10,,,,,,");
    }

    void aVoidReversesOnlyTheFeesOfItsOwnLines()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        const auto a = shop.sell("a", 10'000), b = shop.sell("b", 20'000);
        const std::string kept = shop.rowText({"charge", 10'000, 100, "pi_a"});
        const std::string wrong = shop.rowText({"charge", 20'000, 250, "pi_b"});
        const std::string first = shop.load(CardShop::kReportHeader + kept + wrong);
        const std::string second = shop.load(CardShop::kReportHeader + kept);
        QCOMPARE(postedFees(shop) + " " + shop.balance(), "350 296.50 0.00 296.50");

        QCOMPARE(shop.books.act("void_settlement", first), "executed");
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "299.00 0.00 99.00");
        QCOMPARE(feeOf(shop, a) + "," + feeOf(shop, b), "1.00 -100/100,");
        QCOMPARE(shop.books.act("void_settlement", second), "executed");
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "300.00 0.00 0.00");
        shop.load(CardShop::kReportHeader + kept + wrong);
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "296.50 0.00 296.50");
    }

    void aChangeOfTheSettingLeavesEarlierFees()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000);
        shop.sell("b", 20'000);
        shop.report({{"charge", 10'000, 100, "pi_a"}, {"charge", 20'000, 250, "pi_b"}});
        shop.set("provider", shop.provider, R"("feesPaidBy":"operator")");
        shop.books.sql("select tekil.clear_again(line_id) from tekil.settlement_line");
        shop.books.apply();
        QCOMPARE(postedFees(shop) + " " + shop.balance() + shop.books.failedChecks(), "350 296.50 0.00 296.50");
    }

    // The operator bore these fees when the debt was written off, so the void returns them to the operator.
    void aVoidRepaysAWrittenOffDebt()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.set("provider", shop.provider, R"("feesPaidBy":"merchant")");
        shop.sell("a", 10'000);
        shop.sell("b", 20'000);
        QCOMPARE(shop.withdraw(30'000), "Completed");
        const std::string file = shop.report({{"charge", 10'000, 100, "pi_a"}, {"charge", 20'000, 250, "pi_b"}});
        shop.books.sql("update tekil.debt set case_due_at = now()");
        shop.books.apply();
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("debt")), "executed");
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "0.00 0.00 0.00");
        QVERIFY(shop.books.system().find("loss") == std::string::npos);
    }
};

TEKIL_TEST(FeeBatchesTest)
#include "fee_batches_test.moc"
