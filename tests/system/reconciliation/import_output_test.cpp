// The output of `tekild settlement import` names the sheet, the members of an archive and the notes.
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"

#include <fstream>

using namespace tekil::test;

namespace {

QString previewOf(const EngineLab& lab, const std::string& bytes, const std::vector<std::string>& options = {})
{
    const std::string file = (lab.directory() / "upload").string();
    std::ofstream(file, std::ios::binary) << bytes;
    std::vector<std::string> command{"settlement", "import", file, "--preview"};
    command.insert(command.end(), options.begin(), options.end());
    return QString::fromStdString(lab.tekild(command).output);
}

} // namespace

class ImportOutputTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void sheetsMembersAndNotesArePrinted()
    {
        const EngineLab lab;
        const std::string rows = textRow({"İşlem Tarihi", "İşlem Tipi", "Sipariş No", "Tutar", "Reyon"})
                                 + textRow({"19.03.2026", "Satış", "1", "10,00", "Kitap 4410"});
        const std::string workbook = storedZip(workbookParts({{"March", rows}, {"April", rows}}));
        const QString text = previewOf(lab, workbook, {"--sheet", "April"});
        QVERIFY2(text.contains(u"\nsheet \"April\"\n"), qPrintable(text));
        QVERIFY(text.contains(u"note: the sheet \"March\" is not part of this import"));
        QVERIFY(text.contains(u"Reyon"));
        QVERIFY(previewOf(lab, workbook, {"--sheet", "April", "--json"}).contains(u"\"unknownColumns\":[\"Reyon\"]"));

        const std::string day = "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar\n19.03.2026;Satış;1;10,00\n";
        QVERIFY(previewOf(lab, storedZip({{"b.csv", day}, {"a.csv", day}}))
                    .contains(u"member a.csv: 1 lines, unproved\nmember b.csv: 1 lines, unproved\n"));
    }
};

TEKIL_TEST(ImportOutputTest)
#include "import_output_test.moc"
