// The close reconciles the bank: each statement line is posted on its day, or explained, or on the checklist.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <string>

using namespace tekil;
using namespace tekil::test;

class BankReconciliationTest : public QObject {
    Q_OBJECT

    // A sale of 485.00 on `day`, which is paid out on that day.
    static void payOut(CardShop& shop, const std::string& reference, std::int64_t minor = 48'500)
    {
        shop.sell(reference, minor);
        shop.moveToDay();
        shop.report({{"charge", minor, 0, "pi_" + reference}, {"payout", -minor, 0, reference}});
    }
    static std::string lines(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(concat_ws(' ', kind, statement_minor, posted_minor), ', ' order by "
                              "kind, statement_minor) from console.bank_reconciliation("
                              + quoted(shop.dayText()) + ", " + quoted(shop.dayText()) + ")");
    }
    static std::string bankItems(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(concat_ws(' ', kind, amount_minor), ', ' order by kind) from "
                              "console.day_items("
                              + quoted(shop.dayText()) + ") where kind not in ('clearing', 'missing_file')");
    }
    static std::string rules(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(rule, ' ') from tekil.payout_arrival");
    }

private Q_SLOTS:
    void aDepositIsPostedOrListed_data()
    {
        QTest::addColumn<qint64>("minor");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedLines");
        QTest::addColumn<QString>("expectedItems");
        QTest::newRow("named") << 48'500LL << "STRIPE po_550011" << "reconciled 48500 48500" << "";
        QTest::newRow("named and short") << 47'500LL << "po_550011" << "reconciled 47500 47500" << "case 1000";
        QTest::newRow("named and over") << 49'000LL << "po_550011" << "reconciled 49000 49000" << "case 500";
        QTest::newRow("only suggested") << 48'500LL << "TRANSFER" << "suggested 48500 0" << "suggested_deposit 48500";
        QTest::newRow("with the bank text") << 48'500LL << "Stripe Ltd" << "reconciled 48500 48500" << "";
        QTest::newRow("short, with the bank text")
            << 47'500LL << "STRIPE" << "suggested 47500 0" << "suggested_deposit 47500";
        QTest::newRow("over, with the bank text")
            << 49'000LL << "STRIPE" << "unmatched 49000 0" << "unmatched_deposit 49000";
        QTest::newRow("rent, with the payout in transit") << -90'000LL << "RENT" << "unmatched -90000 0" << "";
        QTest::newRow("no statement") << 0LL << "" << "" << "missing_statement 48500";
    }
    void aDepositIsPostedOrListed()
    {
        QFETCH(qint64, minor);
        QFETCH(QString, text);
        QFETCH(QString, expectedLines);
        QFETCH(QString, expectedItems);
        Treasury tekil;
        CardShop shop(tekil);
        // The latest banking day: its payout is not late yet, and nothing is posted on a future day.
        const std::string latest = shop.books.sql("select max(current_date - n) from generate_series(0, 14) n "
                                                  "where console.banking_day(current_date - n) = current_date - n");
        shop.day = QDate::fromString(QString::fromStdString(latest), Qt::ISODate);
        QCOMPARE(shop.set("provider", shop.provider, R"("bankText":"STRIPE")"), "done");
        shop.report({{"payout", -48'500, 0, "po_550011"}});
        shop.books.sql("update tekil.payout set next_at = now()");
        if (minor != 0)
            shop.statement(minor, text.toStdString());
        shop.books.apply();
        QCOMPARE(lines(shop), expectedLines.toStdString());
        QCOMPARE(shop.books.sql("select string_agg(kind || ' ' || amount_minor, ', ') from tekil.day_checklist("
                                + quoted(shop.dayText()) + ") where kind not in ('clearing', 'missing_file')"),
                 expectedItems.toStdString());
    }

    void aDepositThatWaitsForTheEngineIsListed()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.day = QDate(2024, 3, 4);
        payOut(shop, "po_550011");
        shop.import(CardShop::kStatementHeader + shop.entryText(47'500, "po_550011"));
        QCOMPARE(bankItems(shop), "unmatched_deposit 47500");
    }

    void aStatementMustReachTheLastBusinessDay()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.day = QDate(2024, 3, 8); // a Friday
        payOut(shop, "po_550011");
        shop.statement(-100, "RENT");
        for (const auto& [day, items] : {std::pair(7, ""), {8, ""}, {10, ""}, {11, "missing_statement 48500"}}) {
            shop.day = QDate(2024, 3, day);
            QCOMPARE(bankItems(shop), items);
        }
    }

    void theLinesExplainTheDifferenceOfEachDay()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        payOut(shop, "po_550011");
        payOut(shop, "po_550012", 20'000);
        shop.report({{"topup", 3'000}});
        const std::string rent = shop.entryText(-7'000, "RENT");
        QCOMPARE(shop.books.act("void_settlement", shop.statement(4'850, "po_550011")), "executed");
        shop.load(CardShop::kStatementHeader + shop.entryText(48'500, "po_550011") + rent);
        shop.load(CardShop::kStatementHeader + rent, shop.gate); // listed twice, counted once
        QCOMPARE(lines(shop), "financing 0 -3000, reconciled 48500 48500, unmatched -7000 0");
        shop.books.call("fin2", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'later')");
        QCOMPARE(shop.close(), "executed");

        shop.statement(20'000, "po_550012");
        QCOMPARE(lines(shop), "financing 0 -3000, payout 20000 0, reconciled 48500 48500, unmatched -7000 0");
        QCOMPARE(shop.books.sql("select matched_minor || ' ' || posted_minor from "
                                "console.bank_comparison('2024-03-04', '2024-03-04')"),
                 "68500 48500");
        shop.day = QDate(2024, 3, 5);
        QCOMPARE(lines(shop), "payout 0 20000");
    }

    void aWeekWithOnlyTheBankTextNeedsNoAction()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        QCOMPARE(shop.set("provider", shop.provider, R"("bankText":"- -")"), "bank_text");
        QCOMPARE(shop.set("provider", shop.provider, R"("bankText":"Üye İşyeri")"), "done");
        std::string week = CardShop::kStatementHeader;
        for (int day = 4; day <= 8; ++day) {
            shop.day = QDate(2024, 3, day);
            payOut(shop, "po_55001" + std::to_string(day));
            week += shop.entryText(48'500, "POS UYE ISYERI ODEMESI");
        }
        shop.load(week);
        QCOMPARE(rules(shop), "R14 R14 R14 R14 R14");
        QCOMPARE(shop.open() + bankItems(shop), "");
    }

    void theBankTextMatchesOnlyWhatIsCertain_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("day");
        QTest::addColumn<int>("payouts");
        QTest::addColumn<int>("deposits");
        QTest::addColumn<QString>("rule");
        QTest::newRow("two days later") << "stripe" << 6 << 1 << 1 << "R14";
        QTest::newRow("within another word") << "PINSTRIPE" << 4 << 1 << 1 << "";
        QTest::newRow("after the third business day") << "STRIPE" << 8 << 1 << 1 << "";
        QTest::newRow("two payouts fit") << "STRIPE" << 4 << 2 << 1 << "";
        QTest::newRow("two deposits fit") << "STRIPE" << 4 << 1 << 2 << "";
    }
    void theBankTextMatchesOnlyWhatIsCertain()
    {
        QFETCH(QString, text);
        QFETCH(int, day);
        QFETCH(int, payouts);
        QFETCH(int, deposits);
        QFETCH(QString, rule);
        Treasury tekil;
        CardShop shop(tekil);
        shop.set("provider", shop.provider, R"("bankText":"STRIPE")");
        shop.day = QDate(2024, 3, 4);
        for (int nth = 0; nth < payouts; ++nth)
            shop.report({{"payout", -48'500, 0, "po_55001" + std::to_string(nth)}});
        shop.day = QDate(2024, 3, day);
        std::string statement = CardShop::kStatementHeader;
        for (int nth = 0; nth < deposits; ++nth)
            statement += shop.entryText(48'500, text.toStdString());
        shop.load(statement);
        QCOMPARE(rules(shop), rule.toStdString());
    }

    void aShopBearsAShortfallBeforeItsPayoutIsPosted()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.sell("a", 48'500);
        shop.import(CardShop::kReportHeader + shop.rowText({"charge", 48'500, 0, "pi_a"})
                    + shop.rowText({"payout", -48'500, 0, "po_550011"}));
        shop.import(CardShop::kStatementHeader + shop.entryText(47'500, "po_550011"));
        must(shop.books.engine.run(sql::settlement::matchPayouts, db::Params().add(shop.books.instance).add(10)));
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("payout_short")), "executed");
        shop.books.apply();
        QCOMPARE(shop.balance() + " " + shop.books.system() + shop.open(),
                 "0.00 0.00 0.00 merchant_bank -47500, paid_out 47500");
    }

    void aWriteOffChangesNoDaysBalance()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        payOut(shop, "po_550011");
        const auto movements = [&shop] {
            shop.books.apply();
            return shop.books.sql("select string_agg(day || ' ' || minor, ', ') from (select posted_at::date as day, "
                                  "sum(amount_minor) as minor from tekil.ledger_entry join tekil.account a using "
                                  "(account_id) where account_id = "
                                  + shop.collection
                                  + " or a.purpose = 'receivable' group by 1, account_id having "
                                    "sum(amount_minor) <> 0) d")
                   + shop.books.failedChecks();
        };
        shop.day = QDate(2024, 3, 5);
        shop.statement(47'500, "po_550011");
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("payout_short")), "executed");
        QCOMPARE(movements(), "");
        shop.day = QDate(2024, 3, 6);
        const std::string rest = shop.statement(1'000, "po_550011");
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("payout_over")), "executed");
        QCOMPARE(movements(), "");
        QCOMPARE(shop.books.act("void_settlement", rest), "executed");
        QCOMPARE(movements(), "");
    }

    void thePayoutsOwnerBearsItsShortfall_data()
    {
        QTest::addColumn<bool>("isOwnShop");
        QTest::addColumn<bool>("arrives");
        QTest::addColumn<QString>("writtenOff");
        QTest::addColumn<QString>("recovered");
        QTest::newRow("a shop's short deposit") << true << true << "0.00 0.00 0.00 merchant_bank -47500, paid_out 47500"
                                                << "0.00 0.00 0.00 merchant_bank -48500, paid_out 48500";
        QTest::newRow("a shop's missing payout")
            << true << false << "0.00 0.00 0.00 " << "0.00 0.00 0.00 merchant_bank -48500, paid_out 48500";
        QTest::newRow("the operator's short deposit")
            << false << true << "485.00 0.00 485.00 bank -47500, fees -1000" << "485.00 0.00 485.00 bank -48500";
        QTest::newRow("the operator's missing payout")
            << false << false << "485.00 0.00 485.00 loss -48500" << "485.00 0.00 485.00 bank -48500";
    }
    void thePayoutsOwnerBearsItsShortfall()
    {
        QFETCH(bool, isOwnShop);
        QFETCH(bool, arrives);
        QFETCH(QString, writtenOff);
        QFETCH(QString, recovered);
        Treasury tekil;
        CardShop shop(tekil);
        if (isOwnShop)
            shop.beOwnShop();
        const auto state = [&shop] {
            shop.books.apply();
            return shop.balance() + " " + shop.books.system() + shop.open();
        };
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        payOut(shop, "po_550011");
        const std::string statement = shop.entryText(arrives ? 47'500 : -100, arrives ? "po_550011" : "RENT");
        shop.day = QDate(2024, 3, 11);
        shop.load(CardShop::kStatementHeader + statement + shop.entryText(-200, "RENT"));
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf(arrives ? "payout_short" : "payout_not_arrived")),
                 "executed");
        QCOMPARE(state(), writtenOff.toStdString());

        shop.statement(arrives ? 1'000 : 48'500, "po_550011");
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("payout_over")), "executed");
        QCOMPARE(state(), recovered.toStdString());
    }
};

TEKIL_TEST(BankReconciliationTest)
#include "bank_reconciliation_test.moc"
