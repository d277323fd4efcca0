// Card money can be withdrawn once the provider has made it available.
#include "sql_queries.h"
#include "tests/db/books/accounting/shop_events.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class UnsettledTest : public QObject {
    Q_OBJECT

    static void passDays(const CardShop& shop, int days)
    {
        shop.books.sql("update tekil.unsettled_line set available_on = available_on - " + std::to_string(days));
        shop.books.apply();
    }

private Q_SLOTS:
    void moneyIsSettledNetOfFeesAndReserves()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 100'000);
        QCOMPARE(shop.withdraw(1), "Failed");
        QCOMPARE(tekil.response.status, 402);
        shop.report({{"charge", 100'000, 3'000, "pi_a", 3}, {"risk_reserved_funds", -10'000}});
        QCOMPARE(shop.balance(), "970.00 0.00 0.00");
        passDays(shop, 3);
        QCOMPARE(shop.balance(), "970.00 0.00 870.00");
        QCOMPARE(shop.withdraw(87'001), "Failed");
        QCOMPARE(shop.withdraw(87'000), "Completed");
        const std::string release = shop.report({{"risk_reserved_funds", 10'000}});
        QCOMPARE(shop.balance(), "100.00 0.00 100.00");
        QCOMPARE(shop.books.act("void_settlement", release), "executed");
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "100.00 0.00 0.00");
    }

    void settledMoneyDoesNotWaitForAnotherProvidersPostings()
    {
        Treasury tekil;
        CardShop shop(tekil), other(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a", 1}});
        std::string fees = CardShop::kReportHeader;
        for (int line = 0; line < 10; ++line)
            fees += other.rowText({"fee", -100});
        other.import(fees);
        shop.books.sql("update tekil.unsettled_line set available_on = available_on - 1");
        for (int step = 0; step < 2; ++step) // of one line each
            must(shop.books.engine.run(sql::settlement::clear,
                                       db::Params().add(shop.books.instance).add(std::int64_t{1})));
        QCOMPARE(shop.balance(), "97.00 0.00 97.00");
        QCOMPARE(shop.books.sql("select count(*) from tekil.settlement_file where cleared_line is not null"), "1");
    }

    void aTransferCarriesItsWaitAlong()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("top-up", 5'000, R"(,"creditAccountId":)" + shop.wallet);
        QCOMPARE(shop.balance(shop.wallet), "50.00 0.00 0.00");
        shop.report({{"charge", 5'000, 0, "pi_top-up"}});
        shop.sell("a", 40'000);
        QVERIFY(shop.transfer(shop.collection, shop.wallet, 35'000));
        QCOMPARE(shop.balance(shop.wallet), "400.00 0.00 50.00");
        QCOMPARE(shop.withdraw(5'001, shop.wallet), "Failed");
        shop.report({{"charge", 40'000, 1'200, "pi_a"}});
        QCOMPARE(shop.withdraw(40'000, shop.wallet), "Completed");
    }

    // A seller's sale of 1,000.00 has settled, and 800.00 of it are in the seller's wallet.
    void oneLimitCoversAllAccounts_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("then");
        QTest::addColumn<int>("withdrawableMinor");
        const auto row = [](const char* then, int minor) { QTest::newRow(then) << QString::fromLatin1(then) << minor; };
        row("nothing", 80'000);
        row("a small reserve", 80'000);
        row("a large reserve", 50'000);
        row("a late value date", 80'000);
        row("a chargeback", 10'000);
        row("a case that finds too little", 10'000);
        row("another wallet's debt", 70'000);
        row("the collection account withdraws", 0);
    }
    void oneLimitCoversAllAccounts()
    {
        const QFETCH(QString, then);
        const QFETCH(int, withdrawableMinor);
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        const std::string other = std::to_string(openCustomerAccount(shop.books.owner, "TRY"));
        shop.books.sql("insert into tekil.merchant_account values (" + std::to_string(shop.id) + ", " + other + ")");
        shop.sell("a", 100'000);
        shop.report({{"charge", 100'000, 0, "pi_a"}});
        QVERIFY(shop.transfer(shop.collection, shop.wallet, 80'000));
        if (then.endsWith(u"reserve"))
            shop.report({{"risk_reserved_funds", then.contains(u"small") ? -5'000 : -50'000}});
        if (then == u"a late value date")
            shop.report({{"charge", 3'000, 0, "pi_" + shop.sell("late", 3'000)->request().invoiceId, 330}});
        if (then == u"a chargeback" || then == u"a case that finds too little")
            shop.report({{then == u"a chargeback" ? "dispute" : "refund", -90'000, 0, "pi_a"}});
        if (then == u"another wallet's debt") {
            shop.sell("top-up", 30'000, R"(,"creditAccountId":)" + other);
            shop.report({{"charge", 30'000, 0, "pi_top-up"}});
            QVERIFY(shop.transfer(other, shop.collection, 30'000));
            QCOMPARE(shop.withdraw(30'000), "Completed");
            shop.report({{"dispute", -30'000, 0, "pi_top-up"}});
        }
        shop.sell("unsettled", 200'000);
        if (then == u"the collection account withdraws")
            QCOMPARE(shop.withdraw(100'000), "Completed");
        else if (then != u"another wallet's debt")
            QVERIFY(shop.transfer(shop.collection, other, 100'000));
        QCOMPARE(shop.balance(shop.wallet), "800.00 0.00 " + decimalFromMinor(withdrawableMinor, 2));
        QCOMPARE(shop.withdraw(withdrawableMinor + 1, shop.wallet), "Failed");
        if (withdrawableMinor > 0)
            QCOMPARE(shop.withdraw(withdrawableMinor, shop.wallet), "Completed");
    }

    void reservedUnsettledMoneyIsDeductedOnce_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("cause");
        for (const char* cause : {"a pending refund", "a refund in the panel", "a decline"})
            QTest::newRow(cause) << QString::fromLatin1(cause);
    }
    void reservedUnsettledMoneyIsDeductedOnce()
    {
        const QFETCH(QString, cause);
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("settled", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_settled"}});
        const OperationPtr sale = shop.sell("a", 30'000);
        if (cause == u"a pending refund")
            tekil.accepted(tekil.followUp({shop.id, "refund", sale->id, payments::RefundRequest()}));
        else if (cause == u"a refund in the panel")
            applyEvent(shop, acknowledge(shop, panelRefundOf(sale, "re_1", "300.00"), sale->id));
        else
            shop.books.end(sale->id, 0, {.proof = "declined", .reference = "pi_a", .asked = true}, {});
        QCOMPARE(shop.balance(), "100.00 0.00 100.00");
        shop.sell("b", 5'000);
        QCOMPARE(shop.withdraw(10'001), "Failed");
        QCOMPARE(shop.withdraw(10'000), "Completed");
    }

    void aLowerLimitStopsOnlyTheNewestWithdrawalsThatDoNotFit()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 30'000);
        shop.report({{"charge", 30'000, 0, "pi_a"}});
        for (int count = 0; count < 3; ++count)
            tekil.accepted(shop.withdrawal(10'000));
        shop.report({{"risk_reserved_funds", -15'000}});
        QCOMPARE(shop.books.sql("select string_agg(coalesce(o.obstacle, 'none'), ' ' order by w.created_at) from "
                                "tekil.withdrawal w left join tekil.send_obstacles(array(select withdrawal_id from "
                                "tekil.withdrawal)) o on o.operation_id = w.withdrawal_id"),
                 "none money_held money_held");
    }

    // The limit's cost grows with the merchant's wallets.
    void aWithdrawalAboveItsAccountsBalanceNeedsNoLimit()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 30'000);
        shop.report({{"charge", 30'000, 0, "pi_a"}});
        shop.books.sql("alter function tekil.withdrawal_limit rename to hidden_limit");
        const std::string status = shop.withdraw(30'001);
        shop.books.sql("alter function tekil.hidden_limit rename to withdrawal_limit");
        QCOMPARE(status, "Failed");
        QCOMPARE(tekil.response.status, 402);
        QCOMPARE(shop.withdraw(30'000), "Completed");
    }

    void oneBatchCannotTakeTheSameSettledMoneyTwice()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000);
        shop.sell("b", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}});
        const operations::Batch all{shop.withdrawal(6'000), shop.withdrawal(6'000), shop.withdrawal(4'000)};
        for (const OperationPtr& one : all) {
            tekil.context.inFlight.add(one);
            tekil.run<operations::ClaimStep>(one);
        }
        operations::Batch batch = all;
        must(operations::AcceptStep(tekil.context, tekil).run(shop.books.engine, batch));
        QCOMPARE(tekil.stateOf(*all[0]) + tekil.stateOf(*all[1]) + tekil.stateOf(*all[2]),
                 "ProcessingFailedProcessing");
    }

    void anApprovedWithdrawalIsCheckedAgain()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.set("merchant", shop.name, R"("approveAbove":"0")");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}});
        const std::string obstacle = "select tekil.send_obstacle('withdrawal', "
                                     + test::quoted(tekil.accepted(shop.withdrawal(10'000))->id.text()) + ")";
        shop.sell("b", 15'000);
        QVERIFY(shop.transfer(shop.collection, shop.wallet, 2'000));
        QCOMPARE(shop.books.sql(obstacle), "");
        shop.report({{"dispute", -10'000, 0, "pi_a"}});
        QCOMPARE(shop.books.sql(obstacle), "money_held");
    }

    void aReserveHoldsBackAConvertedSale()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000, {}, "USD");
        shop.report({{"charge", 400'000, 12'000, "pi_a", 0, "100.00,usd"}, {"risk_reserved_funds", -200'000}});
        QCOMPARE(shop.balance("tekil.collection_account(" + std::to_string(shop.id) + ", 'USD')"), "97.00 0.00 47.00");
    }

    void aTopUpIsSettledNetOfItsFee()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000, R"(,"creditAccountId":)" + shop.wallet);
        shop.report({{"charge", 10'000, 300, "pi_a"}});
        QCOMPARE(shop.balance(shop.wallet), "100.00 0.00 97.00");
    }

    void moneyThatItsProviderPaysOutCannotLeaveThroughAnother()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.set("merchant", shop.name, R"("settledOnly":true)");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}});
        QCOMPARE(shop.withdraw(1), "Failed");
        QVERIFY(shop.transfer(shop.collection, shop.wallet, 2'000));
        QCOMPARE(shop.withdraw(1, shop.wallet), "Failed");
        QVERIFY(shop.transfer(shop.wallet, shop.collection, 2'000));
        shop.report({{"payout", -4'000, 0, "po_550011"}, {"payout", -1'000, 0, "po_550012"}});
        shop.statement(1'000, "po_550012");
        QCOMPARE(shop.balance(), "47.00 0.00 47.00");

        // A sale at one of the operator's providers.
        const std::string own = std::exchange(shop.provider, shop.addProvider(shop.name + "-cards", "stripe"));
        shop.sell("b", 3'000);
        shop.report({{"charge", 3'000, 0, "pi_b"}});
        QCOMPARE(shop.withdraw(3'001), "Failed");
        QCOMPARE(shop.withdraw(3'000), "Completed");
        shop.gate = own;
        QCOMPARE(shop.withdraw(4'700), "Completed");
    }

    void norDoesItCoverAWithdrawalThatAwaitsApproval()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.set("merchant", shop.name, R"("settledOnly":true,"approveAbove":"0")");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}});
        QCOMPARE(shop.withdraw(1), "Failed");
        shop.provider = shop.addProvider(shop.name + "-cards", "stripe");
        shop.sell("b", 3'000);
        shop.report({{"charge", 3'000, 0, "pi_b"}});
        const std::string obstacle = "select tekil.send_obstacle('withdrawal', "
                                     + test::quoted(tekil.accepted(shop.withdrawal(3'000))->id.text()) + ")";
        QCOMPARE(tekil.status(shop.lastWithdrawal) + shop.books.sql(obstacle), "Processing held");
        shop.report({{"dispute", -3'000, 0, "pi_b"}});
        QCOMPARE(shop.books.sql(obstacle), "money_held");
    }

    void norCanATopUpOrAConvertedSaleThatItPaysOut()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.set("merchant", shop.name, R"("settledOnly":true)");
        shop.sell("a", 10'000, R"(,"creditAccountId":)" + shop.wallet);
        QCOMPARE(shop.withdraw(1, shop.wallet), "Failed");
        shop.report({{"charge", 10'000, 300, "pi_a"}});
        QCOMPARE(shop.withdraw(1, shop.wallet), "Failed");
        shop.report({{"payout", -9'700, 0, "po_550013"}});
        QCOMPARE(shop.withdraw(1, shop.wallet), "Failed");

        const std::string dollars = "select tekil.withdrawal_limit(" + std::to_string(shop.id) + ", 'USD', true, 1)";
        shop.sell("b", 10'000, {}, "USD");
        QCOMPARE(shop.books.sql(dollars), "0");
        shop.report({{"charge", 400'000, 12'000, "pi_b", 0, "100.00,usd"}});
        QCOMPARE(shop.books.sql(dollars) + shop.withdraw(10'001) + shop.withdraw(1, shop.wallet), "0FailedFailed");
    }

    // The debit lowers what the provider holds, but not the shop's balance.
    void norCanWhatItTookIntoSuspense()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.set("merchant", shop.name, R"("settledOnly":true)");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}, {"refund", -1'000, 0, "re_unknown"}});
        QCOMPARE(shop.books.act("book_difference", shop.books.caseOf("unexpected_refund")), "executed");
        QCOMPARE(shop.books.openCases(), "suspense 1000");
        QCOMPARE(shop.withdraw(1), "Failed");
        shop.report({{"payout", -9'000, 0, "po_550014"}});
        QCOMPARE(shop.withdraw(1), "Failed");
    }

    void aReserveIsSharedBySales()
    {
        Treasury tekil;
        CardShop shop(tekil);
        CardShop other(tekil, {}, shop.provider);
        shop.bePlatform();
        other.bePlatform();
        shop.sell("a", 30'000);
        other.sell("b", 10'000);
        shop.report({{"charge", 30'000, 0, "pi_a"}, {"charge", 10'000, 0, "pi_b"}, {"risk_reserved_funds", -4'000}});
        QCOMPARE(shop.balance() + " " + other.balance(), "300.00 0.00 270.00 100.00 0.00 90.00");

        shop.sell("c", 40'000);
        const std::string file = CardShop::kReportHeader + shop.rowText({"charge", 40'000, 0, "pi_c"});
        QCOMPARE(shop.books.act("void_settlement", shop.load(file)), "executed");
        QCOMPARE(other.balance(), "100.00 0.00 90.00");
        shop.load(file);
        QCOMPARE(other.balance(), "100.00 0.00 95.00");
    }

    // As with a million unreported payments.
    void aCheckThatTimesOutRaisesTheAlarmAndClearingContinues()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.sell("a", 10'000);
        QCOMPARE(shop.withdraw(10'000), "Completed");
        db::Connection& owner = shop.books.owner;
        const auto rolledBack = must(db::Transaction::begin(owner));
        must(owner.exec("create or replace function tekil.unsettled_minor(merchant bigint, of_currency text, "
                        "operator_pays boolean) "
                        "returns bigint language plpgsql as 'begin raise query_canceled; end'"));
        QVERIFY(owner.exec("select tekil.refresh_clearing_items(100)").ok());
        const auto left = must(owner.exec("select (select count(*) from tekil.clearing_change) || ' ' || subject from "
                                          "tekil.alarm_event where kind = 'unsettled_withdrawal'"));
        QCOMPARE(std::string(left.text(0, 0)), "0 " + shop.name);
    }

    void withoutTheOptionAnAlarmIsRaised()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.sell("a", 10'000);
        shop.sell("b", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}});
        for (const std::string& subject : {""s, shop.name}) {
            QCOMPARE(shop.withdraw(10'000), "Completed");
            shop.books.apply();
            QCOMPARE(shop.books.sql(
                         "select max(subject) from tekil.alarm_conditions(now()) where kind = 'unsettled_withdrawal'"),
                     subject);
        }
    }
};

TEKIL_TEST(UnsettledTest)
#include "unsettled_test.moc"
