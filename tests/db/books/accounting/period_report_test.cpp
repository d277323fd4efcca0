// The period report leads from the opening to the closing balance, whenever it is asked for.
#include "tests/db/books/accounting/shop_month.h"
#include "tests/support/test_main.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <array>
#include <map>

using namespace tekil;
using namespace tekil::test;

class PeriodReportTest : public QObject {
    Q_OBJECT

    struct Period {
        const char *kind, *first, *last, *figures;
    };
    static constexpr auto kPeriods = std::to_array<Period>({
        {"provider", "2024-03-01", "2024-03-31",
         "sales 90000, refunds -4000, disputes -10000, fees -4700, reserves -5000, payouts -9700, "
         "closing_balance 56600, held 16600, in_transit 40000"},
        {"provider", "2024-03-29", "2024-03-29", "sales 10000, fees -300, closing_balance 9700, held 9700"},
        {"provider", "2024-03-30", "2024-03-30",
         "opening_balance 9700, sales 80000, fees -2400, reserves -5000, closing_balance 82300, held 72600, "
         "in_transit 9700"},
        {"provider", "2024-04-01", "2024-04-01",
         "opening_balance 56600, sales 7000, fees -200, closing_balance 63400, held 23400, in_transit 40000"},
        {"provider", "2024-04-01", "2024-04-30",
         "opening_balance 56600, sales 7000, fees -200, payouts -40000, closing_balance 23400, held 23400"},
        {"merchant", "2024-03-01", "2024-03-31",
         "sales 90000, refunds -4000, disputes -10000, fees -4700, payouts -9700, closing_balance 61600, "
         "in_transit 40000"},
        {"merchant", "2024-04-01", "2024-04-30",
         "opening_balance 61600, sales 7000, fees -200, payouts -40000, closing_balance 28400"},
    });

    // Each figure's entries or payouts must also add up to it.
    static void comparePeriods(const ShopMonth& month)
    {
        for (const Period& period : kPeriods) {
            QCOMPARE(month.report(period.kind, period.first, period.last), period.figures);
            const std::string days = test::quoted(period.first) + ", " + test::quoted(period.last);
            QCOMPARE(month.read("select string_agg(r.figure, ' ') from console.period_report("
                                + month.ownerArguments(period.kind) + ", " + days
                                + ") r, lateral (select count(*), coalesce(sum(x.amount_minor), 0) from ("
                                  "select amount_minor from console.figure_entries(r.account_id, r.figure, "
                                + days
                                + ", null) union all select amount_minor from console.payouts_in_transit(r.account_id, "
                                + test::quoted(period.last)
                                + ") where r.figure = 'in_transit') x) e (entries, amount_minor) "
                                  "where r.figure !~ 'balance|held' "
                                  "and (r.entries, r.amount_minor) <> (e.entries, e.amount_minor)"),
                     "");
        }
    }

    static std::string inTransit(const ShopMonth& month, const std::string& day)
    {
        return month.shop.books.sql("select string_agg(reference || ' ' || amount_minor, ', ' order by reference) "
                                    "from tekil.payouts_in_transit("
                                    + test::quoted(day) + ")");
    }

    static QJsonArray entries(const ShopMonth& month, const std::string& filters, const std::string& after, int most)
    {
        const auto rows = must(month.shop.books.engine.exec(
            "select json_agg(body::json) from tekil.entries_json(" + std::to_string(month.shop.id) + ", "
            + month.shop.collection + ", " + test::quoted(filters) + ", " + after + ", " + std::to_string(most) + ")"));
        return QJsonDocument::fromJson(QByteArray::fromStdString(std::string(rows.text(0, 0)))).array();
    }

private Q_SLOTS:
    // Days that are closed and not summed are also what an earlier release leaves.
    void openClosedAndSummedDaysGiveTheSameFigures()
    {
        ShopMonth month;
        comparePeriods(month);
        month.closeUntil("2024-03-31");
        comparePeriods(month);
        const std::string digests = month.shop.books.sql("select string_agg(digest, '') from tekil.closed_day");
        for (int step = 0; step < 3; ++step)
            QVERIFY(must(month.shop.books.engine.exec("select tekil.sum_closed_days(1, '0')")).boolean(0, 0));
        comparePeriods(month);
        QVERIFY(month.sumClosedDays() > 5);
        comparePeriods(month);
        QCOMPARE(month.shop.books.sql("select string_agg(digest, '') from tekil.closed_day"), digests);
        month.closeUntil("2024-04-03");
        month.sumClosedDays();
        month.shop.books.sql("select tekil.set_ledger_zone('Pacific/Auckland', 'test')");
        comparePeriods(month);
        QCOMPARE(month.shop.books.failedChecks(), "");
    }

    void aSummedDayIsReadFromItsSumsWhichVerifyChecks()
    {
        ShopMonth month;
        month.closeUntil("2024-03-31");
        month.sumClosedDays();
        month.shop.books.sql("update tekil.day_figure set figure = 'voids' where figure = 'refunds' and account_id = "
                             + month.shop.collection);
        QVERIFY(month.report("merchant", "2024-03-01", "2024-03-31").find("voids -4000") != std::string::npos);
        QCOMPARE(month.shop.books.sql("select subject || ' ' || problem from tekil.verify_closed_days()"),
                 "day 2024-03-31 has report figures of account " + month.shop.collection
                     + " that differ from its entries");
    }

    void aVoidLowersTheFiguresThatItReverses()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        shop.sell("a", 10'000);
        shop.moveToDay();
        const auto report = [&shop](std::int64_t fee) {
            return shop.report({{"charge", 10'000, fee, "pi_a"},
                                {"risk_reserved_funds", -fee * 2},
                                {"other_adjustment", -fee / 10},
                                {"payout", -fee * 10, 0, "po_550011"}});
        };
        QCOMPARE(shop.books.act("void_settlement", report(500)), "executed");
        report(300);
        const std::string figures
            = "select string_agg(figure || ' ' || amount_minor, ', ' order by account_id, figure) "
              "from tekil.period_report(array(select account_id from tekil.report_account), "
              "'2024-03-04', '2024-03-04') where entries > 0 and figure !~ 'transit|balance'";
        const std::string expected = "adjustments -30, fees -300, payouts -3000, sales 10000, "
                                     "adjustments -30, fees -300, reserves -600, sales 10000";
        QCOMPARE(shop.books.sql(figures), expected);
        shop.books.call("fin2", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'later')");
        QCOMPARE(shop.close(), "executed");
        QCOMPARE(shop.books.sql("select sum(case when is_credit then -1 else 1 end * abs(amount_minor)) from "
                                "tekil.day_posting where kind = 'fee' and account_code = '2200'")
                     + shop.books.failedChecks(),
                 "300");
    }

    void everyKindOfPostingHasItsFigure()
    {
        const std::map<std::string, std::string> figures{{"adjustment", "adjustments"},
                                                         {"bank_entry", "funding"},
                                                         {"charge", "sales"},
                                                         {"chargeback", "disputes"},
                                                         {"conversion", "conversions"},
                                                         {"debt", "debts"},
                                                         {"fee", "fees"},
                                                         {"financing", "funding"},
                                                         {"funding", "funding"},
                                                         {"journal", "adjustments"},
                                                         {"other_traffic", "other_traffic"},
                                                         {"payout", "payouts"},
                                                         {"refund_failure", "refunds"},
                                                         {"resolution", "sales"},
                                                         {"reversal", "refunds"},
                                                         {"rounding", "conversions"},
                                                         {"suspense", "adjustments"},
                                                         {"transfer", "transfers"},
                                                         {"void", "voids"},
                                                         {"withdrawal", "withdrawals"},
                                                         {"withdrawal_return", "withdrawals"},
                                                         {"write_off", "fees"}};
        const ShopMonth month;
        const ShopBooks& books = month.shop.books;
        std::string kinds;
        for (const auto& [kind, figure] : figures)
            kinds += kind + " ";
        QCOMPARE(books.sql("select string_agg(k[1] || ' ', '' order by k[1] collate \"C\") from pg_proc, "
                           "regexp_matches(substring(prosrc from 'kind not in ([^)]*)'), '\\w+', 'g') k "
                           "where proname = 'check_transaction'"),
                 kinds);

        const std::string clearing = books.sql("select account_id from tekil.account join tekil.provider using "
                                               "(provider_id) where name = "
                                               + test::quoted(month.shop.provider));
        QDate day(2024, 5, 1);
        // It posts on a day of its own, and returns the provider's and the merchant's movements of that day.
        const auto post = [&](const std::string& kind, const std::string& debited, const std::string& credited) {
            day = day.addDays(1);
            const std::string date = day.toString(Qt::ISODate).toStdString();
            const std::string payment = kind == "charge" || kind == "resolution"         ? "id"
                                        : kind == "reversal" || kind == "refund_failure" ? "gen_random_uuid()"
                                                                                         : "null";
            books.sql(
                "begin; set local session_replication_role = replica; " // its payment does not exist
                "select tekil.post(array[tekil.transaction_row(transaction_id => id, posted_by => 'test', kind => "
                + test::quoted(kind) + ", payment_id => " + payment + ")], tekil.entry_pair(id, " + debited + ", "
                + credited + ", 7, 'TRY'), '" + date + " 12:00Z') from gen_random_uuid() id; commit");
            std::string moved;
            for (const char* owner : {"provider", "merchant"})
                moved += month.read("select string_agg(figure || ' ' || amount_minor, ', ') from console.period_report("
                                    + month.ownerArguments(owner) + ", '" + date + "', '" + date
                                    + "') where entries > 0 and figure <> 'closing_balance'")
                         + ";";
            return moved;
        };
        const std::string& collection = month.shop.collection;
        for (const auto& [kind, figure] : figures) {
            if (kind == "reversal")
                QCOMPARE(post(kind, collection, clearing), "refunds -7;refunds -7;");
            else
                QCOMPARE(post(kind, clearing, collection), figure + " 7;" + figure + " 7;");
        }
        QCOMPARE(post("adjustment", "tekil.system_account('reserve', 'TRY', null)", clearing), "reserves -7;;");
        QCOMPARE(post("adjustment", "tekil.system_account('exchange', 'TRY', null)", clearing), "conversions -7;;");
        QCOMPARE(post("write_off", "tekil.system_account('fees', 'TRY', null)", clearing), "fees -7;;");
        QCOMPARE(post("write_off", "tekil.system_account('loss', 'TRY', null)", clearing), "adjustments -7;;");
        // The collection account pays for something, and gets that refunded.
        QCOMPARE(post("charge", collection, month.shop.wallet), ";transfers -7;");
        QCOMPARE(post("reversal", month.shop.wallet, collection), ";transfers 7;");
    }

    void laterFilesDoNotChangeWhatWasInTransit_data()
    {
        QTest::addColumn<bool>("isSummed");
        QTest::newRow("summed") << true;
        QTest::newRow("not yet summed") << false;
    }
    void laterFilesDoNotChangeWhatWasInTransit()
    {
        const QFETCH(bool, isSummed);
        ShopMonth month;
        CardShop& shop = month.shop;
        shop.day = QDate(2024, 4, 3);
        shop.report({{"payout", -1'000, 0, "po_550003"},
                     {"payout", -2'000, 0, "po_550004"},
                     {"payout", -3'000, 0, "po_550005"}});
        const std::string statement = shop.statement(3'000, "STRIPE po_550005");
        month.closeUntil("2024-04-03");
        if (isSummed)
            month.sumClosedDays();
        const std::string atTheClose = "po_550003 1000, po_550004 2000";
        QCOMPARE(inTransit(month, "2024-04-03"), atTheClose);

        // All of this is dated in the closed day.
        shop.statement(1'000, "STRIPE po_550003");
        shop.report({{"payout_reversal", 2'000, 0, "po_550004"}, {"payout", -4'000, 0, "po_550006"}});
        QCOMPARE(shop.books.act("void_settlement", statement), "executed");
        shop.books.apply();
        QCOMPARE(inTransit(month, "2024-04-03"), atTheClose);
        QCOMPARE(inTransit(month, "2024-04-04"), "po_550005 3000, po_550006 4000");
        month.sumClosedDays();
        QCOMPARE(inTransit(month, "2024-04-03"), atTheClose);
        QCOMPARE(inTransit(month, "2024-04-04"), "po_550005 3000, po_550006 4000");
    }

    void aShortPayoutIsInTransitUntilItsWriteOff()
    {
        ShopMonth month;
        CardShop& shop = month.shop;
        shop.day = QDate(2024, 4, 3);
        shop.report({{"payout", -10'000, 0, "po_550003"}});
        shop.statement(9'000, "STRIPE po_550003");
        const std::string today = shop.books.sql("select tekil.business_day(now()) + 1");
        QCOMPARE(inTransit(month, "2024-04-03"), "po_550003 1000");
        QCOMPARE(inTransit(month, today), "po_550003 1000");
        month.closeUntil("2024-04-03");
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("payout_short")), "executed");
        shop.books.apply();
        QCOMPARE(inTransit(month, "2024-04-03"), "po_550003 1000");
        QCOMPARE(inTransit(month, today), "");
        QCOMPARE(month.report("merchant", "2024-04-03", "2024-04-30"),
                 "opening_balance 28400, fees -1000, payouts -9000, closing_balance 18400");
    }

    void aPeriodHasAtMost366Days()
    {
        const ShopMonth month;
        QVERIFY(month.report("provider", "2024-01-01", "2024-12-31").starts_with("sales 97000"));
        for (const char* last : {"2025-01-01", "2023-12-31"})
            QVERIFY(month.report("provider", "2024-01-01", last).find("1 to 366 days") != std::string::npos);
    }

    void aMerchantGetsItsReportAsJson()
    {
        ShopMonth month;
        month.closeUntil("2024-03-31");
        const auto rows = must(month.shop.books.engine.exec(
            "select tekil.period_report_json(" + std::to_string(month.shop.id) + ", '2024-03-30', '2024-03-31')"));
        QCOMPARE(std::string(rows.text(0, 0)),
                 R"({"from":"2024-03-30","to":"2024-03-31","startsAt":"2024-03-30T00:00:00.000000Z",)"
                 R"("endsAt":"2024-04-01T00:00:00.000000Z","isClosed":true,"accounts":[{"accountId":)"
                     + month.shop.collection
                     + R"(,"currency":"TRY","openingBalance":"97.00","sales":"800.00","refunds":"-40.00",)"
                       R"("disputes":"-100.00","fees":"-44.00","reserves":"0.00","conversions":"0.00",)"
                       R"("payouts":"-97.00","withdrawals":"0.00","transfers":"0.00","funding":"0.00",)"
                       R"("otherTraffic":"0.00","adjustments":"0.00","debts":"0.00","voids":"0.00",)"
                       R"("closingBalance":"616.00","inTransit":"400.00"}]})");
    }

    // The fee of 1 April was imported today.
    void anEntryShowsItsLedgerDayAndItsTrueTime()
    {
        const ShopMonth month;
        const QJsonObject fee = entries(month, R"({"to":"2024-04-01"})", "null, null", 1)[0].toObject();
        QCOMPARE(fee[u"day"].toString().toStdString(), "2024-04-01");
        const std::string posted = test::quoted(fee[u"postedAt"].toString().toStdString());
        QCOMPARE(month.read("select day || ' ' || (recorded_us = extract(epoch from timestamptz " + posted
                            + ") * 1000000) || ' ' || (" + posted
                            + " > now() - interval '1 day') from console.figure_entries(" + month.shop.collection
                            + ", 'fees', '2024-04-01', '2024-04-01', 1)"),
                 "2024-04-01 true true");
    }

    void entriesHaveTheirDayBalanceAndReferencesInVersion2()
    {
        const ShopMonth month;
        const auto textOf = [](const QJsonArray& page) {
            QStringList texts;
            for (const auto& entry : page)
                for (const char* member : {"day", "figure", "amount", "balance", "invoiceId", "payoutReference"})
                    if (entry.toObject().contains(QLatin1StringView(member)))
                        texts << entry.toObject()[QLatin1StringView(member)].toString();
            return texts.join(u' ').toStdString();
        };
        const std::string april = R"({"from":"2024-04-01","to":"2024-04-30"})";
        QCOMPARE(textOf(entries(month, april, "null, null", 9)),
                 "2024-04-02 payouts -400.00 284.00 po_550002 2024-04-01 fees -2.00 684.00 d "
                 "2024-04-01 sales 70.00 686.00 d");

        // The two sales of 30 March have the same time, so one page ends between them.
        const std::string day = R"({"from":"2024-03-30","to":"2024-03-30"})";
        const QJsonArray whole = entries(month, day, "null, null", 9);
        QCOMPARE(whole.size(), 3);
        const std::string second = whole[1][u"transactionId"].toString().toStdString();
        QCOMPARE(entries(month, day, test::quoted(second) + ", 2::smallint", 9), QJsonArray{whole[2]});
        QCOMPARE(whole[1][u"balance"].toString().toStdString(), "897.00");

        month.shop.books.sql("update tekil.merchant set api_version = 1");
        for (const auto& entry : entries(month, "{}", "null, null", 99))
            QCOMPARE(entry.toObject().keys().join(u' ').toStdString(),
                     "amount currency kind operationId postedAt transactionId");
    }
};

TEKIL_TEST(PeriodReportTest)
#include "period_report_test.moc"
