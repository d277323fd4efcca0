// Operators read, retry and discard undelivered messages through schema console.
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

// One payment with a message in every stage, each after five attempts. The outbox also has an earlier, due message.
class MessageDesk : public ActionDesk {
public:
    MessageDesk(const std::string& prefix, const std::string& state) : ActionDesk(prefix)
    {
        sql("insert into tekil.webhook_endpoint select merchant_id, 'https://user:pw@shop.example/hook?token=t@k#f',"
            " false from tekil.payment;"
            "update tekil.outbox_message set tries = 5, next_at = now() + '1 h', state = '"
            + state
            + "' where sequence = 2;"
              "insert into tekil.queue_message select 'a \"b\", c:d', null, 'garbage', state, tries, next_at, 'bad', "
              "now()"
              " from tekil.outbox_message where sequence = 2;"
              "insert into tekil.webhook_delivery select operation_id, sequence, merchant_id, kind, '{}', state, tries,"
              " next_at, now() + '2 h', 'HTTP 500', now() from tekil.outbox_message join tekil.payment using"
              " (operation_id) where sequence = 2");
    }

    Said work(const std::string& name, const std::string& act, const std::string& reason = "null",
              Uuid id = Uuid::next())
    {
        return call(name, "work_on_messages(" + quoted(id.text()) + ",'" + act
                              + "', array(select id from console.message order by id)," + reason + ")");
    }
    // State, attempts and whether it is due, for the three messages.
    std::string states() const
    {
        return sql("select string_agg(concat_ws(' ', state, tries, next_at <= now()), ', ' order by stage)"
                   " from console.message where message_id !~ 'Requested'");
    }
    std::string read(const std::string& name, const std::string& query)
    {
        return std::string(must(as(name).exec(query, db::Mode::Reads)).text(0, 0));
    }
};

} // namespace

class MessageActionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void retryingAParkedMessageGivesItANewBudget()
    {
        MessageDesk desk("requeue", "parked");
        const Uuid id = Uuid::next();
        const Said said = desk.work("ops1", "retry", "null", id);
        QCOMPARE(said.facts["done"_L1].toInt(), 3);
        QCOMPARE(said.facts["skipped"_L1].toInt(), 1);
        QCOMPARE(desk.states(), "pending 0 t, pending 0 t, pending 0 t");
        QCOMPARE(desk.sql("select count(retry_until) from tekil.webhook_delivery"), "0");
        QCOMPARE(desk.sql("select outbox_backlog from console.message_summary"), "2");
        QCOMPARE(desk.work("ops1", "retry", "null", id).all, said.all);
        QCOMPARE(desk.work("ops1", "retry").code, "object_state");
        QCOMPARE(desk.sql("select count(*) from tekil.audit_log where act = 'message.retry'"), "3");
        QCOMPARE(desk.sql("select string_agg(facts ->> 'stage', ' ' order by facts ->> 'stage') from tekil.key_event"
                          " where facts ->> 'act' = 'retry_message'"),
                 "outbox webhook");
    }

    void retryingAWaitingMessageKeepsItsBudget()
    {
        MessageDesk desk("budget", "pending");
        QCOMPARE(desk.work("fin1", "retry").facts["done"_L1].toInt(), 3);
        QCOMPARE(desk.states(), "pending 5 t, pending 5 t, pending 5 t");
        QCOMPARE(desk.sql("select count(retry_until) from tekil.webhook_delivery"), "1");
    }

    void retryingAWebhookEnablesItsEndpoint()
    {
        MessageDesk desk("resume", "pending");
        desk.sql(
            "update tekil.webhook_endpoint set disabled_at = now(); update tekil.webhook_delivery set next_at = now()");
        const std::string held = "select count(*) from console.message where is_endpoint_disabled";
        QCOMPARE(desk.read("ops1", held), "1");
        QCOMPARE(desk.work("ops1", "retry").facts["done"_L1].toInt(), 3);
        QCOMPARE(desk.read("ops1", held), "0");
    }

    void onlyParkedMessagesAreDiscardedAndOnlyWithAReason()
    {
        MessageDesk desk("discard", "parked");
        QCOMPARE(desk.work("ops1", "discard").code, "text_missing");
        QCOMPARE(desk.work("ops1", "discard", "repeat('x', 501)").code, "text_invalid");
        QCOMPARE(desk.work("ops1", "discard", "'obsolete'").facts["done"_L1].toInt(), 3);
        QCOMPARE(desk.sql("select string_agg(type, ' ') from console.message"), "payment.requested");
        QCOMPARE(desk.sql("select outbox_backlog from console.message_summary"), "1");
        QCOMPARE(desk.sql("select count(*) from tekil.audit_log where act = 'message.discard'"
                          " and facts ->> 'reason' = 'obsolete' and actor = 'discard_ops1'"),
                 "3");
    }

    void badRequestsAndReadOnlyRolesChangeNothing()
    {
        MessageDesk desk("refused", "parked");
        for (const char* name : {"sup1", "aud1", "adm1"})
            QCOMPARE(desk.work(name, "retry").code, "42501");
        QCOMPARE(desk.work("ops1", "delete").code, "change_invalid");
        const auto retry = [&desk](const std::string& ids) {
            return desk.call("ops1", "work_on_messages(gen_random_uuid(), 'retry', " + ids + ", null)").code;
        };
        QCOMPARE(retry("null"), "change_invalid");
        QCOMPARE(retry("array(select generate_series(1, 5001)::text)"), "change_invalid");
        QCOMPARE(retry("array['', 'outbox:x', 'queue:', 'nowhere:1', null]"), "object_state");
        QCOMPARE(desk.states(), "parked 5 f, parked 5 f, parked 5 f");
    }

    void aMessageThatAnEngineHasLockedIsSkipped()
    {
        MessageDesk desk("locked", "parked");
        db::Connection engine = connectTo(desk.database, "tekil_engine");
        must(engine.exec("begin"));
        must(engine.exec("select from tekil.webhook_delivery for update"));
        must(desk.as("ops1").exec("set lock_timeout = '1 s'"));
        QCOMPARE(desk.work("ops1", "retry").facts["done"_L1].toInt(), 2);
        QCOMPARE(desk.states(), "pending 0 t, pending 0 t, parked 5 f");
    }

    void payloadsAreTruncatedAndMaskedAndUrlsLoseTheirTokens()
    {
        MessageDesk desk("content", "parked");
        desk.sql("update tekil.webhook_delivery set body = repeat('x', 10000000)");
        const std::string query = "select concat_ws(' ', length(payload), payload_bytes, endpoint)"
                                  " from console.message_content where stage = 'webhook'";
        QCOMPARE(desk.read("ops1", query), "16000 10000000 https://shop.example/hook");
        QCOMPARE(desk.read("sup1", query), "10000000 https://shop.example/hook");
    }

    void idsAndTypesAreThoseThatReceiversSee()
    {
        MessageDesk desk("names", "parked");
        desk.sql(
            "update tekil.outbox_message set kind = 'RefundUnknown', body = "
            "json_strip_nulls(json_build_object('refundId', gen_random_uuid())) where sequence = 1;"
            "update tekil.queue_message set message_id = tekil.message_id(gen_random_uuid(), 3, 'RefundFailed', '')");
        QCOMPARE(desk.sql("select count(*) from console.message m join tekil.outbox_message o"
                          " on m.message_id = tekil.message_id(o.operation_id, o.sequence, o.kind, o.body)"
                          " and m.type = tekil.message_type(o.kind)"),
                 "3");
        QCOMPARE(desk.sql("select type from console.message where stage = 'queue'"), "refund.failed");
    }
};

TEKIL_TEST(MessageActionsTest)

#include "messages_test.moc"
