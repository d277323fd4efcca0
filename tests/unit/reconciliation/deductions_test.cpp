// What lies between a row's gross and net amounts: fees, other deductions and reserves.
#include "core/reconciliation/import/line_identity.h"
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/table_summary.h"

using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

std::string posExtract(const std::string& columns, const std::string& row)
{
    return "İşlem Tarihi;İşlem Tipi;Tutar;" + columns + "\n02.04.2026;" + row + "\n";
}

SettlementLine onlyLineOf(const std::string& text)
{
    const MemoryFile file(text);
    const auto report = readFile(file.fd(), {});
    return report && report->lines == 1 ? report->firstLines.front() : SettlementLine();
}

} // namespace

class DeductionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fees_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        addSummaryColumns();
        const std::string sale = "tr-pos unproved; 1 sale; TRY 200.00 ",
                          refund = "tr-pos unproved; 1 refund; TRY -200.00 ";
        const std::string taxed = "Komisyon;BSMV;Net Tutar";
        summaryRow("no net amount yet", posExtract("Net Tutar", "Satış;200,00;0,00"), sale + "0.00 0.00");
        summaryRow("tax on top", posExtract(taxed, "Satış;200,00;4,00;0,20;195,80"), sale + "4.20 195.80");
        summaryRow("tax included", posExtract(taxed, "Satış;200,00;4,20;0,20;195,80"), sale + "4.20 195.80");
        summaryRow("tax returned", posExtract(taxed, "İade;200,00;4,00;0,20;195,80"), refund + "-4.20 -195.80");
        summaryRow("two of three", posExtract("KDV;Masraf;" + taxed, "Satış;200,00;33,33;1,00;4,00;0,20;194,80"),
                   sale + "5.20 194.80");
        summaryRow("an unknown deduction", posExtract("Komisyon;Fon;Net Tutar", "Satış;200,00;4,00;0,20;195,80"),
                   "refused: line 2: gross 200.00 less fee 4.00 is not net 195.80; the difference is in column "
                   "\"Fon\", so map it as a fee or a reserve");
        summaryRow("a wrong net amount", posExtract(taxed, "Satış;200,00;4,00;0,20;190,00"),
                   "refused: line 2: column \"Net Tutar\": gross 200.00 less fee 4.00 is not net 190.00");
    }
    void fees() { compareSummary(); }

    void aDifferenceIsAFeeOnlyIfSomethingSaysSo()
    {
        const auto read = [](const std::string& text, Difference difference = Difference::Unstated) {
            Profile profile = *shippedProfile("tr-pos");
            profile.difference = difference;
            const MemoryFile file(text);
            const FileReport report = readFile(file.fd(), {.profile = &profile, .limits = {}}).value();
            const SettlementLine& line = report.firstLines.at(0);
            return (line.fee ? line.fee->decimal() : "no") + " fee, " + std::to_string(line.reserveMinor) + " reserve, "
                   + std::to_string(report.questions.size()) + " open";
        };
        const std::string bare = posExtract("Net Tutar", "Satış;200,00;195,80");
        QCOMPARE(read(bare), "4.20 fee, 0 reserve, 1 open");
        QCOMPARE(read(bare, Difference::Fee), "4.20 fee, 0 reserve, 0 open");
        QCOMPARE(read(bare, Difference::Reserve), "no fee, 420 reserve, 0 open");
        QCOMPARE(read(posExtract("Komisyon;Net Tutar", "Satış;200,00;;195,80")), "4.20 fee, 0 reserve, 1 open");
        QCOMPARE(read(posExtract("Net Tutar", "İade;200,00;195,80")), "-4.20 fee, 0 reserve, 1 open");
        QCOMPARE(read(posExtract("Masraf;Net Tutar", "İade;200,00;4,20;195,80")), "-4.20 fee, 0 reserve, 0 open");
        QVERIFY(summaryOfBytes(posExtract("Bloke;Net Tutar", "Satış;200,00;4,20;195,80")).startsWith(u"refused"));
    }

    void aBlockageIsAReserve()
    {
        for (const std::string first : {"transactionType,paymentId", "transactionStatus,paymentGid"}) {
            const auto read = [&](const std::string& type, const std::string& feeAndNet) {
                const SettlementLine line = onlyLineOf(
                    first
                    + ",conversationId,transactionDate,paidPrice,iyziCommissionFee,"
                      "merchantPayoutAmount,blockageRateAmountMerchant,blockageResolvedDate\n"
                    + type + ",5,6,2026-04-02,80.00," + feeAndNet + ",8.00,2026-04-16\n");
                return line.fee && line.net ? line.fee->decimal() + " " + line.net->decimal() + " "
                                                  + std::to_string(line.reserveMinor) + " " + line.reserveUntil
                                            : "";
            };
            QCOMPARE(read("PAYMENT", "2.00,70.00"), "2.00 70.00 800 2026-04-16");
            QCOMPARE(read("REFUND", "2.00,70.00"), "-2.00 -70.00 -800 2026-04-16");
            QCOMPARE(read("PAYMENT", "2.00,"), "2.00 70.00 800 2026-04-16");
            QCOMPARE(read("PAYMENT", "2.00,78.00"), "2.00 78.00 0 ");
            QCOMPARE(read("PAYMENT", "2.00,71.00"), "");
            QCOMPARE(read("PAYMENT", ",70.00"), "2.00 70.00 800 2026-04-16");
        }
    }

    void anItemMayRoundAgainstAllOfItsDeductions()
    {
        const SettlementLine line = onlyLineOf(
            "transactionType,paymentId,paymentTxId,transactionDate,paidPrice,iyziCommissionFee,"
            "iyziCommissionRateAmount,blockageRateAmountMerchant,merchantPayoutAmount\n"
            "auth,5,6,2026-04-02,10.0040,0.2550,0.2550,1.0050,8.4890\n");
        QCOMPARE(line.itemRemainder.value_or(0), 40'000'000);
    }

    void aLineKeepsItsReleasedIdentity()
    {
        SettlementLine line = onlyLineOf(posExtract("Net Tutar", "Satış;200,00;195,80")), released = line;
        QVERIFY(line.fee);
        released.fee.reset();
        released.isFeeDerived = false;
        line.refs.trace = "T55012";
        line.reserveMinor = 100;
        LineIdentities identities(*shippedProfile("tr-pos"), 2);
        QVERIFY(identities.next(line).hash == identities.next(released).hash);
    }
};

TEKIL_TEST(DeductionsTest)
#include "deductions_test.moc"
