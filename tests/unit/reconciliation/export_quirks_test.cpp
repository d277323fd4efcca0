// Exports that look like something else: other date orders, line ends, formats and columns.
#include "core/reconciliation/import/line_identity.h"
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/table_summary.h"

#include <QTest>

using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

const std::string kPosColumns = "İşlem Tarihi;Valör Tarihi;İşlem Tipi;Sipariş No;Tutar";
const std::string kOpening = ":20:S1\n:25:3300915\n:28C:1/1\n:60F:C260402EUR10,00\n";
const std::string kEntry = ":61:2604020402C5,00NTRFNONREF\n:86:HAVALE\n";

std::vector<SettlementLine> firstLinesOf(const std::string& text)
{
    const MemoryFile file(text);
    const auto report = readFile(file.fd(), {});
    return report && acceptable(*report) ? report->firstLines : std::vector<SettlementLine>();
}

} // namespace

class ExportQuirksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void summaries_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        addSummaryColumns();
        summaryRow("paid before the sale", kPosColumns + "\n03/10/2026;04/09/2026;Satış;51;20,00\n",
                   "refused: line 2: column \"Valör Tarihi\": the value date \"04/09/2026\" is before its sale on "
                   "\"03/10/2026\", so the dates may have the month first; import the original file, or map the "
                   "columns and choose the format");
        summaryRow("another row is day first",
                   kPosColumns + "\n03/10/2026;04/09/2026;Satış;51;20,00\n14/10/2026;15/10/2026;Satış;52;20,00\n",
                   "tr-pos unproved; 2 sale; TRY 40.00 0.00 40.00");
        summaryRow("a fee without a gross amount", kPosColumns + ";Komisyon\n02.04.2026;;Ücret;;;7,00\n",
                   "tr-pos unproved; 1 fee; TRY 0.00 7.00 -7.00");
        summaryRow("a sale without one", kPosColumns + ";Komisyon\n02.04.2026;;Satış;51;;7,00\n",
                   "refused: line 2: column \"Tutar\": the amount is missing");
        summaryRow(
            "a value on other rows only",
            kPosColumns + ";Ek\n02.04.2026;;Satış;51;20,00;\n02.04.2026;;Ücret;;2,00;F-2026-04\n",
            "tr-pos unproved; 1 fee; 1 sale; TRY 18.00 0.00 18.00; unknown column: Ek; column \"Ek\" has values "
            "that the profile does not read, so no row completes an Unknown payment or refund; map it or ignore it");
        summaryRow("Adyen's balance currency",
                   "Psp Reference,Type,Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Currency,Net Debit (NC),"
                   "Net Credit (NC),Batch Number,Balance Currency,Net Debit (BC),Net Credit (BC)\n"
                   "P1,Settled,EUR,,9.00,EUR,,9.00,4,USD,,9.90\n,MerchantPayout,,,,EUR,9.00,,4,USD,9.90,\n",
                   "adyen-settlement proved; 1 payout; 1 sale; EUR 9.00 0.00 9.00");
        const std::string whole = kOpening + kEntry + ":62F:C260402EUR15,00\n-\n";
        const auto endingWith = [&](const char* end) {
            return QString::fromStdString(whole).replace(u'\n', QLatin1String(end)).toStdString();
        };
        summaryRow("at signs", "@@" + endingWith("@@"), "mt940 proved; 1 entry; EUR 5.00 0.00 5.00");
        summaryRow("no line ends", endingWith(" "),
                   "refused: line 1: several fields are on one line; export the file with ordinary line ends");
        summaryRow("a hyphen in the text", kOpening + kEntry + "-\nREST\n" + kEntry + "-\n:62F:C260402EUR20,00\n-\n",
                   "mt940 proved; 2 entry; EUR 10.00 0.00 10.00");
        const std::string html = "refused: it is an HTML page, whatever its name; open it in a spreadsheet program and "
                                 "save it as .xlsx or CSV";
        summaryRow("HTML", "\xEF\xBB\xBF\n<!doctype html><p>Hesap", html);
        summaryRow("a bare table", "<table><tr><td>Tutar</td></tr></table>", html);
        const std::string ofx
            = "refused: OFX files are not supported; export CSV, .xlsx, camt.053, MT940 or BAI2 instead";
        summaryRow("OFX 1", "OFXHEADER:100\nDATA:OFXSGML\n\n<OFX>", ofx);
        summaryRow("OFX 2", "<?xml version=\"1.0\"?><OFX></OFX>", ofx);
    }
    void summaries() { compareSummary(); }

    void aLaterRowPutsTheMonthFirst()
    {
        const auto lines = firstLinesOf(kPosColumns + "\n04/02/2026;04/03/2026;Satış;51;20,00\n"
                                        + "04/12/2026;04/13/2026;Satış;52;20,00\n");
        QCOMPARE(lines.size(), 2U);
        QCOMPARE(lines.front().valueDate, "2026-04-03");
    }

    void aDecimalReferenceKeepsItsFormerKey()
    {
        auto lines = firstLinesOf(kPosColumns + "\n02.04.2026;;Satış;51.0;20,00\n02.04.2026;;Satış;51.000;20,00\n");
        QCOMPARE(lines.size(), 2U);
        QCOMPARE(lines[0].refs.merchant + " " + lines[1].refs.merchant, "51 51.000");
        QCOMPARE(firstLinesOf(kPosColumns + "\n02.04.2026;;Satış;51\u00A0200;20,00\n").at(0).refs.merchant, "51200");
        LineIdentities identities(*shippedProfile("tr-pos"), 2);
        const auto former = identities.next(lines[0]).former;
        lines[0].refs.merchant = "51.0";
        lines[0].writtenRefs.clear();
        QVERIFY(former && former->key == identities.next(lines[0]).key);
    }
};

TEKIL_TEST(ExportQuirksTest)
#include "export_quirks_test.moc"
