// Every line of a report or a statement is posted to its owner.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class OwnersTest : public QObject {
    Q_OBJECT

    static std::string feeOf(const CardShop& shop, const OperationPtr& sale)
    {
        return shop.books.sql("select concat_ws(' ', j ->> 'fee', j ->> 'feeCurrency') from tekil.payment_text t, "
                              "cast(tekil.versioned_json("
                              + std::to_string(shop.id)
                              + ", t.response) as jsonb) j where operation_id = " + test::quoted(sale->id.text()));
    }
    static constexpr const char* kIyzicoHeader
        = "transactionDate,transactionType,paymentId,paidPrice,transactionCurrency,iyziCommissionFee,"
          "iyziCommissionRateAmount,merchantPayoutAmount,settlementReferenceCode,settlementResolveDate,"
          "blockageRateAmountMerchant,blockageResolvedDate\n";

private Q_SLOTS:
    void aShopBearsItsFeesAndReceivesItsPayouts()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        const auto sale = shop.sell("a", 100'000);
        QCOMPARE(feeOf(shop, sale), "");
        const std::string file = shop.report({{"charge", 100'000, 3'000, "pi_a"},
                                              {"risk_reserved_funds", -10'000},
                                              {"payout", -87'000, 0, "po_550011"}});
        QCOMPARE(shop.balance(), "100.00 0.00 100.00"); // before any statement
        QCOMPARE(feeOf(shop, sale), "30.00 TRY");
        QCOMPARE(shop.withdraw(100'000), "Failed");
        const std::string statement = shop.statement(87'000, "STRIPE po_550011");
        QCOMPARE(shop.open() + shop.books.system(), "merchant_bank -87000, paid_out 87000, reserve -10000");
        QCOMPARE(shop.books.act("void_settlement", statement), "executed");
        QCOMPARE(shop.balance() + " " + shop.open(), "100.00 0.00 100.00 payout 87000");
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(shop.balance() + " " + shop.open(), "1000.00 0.00 1000.00 charge 100000");
    }

    void refundsAfterAPayoutAreOwedUntilTheNextSales_data()
    {
        QTest::addColumn<QString>("mode");
        for (const char* mode : {"'plain', null", "'sharded', 4", "'append_only', null"})
            QTest::newRow(mode) << mode;
    }
    void refundsAfterAPayoutAreOwedUntilTheNextSales()
    {
        QFETCH(QString, mode);
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.sql("select tekil.set_posting_mode(gen_random_uuid(), " + shop.collection + ", " + mode.toStdString()
                       + "::smallint, 'test')");
        shop.beOwnShop();
        const auto sale = shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"payout", -9'700, 0, "po_550011"}});
        QCOMPARE(shop.refund(sale, 4'000, "re_1"), "Completed");
        QCOMPARE(shop.refund(sale, 1'000, "re_2"), "Completed");
        QCOMPARE(shop.balance() + shop.books.openCases() + shop.books.failedChecks(), "0.00 50.00 0.00");
        QCOMPARE(shop.withdraw(1), "Failed");
        shop.books.sql("update tekil.debt set case_due_at = case_due_at - interval '14 days'");
        shop.books.apply();
        QCOMPARE(shop.books.openCases(), "debt 5000");
        shop.sell("b", 6'000);
        QCOMPARE(shop.balance() + shop.books.openCases() + shop.books.failedChecks(), "10.00 0.00 10.00");
    }

    void aWalletPurchaseCanBeRefundedAfterItsTopUpWasPaidOut()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.books.sql("insert into tekil.provider (name, kind, can_idempotent, can_inquiry) values ('wallets', "
                       "'internal', true, true)");
        shop.sell("top-up", 5'000, R"(,"creditAccountId":)" + shop.wallet);
        const auto purchase = tekil.accepted(
            tekil.payment("K", R"("invoiceId":"a","provider":"wallets","amount":"50.00","accountId":)" + shop.wallet));
        tekil.finish(purchase, {.proof = providers::Proof::Captured, .reference = "a"});
        shop.report({{"charge", 5'000, 0, "pi_top-up"}, {"payout", -5'000, 0, "po_550011"}});
        QCOMPARE(shop.refund(purchase, 2'000, "re_1"), "Completed");
        QCOMPARE(shop.balance() + " " + shop.balance(shop.wallet), "0.00 20.00 0.00 20.00 0.00 20.00");
    }

    void moneyThatIsWithdrawnAndPaidOutTooHasACaseAtOnce()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.sell("a", 10'000);
        QCOMPARE(shop.withdraw(9'700), "Completed");
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"payout", -9'700, 0, "po_550011"}});
        QCOMPARE(shop.books.openCases(), "debt 9700");
    }

    void aFailedPayoutReturnsToTheMerchant()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"payout", -9'700, 0, "po_550011"}});
        shop.report({{"payout_reversal", 9'700, 0, "po_550011"}});
        QCOMPARE(shop.balance() + " " + shop.open(), "97.00 0.00 97.00 reported 9700");
    }

    void aDisputeFeeReturnsToWhoeverPaidIt()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}, {"dispute", -2'000, 1'500, "pi_a"}});
        QCOMPARE(shop.balance(), "65.00 0.00 65.00");
        shop.set("provider", shop.provider, R"("feesPaidBy":"operator")");
        shop.report({{"dispute_reversal", 2'000, -1'500, "pi_a"}});
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "100.00 0.00 100.00");
    }

    void payoutsGoOnlyToAProvidersOneMerchant()
    {
        Treasury tekil;
        CardShop shop(tekil);
        const CardShop other(tekil);
        const std::string grant = "\"grantedProvider\":\"" + shop.provider + "\"",
                          toMerchant = R"("payoutsTo":"merchant")";
        QCOMPARE(shop.set("merchant", other.name, grant, "grant_provider"), "done");
        QCOMPARE(shop.set("provider", shop.provider, toMerchant), "one_merchant");
        QCOMPARE(shop.set("merchant", other.name, grant, "revoke_provider"), "done");
        QCOMPARE(shop.set("provider", shop.provider, toMerchant), "done");
        QCOMPARE(shop.set("merchant", other.name, grant, "grant_provider"), "pays_merchant");
        QCOMPARE(shop.set("merchant", other.name, "\"provider\":\"" + shop.provider + "\""), "pays_merchant");
        QCOMPARE(shop.set("provider", shop.provider, R"("feesPaidBy":"nobody")"), "choice");
    }

    void topUpsAndLoansAreNoIncome()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.report({{"topup", 500'000}, {"financing_payout", 2'000'000}, {"financing_paydown", -100'000}});
        QCOMPARE(shop.books.system() + shop.books.failedChecks(), "bank 500000, clearing -2400000, loans 1900000");
    }

    void aConversionIsPosted_data()
    {
        QTest::addColumn<QString>("setup");
        QTest::addColumn<QString>("balances");
        QTest::newRow("default")
            << "" << "bank TRY 388000, collection USD 10000, exchange TRY -400000, exchange USD 10000, fees TRY 12000";
        QTest::newRow("platform") << "platform"
                                  << "bank TRY 388000, collection USD 9700, exchange TRY -400000, exchange USD 10000, "
                                     "fees TRY 12000, fees USD -300";
        QTest::newRow("shop") << "shop" << "merchant_bank TRY 388000, paid_out TRY 388000";
    }
    void aConversionIsPosted()
    {
        QFETCH(QString, setup);
        QFETCH(QString, balances);
        Treasury tekil;
        CardShop shop(tekil);
        if (setup == u"shop")
            shop.beOwnShop();
        if (setup == u"platform")
            shop.bePlatform();
        shop.sell("a", 10'000, {}, "USD");
        shop.report({{"charge", 400'000, 12'000, "pi_a", 0, "100.00,usd"}, {"payout", -388'000, 0, "po_550011"}});
        shop.statement(388'000, "po_550011");
        QCOMPARE(
            shop.open()
                + shop.books.sql("select string_agg(concat_ws(' ', purpose, currency, available_minor), ', ' order by "
                                 "purpose, currency) from tekil.account where available_minor <> 0 and account_id >= "
                                 + shop.collection),
            balances.toStdString());
    }

    void aPayoutsFeeComesFromTheSecondReport()
    {
        Treasury tekil;
        CardShop shop(tekil);
        const std::string row = shop.rowText({"payout", -96'000, 1'000, "po_550011"});
        shop.load("balance_transaction_id,effective_at_utc,payout_id,currency,gross,reporting_category,payout_status\n"
                  + row.substr(0, row.find(',', row.find(',') + 1)) + ",po_550011,try,960.00,payout,paid\n");
        const std::string file = shop.load(CardShop::kReportHeader + row);
        QCOMPARE(shop.books.system() + shop.books.failedChecks(), "clearing 1000, fees -1000");
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(shop.books.system() + shop.books.failedChecks(), "");
    }

    void fractionsOfFeesAreRounding()
    {
        Treasury tekil;
        CardShop shop(tekil, "iyzico");
        shop.beOwnShop();
        std::string rows = kIyzicoHeader;
        for (const char* invoice : {"a", "b", "c"}) {
            shop.sell(invoice, 10'000);
            rows += "2026-03-02 10:00:00,auth,pi_"s + invoice
                    + ",100.00,TRY,0.25,2.494,97.256,R7700001,2026-03-03,0,\n";
        }
        shop.load(rows);
        shop.day = QDate(2026, 3, 3);
        shop.statement(29'177, "IYZICO R7700001");
        QCOMPARE(shop.balance() + shop.open(), "0.00 0.00 0.00");
        QCOMPARE(shop.books.system(), "exchange -1, merchant_bank -29177, paid_out 29178");
    }

    void aWithheldPartIsAReserveUntilItsDay()
    {
        Treasury tekil;
        CardShop shop(tekil, "iyzico");
        shop.bePlatform();
        shop.sell("a", 20'000);
        const std::string file = shop.load(kIyzicoHeader + shop.dayText()
                                           + ",auth,pi_a,200.00,TRY,0.25,4.75,175.00,R7700001," + shop.dayText()
                                           + ",20.00," + shop.dayText(14) + "\n");
        shop.statement(17'500, "IYZICO R7700001");
        QCOMPARE(shop.open() + shop.books.system(), "bank -17500, reserve -2000");
        QCOMPARE(shop.balance(), "195.00 0.00 175.00");
        shop.books.sql("update tekil.withheld_line set release_on = release_on - 14");
        shop.books.apply();
        QCOMPARE(shop.balance() + " " + shop.open(), "195.00 0.00 195.00 payout 2000");
        shop.statement(2'000, "BLOKE R7700001");
        QCOMPARE(shop.open() + shop.books.system(), "bank -19500");
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(shop.books.system() + shop.books.failedChecks(), "clearing -20000");
    }

    void aBookedStrayChargeLeavesClearing()
    {
        Treasury tekil;
        CardShop shop(tekil, "generic");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"charge", 5'000, 150, "ch_other"}});
        shop.report({{"fee", -50}});
        shop.report({{"payout", -14'500, 0, "po_550011"}});
        shop.statement(14'500, "po_550011");
        QCOMPARE(shop.books.act("book_difference", shop.books.caseOf("unexpected_charge")), "executed");
        QCOMPARE(shop.open() + " " + shop.books.system(), "suspense 5000 bank -14500, fees -500, suspense 5000");
    }

    void aPaymentFromAnAccountHasItsFeeAndDepositPosted()
    {
        ShopBooks books;
        books.load("İşlem Tarihi;İşlem Tipi;Sipariş No;Üye İşyeri No;Brüt Tutar;Komisyon;Net Tutar;Valör Tarihi\n"
                   + ShopBooks::day() + ";Satış;" + books.paid.invoice + ";4410001;100,00;4,00;96,00;"
                   + ShopBooks::day() + "\n");
        books.load(ShopBooks::statementOf("96,00", "POS 4410001"));
        QCOMPARE(books.system() + books.failedChecks(), "account_settlement 10000, bank -9600, fees -400");
    }

    void aWithdrawalsDebitAndReturnMoveTheBank()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.report({{"charge", 40'000, 0, "pi_" + shop.sell("a", 40'000)->request().invoiceId}});
        QCOMPARE(shop.withdraw(35'000), "Completed");
        const std::string id = shop.lastWithdrawal->id.text(),
                          header
                          = "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n",
                          time = ",TRY," + shop.dayText() + "T00:00:01Z\n";
        const std::string statement = shop.statement(-35'000, "EFT " + id);
        QCOMPARE(shop.open() + " " + shop.books.system(), "reported 40000 bank 35000, clearing -40000");
        shop.load(header + "withdrawal,," + id + ",,-350.00" + time, shop.gate);
        QCOMPARE(shop.open(), "reported 40000");
        QCOMPARE(shop.books.act("void_settlement", statement), "executed");
        QCOMPARE(shop.open(), "reported -35000, reported 40000");
        shop.statement(-35'000, "EFT " + id);
        shop.statement(35'000, "IADE " + id);
        shop.load(header + "withdrawal_return,," + id + ",,350.00" + time, shop.gate);
        QCOMPARE(shop.open() + " " + shop.books.system(), "reported 40000 clearing -40000");
    }

    void otherTrafficHasOneAccountAndNoCase()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.sell("a", 10'000);
        shop.sell("later", 7'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"charge", 2'000, 100, "ch_early"}});
        QCOMPARE(shop.books.openCases(), "unexpected_charge 2000");
        shop.set("provider", shop.provider, R"("otherTraffic":"expected")");
        std::vector<BalanceRow> rows{{"refund", -500, 0, "re_other"}};
        for (int i = 0; i < 1'001; ++i)
            rows.push_back({"charge", 110, 10, "ch_" + std::to_string(i)});
        shop.report(rows);
        shop.report({{"payout", -111'200, 0, "po_550011"}});
        shop.statement(111'200, "po_550011");
        QCOMPARE(shop.balance() + " " + shop.open(), "70.00 0.00 70.00 charge 7000");
        QCOMPARE(shop.books.system(), "clearing -7000, merchant_bank -111200, other_traffic 101500, paid_out 9700");
    }

    void whatCouldBeOursKeepsItsCaseAtASharedProvider()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.set("provider", shop.provider, R"("otherTraffic":"expected")");
        shop.sell("unknown", 4'000, {}, "TRY", false);
        shop.sell("paid", 6'000);
        shop.books.moveTo(shop.dayText() + " 00:00Z");
        shop.report({{"charge", 4'000, 0, "ch_1"}, {"charge", 6'000, 0, "pi_paid"}, {"charge", 6'000, 200, "ch_2"}});
        QCOMPARE(shop.books.openCases(), "unexpected_charge 4000, unexpected_charge 6000");
        QCOMPARE(shop.books.sql("select count(*) from tekil.settlement_proposal"), "1");
        QCOMPARE(
            shop.books.act("close_case",
                           shop.books.sql("select case_id from tekil.reconciliation_case where at_risk_minor = 6000")),
            "executed");
        QCOMPARE(shop.books.system() + shop.books.failedChecks(), "clearing -11800, other_traffic 5800");
    }
};

TEKIL_TEST(OwnersTest)
#include "owners_test.moc"
