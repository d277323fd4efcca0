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

    // PostgreSQL itself finds a wrong name or type in PL/pgSQL only when that line runs.
    void everyRoutinePassesPlpgsqlCheck()
    {
        const test::TestDatabase database;
        if (database.sql("select count(*) from pg_available_extensions where name = 'plpgsql_check'") == "0") {
            if (qEnvironmentVariableIsSet("TEKIL_PG_BIN"))
                QSKIP("this PostgreSQL has no plpgsql_check");
            QFAIL("plpgsql_check is missing; run packaging/setup --check");
        }
        database.sql("create extension plpgsql_check");
        const std::string findings = readSource("tests/db/db/schema/plpgsql_findings.sql");
        QCOMPARE(database.sql(findings), std::string());
        database.sql("create function tekil.planted() returns int language plpgsql "
                     "as 'begin return (select p.amount from tekil.payment p); end'");
        QCOMPARE(database.sql(findings), std::string("tekil.planted, line 1: column p.amount does not exist"));
    }

    void anUpgradeRefusesARowTypeWithOtherMembers()
    {
        const test::TestDatabase database;
        const auto routines = db::embeddedSchema().routines;
        std::string text(std::ranges::find(routines, "tekil.attempt_row", &sql::Routine::name)->text);
        auto owner = db::Connection::open(database.dsn("tekil_owner")).value();
        QVERIFY(owner.exec(text).ok());
        const QString edited = QString::fromStdString(text).replace(QStringLiteral("provider_version int"),
                                                                    QStringLiteral("provider_version bigint"));
        const auto refused = owner.exec(edited.toStdString());
        QVERIFY(!refused.ok());
        QVERIFY2(refused.error().detail.find("the members of tekil.attempt_row have changed") != std::string::npos,
                 refused.error().detail.c_str());
    }
};

TEKIL_TEST(SchemaTest)

} // namespace

#include "schema_test.moc"
