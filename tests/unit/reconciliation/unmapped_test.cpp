// A column that could change the money is explained, or the table raises a question. A title row may refuse it too.
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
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

// A table whose rows still lack the cell of one more column, which is named "X".
struct Table {
    std::string header;
    std::vector<std::string> rows;
};

const std::string kPos = "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar";
const Table kBarePos{kPos, {"05.03.2026;Satış;71;10,00", "05.03.2026;Satış;72;20,00"}};
const Table kNetPos{kPos + ";Komisyon;Net Tutar",
                    {"05.03.2026;Satış;71;10,00;1,00;9,00", "05.03.2026;Satış;72;20,00;2,00;18,00"}};
const Table kDatedPos{kNetPos.header + ";Valör", {kNetPos.rows[0] + ";06.03.2026", kNetPos.rows[1] + ";06.03.2026"}};
const Table kBareAccount{"Buchungstag;Betrag;Währung", {"05.03.2026;10,00;EUR", "06.03.2026;20,00;EUR"}};
const Table kBalancedAccount{kBareAccount.header + ";Saldo",
                             {"05.03.2026;10,00;EUR;110,00", "06.03.2026;-20,00;EUR;90,00"}};

// Repeats the rows for as many cells as there are.
std::string withColumn(const Table& table, const std::vector<std::string>& cells, const std::string& name = "X")
{
    std::string text = table.header + ";" + name + "\n";
    for (std::size_t row = 0; row < cells.size(); ++row)
        text += table.rows[row % table.rows.size()] + ";" + cells[row] + "\n";
    return text;
}

// The codes of the questions, each once.
std::string questionsOf(const std::string& bytes)
{
    const MemoryFile file(bytes);
    const auto report = tekil::reconciliation::readFile(file.fd(), {});
    if (!report || report->rejected > 0)
        return "unreadable";
    std::string codes;
    for (const auto& question : report->questions) {
        const tekil::Reason* what = &question.what;
        while (what->code == "at_line" || what->code == "within")
            what = &what->args.back();
        if (codes.find(what->code) == std::string::npos)
            codes += (codes.empty() ? "" : " ") + std::string(what->code);
    }
    return codes;
}

} // namespace

class UnmappedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyKindOfColumnNeedsAnExplanationOrAProof();
    void freeTextAndIdentifiersNeedNone();
    void aKnownWordThatContradictsItsRowIsAlwaysAsked();
    void aProofCoversOnlyItsRows();
    void aNameCountsWithItsPunctuation();
    void anArchiveAsksEachQuestionOnce();
    void theRefusalNamesTheColumnAndValue_data();
    void theRefusalNamesTheColumnAndValue() { compareSummary(); }
    void mappedColumnDecides_data();
    void mappedColumnDecides() { compareSummary(); }
    void titleRowsCount_data();
    void titleRowsCount() { compareSummary(); }
};

void UnmappedTest::everyKindOfColumnNeedsAnExplanationOrAProof()
{
    const std::vector<std::pair<std::string, std::vector<std::vector<std::string>>>> contents{
        {"column_has_numbers", {{"0,00", "1,50"}, {"%2,49", "2,49 %"}, {"-3.10", ""}, {"20", "6"}, {"", "5,00 TL"}}},
        {"column_has_dates", {{"10.04.2026", ""}, {"2026-04-10 09:00", ""}, {"20260410", ""}, {"10 Nisan 2026", ""}}},
        {"column_has_word",
         {{"Money in", "Money out"}, {"", "Avisiert"}, {"Wpływ", "Wypływ"}, {"0000", "0051"}, {"T+1", "T+30"}}}};
    for (const Table& table : {kBarePos, kNetPos, kDatedPos, kBareAccount, kBalancedAccount}) {
        for (const auto& [code, columns] : contents) {
            const bool isProved = table.header == kDatedPos.header || table.header == kBalancedAccount.header
                                  || (table.header == kNetPos.header && code != "column_has_dates");
            for (const std::vector<std::string>& cells : columns) {
                const std::string text = withColumn(table, cells);
                QVERIFY2(questionsOf(text) == (isProved ? "" : code), (text + questionsOf(text)).c_str());
            }
        }
    }
}

void UnmappedTest::freeTextAndIdentifiersNeedNone()
{
    std::vector<std::string> towns;
    for (char letter = 'a'; letter < 'p'; ++letter)
        towns.push_back(std::string("Town") + letter);
    const std::vector<std::vector<std::string>> columns{{"", ""},
                                                        {"0,00", "0"},
                                                        {"1", "2", "3"},
                                                        {"09:15", "17:40:05"},
                                                        {"4410081", "4410081"},
                                                        {"tr_8108aa", "INV-2026-0071"},
                                                        {"Invoice 88120 of March", "left with the neighbour next door"},
                                                        {"Ece Tan", "Can Er", "Ali Su", "Oya Ak"},
                                                        towns};
    for (const Table& table : {kBarePos, kBareAccount})
        for (const std::vector<std::string>& cells : columns)
            QVERIFY2(questionsOf(withColumn(table, cells)).empty(), withColumn(table, cells).c_str());
    QCOMPARE(questionsOf(withColumn(kBareAccount, {"Gutschrift", "Dauerauftrag"}, "Buchungstext")), "");
    const Table withFees{kPos + ";Komisyon", {kBarePos.rows[0] + ";0,20"}};
    QCOMPARE(questionsOf(withColumn(withFees, {"2,00"}, "Komisyon Oranı")), "");
    QCOMPARE(questionsOf(withColumn(kBarePos, {"2,00"}, "Komisyon Oranı")), "column_has_numbers");
    QCOMPARE(questionsOf(withColumn(kBarePos, {"Kredi", "Banka"}, "Kart Tipi")), "");
}

void UnmappedTest::aKnownWordThatContradictsItsRowIsAlwaysAsked()
{
    for (const Table& table : {kBarePos, kDatedPos}) {
        for (const std::vector<std::string>& cells : std::vector<std::vector<std::string>>{
                 {"Başarılı", "Başarısız"}, {"", "Beklemede"}, {"Satış", "İade"}, {"TL", "usd"}, {"949", "840"}})
            QCOMPARE(questionsOf(withColumn(table, cells)), "column_contradicts");
        for (const std::string agrees : {"Onaylandı", "Satış", "TL"})
            QCOMPARE(questionsOf(withColumn(table, {agrees, agrees})), "");
    }
    QCOMPARE(questionsOf(withColumn(kBareAccount, {"H", "S"})), "column_contradicts");
    QCOMPARE(questionsOf(withColumn(kBareAccount, {"", "Lastschrift"}, "Buchungstext")), "column_contradicts");
    QCOMPARE(questionsOf(withColumn(kBareAccount, {"+", "-"})), "column_has_word");
}

void UnmappedTest::aProofCoversOnlyItsRows()
{
    const std::string account = "Buchungstag;Betrag;Währung;Saldo;X\n";
    const std::string debit = "05.03.2026;950,00;EUR;50,00;Money out\n";
    const std::string credits = "06.03.2026;10,00;EUR;60,00;Money in\n";
    QCOMPARE(questionsOf(account + debit + credits), "column_has_word");
    QCOMPARE(questionsOf(account + credits + debit), "column_has_word");
    QCOMPARE(questionsOf(account + credits + "07.03.2026;5,00;EUR;65,00;Money in\n"), "");
    QCOMPARE(questionsOf(withColumn(kBalancedAccount, {"", ""}) + "07.03.2026;5,00;EUR;;Avisiert\n"),
             "column_has_word");
    QCOMPARE(questionsOf(withColumn(kDatedPos, {"", ""}) + "05.03.2026;Satış;73;5,00;0,00;5,00;06.03.2026;Döndü\n"),
             "column_has_word");
    QCOMPARE(questionsOf(withColumn(kDatedPos, {"", ""}) + "05.03.2026;Satış;73;5,00;1,00;;06.03.2026;0,05\n"),
             "column_has_numbers");
}

void UnmappedTest::aNameCountsWithItsPunctuation()
{
    QCOMPARE(questionsOf(withColumn(kBarePos, {"2,49", "2,49"}, "Komisyon*")), "column_respelled");
    // A rate is not read at all, so confirming the layout cannot make it a fee.
    for (const char* name : {"Komisyon (%)", "% Komisyon", "Komisyon %", "Komisyon % (TL)"})
        QCOMPARE(questionsOf(withColumn(kBarePos, {"2,49", "2,49"}, name)), "column_has_numbers");
    for (const char* name : {"KOMİSYON", "Komisyon_Tutarı", "Komisyon (TL)"})
        QCOMPARE(questionsOf(withColumn(kBarePos, {"2,49", "2,49"}, name)), "");
    QVERIFY(summaryOfBytes(kPos + ";Komisyon (%);Komisyon;Net Tutar\n05.03.2026;Satış;71;200,00;2,00;4,00;196,00\n")
                .contains(u"TRY 200.00 4.00 196.00"));
}

void UnmappedTest::anArchiveAsksEachQuestionOnce()
{
    const std::string archive = storedZip({{"a.csv", withColumn(kBarePos, {"", ""})},
                                           {"b.csv", withColumn(kBarePos, {"1,00", ""})},
                                           {"c.csv", withColumn(kBarePos, {"2,00", ""})}});
    QCOMPARE(summaryOfBytes(archive).toStdString(),
             "refused: b.csv: line 2: column \"X\" has an amount or a rate that is not read (\"1,00\"); map the "
             "columns, or confirm the layout");
}

void UnmappedTest::theRefusalNamesTheColumnAndValue_data()
{
    addSummaryColumns();
    const std::string advice = "; map the columns, or confirm the layout";
    summaryRow("a tax without a net amount", withColumn(kBarePos, {"0,00", "1,00"}, "BSMV"),
               "refused: line 3: column \"BSMV\" has an amount or a rate that is not read (\"1,00\")" + advice);
    summaryRow("a remark", withColumn(kBareAccount, {"Umsatz gebucht", "Avisiert"}, "Info"),
               "refused: line 3: column \"Info\" has a value that is not in the profile (\"Avisiert\")" + advice);
    summaryRow("no name", withColumn(kBarePos, {"K1", "K2"}, ""),
               "refused: line 2: column \"#5\" has a value that is not in the profile (\"K1\") (open questions: 2)"
                   + advice);
    summaryRow("a statement", "İşlem Tarihi;İşlem Tipi;Metin;Tutar\n05.03.2026;Satış;POS 4410088;10,00\n",
               "refused: line 2: the sales have no reference or fee, so with column \"Metin\" this may be a bank "
               "statement"
                   + advice);
    const std::string declined = withColumn(kBarePos, {"A1", "A2"}, "Sonuç");
    summaryRow("ignored by name, prefix or position", declined, "custom unproved; 2 sale; TRY 30.00 0.00 30.00",
               "ignore = [\"İşlem T*\", \"Sonuç\", \"#3\"]\n" + kCustom);
    summaryRow("an identifier", withColumn(kBarePos, {"4410081", "4410082"}),
               "tr-pos unproved; 2 sale; TRY 30.00 0.00 30.00; unknown column: X; column \"X\" has values that the "
               "profile does not read, so no row completes an Unknown payment or refund; map it or ignore it");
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
               "05.03.2026;10,00;EUR;Umsatz gebucht\n"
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
