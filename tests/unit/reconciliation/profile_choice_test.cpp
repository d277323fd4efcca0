// Which profile reads a file when a custom one and a shipped one both recognize it.
#include "core/reconciliation/readers/common/profile_choice.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::reconciliation;

namespace {

Profile custom(const std::string& name, const std::string& keys)
{
    const std::string rest = "currency = \"TRY\"\n"
                             "dates = [\"dd.MM.yyyy\"]\n"
                             "[number]\n"
                             "decimal = \",\"\n"
                             "[columns]\n"
                             "required = [\"gross\", \"event_at\"]\n"
                             "gross = \"Tutar\"\n"
                             "event_at = \"İşlem Tarihi\"\n"
                             "[kinds]\n"
                             "other = \"sale\"\n";
    return readProfile(keys + "\n" + rest, name).value();
}

std::string chosen(const std::string& file, const std::vector<Profile>& written)
{
    const auto profile = chooseProfile(file, {.limits = {}, .written = written}, false);
    return profile ? (*profile)->name : profile.error().detail;
}

} // namespace

class ProfileChoiceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStoredProfileKeepsItsFiles();
    void aShippedProfileKeepsItsFiles();
    void aMappingTakesOverWhereTheShippedProfileFallsShort();
};

void ProfileChoiceTest::aStoredProfileKeepsItsFiles()
{
    const std::vector<Profile> stored{custom("semicolons", "separator = \";\""), custom("bars", "separator = \"|\"")};
    const std::string statement = "İşlem Tarihi;Tutar;Bakiye\n05.03.2026;1,00;1,00\n";
    QCOMPARE(chosen(statement, {}), std::string("tr-account-signed"));
    QCOMPARE(chosen(statement, stored), std::string("semicolons"));
    QCOMPARE(chosen("İşlem Tarihi|İşlem Tipi|Tutar\n05.03.2026|Satış|1,00\n", stored), std::string("bars"));
}

void ProfileChoiceTest::aShippedProfileKeepsItsFiles()
{
    const std::string sales = "İşlem Tarihi;İşlem Tipi;Tutar\n05.03.2026;Satış;1,00\n";
    QCOMPARE(chosen(sales, {custom("old", "separator = \";\"")}), std::string("tr-pos"));
    QCOMPARE(chosen(sales, {custom("new", "separator = \";\"\nignore = [\"İşlem Tipi\"]")}), std::string("tr-pos"));
}

void ProfileChoiceTest::aMappingTakesOverWhereTheShippedProfileFallsShort()
{
    const std::vector<Profile> mapped{custom("new", "separator = \";\"\nignore = [\"İşlem Tipi\", \"Cevap\"]")};
    QCOMPARE(chosen("İşlem Tarihi;İşlem Tipi;Tutar;Cevap\n05.03.2026;Satış;1,00;7\n", mapped), std::string("new"));
    QCOMPARE(chosen("İşlem Tarihi;İşlem Tipi;Tutar\n05.03.2026;Puan;1,00\n", mapped), std::string("new"));
}

TEKIL_TEST(ProfileChoiceTest)
#include "profile_choice_test.moc"
