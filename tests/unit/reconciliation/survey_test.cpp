// The survey of an unknown table: its layout, its columns' contents, and the suggested mapping.
#include "core/base/json.h"
#include "core/reconciliation/readers/survey/survey.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
#include "tests/unit/reconciliation/reading.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

Survey surveyOf(const std::string& bytes, const SurveyOptions& options = {})
{
    const MemoryFile file(bytes);
    auto survey = surveyFile(file.fd(), options);
    if (!survey)
        qFatal("%s", survey.error().detail.c_str());
    return *std::move(survey);
}

std::string rolesOf(const Survey& survey)
{
    std::string roles;
    for (const SurveyColumn& column : survey.columns)
        roles += (roles.empty() ? "" : " ") + (column.role.empty() ? "?" : column.role);
    return roles;
}

std::string valuesOf(const SurveyColumn& column, std::string SurveyValue::* meaning)
{
    std::string values;
    for (const SurveyValue& value : column.values)
        values += value.text + "*" + std::to_string(value.count) + "=" + value.*meaning + ";";
    return values;
}

} // namespace

class SurveyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void turkishCardExport()
    {
        const Survey survey = surveyOf("Örnek Bank POS dökümü\nDöviz Cinsi;TL\n\n"
                                       "Hareket Zamanı;Sipariş Kodu;Hareket;Akıbet;Çekilen Tutar;Kesinti;Şube\n"
                                       "05.03.2026 10:15;A-1;Satış;Başarılı;1.250,00;25,00;Moda\n"
                                       "05.03.2026 10:20;A-2;SATIŞ;Başarısız;80,00;0,00;Moda\n"
                                       "05.03.2026 11:00;A-1;İade;K7;250,00;0,00;Moda\n"
                                       "Dönem Toplamı;;;;1.000,00;25,00;\n");
        QCOMPARE(survey.separator, ';');
        QCOMPARE(survey.headerRow, 4);
        QCOMPARE(survey.dataRows, 3);
        QCOMPARE(rolesOf(survey), "event_at merchant type status ? ? ?"s);
        QCOMPARE(valuesOf(survey.columns[2], &SurveyValue::kind), "Satış*2=;İade*1=;"s);
        QCOMPARE(valuesOf(survey.columns[3], &SurveyValue::status), "Başarılı*1=booked;Başarısız*1=refused;K7*1=;"s);
        QVERIFY(survey.columns[4].fitsComma && !survey.columns[4].fitsPoint);
        QVERIFY(survey.columns[0].fitsDayFirst && !survey.columns[0].fitsMonthFirst);
        QCOMPARE(survey.sign, SignRule::Kind);
        QVERIFY(!survey.kind);
        QCOMPARE(survey.currency, "TRY"s);
        QCOMPARE(survey.titleRows.at(1).label + " " + survey.titleRows.at(1).use, "Döviz Cinsi currency"s);
        QCOMPARE(survey.summaryRows.at(0).label + " " + survey.summaryRows.at(0).use, "Dönem Toplamı total"s);
    }

    void aColumnThatMayStopAnImportIsNotIgnored()
    {
        const Survey survey = surveyOf(
            "İşlem Tarihi;İşlem Tipi;Tutar;Kart Tipi;3D Sonucu;Fatura Dövizi;X;Y\n"
            "09.03.2026;Satış;1,00;Debit;Başarılı;TL;00;\n"
            "09.03.2026;Satış;2,00;Credit;Başarısız;USD;51;Bu işlem banka tarafından reddedildi\n");
        QCOMPARE(rolesOf(survey), "event_at type ? ? ? ? ? ?"s);
    }

    void germanStatementInAnOldCharset()
    {
        const Survey survey = surveyOf("Buchung;Wertstellung;Empf\xE4nger;Verwendungszweck;Umsatz in EUR;S/H\r\n"
                                       "02.03.26;03.03.26;M\xFCller;Miete;900,00;S\r\n"
                                       "04.03.26;04.03.26;Acme;Abrechnung 7;1.200,50;H\r\n");
        QCOMPARE(rolesOf(survey), "booking_date value_date ? narrative ? direction"s);
        QCOMPARE(survey.grid.at(1).at(2), "Müller"s);
        QCOMPARE(valuesOf(survey.columns[5], &SurveyValue::direction), "S*1=debit;H*1=credit;"s);
        QCOMPARE(survey.sign, SignRule::Letter);
    }

    void theRunningBalanceIdentifiesUnnamedColumns()
    {
        // Newest first, with a repeated and an empty header.
        const Survey survey = surveyOf("When\tX\tX\t\n2026-03-04\t\t5.00\t75.00\n2026-03-03\t40.00\t\t70.00\n"
                                       "2026-03-02\t\t10.00\t110.00\n2026-03-01\t\t100.00\t100.00\n");
        QCOMPARE(rolesOf(survey), "event_at gross_debit gross_credit balance"s);
        QCOMPARE(survey.columns[1].name + survey.columns[2].name + survey.columns[3].name, "#2#3#4"s);
        QCOMPARE(survey.sign, SignRule::DebitCredit);
        QCOMPARE(survey.currency, ""s);
    }

    void onlyTheRowsChooseAmountsAndTypes()
    {
        const Survey transfers = surveyOf(
            "Created,State,Source fee amount,Source amount (after fees),Source currency,Target currency,Exchange rate\n"
            "2026-03-01,paidout,1.20,100.00,EUR,USD,1.08\n2026-03-02,paidout,2.00,250.00,EUR,GBP,0.85\n");
        QCOMPARE(rolesOf(transfers), "event_at status ? ? ? ? ?"s);
        QCOMPARE(valuesOf(transfers.columns[1], &SurveyValue::kind), "paidout*2=;"s);
        QVERIFY(!transfers.kind);

        const auto report = [](const std::string& deducted, const std::string& sign) {
            return surveyOf("Day,Kind,P," + deducted + ",Q,Rate\n2026-03-01,Sale,100.00," + sign
                            + "2.00,98.00,2.0\n2026-03-02,Sale,50.00," + sign + "1.00,49.00,2.0\n");
        };
        for (const char* sign : {"", "-"})
            QCOMPARE(rolesOf(report("Commission", sign)), "event_at type gross fees net ignore"s);
        QCOMPARE(rolesOf(report("Withheld", "")), "event_at type gross ? net ignore"s);
        QCOMPARE(valuesOf(report("Fee", "").columns[1], &SurveyValue::kind), "Sale*2=sale;"s);
        QVERIFY(report("Fee", "").kind == ReportKind::Settlement);
    }

    void aGeneralProfileChoosesNothingThatAnImportWouldAskAbout()
    {
        const SurveyOptions options{.profiles = shippedProfiles(), .preferred = "tr-pos"};
        QVERIFY(!surveyOf("İşlem Tarihi;İşlem Tipi;Açıklama;Tutar\n09.03.2026;Satış;POS 4410;1,00\n", options).kind);
        const Survey rate = surveyOf(
            "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Komisyon (%)\n09.03.2026;Satış;71;1,00;2,49\n", options);
        QCOMPARE(rolesOf(rate), "event_at type merchant gross ?"s);
        QVERIFY(rate.kind == ReportKind::Settlement);
    }

    void everyTextOfAStatementIsSearched()
    {
        const Survey survey = surveyOf("Date,Type,Transaction Details,Beschreibung1,Sum,Left\n"
                                       "2026-03-01,Payment,STRIPE 7UF2K81,Miete,10.00,110.00\n"
                                       "2026-03-02,Payment,STRIPE 7UF2K82,,20.00,130.00\n"
                                       "2026-03-03,Fee,Bank,po_6Ke31Tc58,-5.00,125.00\n");
        QCOMPARE(rolesOf(survey), "event_at texts texts texts gross balance"s);
        QVERIFY(survey.kind == ReportKind::Statement);
    }

    void aLateRowDecidesTheFormats()
    {
        std::string file = "Date,Amount,Outcome\n";
        for (int row = 0; row < 20'000; ++row)
            file += "03/04/2026,\"1,250\",Paid\n";
        const Survey open = surveyOf(file);
        QVERIFY(open.columns[0].fitsDayFirst && open.columns[0].fitsMonthFirst);
        QVERIFY(open.columns[1].fitsPoint && open.columns[1].fitsComma);
        const Survey decided = surveyOf(file + "3/14/2026 1:05 PM,(7.50),Declined\n");
        QVERIFY(!decided.columns[0].fitsDayFirst && decided.columns[0].fitsMonthFirst);
        QVERIFY(decided.columns[1].fitsPoint && !decided.columns[1].fitsComma);
        QVERIFY(decided.columns[1].numberFlags.contains("parentheses"));
        QCOMPARE(valuesOf(decided.columns[2], &SurveyValue::status), "Paid*20000=booked;Declined*1=refused;"s);
        QCOMPARE(decided.grid.size(), 1 + kSurveyDataRows);
    }

    void aSecondStatusColumnIsLeftToTheUser()
    {
        const Survey survey = surveyOf("Date,Amount,Status,Bank says,Card type\n2026-03-01,1.00,Paid,Declined,Debit\n");
        QCOMPARE(rolesOf(survey), "event_at ? status ? ?"s);
    }

    void aSavedProfileThatNearlyFitsIsTheStart()
    {
        const std::string text = "ignore = []\ncurrency = \"EUR\"\ndates = \"yyyy-MM-dd\"\nbooked_words = \"K1\"\n"
                                 "[columns]\nrequired = [\"gross\", \"status\"]\ngross = \"P\"\nstatus = \"Q\"\n"
                                 "event_at = \"R\"\n[kinds]\nother = \"sale\"\n";
        std::vector<Profile> profiles{readProfile(text, "mine").value()};
        profiles[0].version = 3;
        const Survey survey = surveyOf("R,P,Q,S\n2026-03-01,5,K1,x\n2026-03-01,6,K2,y\n", {.profiles = profiles});
        QCOMPARE(rolesOf(survey), "event_at gross status ?"s);
        QCOMPARE(valuesOf(survey.columns[2], &SurveyValue::status), "K1*1=booked;K2*1=;"s);
        const auto json = parseJson(surveyJson(survey, text));
        QCOMPARE(json->find("base")->find("settings")->find("booked_words")->text, "K1"s);
        QVERIFY(!surveyOf("A,B\n1,2\n", {.profiles = profiles}).base);
    }

    void aWorkbookCellNeedsNoFormat()
    {
        const std::string rows = textRow({"Note", "Amount"})
                                 + "<row><c t=\"inlineStr\"><is><t>x</t></is></c><c><v>1.25</v></c></row>";
        const std::string bytes = storedZip(workbookParts({{"Cover", textRow({"a", "b"})}, {"March", rows}}));
        const Survey survey = surveyOf(bytes, {.sheet = "March"});
        QCOMPARE(survey.sheets.size(), 2U);
        QCOMPARE(survey.columns.at(1).typed, 1);
        QVERIFY(survey.columns[1].fitsComma);
    }

    void theHeaderRowCanBeChosen()
    {
        const std::string file = "a;b;c\nDate;Amount;Memo\n2026-03-01;1,00;x\n";
        QCOMPARE(surveyOf(file).headerRow, 2);
        QCOMPARE(surveyOf(file, {.headerRow = 1}).columns.at(0).header, "a"s);
        QVERIFY(surveyOf(file, {.headerRow = 60}).headerHoldsData);
        QVERIFY(surveyOf("2026-03-01;1,00;x\n2026-03-02;2,00;y\n").headerHoldsData);
    }

    void theResultIsBounded()
    {
        std::string file = "Id,Text\n";
        for (std::size_t row = 0; row <= kMostSurveyValues; ++row)
            file += "n" + std::to_string(row) + ",\0a"s + std::string(157, 'x') + "ğğ\n";
        const Survey survey = surveyOf(file);
        QVERIFY(survey.columns[0].hasMoreValues && survey.columns[0].values.empty());
        QVERIFY(survey.grid.at(1).at(1).size() <= kMostSurveyCellBytes + 3);
        QVERIFY(parseJson(surveyJson(survey)).ok());
        for (const std::string& bad : {std::string(300, ',') + "a\n", ""s, "just a sentence\n"s, "a,b\n\"open,1\n"s}) {
            const MemoryFile other(bad);
            const auto refused = surveyFile(other.fd());
            QVERIFY(!refused && refused.error().code == ErrorCode::Refused);
        }
    }
};

TEKIL_TEST(SurveyTest)

#include "survey_test.moc"
