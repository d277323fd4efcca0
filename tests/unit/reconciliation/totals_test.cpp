// Declared totals are checked or reported, and a refusal names its first cause.
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/table_summary.h"

#include <QTest>

using namespace tekil::test;

namespace {

const std::string kPos = "İşlem Tarihi;İşlem Tipi;Tutar;Komisyon;Net Tutar\n";
const std::string kAccount = "Tarih;Açıklama;Borç;Alacak;Bakiye\n";

} // namespace

class TotalsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void totalIsCheckedOrReported_data();
    void totalIsCheckedOrReported() { compareSummary(); }
    void balancesAreChecked_data();
    void balancesAreChecked() { compareSummary(); }
    void firstCauseIsNamed_data();
    void firstCauseIsNamed() { compareSummary(); }
};

void TotalsTest::totalIsCheckedOrReported_data()
{
    addSummaryColumns();
    summaryRow("with signs",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;İade;50,00;1,00;49,00\n"
                     "Genel Toplam;;50,00;1,00;49,00\n",
               "tr-pos proved; 1 refund; 1 sale; TRY 50.00 1.00 49.00");
    summaryRow("as a spreadsheet sums it",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;İade;50,00;1,00;49,00\n"
                     ";;150,00;3,00;147,00\n",
               "tr-pos proved; 1 refund; 1 sale; TRY 50.00 1.00 49.00");
    summaryRow("wrong",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "TOPLAM;;100,00;2,00;99,00\n",
               "refused: line 3: column \"Net Tutar\": total net TRY: declared 99.00, calculated 98.00");
    summaryRow("subtotals",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Ara Toplam;;100,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Ara Toplam;;200,00\n"
                     "Toplam;;300,00\n",
               "tr-pos proved; 3 sale; TRY 300.00 6.00 294.00");
    summaryRow("labelled after its figure",
               "Tutar;İşlem Tipi;İşlem Tarihi\n"
               "5,00;Satış;05.03.2026\n"
               "5,00;;Toplam\n",
               "tr-pos proved; 1 sale; TRY 5.00 0.00 5.00");
    summaryRow("a grand total that is only a subtotal",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Ara Toplam;;100,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Genel Toplam;;100,00\n",
               "refused: line 5: column \"Tutar\": total gross TRY: declared 100.00, calculated 200.00");
    summaryRow("of one type",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;İade;50,00;1,00;49,00\n"
                     "İade Toplamı;;50,00\n",
               "tr-pos unproved; 1 refund; 1 sale; TRY 50.00 1.00 49.00; not checked: \"50,00\" in the total row, "
               "column \"Tutar\"");
    summaryRow("with a date",
               kAccount
                   + "05.03.2026;Total;;10,00;\n"
                     "05.03.2026;Gün Toplamı;;10,00;\n",
               "tr-account proved; 1 entry; TRY 10.00 0.00 10.00");
    summaryRow("above the rows",
               kPos
                   + "Toplam;;200,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n",
               "tr-pos proved; 2 sale; TRY 200.00 4.00 196.00");
    summaryRow("rows after the last total",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Toplam;;100,00\n"
                     "05.03.2026;Satış;100,00;2,00;98,00\n",
               "tr-pos unproved; 2 sale; TRY 200.00 4.00 196.00; not checked: the TRY rows from here on, which no "
               "total covers");
    summaryRow("outside the amount columns",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Toplam;990,00\n",
               "tr-pos unproved; 1 sale; TRY 100.00 2.00 98.00; not checked: \"990,00\" in the total row, column "
               "\"İşlem Tipi\"");
    summaryRow("a count and a footer",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "İşlem Adedi;2\n"
                     "Rapor tarihi: 06.03.2026\n",
               "tr-pos unproved; 1 sale; TRY 100.00 2.00 98.00; not checked: \"İşlem Adedi: 2\"");
    summaryRow("in a title row", "Toplam Tutar;990,00\n" + kPos + "05.03.2026;Satış;100,00;2,00;98,00\n",
               "tr-pos unproved; 1 sale; TRY 100.00 2.00 98.00; not checked: \"Toplam Tutar: 990,00\"");
    summaryRow("a description that begins like one",
               "Açıklama;Tarih;Borç;Alacak\n"
               "Toplam Gıda;05.03.2026;;10,00\n",
               "tr-account unproved; 1 entry; TRY 10.00 0.00 10.00");
}

void TotalsTest::balancesAreChecked_data()
{
    addSummaryColumns();
    summaryRow("carried forward",
               kAccount
                   + "05.03.2026;Devir;;100,00;100,00\n"
                     "05.03.2026;POS;;10,00;110,00\n",
               "tr-account proved; 1 entry; TRY 10.00 0.00 10.00");
    summaryRow("with a longer label",
               kAccount
                   + "01.03.2026;Önceki Aydan Devreden Bakiye;;100,00;100,00\n"
                     "05.03.2026;POS;;10,00;110,00\n",
               "tr-account proved; 1 entry; TRY 10.00 0.00 10.00");
    summaryRow("a transfer without a balance", kAccount + "05.03.2026;Devir;;5,00;\n",
               "tr-account unproved; 1 entry; TRY 5.00 0.00 5.00");
    summaryRow("with pending rows",
               "Tarih;Tutar;Bakiye;Durum\n"
               "05.03.2026;10,00;10,00;\n"
               "05.03.2026;-4,00;6,00;Provizyonda\n"
               "05.03.2026;1,00;7,00;\n",
               "tr-account-signed proved; 3 entry; 1 provisional; TRY 7.00 0.00 7.00");
    summaryRow("a transfer of that name",
               kAccount
                   + "05.03.2026;POS;;10,00;110,00\n"
                     "05.03.2026;Devir;;5,00;115,00\n",
               "tr-account proved; 2 entry; TRY 15.00 0.00 15.00");
    summaryRow("wrong",
               kAccount
                   + "05.03.2026;Önceki gün;;;100,00\n"
                     "05.03.2026;POS;;10,00;120,00\n",
               "refused: line 3: running balance: declared 120.00, calculated 110.00");
    summaryRow("in the amount column",
               "Buchungstag;Verwendungszweck;Betrag;Währung\n"
               "06.03.2026;Endsaldo;90,00;EUR\n"
               "05.03.2026;Miete;-10,00;EUR\n"
               "04.03.2026;Anfangssaldo;100,00;EUR\n",
               "statement-csv proved; 1 entry; EUR -10.00 0.00 -10.00");
}

void TotalsTest::firstCauseIsNamed_data()
{
    addSummaryColumns();
    summaryRow("a row before the total that it breaks",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "05.03.2026;Puan;100,00;2,00;98,00\n"
                     "Toplam;;200,00\n",
               "refused: line 3: column \"İşlem Tipi\": the type \"Puan\" is not in the profile");
    summaryRow("a last row beyond the balances",
               kAccount
                   + "05.03.2026;POS;;10,00;110,00\n"
                     "05.03.2026;POS;;10,00;120,00\n"
                     "05.03.2026;POS;;9x0,00;1.020,00\n",
               "refused: line 4: column \"Alacak\": \"9x0,00\" is not a valid amount: it has an unexpected character "
               "or separator");
    summaryRow("a row after the total",
               kPos
                   + "05.03.2026;Satış;100,00;2,00;98,00\n"
                     "Toplam;;100,00\n"
                     "32.03.2026;Satış;100,00;2,00;98,00\n",
               "refused: line 4: column \"İşlem Tarihi\": \"32.03.2026\": there is no such day");
    summaryRow("a row above the header",
               "05.03.2026;Satış;100,00;2,00;98,00\n" + kPos + "05.03.2026;Satış;100,00;2,00;98,00\n",
               "refused: line 1: a data row comes before the header");
    summaryRow("a time cut before its offset",
               "type,provider_reference,operation_id,amount,currency,booked_at\n"
               "charge,B1,op,1.00,TRY,2026-03-05T14:07:09",
               "refused: line 2: column \"booked_at\": \"2026-03-05T14:07:09\" is not a valid date in the format "
               "yyyy-MM-ddTHH:mm:ssFZ");
    summaryRow("a negative sale", kPos + "05.03.2026;Satış;-100,00;;\n",
               "refused: line 2: column \"Tutar\": \"-100,00\" is negative, but the row is a sale");
    summaryRow("debits with and without a minus",
               kAccount
                   + "05.03.2026;A;-10,00;;\n"
                     "05.03.2026;B;10,00;;\n",
               "refused: line 3: column \"Borç\": \"10,00\" is ambiguous: some debits have a minus and others do not");
}

TEKIL_TEST(TotalsTest)
#include "totals_test.moc"
