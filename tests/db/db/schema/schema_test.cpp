// Today's schema can be read without reading the migrations: tables in sql/schema.sql, functions in sql/routines.
#include "core/db/migrator.h"
#include "tests/support/cluster.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QRegularExpression>
#include <QTest>

#include <fstream>
#include <sstream>

namespace {

using namespace tekil;

std::string readSource(const std::string& path)
{
    std::ostringstream text;
    text << std::ifstream(test::sourceDirectory() + "/" + path).rdbuf();
    return text.str();
}

class SchemaTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theSnapshotIsCurrent()
    {
        const test::TestDatabase database;
        const std::string snapshot = database.sql(readSource("tests/db/db/schema/snapshot.sql"));
        QVERIFY(snapshot.find("\nCREATE TABLE ledger_entry (\n") != std::string::npos);
        if (qEnvironmentVariableIsSet("TEKIL_WRITE_SCHEMA"))
            std::ofstream(test::sourceDirectory() + "/sql/schema.sql") << snapshot;
        QVERIFY2(readSource("sql/schema.sql") == snapshot,
                 "sql/schema.sql is stale; regenerate it with: packaging/build release schema");
    }

    void everyFunctionAndViewHasAFileInRoutines()
    {
        const test::TestDatabase database;
        // An overloaded name is listed once for each signature, and needs as many definitions.
        QStringList missing = QString::fromStdString(database.sql(R"(
            select string_agg(name, ' ' order by name)
              from (select proname as name from pg_proc where pronamespace = 'tekil'::regnamespace
                     union all
                    select relname from pg_class where relnamespace = 'tekil'::regnamespace and relkind = 'v') object)"))
                                  .split(u' ');
        QVERIFY(missing.contains(u"check_entries"));
        const QRegularExpression definition(
            QStringLiteral(R"(^create (?:or replace )?(?:function|procedure|aggregate|view) tekil\.(\w+))"),
            QRegularExpression::CaseInsensitiveOption | QRegularExpression::MultilineOption);
        for (const sql::Routine& routine : db::embeddedSchema().routines)
            for (const auto& match : definition.globalMatch(QString::fromStdString(std::string(routine.text))))
                missing.removeOne(match.captured(1));
        QVERIFY2(missing.isEmpty(),
                 ("give each a file in sql/routines, or drop it in a migration: " + missing.join(u' ').toStdString())
                     .c_str());
    }
};

TEKIL_TEST(SchemaTest)

} // namespace

#include "schema_test.moc"
