// An import that is killed in its middle leaves nothing, and the next one does it whole.
#include "tests/support/engine_lab.h"
#include "tests/support/exhaustive.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <csignal>
#include <fstream>

using namespace tekil;
using namespace tekil::test;

namespace {

const int kLines = isExhaustive() ? 30'000 : 20'000; // batches of 10,000
constexpr auto kPatience = std::chrono::minutes(5); // on a busy machine, an import gets a tenth of a core

// An account's statement: nothing follows from its entries, so that what is there is the import's alone.
void writeStatement(const std::filesystem::path& path)
{
    std::ofstream file(path, std::ios::binary);
    file << "İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n";
    for (int i = 0; i < kLines; ++i)
        file << "09.03.2026;D" << 1'000 + i << ";HAVALE " << 100'000 + i << ";;1,00\n";
}

// A backend has reported its statistics by the time it leaves pg_stat_activity.
bool importsHaveEnded(EngineLab& lab)
{
    return lab.becomes("select count(*) from pg_stat_activity where application_name = 'tekil settlement'", "0",
                       kPatience);
}

std::int64_t depositIndexPagesRead(EngineLab& lab)
{
    return std::stoll(lab.owner("select idx_blks_read + idx_blks_hit from pg_statio_user_tables "
                                "where relid = 'tekil.deposit_all'::regclass"));
}

} // namespace

class KilledImportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void leavesNothingAndTheNextOneDoesItWhole();
};

void KilledImportTest::leavesNothingAndTheNextOneDoesItWhole()
{
    EngineLab lab;
    const std::string file = (lab.directory() / "statement.csv").string();
    writeStatement(file);
    const std::string stored
        = "select count(*) || ' ' || (select count(*) from tekil.settlement_line) || ' ' || (select count(*) "
          "from tekil.deposit) || ' ' || (select count(*) from tekil.deposit_word) from tekil.settlement_file";
    {
        Process import(
            {buildDirectory() + "/bin/tekild", "settlement", "import", file, "--workspace", lab.workspace()});
        QVERIFY(
            lab.becomes("select count(*) from tekil.settlement_turn where staged_file_id is not null", "1", kPatience));
        QCOMPARE(lab.owner(stored), std::string("0 0 0 0"));
        QVERIFY(import.isRunning());
        import.send(SIGKILL);
        QCOMPARE(import.wait().value_or(0), -SIGKILL);
    }
    // The server ends the statement that it is at before it looks for its client.
    QVERIFY(importsHaveEnded(lab));
    QCOMPARE(lab.owner(stored), std::string("0 0 0 0"));
    // The engine deletes the hidden rows.
    QVERIFY(lab.becomes("select count(*) from tekil.settlement_turn where staged_file_id is not null", "0", kPatience));
    QCOMPARE(lab.owner("select count(*) from tekil.deposit_all"), std::string("0"));
    lab.owner("vacuum (analyze, truncate false) tekil.deposit_all"); // as autovacuum may: many pages, and no rows

    const std::int64_t pagesBefore = depositIndexPagesRead(lab);
    QCOMPARE(lab.tekild({"settlement", "import", file}).exitCode, 0);
    QVERIFY(importsHaveEnded(lab));
    // If the import trusted those statistics, it would scan a whole index per line: about 150 pages, not 30.
    const std::int64_t pagesPerLine = (depositIndexPagesRead(lab) - pagesBefore) / kLines;
    QVERIFY2(pagesPerLine < 75, std::to_string(pagesPerLine).c_str());
    const std::string lines = std::to_string(kLines);
    QCOMPARE(lab.owner(stored), "1 " + lines + " " + lines + " " + std::to_string(2 * kLines));
    QCOMPARE(lab.judge(), std::string());
}

TEKIL_TEST(KilledImportTest)
#include "killed_import_test.moc"
