// When the import command ends, its file's effects are committed, whichever process applied them.
#include "core/reconciliation/import/file_effects.h"
#include "sql_queries.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

class FileEffectsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theImportEndsAfterAnEnginesBatch_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<int>("enginesShare");
        QTest::addColumn<bool>("engineCommits");
        QTest::addColumn<QString>("ownOutcomes");
        QTest::newRow("no effect") << 0 << true << QStringLiteral("1 charged, 1 unexpected_charge");
        QTest::newRow("one effect, committed") << 1 << true << QStringLiteral("1 unexpected_charge");
        QTest::newRow("one effect, rolled back") << 1 << false << QStringLiteral("1 charged, 1 unexpected_charge");
        QTest::newRow("every effect, committed") << 2 << true << QString();
        QTest::newRow("every effect, rolled back") << 2 << false << QStringLiteral("1 charged, 1 unexpected_charge");
    }
    void theImportEndsAfterAnEnginesBatch()
    {
        QFETCH(int, enginesShare);
        QFETCH(bool, engineCommits);
        QFETCH(QString, ownOutcomes);
        SettlementBooks books;
        const Wanted unknown = books.unknown("u", 5'000);
        const std::int64_t file = books.importLines({SettlementBooks::lineOf(unknown, "B-1"), {"B-2", "", 700}}).fileId;
        // Fixes the order of the batch, and which effect an engine with a share of one takes.
        books.sql("update tekil.settlement_consequence c set next_at = '2000-01-01' from tekil.settlement_line l "
                  "where l.line_id = c.line_id and l.provider_ref = 'B-1'");

        auto batch = must(db::Transaction::begin(books.engine));
        must(batch.run(sql::settlement::apply,
                       db::Params().add(books.instance).add(file).add(std::int64_t{enginesShare})));
        auto command = inThread([&] { return reconciliation::applyFileEffects(books.importer, file); });
        const auto hasEnded = [&] {
            return command.wait_for(std::chrono::milliseconds(5)) == std::future_status::ready;
        };
        const std::string blocked = "select count(*) from pg_stat_activity where application_name = 'tekil settlement' "
                                    "and wait_event_type = 'Lock' and datname = current_database()";
        while (!hasEnded() && books.sql(blocked) == "0") {}
        const bool endedFirst = hasEnded();
        if (engineCommits)
            must(batch.commit());
        else
            batch.rollback();

        QCOMPARE(SettlementBooks::told(must(command.get())), ownOutcomes.toStdString());
        QCOMPARE(endedFirst, enginesShare == 0);
        QCOMPARE(books.statusOf(unknown.id), "Completed"s);
        QCOMPARE(books.cases(), "unexpected_charge"s);
        QCOMPARE(books.complaints(), ""s);
    }

    void aPostponedEffectIsLeftToTheEngines()
    {
        SettlementBooks books;
        const Wanted underWay = books.sent("s", 5'000);
        const std::int64_t file = books.importLines({SettlementBooks::lineOf(underWay, "B-1")}).fileId;
        QVERIFY(must(reconciliation::applyFileEffects(books.importer, file)).contains("wait"));
        QCOMPARE(books.count("settlement_consequence where state = 'pending' and tries > 0"), "1"s);
    }
};

TEKIL_TEST(FileEffectsTest)

} // namespace

#include "file_effects_test.moc"
