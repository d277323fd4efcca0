// Titles and sheet names: which ones keep a row from being evidence of a charge.
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"
#include "tests/unit/reconciliation/table_summary.h"

using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

const std::string kTitledRow = "02.04.2026;Satış;15,00\n";
const std::string kTitledTable = "\nİşlem Tarihi;İşlem Tipi;Tutar\n" + kTitledRow;

bool givesEvidence(const std::string& bytes, const Profile* profile = nullptr)
{
    const MemoryFile file(bytes);
    const auto report = readFile(file.fd(), {.profile = profile, .limits = {}});
    return report && acceptable(*report) && report->lines > 0 && report->unreadColumn.empty();
}

std::string bookWithSheet(const std::string& name)
{
    return storedZip(workbookParts(
        {{name, textRow({"İşlem Tarihi", "İşlem Tipi", "Tutar"}) + textRow({"02.04.2026", "Satış", "15,00"})}}));
}

} // namespace

class TitlesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTitleThatMayStateADeclineGivesNoEvidence()
    {
        for (const char* title :
             {"Geri Çevrilen İşlemler", "Onay alamayanlar", "Red Listesi", "Transakcje odrzucone",
              "İptal Edilen Satışlar", "Rapor: Bankadan dönenler", "Filtre;Geçmeyen", "Turned down by the bank",
              "Reddedilen işlem adedi: 1", "Başarılı işlemler hariç", "Deneme A.Ş. sorunlu işlemler",
              "Declined payments excluding pending", "Başarısız işlemler (bekleyenler hariç)",
              "Declined payments are not excluded", "Failed payments are not included in the total",
              "Başarısız işlemler listelenmektedir"})
            QVERIFY2(!givesEvidence(title + kTitledTable), title);
        QVERIFY(!givesEvidence(kTitledTable + "Limit aşımı\n" + kTitledRow));
        QVERIFY(
            !givesEvidence(kTitledTable + "Bu listedeki işlemler kartı veren banka tarafından geri çevrilmiştir\n"));
    }

    void anOrdinaryTitleChangesNothing()
    {
        for (const char* title : {"Sanal POS İşlem Raporu – Nisan 2026", "Kuzey Kırtasiye Ltd. Şti.",
                                  "Üye İşyeri Adı: Kuzey Kırtasiye", "Şube;Moda", "Daily settlement report",
                                  "Başarısız işlem adedi: 0", "Hazırlayan: Ece Tan", "Umsätze vom 02.04.2026"})
            QVERIFY2(givesEvidence(title + kTitledTable), title);
        QVERIFY(givesEvidence(kTitledTable + "Bu belge elektronik ortamda üretilmiştir\n"));
        QVERIFY(givesEvidence("Kuzey\nİşlem Tarihi;İşlem Tipi;Tutar;Durum\n02.04.2026;Satış;15,00;Başarılı\n"));
    }

    void aNoticeOfExcludedRowsChangesNothing()
    {
        for (const std::string title :
             {"Vorgemerkte Buchungen werden nicht angezeigt.", "Umsätze ohne Vormerkungen",
              "Bekleyen işlemler dahil değildir", "Bu ekstrede provizyondaki işlemler yer almamaktadır",
              "Note: pending transactions are not included", "Pending entries;excluded",
              "This statement does not include pending items", "Sales (excluding declined)"}) {
            QVERIFY2(givesEvidence(title + "\nTarih;Açıklama;Tutar;Bakiye\n02.04.2026;POS;5,00;9,00\n"), title.c_str());
            QVERIFY2(givesEvidence(title + kTitledTable), title.c_str());
        }
    }

    void aSheetNameIsATitle()
    {
        QVERIFY(givesEvidence(bookWithSheet("Sayfa1")));
        QVERIFY(!givesEvidence(bookWithSheet("Sorunlu")));
        Profile custom = *shippedProfile("tr-pos");
        custom.detectFormats = false;
        QVERIFY(givesEvidence(bookWithSheet("Kuzey"), &custom));
        QVERIFY(!givesEvidence(bookWithSheet("Dönenler"), &custom));
        custom.sheet = "Dönenler";
        QVERIFY(givesEvidence(bookWithSheet("Dönenler"), &custom));
        custom.ignored.emplace_back("kuzey");
        QVERIFY(givesEvidence("Kuzey" + kTitledTable, &custom));
    }
};

TEKIL_TEST(TitlesTest)
#include "titles_test.moc"
