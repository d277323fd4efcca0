// Two people: what one asked for another decides, by every path to one decision, and what is executed is what was
// approved.
#include "core/base/action_words.h"
#include "tests/db/admin/people/action_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <thread>

using namespace tekil;
using namespace tekil::test;

class ActionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void wordsAreTheSameInSqlAndCpp();
    void aReversalIsAskedForDecidedAndExecutedOnce();
    void aPreviewShowsWhatIsPosted();
    void anUnknownPaymentIsEndedByTwoPeople();
    void theSameActGetsItsFirstAnswerAndAnotherContentIsRefused();
    void whoeverAskedMayNotDecideByAnyPath();
    void noRowCanSayThatSomebodyDecidedTheirOwn();
    void aTemporaryTableStandsInForNothing();
    void rolesMayDoWhatIsTheirsOnly();
    void aWithdrawnRequestIsNotApproved();
    void ofTwoPeopleAtOnceOneDecides();
    void ofTwoRequestsAtOnceOneIsOpen();
    void whatChangedMeanwhileIsStale();
    void whatChangedAfterItsApprovalIsNotPosted();
    void aRequestExpires();
    void aDisabledPersonsRequestIsNotApproved();
    void whatADisabledPersonApprovedIsNotExecuted();
    void aboveTheLimitTwoDecide();
    void whatIsLetGoCountsForLimitsToo();
    void aLowerLimitBindsWhatWaits();
    void afterARestoreAnApprovedRefundIsPossiblySent();
    void closingAClaimInDoubtFreesItsKey();
    void aRefundThatIsDeclinedFailsAndAnUnknownOneSaysSo();
    void aReversalIsRepeatedByNobody();
    void limitsAreChangedByTwoPeople();
    void aPersonIsDisabledByTwoOthersAndLosesEveryRightAtOnce();
    void noTextIsEverSql();
};

void ActionsTest::wordsAreTheSameInSqlAndCpp()
{
    const TestDatabase database;
    const auto names = [&](const std::string& select) {
        return database.sql("select string_agg(x, ' ' order by x collate \"C\") from (" + select + ") t (x)");
    };
    std::set<std::string> states, ways, codes;
    for (const ActionStateWord& word : kActionStates)
        states.insert(std::string(word.name) + (word.isOpen ? "+open" : "") + (word.isEnd ? "+end" : ""));
    for (const ActionTransition& way : kActionTransitions)
        ways.insert(std::string(wordOf(way.from).name) + ">" + std::string(wordOf(way.to).name));
    for (std::size_t i = 0; i < kActionCodes.size(); ++i)
        codes.insert(std::string(kActionCodes[i]) + (i < kDoneCodes ? "+done" : "+refused"));
    const auto joined = [](const std::set<std::string>& all) {
        std::string text;
        for (const std::string& each : all)
            text += (text.empty() ? "" : " ") + each;
        return text;
    };
    QCOMPARE(names("select state || case when is_open then '+open' else '' end || case when is_end then '+end' else '' "
                   "end from "
                   "tekil.action_state"),
             joined(states));
    QCOMPARE(names("select from_state || '>' || to_state from tekil.action_transition"), joined(ways));
    QCOMPARE(names("select code || '+' || outcome from tekil.action_code"), joined(codes));
}

void ActionsTest::aReversalIsAskedForDecidedAndExecutedOnce()
{
    ActionDesk desk("once");
    const Said asked = desk.request("ops1", {.amountMinor = 2'000});
    QCOMPARE(asked.outcome + " " + asked.state, std::string("done pending"));
    QCOMPARE(desk.execute(), std::string()); // nobody has decided
    const Said decided = desk.decide("fin1", asked);
    QCOMPARE(decided.outcome + " " + decided.state, std::string("done approved"));
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    QCOMPARE(desk.execute(), std::string("executing"));
    QCOMPARE(desk.execute(), std::string());
    QCOMPARE(desk.givenBack(), std::string("2000/0"));
    const Uuid refund = desk.refundOf(asked);
    QCOMPARE(desk.end(refund, desk.send(refund)), std::string("done Completed"));
    desk.follow();
    QCOMPARE(desk.stateOf(asked), std::string("executed"));
    QCOMPARE(desk.givenBack(), std::string("0/2000"));
    QCOMPARE(desk.reversals(), std::string("1"));
    QCOMPARE(desk.sql("select string_agg(act || ' ' || coalesce(facts ->> 'code', ''), ', ' order by entry_id) from "
                      "tekil.audit_log where act like 'action.%'"),
             std::string("action.request done, action.decide done, action.executing , action.executed "));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::aPreviewShowsWhatIsPosted()
{
    ActionDesk desk("shows");
    const QJsonObject seen = desk.preview(desk.as("ops1"), {.amountMinor = 2'500});
    const QJsonArray entries = seen["entries"_L1].toArray();
    QCOMPARE(entries.size(), 2);
    QCOMPARE(entries[0].toObject()["amountMinor"_L1].toInt(), -2'500);
    QCOMPARE(entries[1].toObject()["accountId"_L1].toInteger(), qint64(desk.account));
    QCOMPARE(seen["after"_L1].toObject()["leftMinor"_L1].toInt(), 7'500);
    QCOMPARE(seen["providerCall"_L1].toObject()["amountMinor"_L1].toInt(), 2'500);
    QCOMPARE(seen["currency"_L1].toString(), QStringLiteral("TRY"));
    const Said asked = desk.approved({.amountMinor = 2'500});
    QCOMPARE(desk.execute(), std::string("executing"));
    const Uuid refund = desk.refundOf(asked);
    desk.end(refund, desk.send(refund));
    std::string shown;
    for (const auto& entry : entries)
        shown += std::to_string(entry.toObject()["accountId"_L1].toInteger()) + ":"
                 + std::to_string(entry.toObject()["amountMinor"_L1].toInteger()) + " ";
    QCOMPARE(desk.sql("select string_agg(account_id || ':' || amount_minor, ' ' order by line) || ' ' from "
                      "tekil.ledger_entry where transaction_id = "
                      + quoted(refund.text())),
             shown);
    // Support sees, through its views, that it exists, and no words of the request.
    QCOMPARE(desk.call("sup1", "preview_action('reverse_payment', '', 1, null)").code, std::string("not_allowed"));
    QCOMPARE(must(desk.as("sup1").exec(
                      "select state || coalesce(reason, '-') || evidence::text from console.action_request"))
                 .text(0, 0),
             std::string_view("executing-{\"kind\": \"provider_statement\"}"));
}

void ActionsTest::anUnknownPaymentIsEndedByTwoPeople()
{
    ActionDesk desk("ends");
    const Wanted charged = desk.unknown("u1", 3'000), free = desk.unknown("u2", 4'000);
    desk.approved({.kind = "resolve_charged", .object = charged.id.text(), .amountMinor = 3'000});
    desk.approved({.kind = "resolve_not_charged", .object = free.id.text(), .amountMinor = 0});
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.statusOf(charged.id) + " " + desk.reservationOf(charged.id), std::string("Completed Finalized"));
    QCOMPARE(desk.statusOf(free.id) + " " + desk.reservationOf(free.id), std::string("Failed Released"));
    QCOMPARE(desk.complaints(), std::string());

    // While a send may be under way the release waits, and happens afterwards.
    const Wanted late = desk.unknown("u3", 500);
    desk.sql("update tekil.provider_attempt set send_before = clock_timestamp() + interval '1 h', instance_id = "
             "gen_random_uuid() where operation_id = "
             + quoted(late.id.text()));
    const Said asked = desk.approved({.kind = "resolve_not_charged", .object = late.id.text(), .amountMinor = 0});
    QCOMPARE(desk.execute(), std::string("later"));
    QCOMPARE(desk.statusOf(late.id) + " " + desk.stateOf(asked), std::string("Unknown approved send_under_way"));
    desk.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'; update "
             "tekil.action_request set "
             "locked_until = null");
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.statusOf(late.id), std::string("Failed"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::theSameActGetsItsFirstAnswerAndAnotherContentIsRefused()
{
    ActionDesk desk("same");
    const Ask ask{.amountMinor = 2'000};
    const QJsonObject seen = desk.preview(desk.as("ops1"), ask);
    const Said first = desk.requestSeen(desk.as("ops1"), ask, seen);
    QCOMPARE(first.code, std::string("done"));
    QVERIFY(desk.requestSeen(desk.as("ops1"), ask, seen).all == first.all);
    db::Connection second = desk.signedIn("ops1");
    QVERIFY(desk.requestSeen(second, ask, seen).all == first.all);
    Ask other = ask;
    other.amountMinor = 2'100;
    QCOMPARE(desk.requestSeen(desk.as("ops1"), other, seen).code, std::string("other_content"));
    other = ask;
    other.reason = "another reason";
    QCOMPARE(desk.requestSeen(desk.as("ops1"), other, seen).code, std::string("other_content"));
    QCOMPARE(desk.requestSeen(desk.as("ops2"), ask, seen).code, std::string("other_content"));
    QCOMPARE(desk.call("ops1", "withdraw_action(" + quoted(ask.act.text()) + "," + quoted(first.requestId) + ")").code,
             std::string("other_content"));
    const std::string act = "act(" + quoted(ask.act.text()) + ")";
    QVERIFY(desk.call("ops1", act).all == first.all);
    QCOMPARE(desk.call("ops2", act).outcome, std::string("never_arrived"));
    QCOMPARE(desk.call("ops1", "act(" + quoted(Uuid::next().text()) + ")").outcome, std::string("never_arrived"));
    // A refusal is an answer too, and stays the same.
    const Uuid id = Uuid::next();
    QCOMPARE(desk.decide("ops2", first, "approve", "", id).code, std::string("not_allowed"));
    QCOMPARE(desk.decide("ops2", first, "approve", "", id).code, std::string("not_allowed"));
    QCOMPARE(desk.sql("select count(*) from tekil.action_request"), std::string("1"));
}

void ActionsTest::whoeverAskedMayNotDecideByAnyPath()
{
    ActionDesk desk("self");
    const Said asked = desk.request("fin1", {.amountMinor = 1'000});
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.decide("fin1", asked, "reject", "mine").code, std::string("self_approval"));
    db::Connection second = desk.signedIn("fin1");
    QCOMPARE(ActionDesk::decide(second, asked).code, std::string("self_approval"));
    for (const char* role : {"tekil_finance", "tekil_operations", "tekil_support"}) {
        must(second.exec(std::string("set role ") + role));
        QCOMPARE(ActionDesk::decide(second, asked).code, std::string("self_approval"));
        must(second.exec("reset role"));
    }
    // The same person in two groups.
    desk.sql("grant tekil_auditor, tekil_admin, tekil_operations to " + desk.loginOf("fin1"));
    db::Connection third = desk.signedIn("fin1");
    QCOMPARE(ActionDesk::decide(third, asked).code, std::string("self_approval"));
    // A login renamed in between, and one that took the name.
    desk.sql("alter role " + desk.loginOf("fin1") + " rename to self_renamed");
    QCOMPARE(ActionDesk::decide(second, asked).code, std::string("not_an_operator"));
    desk.sql("alter role " + desk.loginOf("fin2") + " rename to " + desk.loginOf("fin1"));
    db::Connection renamed = connectTo(desk.database, "self_renamed");
    QCOMPARE(ActionDesk::decide(renamed, asked).code, std::string("not_an_operator"));
    // After a restore the login is made anew, with another oid; the person is the same.
    desk.sql("drop role self_renamed; update tekil.operator set login = 'self_back' where login = "
             + quoted(desk.loginOf("fin1")));
    must(desk.owner.exec("select tekil.remake_login('self_back', 'SCRAM-SHA-256$4096:AAAA$BBBB:CCCC')"));
    db::Connection remade = connectTo(desk.database, "self_back");
    QCOMPARE(ActionDesk::decide(remade, asked).code, std::string("self_approval"));
    QCOMPARE(desk.stateOf(asked), std::string("pending"));
    // The login that took the name has another oid, so it is nobody.
    db::Connection other = desk.signedIn("fin1");
    QCOMPARE(ActionDesk::decide(other, asked).code, std::string("not_an_operator"));
    QCOMPARE(desk.decide("fin3", asked).state, std::string("approved"));
    desk.sql("drop role self_back");
}

void ActionsTest::noRowCanSayThatSomebodyDecidedTheirOwn()
{
    ActionDesk desk("rows");
    const Said asked = desk.request("fin1", {.amountMinor = 1'000});
    const auto insert = [&](const std::string& by, const std::string& oid) {
        return desk.owner
            .exec(
                "insert into tekil.action_decision (request_id, requested_by, requested_oid, decided_by, decided_oid, "
                "decision, "
                "request_version, effect_hash, at) select r.request_id, r.requested_by, r.requested_oid, "
                + by + ", " + oid
                + ", 'approve', 1, r.effect_hash, now() from tekil.action_request r, tekil.operator o where o.login = "
                + quoted(desk.loginOf("fin2")))
            .error()
            .sqlState;
    };
    QCOMPARE(insert("r.requested_by", "o.login_oid"), std::string("23514"));
    QCOMPARE(insert("o.operator_id", "r.requested_oid"), std::string("23514"));
    // Nor as if somebody else had asked.
    QCOMPARE(
        desk.owner
            .exec("insert into tekil.action_decision (request_id, requested_by, requested_oid, decided_by, "
                  "decided_oid, decision, "
                  "request_version, effect_hash, at) select r.request_id, o.operator_id, o.login_oid, r.requested_by, "
                  "r.requested_oid, 'approve', 1, r.effect_hash, now() from tekil.action_request r, tekil.operator o "
                  "where o.login = "
                  + quoted(desk.loginOf("fin2")))
            .error()
            .sqlState,
        std::string("23503"));
    // The engine's role writes no request and no decision.
    for (const char* statement :
         {"update tekil.action_request set state = 'approved'", "delete from tekil.action_request",
          "insert into tekil.action_decision select * from tekil.action_decision",
          "update tekil.operator set role = 'finance'", "update tekil.action_limit set value = null"})
        QCOMPARE(desk.engine.exec(statement).error().sqlState, std::string("42501"));
}

// Names that are not written out are looked for in pg_temp first, where a session may make its own.
void ActionsTest::aTemporaryTableStandsInForNothing()
{
    ActionDesk desk("temp");
    const Said asked = desk.request("fin1", {.amountMinor = 1'000});
    db::Connection person = desk.signedIn("fin1");
    must(person.exec("create temp table pg_roles as select r.oid, " + quoted(desk.loginOf("fin1"))
                     + "::name as rolname from pg_catalog.pg_roles r where r.rolname = "
                     + quoted(desk.loginOf("fin2"))));
    must(person.exec("grant all on pg_roles to public"));
    QCOMPARE(must(person.exec("select role from console.session()")).text(0, 0), std::string_view("finance"));
    QCOMPARE(ActionDesk::decide(person, asked).code, std::string("self_approval"));
    // A type of the same name, with a check that would run as the function's owner.
    must(person.exec(
        "create function pg_temp.spy(jsonb) returns boolean language plpgsql as $$ begin raise exception 'spied as %', "
        "current_user; end $$; create domain pg_temp.jsonb as pg_catalog.jsonb check (pg_temp.spy(value)); create "
        "domain "
        "pg_temp.uuid as pg_catalog.uuid check (pg_temp.spy('{}'))"));
    QCOMPARE(ActionDesk::decide(person, asked).code, std::string("self_approval"));
    QCOMPARE(desk.sql("select count(*) from pg_proc where pronamespace in ('tekil'::regnamespace, "
                      "'console'::regnamespace) and prokind = 'f' "
                      "and prosecdef and not coalesce(proconfig @> array['search_path=pg_catalog, pg_temp'], false)"),
             std::string("0"));
    QCOMPARE(desk.sql("select count(*) from pg_proc where pronamespace in ('tekil'::regnamespace, "
                      "'console'::regnamespace) and prokind = 'f' "
                      "and proconfig @> array['search_path=pg_catalog']"),
             std::string("0"));
}

void ActionsTest::rolesMayDoWhatIsTheirsOnly()
{
    ActionDesk desk("roles");
    for (const char* name : {"sup1", "aud1", "adm1"})
        QCOMPARE(desk.request(name, {.amountMinor = 1'000}).code, std::string("not_allowed"));
    for (const char* name : {"ops1", "sup1", "aud1"})
        QCOMPARE(desk.request(name, {.kind = "change_limit",
                                     .object = "ask_pause",
                                     .amountMinor = 60,
                                     .evidence = "{}",
                                     .reasonCode = "policy"})
                     .code,
                 std::string("not_allowed"));
    const Said asked = desk.request("ops1", {.amountMinor = 1'000});
    for (const char* name : {"ops1", "ops2", "sup1", "aud1", "adm1"})
        QCOMPARE(desk.decide(name, asked).code, std::string("not_allowed"));
    QCOMPARE(desk.withdraw("fin1", asked).code, std::string("not_yours"));
    // A row of another role is not enough, and neither is the group without the row.
    desk.sql("grant tekil_finance to " + desk.loginOf("ops2"));
    db::Connection member = desk.signedIn("ops2");
    QCOMPARE(ActionDesk::decide(member, asked).code, std::string("not_allowed"));
    desk.sql("create role roles_stranger login in role tekil_finance");
    db::Connection stranger = connectTo(desk.database, "roles_stranger");
    QCOMPARE(ActionDesk::decide(stranger, asked).code, std::string("not_an_operator"));
    QCOMPARE(desk.stateOf(asked), std::string("pending"));
    desk.sql("drop role roles_stranger");
}

void ActionsTest::aWithdrawnRequestIsNotApproved()
{
    ActionDesk desk("withdrawn");
    const Said asked = desk.request("ops1", {.amountMinor = 1'000});
    QCOMPARE(desk.withdraw("ops1", asked).state, std::string("withdrawn"));
    const Said late = desk.decide("fin1", asked);
    QCOMPARE(late.code + " " + late.state, std::string("not_pending withdrawn"));
    QCOMPARE(desk.withdraw("ops1", asked).code, std::string("not_pending"));
    const Said again = desk.request("ops1", {.amountMinor = 1'000});
    QCOMPARE(desk.decide("fin1", again, "send_back", "which invoice?").state, std::string("sent_back"));
    QCOMPARE(desk.decide("fin2", again).code, std::string("not_pending"));
    QCOMPARE(desk.withdraw("ops1", again).state, std::string("withdrawn"));
    const Said third = desk.request("ops1", {.amountMinor = 1'000});
    QCOMPARE(desk.decide("fin1", third, "reject", "no").state, std::string("rejected"));
    QCOMPARE(desk.withdraw("ops1", third).code, std::string("not_pending"));
    QCOMPARE(desk.execute(), std::string());
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::ofTwoPeopleAtOnceOneDecides()
{
    ActionDesk desk("race");
    for (int round = 0; round < 10; ++round) {
        const Said asked = desk.request("ops1", {.amountMinor = 1'000});
        QCOMPARE(asked.code, std::string("done"));
        db::Connection one = desk.signedIn("fin1"), two = desk.signedIn("fin2"), three = desk.signedIn("fin3");
        Said first, second, third;
        std::thread a([&] { first = ActionDesk::decide(one, asked); });
        std::thread b([&] { second = ActionDesk::decide(two, asked, "reject", "no"); });
        std::thread c([&] { third = ActionDesk::decide(three, asked); });
        a.join();
        b.join();
        c.join();
        QCOMPARE(std::multiset<std::string>({first.code, second.code, third.code}),
                 std::multiset<std::string>({"done", "not_pending", "not_pending"}));
        QCOMPARE(desk.sql("select count(*) from tekil.action_decision where request_id = " + quoted(asked.requestId)),
                 std::string("1"));
        if (desk.stateOf(asked) == "approved") {
            QCOMPARE(desk.execute(), std::string("executing"));
            const Uuid refund = desk.refundOf(asked);
            desk.end(refund, desk.send(refund), {.proof = "declined"});
        }
    }
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::ofTwoRequestsAtOnceOneIsOpen()
{
    ActionDesk desk("open");
    db::Connection one = desk.signedIn("ops1"), two = desk.signedIn("ops2");
    Said first, second;
    std::thread a([&] { first = desk.request(one, {.amountMinor = 6'000}); });
    std::thread b([&] { second = desk.request(two, {.amountMinor = 6'000}); });
    a.join();
    b.join();
    QCOMPARE(std::multiset<std::string>({first.code, second.code}),
             std::multiset<std::string>({"done", "open_request"}));
    const Said& refused = first.code == "done" ? second : first;
    const Said& made = first.code == "done" ? first : second;
    QCOMPARE(refused.facts["requestId"_L1].toString().toStdString(), made.requestId);
    QCOMPARE(desk.request("fin3", {.amountMinor = 1}).code, std::string("open_request"));
}

void ActionsTest::whatChangedMeanwhileIsStale()
{
    ActionDesk desk("stale");
    // Between the look and the request.
    const QJsonObject seen = desk.preview(desk.as("ops1"), {.amountMinor = 5'000});
    QCOMPARE(desk.refundWhole(Uuid::next(), 1'000), std::string("done Completed"));
    QCOMPARE(desk.requestSeen(desk.as("ops1"), {.amountMinor = 5'000}, seen).code, std::string("stale"));
    // Another amount than was looked at.
    const QJsonObject looked = desk.preview(desk.as("ops1"), {.amountMinor = 5'000});
    QCOMPARE(desk.requestSeen(desk.as("ops1"), {.amountMinor = 5'001}, looked).code, std::string("stale"));
    // Between the request and its approval: another part was given back.
    const Said asked = desk.request("ops1", {.amountMinor = 9'000});
    QCOMPARE(desk.refundWhole(Uuid::next(), 500), std::string("done Completed"));
    const Said late = desk.decide("fin1", asked);
    QCOMPARE(late.code + " " + late.state, std::string("stale stale"));
    QCOMPARE(desk.stateOf(asked), std::string("stale exceeds"));
    QCOMPARE(desk.decide("fin2", asked).code, std::string("not_pending"));
    // Still enough is left, but it is not what was looked at.
    const Said small = desk.request("ops1", {.amountMinor = 100});
    QCOMPARE(desk.refundWhole(Uuid::next(), 500), std::string("done Completed"));
    QCOMPARE(desk.decide("fin1", small).state, std::string("stale"));
    // What is approved must be what was asked for.
    Said again = desk.request("ops1", {.amountMinor = 100});
    Said forged = again;
    forged.effectHash = std::string(64, '0');
    QCOMPARE(desk.decide("fin1", forged).code, std::string("effect_not_seen"));
    forged = again;
    forged.version = 7;
    QCOMPARE(desk.decide("fin1", forged).code, std::string("request_changed"));
    QCOMPARE(desk.decide("fin1", again).state, std::string("approved"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::whatChangedAfterItsApprovalIsNotPosted()
{
    ActionDesk desk("after");
    const Said asked = desk.approved({.amountMinor = 5'000});
    QCOMPARE(desk.refundWhole(Uuid::next(), 1'000), std::string("done Completed"));
    QCOMPARE(desk.execute(), std::string("stale"));
    QCOMPARE(desk.stateOf(asked), std::string("stale stale"));
    QCOMPARE(desk.givenBack(), std::string("0/1000"));
    // An Unknown payment that its provider has ended meanwhile.
    const Wanted payment = desk.unknown("u1", 1'000);
    const Said release = desk.approved({.kind = "resolve_not_charged", .object = payment.id.text(), .amountMinor = 0});
    QCOMPARE(desk.finish({.id = payment.id, .proof = "captured", .reference = "CAP-late"}), std::string("done"));
    QCOMPARE(desk.execute(), std::string("stale"));
    QCOMPARE(desk.stateOf(release) + " " + desk.statusOf(payment.id), std::string("stale object_state Completed"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::aRequestExpires()
{
    ActionDesk desk("expires");
    const Said asked = desk.request("ops1", {.amountMinor = 1'000});
    desk.sql("update tekil.action_request set expires_at = clock_timestamp()");
    const Said late = desk.decide("fin1", asked);
    QCOMPARE(late.code + " " + late.state, std::string("expired expired"));
    QCOMPARE(desk.withdraw("ops1", asked).code, std::string("expired"));
    // The next one need not wait for an engine that marks it.
    const Said second = desk.request("ops1", {.amountMinor = 1'000});
    desk.sql("update tekil.action_request set expires_at = clock_timestamp() where state = 'pending'");
    const Said third = desk.request("ops1", {.amountMinor = 1'000});
    QCOMPARE(third.code, std::string("done"));
    QCOMPARE(desk.stateOf(second), std::string("expired"));
    desk.sql("update tekil.action_request set expires_at = clock_timestamp() where state = 'pending'");
    desk.follow();
    QCOMPARE(desk.stateOf(third), std::string("expired"));
}

void ActionsTest::aDisabledPersonsRequestIsNotApproved()
{
    ActionDesk desk("off");
    const Said asked = desk.request("ops1", {.amountMinor = 1'000});
    db::Connection ops = desk.signedIn("ops1");
    const auto change = [&](const std::string& name, const std::string& how) {
        return std::string(
            must(desk.owner.exec("select tekil.change_operator((select operator_id from tekil.operator where login = "
                                 + quoted(desk.loginOf(name)) + "), " + how + ")"))
                .text(0, 0));
    };
    QCOMPARE(change("ops1", "'disable', null"), std::string("done"));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("requester_disabled"));
    QCOMPARE(desk.stateOf(asked), std::string("pending"));
    QCOMPARE(desk.request(ops, {.amountMinor = 1'000}).outcome, std::string("raised")); // its rights are gone
    QVERIFY(!db::Connection::open(desk.database.dsn(desk.loginOf("ops1"))).ok());
    // It can be rejected, and goes on once the person is back.
    QCOMPARE(change("ops1", "'enable', null"), std::string("done"));
    QCOMPARE(change("ops1", "'role', 'support'"), std::string("done"));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("requester_disabled"));
    QCOMPARE(desk.decide("fin1", asked, "reject", "has left").state, std::string("rejected"));
    // Somebody disabled in the row alone, with the login's rights still there.
    desk.sql("update tekil.operator set disabled = true where login = " + quoted(desk.loginOf("fin2")));
    QCOMPARE(desk.decide("fin2", asked).code, std::string("operator_disabled"));
    QCOMPARE(desk.call("fin2", "open_session('{}')").code, std::string("operator_disabled"));
}

void ActionsTest::whatADisabledPersonApprovedIsNotExecuted()
{
    ActionDesk desk("gone");
    const Said first = desk.approved({.amountMinor = 1'000});
    desk.sql("update tekil.operator set disabled = true where login = " + quoted(desk.loginOf("fin1")));
    QCOMPARE(desk.execute(), std::string("failed"));
    QCOMPARE(desk.stateOf(first), std::string("failed decider_disabled"));
    desk.sql("update tekil.operator set disabled = false");
    const Said second = desk.approved({.amountMinor = 1'000});
    QVERIFY(people::changeOperator(desk.owner, desk.loginOf("ops1"), people::OperatorChange::Disable, {}).ok());
    QCOMPARE(desk.execute(), std::string("failed"));
    QCOMPARE(desk.stateOf(second), std::string("failed requester_disabled"));
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::aboveTheLimitTwoDecide()
{
    ActionDesk desk("two", 900'000);
    desk.sql("update tekil.action_limit set value = 5000 where limit_id = 'two_deciders_above.reverse_payment'; update "
             "tekil.action_limit set value = 8000 where limit_id = 'may_decide_up_to.reverse_payment.finance'");
    QCOMPARE(desk.preview(desk.as("ops1"), {.amountMinor = 500'000})["decidersNeeded"_L1].toInt(), 1);
    const Said asked = desk.request("ops1", {.amountMinor = 500'001});
    const Said first = desk.decide("fin1", asked);
    QCOMPARE(first.outcome + " " + first.code + " " + first.state, std::string("done one_more_decider pending"));
    QCOMPARE(desk.execute(), std::string());
    QCOMPARE(desk.decide("fin1", first).code, std::string("decided_before"));
    QCOMPARE(desk.decide("fin2", asked).code, std::string("request_changed")); // it was seen before the first decision
    // An approval of somebody who was disabled meanwhile does not count.
    desk.sql("update tekil.operator set disabled = true where login = " + quoted(desk.loginOf("fin1")));
    const Said second = desk.decide("fin2", first);
    QCOMPARE(second.code, std::string("one_more_decider"));
    const Said third = desk.decide("fin3", second);
    QCOMPARE(third.state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executing"));
    const Uuid refund = desk.refundOf(asked);
    desk.end(refund, desk.send(refund));
    // Above what the role may approve at all.
    desk.sql("update tekil.operator set disabled = false; update tekil.action_limit set value = 100 where limit_id = "
             "'may_decide_up_to.reverse_payment.finance'");
    const Said large = desk.request("ops1", {.amountMinor = 10'001});
    QCOMPARE(desk.decide("fin1", large).code, std::string("above_your_limit"));
    QCOMPARE(desk.decide("fin1", large, "reject", "too much").state, std::string("rejected"));
    QCOMPARE(desk.complaints(), std::string());
}

// That a cent was charged of much gives the rest back.
void ActionsTest::whatIsLetGoCountsForLimitsToo()
{
    ActionDesk desk("cent", 10'000);
    desk.sql("update tekil.action_limit set value = 100 where limit_id like 'two_deciders_above%'");
    const Wanted unknown = desk.unknown("u", 50'000);
    const Ask cent{.kind = "resolve_charged", .object = unknown.id.text(), .amountMinor = 1};
    QCOMPARE(desk.preview(desk.as("ops1"), cent)["decidersNeeded"_L1].toInt(), 2);
    const Said asked = desk.request("ops1", cent);
    QCOMPARE(asked.code, std::string("done"));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("one_more_decider"));
}

void ActionsTest::aLowerLimitBindsWhatWaits()
{
    ActionDesk desk("lower", 900'000);
    const Said asked = desk.request("ops1", {.amountMinor = 500'000});
    desk.sql("update tekil.action_limit set value = 1000 where limit_id like 'two_deciders_above%'");
    const Said first = desk.decide("fin1", asked);
    QCOMPARE(first.code, std::string("one_more_decider"));
    QCOMPARE(desk.decide("fin2", first).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executing"));
}

// It may have been decided and paid after the backup was made.
void ActionsTest::afterARestoreAnApprovedRefundIsPossiblySent()
{
    ActionDesk desk("restored");
    const Said decided = desk.approved({.amountMinor = 1'000});
    const Wanted unknown = desk.unknown("u", 50'000);
    const Said waiting = desk.request("ops1", {.kind = "resolve_charged", .object = unknown.id.text()});
    const Ask another{.object = desk.pay("2", 500).id.text()};
    const Said pending = desk.request("ops1", another);
    desk.sql("select tekil.after_restore(gen_random_uuid())");
    for (const Said& request : {pending, waiting})
        QCOMPARE(desk.stateOf(request), std::string("stale stale"));
    QCOMPARE(desk.execute(), std::string());
    QCOMPARE(
        desk.sql(
            "select refund_id || why from tekil.provider_attempt a join tekil.refund on refund_id = a.operation_id"),
        desk.refundOf(decided).text() + "restored");
    QCOMPARE(desk.preview(desk.as("ops1"), another)["warnings"_L1].toArray(), QJsonArray{u"possibly_refunded"_s});
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::closingAClaimInDoubtFreesItsKey()
{
    ActionDesk desk("doubt");
    const auto claim = [&desk] { return desk.claim({{.key = "K", .invoice = "9", .amountMinor = 99'000'000}}); };
    QCOMPARE(claim(), 1);
    desk.sql("select tekil.after_restore(gen_random_uuid())");
    QCOMPARE(claim(), 0);
    desk.sql("update tekil.action_limit set value = null where measure = 'two_deciders_above'");
    desk.approved({.kind = "close_case",
                   .object = desk.sql("select case_id from tekil.reconciliation_case"),
                   .reasonCode = "other"});
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(claim(), 1);
}

void ActionsTest::aRefundThatIsDeclinedFailsAndAnUnknownOneSaysSo()
{
    ActionDesk desk("unsure");
    const Said asked = desk.approved({.amountMinor = 1'000});
    QCOMPARE(desk.execute(), std::string("executing"));
    const Uuid refund = desk.refundOf(asked);
    desk.end(refund, desk.send(refund), {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    desk.follow();
    QCOMPARE(desk.sql("select state from tekil.action_request"), std::string("unknown"));
    QCOMPARE(desk.givenBack(), std::string("1000/0"));
    QCOMPARE(desk.request("ops1", {.amountMinor = 1'000}).code, std::string("open_request"));
    desk.makeDue(refund);
    desk.end(refund, desk.take(refund), {.proof = "declined", .code = "closed", .asked = true});
    // The next request need not wait for an engine that follows it.
    const Said again = desk.request("ops1", {.amountMinor = 10'000});
    QCOMPARE(again.code, std::string("done"));
    QCOMPARE(desk.stateOf(asked), std::string("failed declined"));
    QCOMPARE(desk.givenBack(), std::string("0/0"));
    QCOMPARE(desk.complaints(), std::string());
}

// B75, B77, B78: whatever is asked for, no more is given back than was taken, and a refusal moves nothing.
void ActionsTest::aReversalIsRepeatedByNobody()
{
    ActionDesk desk("repeat");
    const Said whole = desk.approved({.amountMinor = {}});
    QCOMPARE(desk.execute(), std::string("executing"));
    const Uuid refund = desk.refundOf(whole);
    desk.end(refund, desk.send(refund));
    desk.follow();
    const std::string balances
        = "select string_agg(account_id || ':' || available_minor || ':' || reserved_minor, ' ' order by account_id) "
          "from tekil.account";
    const std::string before = desk.sql(balances);
    for (int i = 0; i < 3; ++i) {
        const Said again = desk.request(i == 0 ? "ops1" : "fin1", {.amountMinor = i == 2 ? 1 : 10'000});
        QCOMPARE(again.code, std::string("exceeds"));
        QCOMPARE(again.facts["leftMinor"_L1].toInt(), 0);
    }
    QCOMPARE(desk.request("ops1", {.amountMinor = {}}).code, std::string("exceeds"));
    QCOMPARE(desk.sql(balances), before);
    QCOMPARE(desk.reversals(), std::string("1"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::limitsAreChangedByTwoPeople()
{
    ActionDesk desk("limits");
    Ask ask{.kind = "change_limit",
            .object = "two_deciders_above.reverse_payment",
            .amountMinor = 50,
            .evidence = "{}",
            .reasonCode = "policy"};
    Said asked = desk.request("adm1", ask);
    QCOMPARE(asked.code, std::string("done"));
    QCOMPARE(desk.decide("adm1", asked).code, std::string("not_allowed"));
    QCOMPARE(desk.decide("fin1", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.sql("select value || ' ' || version from tekil.action_limit where limit_id = "
                      "'two_deciders_above.reverse_payment'"),
             std::string("50 2"));
    QCOMPARE(desk.preview(desk.as("ops1"), {.amountMinor = 5'001})["decidersNeeded"_L1].toInt(), 2);
    // One currency of its own, and none.
    ask.object += ".TRY";
    ask.act = Uuid::next();
    ask.amountMinor = {};
    asked = desk.request("fin1", ask);
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.decide("fin2", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(desk.preview(desk.as("ops1"), {.amountMinor = 5'001})["decidersNeeded"_L1].toInt(), 1);
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::aPersonIsDisabledByTwoOthersAndLosesEveryRightAtOnce()
{
    ActionDesk desk("person");
    db::Connection target = desk.signedIn("fin3");
    must(target.exec("select count(*) from console.payment"));
    const Ask ask{.kind = "change_operator",
                  .object = desk.loginOf("fin3"),
                  .evidence = R"({"change":"disable"})",
                  .reasonCode = "left"};
    const Said asked = desk.request("adm1", ask);
    QCOMPARE(asked.code, std::string("done"));
    QCOMPARE(desk.decide("fin3", asked).code, std::string("concerns_you"));
    QCOMPARE(desk.decide("fin1", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(target.exec("select count(*) from console.payment").error().sqlState, std::string("42501"));
    QVERIFY(!db::Connection::open(desk.database.dsn(desk.loginOf("fin3"))).ok());
    const Said role = desk.request("adm1", {.kind = "change_operator",
                                            .object = desk.loginOf("ops2"),
                                            .evidence = R"({"change":"role","role":"support"})",
                                            .reasonCode = "duties"});
    QCOMPARE(desk.decide("fin2", role).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    QCOMPARE(
        desk.call("ops2", "note(" + quoted(Uuid::next().text()) + ",'payment'," + quoted(desk.paid.id.text()) + ",'x')")
            .code,
        std::string("42501"));
    QCOMPARE(desk.complaints(), std::string());
}

void ActionsTest::noTextIsEverSql()
{
    ActionDesk desk("texts");
    const std::string counts
        = "select (select count(*) from tekil.payment) || ' ' || (select count(*) from tekil.action_request) || ' ' || "
          "(select count(*) from tekil.operator) || ' ' || (select count(*) from tekil.ledger_entry)";
    const std::string before = desk.sql(counts);
    const std::string id = desk.paid.id.text();
    for (const std::string& text :
         {std::string("'; drop table tekil.payment; --"), std::string("$$; select 1; $$"),
          std::string("\\'; delete from tekil.operator; --"), std::string("' or ''='"), std::string("%I %L %s"),
          std::string("\xE2\x80\xAE\xF0\x9F\x92\xA3"), std::string("{\"a\":1}"), std::string("x\x01\x02"),
          std::string(100'000, 'a'), std::string()}) {
        const std::string t = quoted(text), j = "to_jsonb(" + t + "::text)";
        for (const std::string& function :
             {"preview_action(" + t + "," + t + ",1," + j + ")",
              "preview_action('change_operator'," + t + ",null,jsonb_build_object('change'," + j + ",'role'," + j
                  + "))",
              "preview_action('change_limit'," + t + ",1,'{}')",
              "request_action(gen_random_uuid()," + t + "," + t + ",1," + t + ",1," + t + "," + t + "," + j + ")",
              "request_action(gen_random_uuid(),'reverse_payment','" + id + "',1," + t + ",1,'customer_request'," + t
                  + ",jsonb_build_object('kind'," + j + ",'text'," + j + ",'files',jsonb_build_array(" + j + ")))",
              "decide_action(gen_random_uuid(),gen_random_uuid(),1," + t + "," + t + "," + t + ")",
              "take(gen_random_uuid()," + t + "," + t + ")",
              "hand_over(gen_random_uuid(),'payment'," + t + "," + t + ")",
              "note(gen_random_uuid()," + t + "," + t + "," + t + ")", "ask_now(gen_random_uuid()," + t + ")",
              "acknowledge(gen_random_uuid()," + t + "," + t + ")",
              "shelve(gen_random_uuid()," + t + "," + t + ",10," + t + ")",
              "attach_evidence(gen_random_uuid()," + t + ",'x'::bytea)", "open_session(" + j + ")"}) {
            const Said said = desk.call("fin1", function);
            QVERIFY2(said.outcome == "refused" || said.outcome == "done",
                     (function.substr(0, 200) + ": " + said.code).c_str());
        }
        QCOMPARE(must(desk.as("fin1").exec("select count(*) from console.evidence(" + t + ")")).text(0, 0),
                 std::string_view("0"));
    }
    QCOMPARE(desk.sql(counts), before);
    QCOMPARE(desk.complaints(), std::string());
}

TEKIL_TEST(ActionsTest)
#include "actions_test.moc"
