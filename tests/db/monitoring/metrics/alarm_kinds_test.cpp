// An alarm of a kind that tekil.alarm_kind lacks cannot be recorded, and stops the recording of all others.
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::test;

class AlarmKindsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyConditionHasItsKind()
    {
        const TestDatabase database;
        const std::string named = " from regexp_matches(pg_get_functiondef('tekil.alarm_conditions'::regproc), "
                                  "'\n    select ''([a-z_]+)''', 'g') k";
        QCOMPARE(database.sql("select count(*) > 5" + named), std::string("t"));
        QCOMPARE(database.sql("select string_agg(k[1], ' ')" + named
                              + " where k[1] not in (select kind from tekil.alarm_kind)"),
                 std::string());
    }
};

TEKIL_TEST(AlarmKindsTest)
#include "alarm_kinds_test.moc"
