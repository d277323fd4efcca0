// Archives of several statements, and workbooks of several sheets, in the database.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

class ArchivesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void repeatedMembersAddNoLineOrDeposit();
    void aMissingDayIsAGapInTheStatements();
    void oneWrongMemberQuarantinesTheArchive();
    void sheetsAreImportedOneAfterTheOther();
};

void ArchivesTest::repeatedMembersAddNoLineOrDeposit()
{
    SettlementBooks books;
    const std::string first = swiftStatement("TR01", "260302", 0, "a", 1'000);
    const std::string second = swiftStatement("TR01", "260303", 1'000, "b", 2'000);
    const std::string third = swiftStatement("TR01", "260304", 3'000, "c", 4'000);
    books.import(first);
    const ImportReport archive = books.import(
        storedZip({{"1.sta", first}, {"2.sta", second}, {"2 copy.sta", second}, {"3.sta", second + third}}));
    QCOMPARE(archive.inserted, 2);
    QCOMPARE(archive.alreadyKnown, 3);
    QCOMPARE(books.import(third).inserted, 0);
    QCOMPARE(books.sql("select string_agg(amount_minor::text, ' ' order by line_id) from tekil.deposit"),
             "1000 2000 4000");
    QCOMPARE(books.apply(), "");
    QCOMPARE(books.count("verify_settlement()"), "0");
}

void ArchivesTest::aMissingDayIsAGapInTheStatements()
{
    SettlementBooks books;
    books.import(storedZip({{"c.sta", swiftStatement("TR01", "260302", 0, "a", 1'000)},
                            {"b.sta", swiftStatement("TR01", "260306", 1'000, "after quiet days", 2'000)},
                            {"a.sta", swiftStatement("TR01", "260312", 9'000, "after a missing day", 4'000)}}));
    QCOMPARE(books.sql("select string_agg(first_on || ' ' || last_on, ', ' order by first_on) "
                       "from tekil.statement_cover('2026-03-01')"),
             "2026-03-02 2026-03-06, 2026-03-12 2026-03-12");
}

void ArchivesTest::oneWrongMemberQuarantinesTheArchive()
{
    SettlementBooks books;
    const std::string rows = "İşlem Tarihi;İşlem Tipi;Sipariş No;Brüt Tutar\n09.03.2026;Satış;1;10,00\n";
    const ImportReport report = books.import(
        storedZip({{"a.csv", rows + "Toplam;;;10,00\n"}, {"b.csv", rows + "Toplam;;;99,00\n"}}));
    QCOMPARE(report.state, ImportState::Quarantined);
    QVERIFY2(report.why.find("b.csv") != std::string::npos, report.why.c_str());
    QCOMPARE(books.count("settlement_line"), "0");
}

void ArchivesTest::sheetsAreImportedOneAfterTheOther()
{
    SettlementBooks books;
    const auto rows = [](const std::string& id) {
        return textRow({"balance_transaction_id", "created_utc", "currency", "gross", "net", "reporting_category",
                        "source_id"})
               + textRow({id, "2026-03-09 10:00:00", "try", "-1.00", "-1.00", "fee", "fee_" + id});
    };
    const std::string workbook = storedZip(workbookParts({{"March", rows("txn_1")}, {"April", rows("txn_2")}}));
    QVERIFY(!books.tryImport(workbook));
    QCOMPARE(books.import(workbook, {.sheet = "April"}).inserted, 1);
    QCOMPARE(books.import(workbook, {.sheet = "March"}).inserted, 1);
    QCOMPARE(books.import(workbook, {.sheet = "April"}).state, ImportState::KnownContent);
}

TEKIL_TEST(ArchivesTest)
#include "archives_test.moc"
