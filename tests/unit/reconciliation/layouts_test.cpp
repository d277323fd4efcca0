// Less common layouts of reports and statements.
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
#include "tests/unit/reconciliation/table_summary.h"

using namespace tekil::test;

namespace {

const std::string kHistoryHeader = "id,Type,Source,Amount,Fee,Net,Currency,Created (UTC)\n";
const std::string kBalanceColumns = "Tarih;Açıklama;Tutar;Bakiye\n";

std::string accountReport(const std::string& written, const std::string& balance, const std::string& booked = "02")
{
    const std::string credit = "<Amt Ccy='EUR'>6.00</Amt><CdtDbtInd>CRDT</CdtDbtInd>";
    return "<Document><BkToCstmrAcctRpt><GrpHdr><CreDtTm>2026-04-" + written
           + "T19:00:00</CreDtTm></GrpHdr><Rpt><Bal><Tp><Cd>" + balance + "</Cd></Tp>" + credit
           + "<Dt><Dt>2026-04-02</Dt></Dt></Bal><Ntry>" + credit + "<Sts>BOOK</Sts><BookgDt><Dt>2026-04-" + booked
           + "</Dt></BookgDt></Ntry></Rpt></BkToCstmrAcctRpt></Document>";
}

std::string continuedBai2(const std::string& summaries)
{
    return "01,B,S,260402,0600,1,,,2/\n02,S,B,1,260402,,USD,2/\n03,44,USD," + summaries
           + "\n16,142,700,,9,/\n49,3400,4/\n98,3400,1,6/\n99,3400,1,8/\n";
}

} // namespace

class LayoutsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reports_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        addSummaryColumns();
        summaryRow("decimal commas",
                   kHistoryHeader + "txn_1,payment,py_1,\"1.200,00\",\"9,50\",\"1.190,50\",eur,2026-04-02 08:00\n",
                   "stripe-history unproved; 1 sale; EUR 1200.00 9.50 1190.50");
        summaryRow("adjustments",
                   kHistoryHeader
                       + "txn_1,adjustment,du_1,-9.00,0,-9.00,eur,2026-04-02\n"
                         "txn_2,adjustment,du_1,9.00,0,9.00,eur,2026-04-02\n"
                         "txn_3,adjustment,,1.00,0,1.00,eur,2026-04-02\n",
                   "stripe-history unproved; 1 adjustment; 1 chargeback; 1 chargeback_reversal; EUR 1.00 0.00 1.00");
        summaryRow("a quiet day", kHistoryHeader, "stripe-history unproved");
        summaryRow("only declines", "İşlem Tarihi;İşlem Tipi;Tutar;Durum\n02.04.2026;Satış;5,00;Red\n",
                   "tr-pos unproved");
        summaryRow("no end record",
                   "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n",
                   "refused: the file has no rows to import and no total");
    }
    void reports() { compareSummary(); }

    void statements_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        addSummaryColumns();
        const std::string provisional = "iso20022 unproved; 1 entry; 1 provisional; EUR 6.00 0.00 6.00";
        summaryRow("a closed day", accountReport("03", "CLBD"), "iso20022 unproved; 1 entry; EUR 6.00 0.00 6.00");
        summaryRow("the same day", accountReport("02", "CLBD"), provisional);
        summaryRow("an interim balance", accountReport("03", "ITBD"), provisional);
        summaryRow("yesterday's balance", accountReport("03", "CLBD", "03"), provisional);
        for (const char* summaries :
             {"010,2000,,,/\n88,100,700,1,/", "010,2000,,/\n88,100,700,1,/", "010,2000,/\n88,100,700,1,/",
              "/\n88,010,2000,,,100,700,1,/", "010,/\n88,2000,,,100,700,1,/", "100,700,/\n88,1,,010,2000,,/",
              "100,700,1,/\n88,Z,010,2000,,/"})
            summaryRow(summaries, continuedBai2(summaries), "bai2 proved; 1 entry; USD 7.00 0.00 7.00");
    }
    void statements() { compareSummary(); }

    void daysAndRowsMayBeInOppositeOrders()
    {
        const auto read = [](std::initializer_list<std::size_t> order) {
            constexpr std::array kRows{"01.04.2026;POS;1,00;11,00\n",  "01.04.2026;POS;2,00;13,00\n",
                                       "02.04.2026;POS;4,00;17,00\n",  "03.04.2026;POS;-8,00;9,00\n",
                                       "03.04.2026;POS;16,00;25,00\n", "01.04.2026;Devreden Bakiye;;10,00\n"};
            std::string text = kBalanceColumns;
            for (const std::size_t row : order)
                text += kRows.at(row);
            return summaryOfBytes(text).toStdString();
        };
        QCOMPARE(read({3, 4, 2, 5, 0, 1}), "tr-account-signed proved; 5 entry; TRY 15.00 0.00 15.00");
        QCOMPARE(read({1, 0, 2, 4, 3}), "tr-account-signed proved; 5 entry; TRY 15.00 0.00 15.00");
        QVERIFY(read({3, 4, 0, 1}).starts_with("refused"));
        QVERIFY(read({3, 4, 2, 0}).starts_with("refused"));
        QVERIFY(read({1, 0, 2, 4}).starts_with("refused"));
    }

    void emptyLinesAreLimitedInTheWholeFile()
    {
        const auto isRefused = [](const std::string& bytes) {
            const MemoryFile file(bytes);
            const auto report = tekil::reconciliation::readFile(file.fd(), {.limits = {.emptyLines = 100}});
            return !report && report.error().detail.ends_with("the file has more than 100 empty lines");
        };
        const auto times = [](const char* text, int count) { return QByteArray(text).repeated(count).toStdString(); };
        for (const char* line : {"\n", "\r", " \r\n", ";\"\";\n"})
            QVERIFY(isRefused(kBalanceColumns + times(line, 120)));
        QVERIFY(isRefused(":20:S\n" + times("@@", 120)));
        QVERIFY(isRefused("01,B,S,260402,0600,1,,,2/" + times("\n", 120)));
        const std::string half = kBalanceColumns + times("\r\n", 60);
        QVERIFY(!isRefused(half));
        QVERIFY(isRefused(storedZip({{"a.csv", half}, {"b.csv", half}})));
        QVERIFY(!isRefused(kBalanceColumns + times("01.04.2026;POS;1,00;\n\n", 200)));
    }
};

TEKIL_TEST(LayoutsTest)
#include "layouts_test.moc"
