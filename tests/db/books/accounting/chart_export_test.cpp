// Exports that are summed, or mapped to the user's own chart of accounts.
#include "core/admin/setup/days.h"
#include "tests/db/books/accounting/shop_month.h"
#include "tests/support/process.h"
#include "tests/support/test_main.h"

#include <QTemporaryFile>
#include <QTest>

#include <optional>
#include <vector>

using namespace tekil;
using namespace tekil::test;

class ChartExportTest : public QObject {
    Q_OBJECT

    static constexpr const char* kHeader = "kind,account_code,account,name,type\n";

    // The lines of the export of 30 and 31 March, or its error.
    static std::string exported(ShopMonth& month, const std::string& report, bool isSummed,
                                const std::optional<std::string>& chart = {})
    {
        std::string text;
        const auto done = ledger::exportDay(
            month.shop.books.owner,
            {.day = "2024-03-30", .report = report, .lastDay = "2024-03-31", .isSummed = isSummed, .chart = chart},
            [&text](std::string_view line) {
                text.append(line).append("\n");
                return Result<void>();
            });
        return done ? text : done.error().detail;
    }

    static std::string defaultChart(ShopMonth& month)
    {
        std::string text;
        for (const std::string& line : must(ledger::defaultChart(month.shop.books.owner)))
            text += line + "\r\n";
        return text;
    }

    static std::string hledger(const std::string& journal, const std::vector<std::string>& arguments)
    {
        QTemporaryFile file;
        if (!file.open() || file.write(journal.c_str()) < 0 || !file.flush())
            qFatal("cannot write the journal");
        std::vector<std::string> command{"/usr/bin/env", "LC_ALL=C.UTF-8", "hledger", "-f",
                                         "journal:" + file.fileName().toStdString()};
        command.insert(command.end(), arguments.begin(), arguments.end());
        const Ended ended = runToEnd(command);
        return ended.exitCode == 0 ? ended.output : "hledger failed on:\n" + journal;
    }

    static bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

private Q_SLOTS:
    void hledgerPrintsTheReportsSalesRefundsAndFees()
    {
        ShopMonth month;
        month.closeUntil("2024-04-02");
        const auto figure = [&month](const std::string& name, const char* sign) {
            return month.read("select " + std::string(sign) + "amount_minor * 0.01 from console.period_report("
                              + month.ownerArguments("merchant")
                              + ", '2024-03-30', '2024-03-31') where figure = " + test::quoted(name));
        };
        QCOMPARE(figure("sales", "") + figure("refunds", "") + figure("fees", ""), "800.00-40.00-44.00");
        for (const bool isSummed : {false, true}) {
            const std::string statement = hledger(exported(month, "hledger", isSummed, defaultChart(month)),
                                                  {"incomestatement", "--period", "2024-03", "--output-format", "csv"});
            for (const std::string& row :
                 {"\"4000 Sales\",\"" + figure("sales", ""), "\"4100 Refunds\",\"" + figure("refunds", ""),
                  "\"4200 Disputes\",\"" + figure("disputes", ""), "\"6000 Provider fees\",\"" + figure("fees", "-"),
                  "\"Net:\",\"616.00"s})
                QVERIFY2(has(statement, row + " TRY\""), (row + " in " + statement).c_str());
        }
        // Without a chart, hledger checks the stored closing balances against the sums.
        const std::string summed = exported(month, "hledger", true);
        QVERIFY(has(summed, "2200 Merchant collections  0 TRY = -716.00 TRY"));
        QVERIFY(has(hledger(summed, {"balance"}), "-716.00 TRY  2200 Merchant collections"));
    }

    void aSummedJournalKeepsItsColumnsAndNetsNothing()
    {
        ShopMonth month;
        month.closeUntil("2024-04-02");
        const std::string chart = "\xEF\xBB\xBFkind;account_code;account;name;type\r\n"
                                  "charge;2200;600.01;\"Satışlar; \"\"web\"\"\";revenue\r\n"
                                  "reversal;2200;610;=İadeler;revenue\r\n"
                                  "fee;2200;780;Fees;expense\r\n"
                                  "fee;1200;108.02;Card fees due;asset\r\n"
                                  ";;;;\r\n"
                                  "*;2200;999;Other;equity\r\n*;3100;999;Other;equity\r\n"
                                  "*;1200;108;Cards;asset\r\n*;1300;108;Cards;asset\r\n*;1010;102;Bank;asset\r\n";
        const auto line = [](const std::string& kind, const std::string& account, const std::string& title,
                             const std::string& amounts) {
            return "line,2024-03-31,UTC,20240330-20240331-" + kind + "-TRY," + account + ",Tekil " + title
                   + " postings,TRY," + amounts + ",\n";
        };
        QCOMPARE(
            exported(month, "journal", true, chart),
            "record,date,time_zone,transaction_id,account_code,account_name,description,currency,debit,credit,"
            "entries,rows\n"
                + line("adjustment", "108,Cards", "adjustment", "50.00,,1")
                + line("adjustment", "108,Cards", "adjustment", ",50.00,1")
                + line("charge", "108,Cards", "charge", "800.00,,2")
                + line("charge", "600.01,\"Satışlar; \"\"web\"\"\"", "charge", ",800.00,2")
                + line("chargeback", "999,Other", "chargeback", "100.00,,1")
                + line("chargeback", "108,Cards", "chargeback", ",100.00,1")
                + line("fee", "780,Fees", "fee", "44.00,,2") + line("fee", "108.02,Card fees due", "fee", ",44.00,2")
                + line("payout", "102,Bank", "payout", "97.00,,1") + line("payout", "999,Other", "payout", "97.00,,1")
                + line("payout", "108,Cards", "payout", ",97.00,1") + line("payout", "999,Other", "payout", ",97.00,1")
                + line("reversal", "610,'=İadeler", "refund", "40.00,,1")
                + line("reversal", "108,Cards", "refund", ",40.00,1")
                + "total,2024-03-31,UTC,,,,,TRY,1228.00,1228.00,18,14\nend,2024-03-31,UTC,,,,,,,,,14\n");
        const std::string detailed = exported(month, "detailed-journal", false, chart);
        QVERIFY2(has(detailed, "Z,600.01," + month.shop.collection + ",") && !has(detailed, "Z,2200,"),
                 detailed.c_str());
    }

    void aSummedTrialBalanceAndThePeriodReportCoverAllDays()
    {
        ShopMonth month;
        month.closeUntil("2024-04-02");
        const std::string balances = exported(month, "trial-balance", true);
        QVERIFY2(has(balances, "\nline,2024-03-31,UTC,2200,Merchant collections,TRY,0.00,197.00,281.00,800.00,0.00,"
                               "716.00,\n")
                     && !has(balances, "2024-03-30"),
                 balances.c_str());
        const std::string report = exported(month, "period", false), dated = "\nline,2024-03-31,UTC,2024-03-30,";
        for (const std::string& row :
             {"record,date,time_zone,first_date,owner_type,owner,currency,opening_balance,sales,refunds,disputes,fees,"
              "reserves,conversions,payouts,withdrawals,transfers,funding,other_traffic,adjustments,debts,voids,"
              "closing_balance,held,in_transit,rows\n"s,
              dated + "provider," + month.shop.name
                  + ",TRY,97.00,800.00,-40.00,-100.00,-44.00,-50.00,0.00,-97.00,"
                    "0.00,0.00,0.00,0.00,0.00,0.00,0.00,566.00,166.00,400.00,\n",
              dated + "merchant," + month.shop.name
                  + ",TRY,97.00,800.00,-40.00,-100.00,-44.00,0.00,0.00,-97.00,"
                    "0.00,0.00,0.00,0.00,0.00,0.00,0.00,616.00,,400.00,\n",
              "\nend,2024-03-31,UTC" + std::string(23, ',') + "3\n"})
            QVERIFY2(has(report, row), (row + " in " + report).c_str());
    }

    void theDetailedJournalHasTheLedgerDayAndTheTrueTime()
    {
        ShopMonth month;
        month.closeUntil("2024-03-31");
        const std::string posting = month.shop.books.sql(
            "select concat_ws(',', transaction_id, 1, tekil.utc_text(recorded_at)) from tekil.ledger_transaction where "
            "kind = 'chargeback' and recorded_at > now() - interval '1 day'");
        QVERIFY(!posting.empty());
        QVERIFY(has(exported(month, "detailed-journal", false), "line,2024-03-31,UTC," + posting + ","));
    }

    void aNameStaysOneAccountInHledger()
    {
        ShopMonth month;
        month.closeUntil("2024-03-31");
        const std::string chart = defaultChart(month) + "charge,1200,108,\"A  5 TRY ;\u00a0 (b)\",revenue\n";
        QVERIFY(has(hledger(exported(month, "hledger", false, chart), {"incomestatement", "--output-format", "csv"}),
                    "\"108 A 5 TRY (b)\",\"-800.00 TRY\""));
    }

    void aFaultyRequestNamesItsCause()
    {
        ShopMonth month;
        month.closeUntil("2024-03-31");
        const std::string head = kHeader, row = "fee,2200,780,Fees,expense\n";
        const std::vector<std::pair<std::string, std::string>> charts{
            {"kind,code\n", "must begin with the line kind,account_code,account,name,type"},
            {head + "fee,2200,780\n", "line 2 of the chart: it needs five fields"},
            {head + "fee,2200,780,\"Fees,expense\n", "line 2 of the chart: it needs five fields"},
            {head + "fees,2200,780,Fees,expense\n", "no kind of posting is named \"fees\""},
            {head + "fee,2200-1,780,Fees,expense\n", "no account code \"2200-1\""},
            {head + "fee,2200,(780),Fees,expense\n", "an account has 1 to 40"},
            {head + "fee,2200,780,a\tb,expense\n", "no control characters"},
            {head + "fee,2200,780,Fees,cost\n", "the type must be"},
            {head + row + row, "line 3 of the chart: an earlier line has the same kind"},
            {head + row + "*,6000,780,Fees,asset\n", "another name or type"},
            {head + "fee,2200,780,\xDC\x63ret,expense\n", "not UTF-8"},
            {head + std::string(65536, '\n'), "at most 65,536 bytes"},
            {head + row + "*,1200,1,A,asset\n*,1300,1,A,asset\n*,1010,1,A,asset\n*,3100,1,A,asset\n",
             "account codes: charge,2200; chargeback,2200; payout,2200; reversal,2200"}};
        for (const auto& [chart, cause] : charts) {
            const std::string refusal = exported(month, "journal", false, chart);
            QVERIFY2(has(refusal, cause), (cause + " in " + refusal).c_str());
        }
        QVERIFY(has(exported(month, "trial-balance", true, head), "a chart applies only to"));
        QVERIFY(has(exported(month, "detailed-journal", true), "cannot be summed"));
    }
};

TEKIL_TEST(ChartExportTest)
#include "chart_export_test.moc"
