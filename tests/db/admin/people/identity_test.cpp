// An operator is a login's oid, name and group together.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;
using people::OperatorChange;

class IdentityTest : public QObject {
    Q_OBJECT

    static bool change(ActionDesk& desk, const std::string& name, OperatorChange change,
                       const std::optional<std::string>& role = {})
    {
        return people::changeOperator(desk.owner, desk.loginOf(name), change, role).ok();
    }

private Q_SLOTS:
    void anotherOperatorsOidGivesNoRights()
    {
        ActionDesk desk("oid");
        const Said request = desk.request("ops1", {});
        desk.sql("update tekil.operator set login_oid = 1 where login = 'oid_sup1';"
                 "update tekil.operator set login_oid = 'oid_sup1'::regrole where login = 'oid_fin1'");
        QCOMPARE(desk.decide("sup1", request).code, "not_an_operator"s);
        QVERIFY(desk.complaints().find("operator oid_fin1 is not bound") != std::string::npos);
        QVERIFY(!change(desk, "fin1", OperatorChange::Role, "admin"));
        QVERIFY(change(desk, "fin1", OperatorChange::Disable));
        QCOMPARE(desk.sql("select string_agg(rolname, ' ') from pg_roles where rolname ~ '^oid_' and not rolcanlogin"),
                 "oid_fin1"s);

        QCOMPARE(must(people::rebindOperators(desk.owner)).rebound.size(), 2U);
        QCOMPARE(desk.decide("sup1", request).code, "not_allowed"s);
        QCOMPARE(desk.complaints(), ""s);
    }

    void rebindingDoesNotUndoADemotion()
    {
        ActionDesk desk("group");
        const Said request = desk.request("ops1", {});
        QVERIFY(change(desk, "fin1", OperatorChange::Role, "support"));
        desk.sql("update tekil.operator set role = 'finance' where login = 'group_fin1'"); // as in an older dump
        QCOMPARE(must(people::rebindOperators(desk.owner)).problems.size(), 1U);
        QCOMPARE(desk.decide("fin1", request).code, "not_an_operator"s);
        QVERIFY(change(desk, "fin1", OperatorChange::Role, "finance"));
        QCOMPARE(desk.decide("fin1", request).state, "approved"s);
    }

    void aGroupThatCannotBeRevokedIsReported()
    {
        ActionDesk desk("stuck");
        // From 16 on, this is the state that pg_upgrade leaves. On 15 only a missing privilege stops a REVOKE.
        const bool tracksGrantors = desk.owner.serverVersion() >= 160'000;
        desk.sql(tracksGrantors
                     ? "grant tekil_finance to stuck_fin1, stuck_fin2"
                     : "alter role tekil_login_maker nocreaterole; revoke tekil_finance from tekil_login_maker;"
                       "grant tekil_finance to tekil_login_maker");
        const bool demoted = change(desk, "fin1", OperatorChange::Role, "support");
        const bool disabled = change(desk, "fin2", OperatorChange::Disable);
        desk.sql("alter role tekil_login_maker createrole; grant tekil_finance to tekil_login_maker with admin option");
        QVERIFY(!demoted && disabled);
        QCOMPARE(desk.sql("select role from tekil.operator where login = 'stuck_fin1'"), "finance"s);
        QVERIFY(desk.complaints().find("stuck_fin2 is disabled, but its login is still in tekil_finance")
                != std::string::npos);

        db::Connection superuser = connectTo(desk.database, "postgres");
        must(people::rebindOperators(superuser));
        QVERIFY(change(desk, "fin1", OperatorChange::Role, "support"));
        QVERIFY(change(desk, "fin2", OperatorChange::Disable));
        QCOMPARE(desk.complaints(), ""s);
    }
};

TEKIL_TEST(IdentityTest)

#include "identity_test.moc"
