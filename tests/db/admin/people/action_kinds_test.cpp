// The list of action kinds that can run.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class ActionKindsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyKindHasCallsThatCompile()
    {
        const TestDatabase database;
        QCOMPARE(database.sql("select string_agg(kind, ' ') from tekil.action_kind "
                              "where (tekil.look_at_action(kind, '0', null, '{}')).code = 'no_such_kind'"),
                 ""s);
        database.sql("do $$ declare call text; begin "
                     "for call in select (tekil.action_handler(kind)).execution from tekil.action_kind loop "
                     "execute 'explain select r.state from tekil.action_request held, text(1) posted_by, tekil.' "
                     "|| call || ' r'; end loop; end $$");
    }

    // A missing limit means no limit, so a forgotten row would let one approver decide any amount.
    void everyKindHasItsLimits()
    {
        const TestDatabase database;
        QCOMPARE(database.sql("select string_agg(id, ' ') from ("
                              "select 'valid_for.' || coalesce(item_kind, kind) from tekil.action_kind union all "
                              "select 'two_deciders_above.' || coalesce(item_kind, kind) from tekil.action_kind "
                              "where moves_money union all "
                              "select concat_ws('.', 'may_decide_up_to', coalesce(item_kind, kind), role) "
                              "from tekil.action_right "
                              "join tekil.action_kind using (kind) where moves_money and may_decide "
                              "except select limit_id from tekil.action_limit) missing (id)"),
                 ""s);
    }

    void anUnlistedKindFailsAndMovesNothing()
    {
        ActionDesk desk("unlisted");
        desk.approved({});
        const std::string entries = desk.sql("select count(*) from tekil.ledger_entry");
        desk.sql("insert into tekil.action_kind values ('unlisted', 'payment', true, false, true, 'no handler');"
                 "insert into tekil.action_reason values ('unlisted', 'customer_request', 'any');"
                 "set session_replication_role = replica; update tekil.action_request set kind = 'unlisted', refund_id "
                 "= null");
        QCOMPARE(desk.execute(), "failed"s);
        QCOMPARE(desk.sql("select code from tekil.action_request"), "no_such_kind"s);
        QCOMPARE(desk.sql("select count(*) from tekil.ledger_entry"), entries);
    }
};

TEKIL_TEST(ActionKindsTest)
#include "action_kinds_test.moc"
