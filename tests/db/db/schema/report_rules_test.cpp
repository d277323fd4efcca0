// The table of provider reports is complete, and the manual shows it.
#include "tests/support/cluster.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>
#include <sstream>

namespace {

using namespace tekil;
using namespace std::string_literals;

class ReportRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noCellIsEmpty()
    {
        const test::TestDatabase database;
        const std::string empty
            = "select string_agg(c::text, ' ') from (select s.kind, s.state, r.report from tekil.report_rule s join "
              "tekil.report_rule r using (kind) except select kind, state, report from tekil.report_rule) c";
        QCOMPARE(database.sql(empty), ""s);
        QCOMPARE(database.sql("select string_agg(distinct kind, ' ') from tekil.report_rule"),
                 "cancellation capture charge dispute refund staged withdrawal"s);
        database.sql("delete from tekil.report_rule where (kind, state, report) = ('refund', 'Failed', 'executed')");
        QCOMPARE(database.sql(empty), "(refund,Failed,executed)"s);
    }

    void everyContradictionHasAnActionThatEndsIt()
    {
        const test::TestDatabase database;
        const std::string kinds = "select string_agg(distinct k.kind, ' ') from tekil.report_rule r join "
                                  "tekil.case_kind k on k.kind = r.case_kind where ";
        QCOMPARE(database.sql(kinds + "'close_case' <> all (ends_by)"), ""s);
        // These move no money.
        QCOMPARE(database.sql(kinds + "'book_difference' <> all (ends_by)"),
                 "cancellation_mismatch late_authorization report_contradicted"s);
    }

    // tekil.finish_operations and tekil.complete_charges rely on this, and do not look it up.
    void aFinalResponseToAnOpenOperationApplies()
    {
        const test::TestDatabase database;
        QCOMPARE(database.sql(
                     "select string_agg(distinct verdict, ' ') from tekil.report_rule where state in ('Processing', "
                     "'Unknown', 'Pending') and report not in ('pending', 'not_found', 'other_amount', 'refunded')"),
                 "apply"s);
    }

    void theSnapshotIsCurrent()
    {
        const test::TestDatabase database;
        const auto read = [](const std::string& path) {
            return (std::ostringstream() << std::ifstream(path).rdbuf()).str();
        };
        const std::string path = test::sourceDirectory() + "/docs/report-rules.md", page = read(path);
        const std::string wanted = page.substr(0, page.find("### charge"))
                                   + database.sql(
                                       read(test::sourceDirectory() + "/tests/db/db/schema/report_tables.sql"));
        if (qEnvironmentVariableIsSet("TEKIL_WRITE_SCHEMA"))
            std::ofstream(path) << wanted;
        QVERIFY2(read(path) == wanted,
                 "the tables in docs/report-rules.md are stale; regenerate them with: packaging/build release schema");
    }
};

TEKIL_TEST(ReportRulesTest)

} // namespace

#include "report_rules_test.moc"
