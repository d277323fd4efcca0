// CI runs the database tests only on the routines as shipped, so this shows that packaging/check can still adapt them.
#include "tests/support/cluster.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"
#include "tests/support/test_main.h"

using namespace tekil::test;
using namespace std::string_literals;

class KeptPlansTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void adaptedRoutinesFindTheSameProblem()
    {
        const TestDatabase database;
        database.sql("select tekil.open_account('TRY', 'A payer', 'customer'); set session_replication_role = replica;"
                     "update tekil.account set available_minor = 1 where kind = 'customer'");
        const std::string problems = "select string_agg(v::text, ' ') from tekil.verify() v where subject is not null";
        const std::string shipped = database.sql(problems);
        QVERIFY(!shipped.empty());

        database.sql(contentOf(sourceDirectory() + "/tests/support/database_plans.sql"));
        QCOMPARE(database.sql(problems), shipped);
        QCOMPARE(database.sql("select lanname from pg_proc p join pg_language l on l.oid = p.prolang "
                              "where p.oid = 'tekil.verify()'::regprocedure"),
                 "plpgsql"s);
    }
};

TEKIL_TEST(KeptPlansTest)
#include "kept_plans_test.moc"
