// A column or title row that the profile does not read never changes the meaning of a row unnoticed.
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/table_summary.h"

#include <QTest>

using namespace tekil::test;

namespace {

const std::string kSales = "İşlem Tarihi;İşlem Tipi;Tutar\n"
                           "05.03.2026;Satış;10,00\n"
                           "05.03.2026;Satış;20,00\n";
const std::string kAccount = "İşlem Tarihi;Borç;Alacak\n"
                             "05.03.2026;;10,00\n";
const std::string kCustom = "separator = \";\"\n"
                            "currency = \"TRY\"\n"
                            "dates = [\"dd.MM.yyyy\"]\n"
                            "[number]\n"
                            "decimal = \",\"\n"
                            "[columns]\n"
                            "required = [\"gross\"]\n"
                            "gross = \"Tutar\"\n"
                            "event_at = \"İşlem Tarihi\"\n"
                            "[kinds]\n"
                            "other = \"sale\"\n";

} // namespace

class UnmappedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void riskyColumnStopsTheImport_data();
    void riskyColumnStopsTheImport() { compareSummary(); }
    void harmlessColumnIsReported_data();
    void harmlessColumnIsReported() { compareSummary(); }
    void mappedColumnDecides_data();
    void mappedColumnDecides() { compareSummary(); }
    void titleRowsCount_data();
    void titleRowsCount() { compareSummary(); }
};

void UnmappedTest::riskyColumnStopsTheImport_data()
{
    addSummaryColumns();
    summaryRow("a failure under any name",
               "İşlem Tarihi;İşlem Tipi;Tutar;X1\n"
               "05.03.2026;Satış;10,00;Başarılı\n"
               "05.03.2026;Satış;20,00;Başarısız\n",
               "refused: line 3: column \"X1\" is not in the profile and may carry the status (value \"Başarısız\"); "
               "map it or ignore it");
    summaryRow("a code under a name for a status",
               "İşlem Tarihi;İşlem Tipi;Tutar;Cevap Kodu\n"
               "05.03.2026;Satış;10,00;00\n"
               "05.03.2026;Satış;20,00;51\n",
               "refused: line 3: column \"Cevap Kodu\" is not in the profile and may carry the status (value \"51\"); "
               "map it or ignore it");
    summaryRow("a pending row",
               "İşlem Tarihi;İşlem Tipi;Tutar;Not\n"
               "05.03.2026;Satış;10,00;\n"
               "05.03.2026;Satış;20,00;Onay bekliyor\n",
               "refused: line 3: column \"Not\" is not in the profile and may carry the status (value \"Onay "
               "bekliyor\"); map it or ignore it");
    summaryRow("a refund",
               "İşlem Tarihi;İşlem Tipi;Tutar;Detay\n"
               "05.03.2026;Satış;10,00;Satış\n"
               "05.03.2026;Satış;20,00;Kısmi iade\n",
               "refused: line 3: column \"Detay\" is not in the profile and may carry the type (value \"Kısmi iade\"); "
               "map it or ignore it");
    summaryRow("a flag for voids",
               "İşlem Tarihi;İşlem Tipi;Tutar;İptal mi\n"
               "05.03.2026;Satış;10,00;Hayır\n"
               "05.03.2026;Satış;20,00;Evet\n",
               "refused: line 3: column \"İptal mi\" is not in the profile and may carry the type (value \"Evet\"); "
               "map it or ignore it");
    summaryRow("an unknown type code",
               "İşlem Tarihi;İşlem Tipi;Tutar;Hareket Türü\n"
               "05.03.2026;Satış;10,00;Satış\n"
               "05.03.2026;Satış;20,00;R7\n",
               "refused: line 3: column \"Hareket Türü\" is not in the profile and may carry the type (value \"R7\"); "
               "map it or ignore it");
    summaryRow("a currency under any name",
               "İşlem Tarihi;İşlem Tipi;Tutar;Birim\n"
               "05.03.2026;Satış;10,00;TL\n"
               "05.03.2026;Satış;20,00;usd\n",
               "refused: line 3: column \"Birim\" is not in the profile and may carry the currency (value \"usd\"); "
               "map it or ignore it");
    summaryRow("a currency number",
               "İşlem Tarihi;İşlem Tipi;Tutar;DVZ\n"
               "05.03.2026;Satış;10,00;TL\n"
               "05.03.2026;Satış;20,00;840\n",
               "refused: line 3: column \"DVZ\" is not in the profile and may carry the currency (value \"840\"); map "
               "it or ignore it");
    summaryRow("a flag for approval",
               "İşlem Tarihi;İşlem Tipi;Tutar;Onay\n"
               "05.03.2026;Satış;10,00;Onaylandı\n"
               "05.03.2026;Satış;20,00;Hayır\n",
               "refused: line 3: column \"Onay\" is not in the profile and may carry the status (value \"Hayır\"); map "
               "it or ignore it");
    summaryRow("a long message",
               "İşlem Tarihi;İşlem Tipi;Tutar;Mesaj\n"
               "05.03.2026;Satış;10,00;\n"
               "05.03.2026;Satış;20,00;Kart limiti dolduğu için işlem reddedildi\n",
               "refused: line 3: column \"Mesaj\" is not in the profile and may carry the status (value \"Kart limiti "
               "dolduğu için işlem reddedildi\"); map it or ignore it");
    summaryRow("a missing status",
               "İşlem Tarihi;İşlem Tipi;Tutar;Kart Cevabı\n"
               "05.03.2026;Satış;10,00;Onay\n"
               "05.03.2026;Satış;20,00;\n",
               "refused: line 3: column \"Kart Cevabı\" is not in the profile and may carry the status (value \"\"); "
               "map it or ignore it");
    summaryRow("currency numbers under any name",
               "İşlem Tarihi;İşlem Tipi;Tutar;Birim\n"
               "05.03.2026;Satış;10,00;949\n"
               "05.03.2026;Satış;20,00;840\n",
               "refused: line 2: column \"Birim\" is not in the profile and may carry the currency (value \"949\"); "
               "map it or ignore it");
    summaryRow("a failure under a name for the card",
               "İşlem Tarihi;İşlem Tipi;Tutar;3D Sonucu\n"
               "05.03.2026;Satış;10,00;Başarılı\n"
               "05.03.2026;Satış;20,00;Başarısız\n",
               "refused: line 3: column \"3D Sonucu\" is not in the profile and may carry the status (value "
               "\"Başarısız\"); map it or ignore it");
    summaryRow("a currency under a name for the invoice",
               "İşlem Tarihi;İşlem Tipi;Tutar;Fatura Dövizi\n"
               "05.03.2026;Satış;10,00;TL\n"
               "05.03.2026;Satış;20,00;USD\n",
               "refused: line 3: column \"Fatura Dövizi\" is not in the profile and may carry the currency (value "
               "\"USD\"); map it or ignore it");
    summaryRow("a reason for a decline",
               "İşlem Tarihi;İşlem Tipi;Tutar;Red Nedeni\n"
               "05.03.2026;Satış;10,00;\n"
               "05.03.2026;Satış;20,00;Kayıp kart\n",
               "refused: line 3: column \"Red Nedeni\" is not in the profile and may carry the status (value \"Kayıp "
               "kart\"); map it or ignore it");
    summaryRow("another code beside 00",
               "İşlem Tarihi;İşlem Tipi;Tutar;X\n"
               "05.03.2026;Satış;10,00;00\n"
               "05.03.2026;Satış;20,00;51\n",
               "refused: line 3: column \"X\" is not in the profile and may carry the status (value \"51\"); map it or "
               "ignore it");
    summaryRow("any text beside an approval",
               "İşlem Tarihi;İşlem Tipi;Tutar;X\n"
               "05.03.2026;Satış;10,00;Onaylandı\n"
               "05.03.2026;Satış;20,00;Bankanızı arayın\n",
               "refused: line 3: column \"X\" is not in the profile and may carry the status (value \"Bankanızı "
               "arayın\"); map it or ignore it");
    summaryRow("no name",
               "İşlem Tarihi;İşlem Tipi;Tutar;\n"
               "05.03.2026;Satış;10,00;\n"
               "05.03.2026;Satış;20,00;Declined\n",
               "refused: line 3: column \"#4\" is not in the profile and may carry the status (value \"Declined\"); "
               "map it or ignore it");
    summaryRow("a debit letter",
               "Buchungstag;Betrag;Währung;Kz\n"
               "05.03.2026;10,00;EUR;H\n"
               "05.03.2026;20,00;EUR;S\n",
               "refused: line 3: column \"Kz\" is not in the profile and may carry the direction (value \"S\"); map it "
               "or ignore it");
    summaryRow("a sign",
               "Buchungstag;Betrag;Währung;X\n"
               "05.03.2026;10,00;EUR;+\n"
               "05.03.2026;20,00;EUR;-\n",
               "refused: line 3: column \"X\" is not in the profile and may carry the direction (value \"-\"); map it "
               "or ignore it");
    summaryRow("two unknown letters",
               "Buchungstag;Betrag;Währung;X\n"
               "05.03.2026;10,00;EUR;P\n"
               "05.03.2026;20,00;EUR;W\n",
               "refused: line 2: column \"X\" is not in the profile and may carry the direction (value \"P\"); map it "
               "or ignore it");
    summaryRow("an unknown status in a remark",
               "Buchungstag;Betrag;Währung;Status\n"
               "05.03.2026;10,00;EUR;gebucht\n"
               "05.03.2026;20,00;EUR;Stufe 3\n",
               "refused: line 3: column \"Status\" is not in the profile and may carry the status (value \"Stufe 3\"); "
               "map it or ignore it");
    summaryRow("a stored profile",
               "İşlem Tarihi;İşlem Tipi;Tutar;Sonuç\n"
               "05.03.2026;Satış;10,00;Başarılı\n"
               "05.03.2026;Satış;20,00;Red\n",
               "refused: line 3: column \"Sonuç\" is not in the profile and may carry the status (value \"Red\"); map "
               "it or ignore it",
               kCustom);
}

void UnmappedTest::harmlessColumnIsReported_data()
{
    addSummaryColumns();
    const auto noEvidence = [](const std::string& column) {
        return "; column \"" + column
               + "\" has values that the profile does not read, so no row completes an Unknown payment or refund; map "
                 "it or ignore it";
    };
    summaryRow("a branch",
               "İşlem Tarihi;İşlem Tipi;Tutar;Şube\n"
               "05.03.2026;Satış;10,00;Kadıköy\n"
               "05.03.2026;Satış;20,00;Moda\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Şube" + noEvidence("Şube"));
    summaryRow("values that agree with the rows",
               "İşlem Tarihi;İşlem Tipi;Tutar;Host Cevap\n"
               "05.03.2026;Satış;10,00;Onaylandı\n"
               "05.03.2026;Satış;20,00;00\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Host Cevap");
    summaryRow("the kind of card",
               "İşlem Tarihi;İşlem Tipi;Tutar;Kart Türü\n"
               "05.03.2026;Satış;10,00;Debit\n"
               "05.03.2026;Satış;20,00;Credit\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Kart Türü" + noEvidence("Kart Türü"));
    summaryRow("a name",
               "İşlem Tarihi;İşlem Tipi;Tutar;Müşteri\n"
               "05.03.2026;Satış;10,00;Ayşe Bekler\n"
               "05.03.2026;Satış;20,00;S\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Müşteri" + noEvidence("Müşteri"));
    summaryRow("a cancelled fee",
               "Buchungstag;Betrag;Währung;Text\n"
               "05.03.2026;10,00;EUR;Storno\n"
               "05.03.2026;20,00;EUR;Masraf iptali\n",
               "statement-csv unproved; 2 entry; EUR 30.00 0.00 30.00; unknown column: Text");
    summaryRow("an original currency",
               "Buchungstag;Betrag;Währung;Originalwährung\n"
               "05.03.2026;10,00;EUR;USD\n"
               "05.03.2026;20,00;EUR;EUR\n",
               "statement-csv unproved; 2 entry; EUR 30.00 0.00 30.00; unknown column: Originalwährung");
    summaryRow("an exchange rate",
               "İşlem Tarihi;İşlem Tipi;Tutar;Döviz Kuru\n"
               "05.03.2026;Satış;10,00;1,00\n"
               "05.03.2026;Satış;20,00;1,00\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Döviz Kuru" + noEvidence("Döviz Kuru"));
    summaryRow("a word that is also a currency code",
               "İşlem Tarihi;İşlem Tipi;Tutar;Ürün\n"
               "05.03.2026;Satış;10,00;Top\n"
               "05.03.2026;Satış;20,00;Gel\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: Ürün" + noEvidence("Ürün"));
    summaryRow("a direct debit among signed amounts",
               "Buchungstag;Betrag;Währung;Umsatzart\n"
               "05.03.2026;10,00;EUR;Lastschrift\n"
               "05.03.2026;-20,00;EUR;Lastschrift\n",
               "statement-csv unproved; 2 entry; EUR -10.00 0.00 -10.00; unknown column: Umsatzart");
    summaryRow("a stored profile",
               "İşlem Tarihi;İşlem Tipi;Tutar;Şube\n"
               "05.03.2026;Satış;10,00;A1\n"
               "05.03.2026;Satış;20,00;A2\n",
               "custom unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: İşlem Tipi; unknown column: Şube"
                   + noEvidence("İşlem Tipi"),
               kCustom);
    summaryRow("ignored by name, prefix or position",
               "İşlem Tarihi;İşlem Tipi;Tutar;Sonuç\n"
               "05.03.2026;Satış;10,00;Başarılı\n"
               "05.03.2026;Satış;20,00;Red\n",
               "custom unproved; 2 sale; TRY 30.00 0.00 30.00", "ignore = [\"İşlem T*\", \"#4\"]\n" + kCustom);
}

void UnmappedTest::mappedColumnDecides_data()
{
    addSummaryColumns();
    summaryRow("failed and pending rows",
               "İşlem Tarihi;İşlem Tipi;Tutar;İşlem Sonucu\n"
               "05.03.2026;Satış;10,00;Beklemede\n"
               "05.03.2026;Satış;20,00;BAŞARISIZ\n",
               "tr-pos unproved; 1 sale; 1 provisional; TRY 10.00 0.00 10.00");
    summaryRow("an unknown status",
               "İşlem Tarihi;İşlem Tipi;Tutar;Durum\n"
               "05.03.2026;Satış;10,00;Başarılı\n"
               "05.03.2026;Satış;20,00;Belirsiz\n",
               "refused: line 3: column \"Durum\": the status \"Belirsiz\" is not in the profile");
    summaryRow("a second type column",
               "İşlem Tarihi;İşlem Tipi;Tutar;Mesaj Tipi\n"
               "05.03.2026;Satış;10,00;Satış\n"
               "05.03.2026;Satış;20,00;İade\n",
               "tr-pos unproved; 1 refund; 1 sale; TRY -10.00 0.00 -10.00");
    summaryRow("a direction",
               "Buchungstag;Betrag;Währung;Soll/Haben\n"
               "05.03.2026;10,00;EUR;H\n"
               "05.03.2026;20,00;EUR;S\n",
               "statement-csv unproved; 2 entry; EUR -10.00 0.00 -10.00");
    summaryRow("a remark",
               "Buchungstag;Betrag;Währung;Info\n"
               "05.03.2026;10,00;EUR;Miete\n"
               "05.03.2026;20,00;EUR;Umsatz vorgemerkt\n",
               "statement-csv unproved; 2 entry; 1 provisional; EUR 30.00 0.00 30.00");
    summaryRow("a currency in the header",
               "İşlem Tarihi;İşlem Tipi;Tutar (USD)\n"
               "05.03.2026;Satış;10,00\n",
               "tr-pos unproved; 1 sale; USD 10.00 0.00 10.00");
    summaryRow("a currency in the cell",
               "İşlem Tarihi;İşlem Tipi;Tutar\n"
               "05.03.2026;Satış;10,00 USD\n",
               "refused: line 2: column \"Tutar\": \"10,00 USD\" is in USD, but the row's currency is TRY");
}

void UnmappedTest::titleRowsCount_data()
{
    addSummaryColumns();
    summaryRow("a labelled currency", "Para Birimi: EUR\n" + kAccount,
               "tr-account unproved; 1 entry; EUR 10.00 0.00 10.00");
    summaryRow("a currency in a title", "Vadesiz USD Hesabı\n" + kAccount,
               "refused: line 1: preamble value \"Vadesiz USD Hesabı\" may carry the currency; map it or ignore it");
    summaryRow("a currency after an account number", "Hesap;6600145 - EUR\n" + kAccount,
               "refused: line 1: preamble value \"6600145 - EUR\" may carry the currency; map it or ignore it");
    summaryRow("a foreign account", "Vadesiz Döviz Hesabı\n" + kAccount,
               "refused: line 1: preamble value \"Vadesiz Döviz Hesabı\" may carry the currency; map it or ignore it");
    summaryRow("a second currency further down",
               kAccount
                   + "Para Birimi: 840\n"
                     "05.03.2026;;5,00\n",
               "refused: line 3: preamble value \"Para Birimi: 840\" may carry the currency; map it or ignore it");
    summaryRow("a currency after an ignored name", "Şube;Moda;Döviz Cinsi;USD\n" + kAccount,
               "tr-account unproved; 1 entry; USD 10.00 0.00 10.00");
    summaryRow("a currency below its label",
               "Hesap No;Döviz Cinsi;Şube\n"
               "123;EUR;Moda\n"
                   + kAccount,
               "tr-account unproved; 1 entry; EUR 10.00 0.00 10.00");
    summaryRow("a disclaimer",
               "Euro Gıda Hesap Hareketleri\n" + kSales
                   + "Bu belge bilgi amaçlıdır. Hatalı işlemler için şubenize başvurun.\n",
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00");
    summaryRow("a company name",
               "Euro Gıda A.Ş.\n"
               "TL hesabı\n"
                   + kSales,
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00");
    summaryRow(
        "a list of failed rows", "Başarısız İşlemler Raporu\n" + kSales,
        "refused: line 1: preamble value \"Başarısız İşlemler Raporu\" may carry the status; map it or ignore it");
    summaryRow("a filter", "Durum;Tümü\n" + kSales,
               "refused: line 1: preamble value \"Durum: Tümü\" may carry the status; map it or ignore it");
    summaryRow("a list of refunds", "İade Listesi\n" + kSales,
               "refused: line 1: preamble value \"İade Listesi\" may carry the type; map it or ignore it", kCustom);
    summaryRow("refunds beside a type column", "Satış ve İade Listesi\n" + kSales,
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00");
    summaryRow("a heading between rows",
               kSales
                   + "Bekleyen işlemler\n"
                     "05.03.2026;Satış;5,00\n",
               "refused: line 4: preamble value \"Bekleyen işlemler\" may carry the status; map it or ignore it");
}

TEKIL_TEST(UnmappedTest)
#include "unmapped_test.moc"
