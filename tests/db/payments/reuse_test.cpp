// A reused test database must look new.
#include "tests/db/payments/books.h"
#include "tests/support/test_main.h"

using namespace tekil::test;

class ReuseTest : public QObject {
    Q_OBJECT

    static std::string contents(const TestDatabase& database)
    {
        return database.sql(
            "select md5(string_agg(query_to_xml(format(case relkind when 'r' then 'select t::text from %s t order by 1'"
            " else 'select last_value, is_called from %s' end, oid::regclass), false, false, '')::text, '' order by "
            "relname))"
            " from pg_class where relnamespace = 'tekil'::regnamespace and relkind in ('r', 'S')");
    }

private Q_SLOTS:
    void init()
    {
        if (!reusesDatabases())
            QSKIP("this run reuses no database");
    }

    void aChangedSchemaIsNotReused()
    {
        TestDatabase().sql("alter table tekil.currency rename to changed");
        QCOMPARE(TestDatabase().sql("select to_regclass('tekil.changed')"), "");
    }

    void rowsSequencesAndSettingsAreAsInANewDatabase()
    {
        std::string name;
        {
            Books books(1'000);
            name = books.database.name();
            QCOMPARE(books.finish({.id = books.sent("1", 100).id, .proof = "captured", .reference = "R"}), "done");
            books.sql("delete from tekil.holiday");
            must(books.engine.exec("set work_mem = '7MB'"));
        }
        {
            const TestDatabase reused;
            QCOMPARE(reused.name(), name);
            const NewDatabases fromHere;
            QCOMPARE(contents(reused), contents(TestDatabase()));
        }
        QCOMPARE(std::string(must(Books(0).engine.exec("show work_mem")).text(0, 0)), "4MB");
    }
};

TEKIL_TEST(ReuseTest)

#include "reuse_test.moc"
