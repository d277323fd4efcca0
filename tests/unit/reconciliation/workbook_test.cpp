// .xlsx workbooks: cells as text, the choice of a sheet, and limits.
#include "core/reconciliation/readers/workbook/cell_values.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
#include "tests/unit/reconciliation/reading.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

// The first sheet without its byte order mark, or the refusal.
QString csvOf(const std::string& bytes, const ContainerLimits& limits = {})
{
    const MemoryFile file(bytes);
    const auto container = openContainer(file.fd(), limits);
    std::string text;
    const auto read = container ? readPiece(*container->content, text, 4'000'000) : container.error();
    if (!read)
        return QString::fromStdString(read.error().detail);
    return QString::fromStdString(text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : "no byte order mark");
}

QString csvOfRows(const std::string& rows, const ContainerLimits& limits = {})
{
    return csvOf(storedZip(workbookParts({{"A", rows}})), limits);
}

std::string replaced(NamedBytes parts, const NamedBytes& changes)
{
    for (const auto& change : changes) {
        std::erase_if(parts, [&](const auto& part) { return part.first == change.first; });
        parts.push_back(change);
    }
    return storedZip(parts);
}

std::string chargeRows(const std::string& amount)
{
    return textRow({"balance_transaction_id", "created_utc", "currency", "gross", "fee", "net", "reporting_category",
                    "source_id"})
           + textRow({"txn_1", "2026-03-09 10:00:00", "eur", amount, "0.00", amount, "charge", "ch_1"});
}

Result<FileReport> reportOf(const std::vector<TestSheet>& sheets, const ReadingOptions& options = {})
{
    const MemoryFile file(storedZip(workbookParts(sheets)));
    return readFile(file.fd(), options);
}

QString refusalOf(const Result<FileReport>& report)
{
    return report ? QString() : QString::fromStdString(report.error().detail);
}

} // namespace

class WorkbookTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void numberCellsAreExactText_data();
    void numberCellsAreExactText();
    void stylesAndTheDateSystemApply();
    void textCellsAreQuotedOnOneLine();
    void lineNumbersAreRowNumbers();
    void formulasNeedASavedResult();
    void strictPartsWithPrefixesAreRead();
    void theSheetWithAKnownHeaderIsChosen();
    void severalFittingSheetsNeedAName();
    void limitsAreEnforced();
    void damagedWorkbooksAreRefused();
    void otherSpreadsheetFormatsAreNamed();
};

void WorkbookTest::numberCellsAreExactText_data()
{
    QTest::addColumn<QByteArray>("stored");
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("text");
    const auto row = [](const char* stored, const char* format, const char* text) {
        QTest::addRow("%s as %s", stored, format) << QByteArray(stored) << QByteArray(format) << QByteArray(text);
    };
    row("1249.9000000000001", "General", "1249.9");
    row("-80.099999999999994", "#,##0.00;[Red]-#,##0.00", "-80.1");
    row("99.999999999999986", "0.00 USD", "100 USD");
    row("1.5E-2", "0.00E+00", "0.015");
    row("-5.6843418860808015E-14", "General", "0");
    row("0.10000000000013642", "General", "0.1");
    row("0.00000001", "General", "0.00000001");
    row("1.2E3", "\"days\" General", "1200");
    row("999999999999999", "0", "999999999999999");
    row("8836214400917253", "0", "8.83621440091725E+15");
    row("7271", "000000", "007271");
    row("0", "000", "000");
    row("46090", "dd\\.mm\\.yyyy;@", "2026-03-09");
    row("46090", "[$-41F]d mmmm yyyy", "2026-03-09");
    row("46090", "yyyy-mm-dd hh:mm", "2026-03-09 00:00:00");
    row("46090.378472222219", "d/m/yy", "2026-03-09 09:05:00");
    row("46090.999999", "d/m/yy h:mm:ss.000", "2026-03-10 00:00:00");
    row("0.37847222222222221", "h:mm AM/PM", "09:05:00");
    row("46090.5", "hh:mm", "12:00:00");
    row("59", "d/m/yy", "1900-02-28");
    row("-1", "d/m/yy", "-1");
    row("20260309", "d/m/yy", "20260309");
    row("1,5", "General", "refused");
    row("1.2.3", "General", "refused");
    row("NaN", "General", "refused");
}

void WorkbookTest::numberCellsAreExactText()
{
    QFETCH(const QByteArray, stored);
    QFETCH(const QByteArray, format);
    const auto text = numberCellText(stored.toStdString(), formatOfCode(format.toStdString()), DateSystem::From1900);
    QTEST(QByteArray::fromStdString(text.value_or("refused")), "text");
}

void WorkbookTest::stylesAndTheDateSystemApply()
{
    const std::string styles = "<numFmts><numFmt numFmtId='164' formatCode='00000'/></numFmts>"
                               "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>"
                               "<cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='164'/><xf numFmtId='21'/></cellXfs>";
    const std::string rows = "<row><c><v>44628</v></c><c s='1'><v>44628</v></c><c s='2'><v>42</v></c>"
                             "<c t='d' s='1'><v>2026-03-09T00:00:00Z</v></c><c t='d'><v>2026-03-09T09:04:59.999</v></c>"
                             "<c t='d' s='3'><v>09:05:00.000</v></c></row>";
    const QString rest = QStringLiteral(",00042,2026-03-09,2026-03-09 09:05:00,09:05:00\n");
    QCOMPARE(csvOf(storedZip(workbookParts({{"A", rows}}, "", styles))), QStringLiteral("44628,2022-03-08") + rest);
    QCOMPARE(csvOf(storedZip(workbookParts({{"A", rows}}, "", styles, "<workbookPr date1904='1'/>"))),
             QStringLiteral("44628,2026-03-09") + rest);
}

void WorkbookTest::textCellsAreQuotedOnOneLine()
{
    const std::string strings = "<si><r><rPr><b/></rPr><t>Sa</t></r><r><t>tış</t></r><rPh><t>x</t></rPh></si>"
                                "<si><t>a \"b\",_x000D_\nc_x005F_x0041_</t></si>";
    const std::string rows = "<row><c t='s'><v>0</v></c><c t='s'><v>1</v></c><c t='inlineStr'><is><t>007</t></is></c>"
                             "<c t='b'><v>1</v></c><c t='e'><v>#N/A</v></c></row>";
    QCOMPARE(csvOf(storedZip(workbookParts({{"A", rows}}, strings))),
             QStringLiteral("\"Satış\",\"a \"\"b\"\", c_x0041_\",\"007\",\"TRUE\",\"#N/A\"\n"));
}

void WorkbookTest::lineNumbersAreRowNumbers()
{
    QCOMPARE(csvOfRows("<row r='2'><c r='B2'><v>1</v></c><c><v>2</v></c><c r='E2'><v>3</v></c><c r='XFD2' s='0'/></row>"
                       "<row/><row r='5' hidden='1'><c><v>4</v></c></row><row r='900'><c/></row>"),
             QStringLiteral("\n,1,2,,3\n\n\n4\n"));
}

void WorkbookTest::formulasNeedASavedResult()
{
    QCOMPARE(csvOfRows("<row><c t='str'><f>\"\"</f><v></v></c><c><f>1+1</f><v>2</v></c></row>"),
             QStringLiteral(",2\n"));
    for (const std::string value : {"", "<v/>"})
        QVERIFY(csvOfRows("<row r='3'><c r='AB3'><f>1+1</f>" + value + "</c></row>")
                    .startsWith(u"line 3: cell AB3 has a formula without a saved result"));
}

void WorkbookTest::strictPartsWithPrefixesAreRead()
{
    const NamedBytes changes{
        {"xl/_rels/workbook.xml.rels",
         "<Relationships><Relationship Id='sheet1' Target='/data/My%20Sheet.xml' "
         "Type='http://purl.oclc.org/ooxml/officeDocument/relationships/worksheet'/></Relationships>"},
        {"data\\my sheet.xml", "<x:worksheet xmlns:x='http://purl.oclc.org/ooxml/spreadsheetml/main'><x:cols/>"
                               "<x:sheetData><x:row><x:c><x:v> 5 </x:v></x:c></x:row></x:sheetData></x:worksheet>"}};
    QCOMPARE(csvOf(replaced(workbookParts({{"A", ""}}), changes)), QStringLiteral("5\n"));
}

void WorkbookTest::theSheetWithAKnownHeaderIsChosen()
{
    const auto report = reportOf({{"Summary", textRow({"Total"}) + "<row><c><f>1</f></c></row>"},
                                  {"Old", chargeRows("1.00"), "hidden"},
                                  {"March", chargeRows("25.00")},
                                  {"Blank", "<row><c/></row>"}});
    QCOMPARE(refusalOf(report), QString());
    QCOMPARE(report->sums.at("EUR").gross, 2'500);
    QVERIFY(
        reportJson(*report).starts_with(R"({"container":"xlsx","sheet":"March","sheets":["Summary","March","Blank"])"));
    std::string notes;
    for (const Finding& finding : report->findings)
        notes += finding.what.text.starts_with("the sheet") ? finding.what.text : "";
    QCOMPARE(notes, std::string("the sheet \"Summary\" is not part of this import"));
    QVERIFY(refusalOf(reportOf({{"A", textRow({"x"})}, {"B", textRow({"y"})}}))
                .startsWith(u"none of the sheets \"A\", \"B\""));
}

void WorkbookTest::severalFittingSheetsNeedAName()
{
    const std::vector<TestSheet> sheets{{"March", chargeRows("25.00")}, {"April", chargeRows("7.00")}};
    QVERIFY(refusalOf(reportOf(sheets)).startsWith(u"several sheets can be imported: \"March\", \"April\""));
    QVERIFY(refusalOf(reportOf(sheets, {.limits = {}, .sheet = "May"})).endsWith(u"are \"March\", \"April\""));
    Profile profile = *shippedProfile("stripe-balance");
    profile.sheet = "april";
    const auto april = reportOf(sheets, {.profile = &profile, .limits = {}});
    const auto march = reportOf(sheets, {.profile = &profile, .limits = {}, .sheet = "March"});
    QCOMPARE(april->sums.at("EUR").gross, 700);
    QCOMPARE(march->sums.at("EUR").gross, 2'500);
    QVERIFY(march->contentSha256 != april->contentSha256);
}

void WorkbookTest::limitsAreEnforced()
{
    QVERIFY(csvOfRows("<row r='1048577'/>").contains(u"more than 1048576 rows"));
    QVERIFY(csvOfRows("<row><c r='ALM1'><v>1</v></c></row>").contains(u"limit of 1000 columns"));
    QVERIFY(csvOfRows(textRow({std::string(131'073, 'x')})).contains(u"more than 131072 bytes"));
    QVERIFY(csvOfRows(textRow(std::vector<std::string>(11, std::string(100'000, 'x')))).contains(u"row larger"));
    QVERIFY(csvOfRows("<!--" + std::string(1'100'000, 'x') + "-->").contains(u"larger than 1 MiB"));
    std::string nested, repeated;
    for (int i = 0; i < 100; ++i) {
        nested += "<a>";
        repeated += "<row><c t='s'><v>0</v></c></row>";
    }
    QVERIFY(csvOfRows(nested).contains(u"nested more than 64"));
    const std::string book = storedZip(
        workbookParts({{"A", repeated}}, "<si><t>" + std::string(20'000, 'x') + "</t></si>"));
    QVERIFY(csvOf(book, {.sharedStringBytes = 20'000}).contains(u"shared strings are larger"));
    QVERIFY(csvOf(book, {.ratio = 10}).contains(u"10 times its size"));
    QVERIFY(csvOf(book, {.unpackedBytes = 10'000}).contains(u"larger than 10000"));
}

void WorkbookTest::damagedWorkbooksAreRefused()
{
    QVERIFY(csvOfRows("<row r='2'/><row r='2'/>").contains(u"out of order"));
    QVERIFY(csvOfRows("<row><c r='B1'/><c r='A1'/></row>").contains(u"out of order"));
    QVERIFY(csvOfRows("<row><c t='s'><v>0</v></c></row>").contains(u"does not contain"));
    const NamedBytes parts = workbookParts({{"A", textRow({"amount"})}});
    const std::string sheet = "xl/worksheets/sheet1.xml";
    QVERIFY(csvOf(replaced(parts, {{sheet, "<worksheet><sheetData>" + textRow({"x"})}})).contains(u"invalid XML"));
    QVERIFY(csvOf(replaced(parts, {{sheet, "<!DOCTYPE w [<!ENTITY e 'x'>]><w>&e;</w>"}})).contains(u"DTD"));
    std::string flipped = storedZip(parts);
    flipped[flipped.find("amount")] = 'b';
    QCOMPARE(csvOf(flipped), QStringLiteral("the zip archive is damaged"));
}

void WorkbookTest::otherSpreadsheetFormatsAreNamed()
{
    const std::string compound = "\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1";
    std::string stream;
    for (const char c : std::string_view("EncryptedPackage"))
        stream += {c, '\0'};
    QVERIFY(csvOf(compound).contains(u"(.xls)"));
    QVERIFY(csvOf(compound + stream).contains(u"password"));
    QVERIFY(csvOf(storedZip({{"mimetype", ""}, {"content.xml", ""}})).contains(u"(.ods)"));
    const std::string binary = "<R><Relationship Type='x/officeDocument' Target='xl/workbook.bin'/></R>";
    QVERIFY(csvOf(replaced(workbookParts({}), {{"_rels/.rels", binary}})).contains(u"(.xlsb)"));
}

TEKIL_TEST(WorkbookTest)
#include "workbook_test.moc"
