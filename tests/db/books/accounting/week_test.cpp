// A faultless week with Stripe, iyzico and a bank POS needs no operator action but the closes.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/process.h"
#include "tests/support/test_main.h"

#include <QTemporaryFile>
#include <QTest>

using namespace tekil;
using namespace tekil::test;

class WeekTest : public QObject {
    Q_OBJECT

// What the bank will print, by day.
    using Deposits = std::map<QDate, std::map<std::string, std::int64_t>>;

    static QDate bankDayFrom(QDate day) { return day.addDays(day.dayOfWeek() > 5 ? 8 - day.dayOfWeek() : 0); }

    // Each sale is paid out two days later, less a refund that follows the earlier payout. The bank shows the trace id.
    static void stripeDay(CardShop& shop, const std::string& n, Deposits& deposits, OperationPtr& previous)
    {
        std::vector<BalanceRow> rows{{"charge", 50'000, 1'500, "pi_S" + n, 2}};
        if (previous) {
            QCOMPARE(shop.refund(previous, 2'000, "re_" + n), "Completed");
            rows.push_back({"refund", -2'000, 0, "re_" + n});
        }
        const std::int64_t paid = previous ? 46'500 : 48'500;
        previous = shop.sell("S" + n, 50'000);
        shop.moveToDay();
        shop.report(rows);
        const QDate arrival = bankDayFrom(shop.day.addDays(2));
        shop.load("payout_id,effective_at_utc,currency,gross,reporting_category,balance_transaction_id,payout_expected_"
                  "arrival_date,payout_status,trace_id\npo_55001"
                  + n + "," + shop.dayText() + " 20:00:00,try," + decimalFromMinor(paid, 2) + ",payout,txn_p" + n + ","
                  + arrival.toString(Qt::ISODate).toStdString() + ",paid,7UF6L35ME" + n + "\n");
        deposits[arrival]["STRIPE 7UF6L35ME" + n] = paid;
    }

    // Its fees have fractions of a kuruş.
    static void iyzicoDay(CardShop& shop, const std::string& n, Deposits& deposits)
    {
        std::string rows
            = "transactionDate,transactionType,paymentId,paidPrice,transactionCurrency,iyziCommissionFee,"
              "iyziCommissionRateAmount,merchantPayoutAmount,settlementReferenceCode,settlementResolveDate\n";
        for (const std::string& invoice : {"=I" + n, "J" + n}) {
            shop.sell(invoice, 10'000);
            rows += shop.dayText() + " 15:00:00,auth,pi_" + invoice + ",100.00,TRY,0.25,2.494,97.256,R770000" + n + ","
                    + shop.dayText(1) + "\n";
        }
        shop.moveToDay();
        shop.load(rows);
        deposits[bankDayFrom(shop.day.addDays(1))]["IYZICO R770000" + n] = 19'451;
    }

    // The weekend comes in Monday's one deposit.
    static void posDay(CardShop& shop, const std::string& n, Deposits& deposits)
    {
        shop.sell("P" + n, 30'000);
        shop.moveToDay();
        shop.load("İşlem Tarihi;İşlem Tipi;Sipariş No;Üye İşyeri No;Brüt Tutar;Komisyon;Net Tutar;Valör Tarihi\n"
                  + shop.dayText() + ";Satış;P" + n + ";4410001;300,00;6,00;294,00;" + shop.dayText(1) + "\n");
        deposits[bankDayFrom(shop.day.addDays(1))]["POS 4410001"] += 29'400;
    }

    static std::string exported(const CardShop& shop, const std::string& report)
    {
        return std::string(
            must(shop.books.as("fin1").exec(
                     "select string_agg(line || e'\\r\\n', '') from console.period_export('2024-03-04', '2024-03-12', "
                     + test::quoted(report) + ", true) line"))
                .text(0, 0));
    }

    // hledger refuses a journal in which a day's closing balance differs from its transactions.
    static Ended hledgerBalances(const std::string& journal)
    {
        QTemporaryFile file;
        if (!file.open() || file.write(journal.c_str()) < 0 || !file.flush())
            qFatal("cannot write the journal");
        return runToEnd({"/usr/bin/env", "hledger", "-f", "journal:" + file.fileName().toStdString(), "balance",
                         "--no-total", "--format", "%(account) %(total)"});
    }

private Q_SLOTS:
    void needsOnlyItsCloses_data()
    {
        QTest::addColumn<bool>("isOwnShop");
        QTest::addColumn<QString>("balances");
        // Deposits: 3,275.00 + 1,361.57 + 2,058.00. The fixture has funded 10,000.00 and paid 100.00 earlier.
        QTest::newRow("own shop") << true
                                  << "1010 Merchant bank 6694.57 TRY\n1100 Funding 10000.00 TRY\n2000 Customer "
                                     "accounts -9900.00 TRY\n2200 Merchant collections -100.00 TRY\n3100 Paid out to "
                                     "merchants -6694.64 TRY\n6200 Exchange and rounding 0.07 TRY\n";
        QTest::newRow("default")
            << false
            << "1000 Bank 6694.57 TRY\n1100 Funding 10000.00 TRY\n2000 Customer accounts -9900.00 TRY\n2200 Merchant "
               "collections -6980.00 TRY\n6000 Provider fees 185.36 TRY\n6200 Exchange and rounding 0.07 TRY\n";
    }
    void needsOnlyItsCloses()
    {
        QFETCH(bool, isOwnShop);
        QFETCH(QString, balances);
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        const std::array providers{shop.provider, shop.addProvider("iyzico", "iyzico"),
                                   shop.addProvider("pos", "generic")};
        for (const std::string& provider : providers) {
            shop.provider = provider;
            shop.set("merchant", shop.name, "\"grantedProvider\":\"" + provider + "\"", "grant_provider");
            if (isOwnShop)
                shop.beOwnShop();
        }
        Deposits deposits;
        OperationPtr previous;
        for (int n = 0; n < 9; ++n) { // Monday to Sunday, and until the last payout has arrived
            shop.day = QDate(2024, 3, 4 + n);
            if (n < 7) {
                shop.provider = providers[0];
                stripeDay(shop, std::to_string(n), deposits, previous);
                shop.provider = providers[1];
                iyzicoDay(shop, std::to_string(n), deposits);
                shop.provider = providers[2];
                posDay(shop, std::to_string(n), deposits);
            }
            // Beside a payout of that amount it is passed over. At the weekend it would be suggested for one.
            std::string statement = CardShop::kStatementHeader
                                    + shop.entryText(shop.day.dayOfWeek() > 5 ? 29'500 : 29'400, "RENT");
            std::int64_t deposited = 0;
            for (const auto& [text, minor] : deposits[shop.day]) {
                statement += shop.entryText(minor, text);
                deposited += minor;
            }
            shop.load(statement);
            QCOMPARE(shop.books.sql("select coalesce(sum(debit_minor - credit_minor), 0) from console.trial_balance("
                                    + test::quoted(shop.dayText()) + ", " + test::quoted(shop.dayText())
                                    + ") where account_code like '10%'"),
                     std::to_string(deposited));
            shop.moveToDay();
            QCOMPARE(shop.books.openCases() + shop.checklist(), "");
            QCOMPARE(shop.close(), "executed");
        }
        QCOMPARE(shop.open(), "");
        QCOMPARE(
            shop.books.sql("select count(*) || ' ' || (select count(*) from console.inbox) || ' ' || (select "
                           "string_agg(distinct kind, ',') from tekil.action_request) from tekil.reconciliation_case"),
            "0 0 close_day");

        std::string journal = exported(shop, "hledger");
        QCOMPARE(hledgerBalances(journal).output, balances.toStdString());
        QCOMPARE(std::to_string(QByteArray::fromStdString(journal).count(" = ")),
                 shop.books.sql("select count(*) from tekil.day_balance"));
        QVERIFY(hledgerBalances(journal.insert(journal.rfind(" = ") + 3, "1")).exitCode != 0);

        const QString detailed = QString::fromStdString(exported(shop, "detailed-journal"));
        QCOMPARE(detailed.count(u"debit,credit,rows,source_date,invoice,payout,merchant,provider,reference\r\n"), 1);
        for (const std::string& cells : {",485.00,,,2024-03-06,,po_550010,"s,
                                         ",2024-03-10,'=I6,," + shop.name + ",iyzico,", "Tekil refund of payment"s})
            QVERIFY2(detailed.contains(QString::fromStdString(cells)), cells.c_str());
    }
};

TEKIL_TEST(WeekTest)
#include "week_test.moc"
