// A file that a spreadsheet saved again gives the same result, or a message that names the cause.
#include "core/reconciliation/import/line_identity.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
#include "tests/unit/reconciliation/table_summary.h"

#include <QTest>

using namespace tekil::test;

class ResavedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void numbersAndLayout_data();
    void numbersAndLayout() { compareSummary(); }
    void anotherDateDecidesTheOrder();
    void aCopyHasTheSameLines();
    void aWorkbookShowsItsCurrency();
    void aQuietDayDoesNotStopAnArchive();
};

void ResavedTest::numbersAndLayout_data()
{
    addSummaryColumns();
    summaryRow("tabs and title rows",
               "Balance report\n"
               "\n"
               "balance_transaction_id\tcreated_utc\tcurrency\tgross\tfee\tnet\treporting_category\tsource_id\n"
               "txn_0\t2026-03-09 09:30:00\teur\t1250.50\t0\t1250.50\tcharge\tch_0\n"
               "\n"
               "\n",
               "stripe-balance unproved; 1 sale; EUR 1250.50 0.00 1250.50");
    summaryRow("decimal commas",
               "balance_transaction_id;created_utc;currency;gross;fee;net;reporting_category;source_id\n"
               "txn_0;2026-03-09 09:30:00;eur;1.250,50;0;1.250,50;charge;ch_0\n",
               "stripe-balance unproved; 1 sale; EUR 1250.50 0.00 1250.50");
    summaryRow("grouping",
               "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n"
               "txn_0,2026-03-09 09:30:00,eur,\"1,250.50\",0,\"1,250.50\",charge,ch_0\n",
               "stripe-balance unproved; 1 sale; EUR 1250.50 0.00 1250.50");
    summaryRow("no leading zero",
               "balance_transaction_id|created_utc|currency|gross|fee|net|reporting_category|source_id\n"
               "txn_0|2026-03-09 09:30:00|eur|.24|0|.24|charge|ch_0\n",
               "stripe-balance unproved; 1 sale; EUR 0.24 0.00 0.24");
    summaryRow(
        "two readings",
        "balance_transaction_id;created_utc;currency;gross;fee;net;reporting_category;source_id\n"
        "txn_0;2026-03-09 09:30:00;eur;1,250;0;1,250;charge;ch_0\n",
        "refused: line 2: column \"gross\": \"1,250\" is ambiguous: it could be 1250 or 1.250, and no other amount "
        "shows the decimal separator; import the original file, or map the columns and choose the format");
    summaryRow("two separators",
               "balance_transaction_id;created_utc;currency;gross;fee;net;reporting_category;source_id\n"
               "txn_0;2026-03-09 09:30:00;eur;1.50;0;1.50;charge;ch_0\n"
               "txn_1;2026-03-09 09:30:00;eur;2,50;0;2,50;charge;ch_1\n",
               "refused: line 3: column \"gross\": \"2,50\" is ambiguous: it seems to have a comma as its decimal "
               "separator, where a point is expected");
    summaryRow("Turkish with points",
               "İŞLEM TARİHİ,İŞLEM TİPİ,TUTAR\n"
               "9.3.2026,SATIŞ,1249.9\n",
               "tr-pos unproved; 1 sale; TRY 1249.90 0.00 1249.90");
    summaryRow("Turkish thousands",
               "İşlem Tarihi;İşlem Tipi;Tutar\n"
               "09.03.2026;Satış;1.250\n",
               "tr-pos unproved; 1 sale; TRY 1250.00 0.00 1250.00");
    summaryRow(
        "Turkish with three decimals",
        "İşlem Tarihi;İşlem Tipi;Tutar\n"
        "09.03.2026;Satış;1,250\n",
        "refused: line 2: column \"Tutar\": \"1,250\" is ambiguous: it could be 1.250 or 1250, and no other amount "
        "shows the decimal separator; import the original file, or map the columns and choose the format");
    summaryRow("combining accents",
               "İs\u0327lem Tarihi;İs\u0327lem Tipi;Tutar\n"
               "09.03.2026;Satıs\u0327;5,00\n",
               "tr-pos unproved; 1 sale; TRY 5.00 0.00 5.00");
    summaryRow("a formula for text",
               "İşlem Tarihi;İşlem Tipi;Tutar;Sipariş No\n"
               "09.03.2026;=\"Satış\";5,00;=\"007\"\n",
               "tr-pos unproved; 1 sale; TRY 5.00 0.00 5.00");
    summaryRow("a damaged reference",
               "İşlem Tarihi;İşlem Tipi;Tutar;Sipariş No\n"
               "09.03.2026;Satış;5,00;1,23457E+15\n",
               "refused: line 2: column \"Sipariş No\": the reference \"1,23457E+15\" was damaged by a spreadsheet; "
               "import the original file");
    summaryRow(
        "a date with two readings",
        "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n"
        "txn_0,3/9/2026 9:30,eur,5,0,5,charge,ch_0\n",
        "refused: line 2: column \"created_utc\": the date \"3/9/2026 9:30\" is ambiguous: it could be 2026-09-03 (day "
        "first) or 2026-03-09 (month first); import the original file, or map the columns and choose the format");
    summaryRow("dates in both orders",
               "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n"
               "txn_0,13/3/2026,eur,5,0,5,charge,ch_0\n"
               "txn_1,3/14/2026,eur,5,0,5,charge,ch_1\n",
               "refused: line 3: column \"created_utc\": \"3/14/2026\" is ambiguous: its day and month are not in the "
               "order of the dates above it");
}

void ResavedTest::aCopyHasTheSameLines()
{
    using namespace tekil::reconciliation;
    const auto keyOf = [](const std::string& row) {
        const MemoryFile file("İşlem Tarihi;İşlem Tipi;Provizyon No;Tutar\n" + row);
        const auto report = readFile(file.fd(), {.limits = {}}).value();
        return LineIdentities(*shippedProfile(report.profile), 1).next(report.firstLines.at(0)).key.text();
    };
    const std::string original = keyOf("09.03.2026 10:05:23;Satış;004512;500,00");
    QCOMPARE(keyOf("9.03.2026 10:05;Satış;4512;500"), original);
    QVERIFY(keyOf("09.03.2026 10:06:00;Satış;004512;500,00") != original);
    QVERIFY(keyOf("09.03.2026 10:05:23;Satış;045120;500,00") != original);
}

void ResavedTest::aWorkbookShowsItsCurrency()
{
    const auto summary = [](const std::string& sheet, const std::string& format) {
        const std::string rows = textRow({"Tarih", "Borç", "Alacak"})
                                 + "<row><c t='d'><v>2026-03-09</v></c><c/><c s='0'><v>85.5</v></c></row>";
        const std::string styles = "<numFmts><numFmt numFmtId='164' formatCode='" + format
                                   + "'/></numFmts><cellXfs><xf numFmtId='164'/></cellXfs>";
        return summaryOfBytes(storedZip(workbookParts({{sheet, rows}}, {}, styles)));
    };
    QCOMPARE(summary("Mart", "#,##0.00 [$₺-41F]"),
             QStringLiteral("tr-account unproved; 1 entry; TRY 85.50 0.00 85.50"));
    QVERIFY(summary("Mart", "#,##0.00 [$USD]").endsWith(QStringLiteral("is in USD, but the row's currency is TRY")));
    QVERIFY(summary("USD Hesabı", "0.00").contains(QStringLiteral("may carry the currency")));
}

void ResavedTest::aQuietDayDoesNotStopAnArchive()
{
    const std::string header = "Tarih;Borç;Alacak\n";
    QCOMPARE(summaryOfBytes(storedZip({{"1.csv", header + "09.03.2026;;1,00\n"}, {"2.csv", header}})),
             QStringLiteral("tr-account unproved; 1 entry; TRY 1.00 0.00 1.00"));
    QCOMPARE(summaryOfBytes(storedZip({{"1.csv", header}, {"2.csv", header}})), QStringLiteral("tr-account unproved"));
}

void ResavedTest::anotherDateDecidesTheOrder()
{
    const auto daysOf = [](const std::string& first, const std::string& second) {
        const MemoryFile file("Tarih;Borç;Alacak\n" + first + ";;1,00\n" + second + ";;1,00\n");
        const auto report = tekil::reconciliation::readFile(file.fd(), {.limits = {}}).value();
        return acceptable(report) ? report.firstLines.at(0).bookingDate + " " + report.firstLines.at(1).bookingDate
                                  : std::string("refused");
    };
    QCOMPARE(daysOf("9/3/2026", "13/3/2026 1:05 PM"), std::string("2026-03-09 2026-03-13"));
    QCOMPARE(daysOf("3/13/2026", "3/9/2026"), std::string("2026-03-13 2026-03-09"));
    QCOMPARE(daysOf("9.3.26", "2026-03-10"), std::string("2026-03-09 2026-03-10"));
    QCOMPARE(daysOf("3/9/2026", "3/13/2026"), std::string("2026-03-09 2026-03-13"));
    QCOMPARE(daysOf("13/3/2026", "3/13/2026"), std::string("refused"));
}

TEKIL_TEST(ResavedTest)
#include "resaved_test.moc"
