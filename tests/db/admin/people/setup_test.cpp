// Setup changes from the console: which need approval, how they are validated and audited, and where secrets go.
#include "tests/db/admin/people/setup_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// URLs in raw strings are written with escaped slashes, which JSON allows, because moc would read a comment.
const std::string kHash = "sha256('a new key')";

} // namespace

class SetupTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void moneyAndIdentitiesNeedAnApprover();
    void financeCannotApproveItsOwnChangeOrItsOwnPassword();
    void largeFundingNeedsTwoApproversAndIsPostedOnce();
    void takingARightAwayIsImmediateAndAudited();
    void aRequestIsStaleOnceItsSettingChanges();
    void aRequestIsStaleOnceItsKeySecretOrPasswordIsReplaced();
    void aRestartOfTheSimulatedBankLeavesARequestValid();
    void anAccountThatAnEnabledMerchantUsesStaysOpen();
    void theApproverSeesHoldersRolesAndWarnings();
    void auditRowsOfOneAccountHaveOneObject();
    void secretsReachNoViewAndEndWithTheRequest();
    void adminsDoNotReadCustomersNames();
    void aRefusalNamesTheFieldAndTheProblem();
    void anExistingLoginKeepsItsPasswordAndItsOtherUses();
    void theGuidedSetupIsWholeOrNothingAndOnlyForTheFirstOperators();
};

void SetupTest::moneyAndIdentitiesNeedAnApprover()
{
    SetupDesk desk("dual");
    const std::string account = desk.sql("select tekil.open_account('TRY', 'Ayşe Yılmaz', 'customer')");
    const std::string spare = desk.sql("select tekil.open_account('TRY', null, 'customer')");
    desk.sql("create role \"Dual.Known@corp\" login");
    const std::vector<Change> changes{
        {"fund_account", account, R"({"change":"fund"})", "null", "5000"},
        {"change_account", spare, R"({"change":"set","owner":"Another Name"})"},
        {"change_account", spare, R"({"change":"close"})"},
        {"change_merchant", "shop", R"({"change":"grant","accountId":)" + account + "}"},
        {"change_merchant", "shop", R"({"change":"rotate_key","overlapMs":0})", kHash},
        {"change_merchant", "shop", R"({"change":"set","refunds":true,"limit":"99.50"})"},
        {"change_merchant", "new", R"({"change":"add","provider":"bank","defaultAccountId":)" + account + "}",
         "sha256('another key')"},
        {"change_provider", "bank", R"({"change":"set","url":"https:\/\/other.example/v1"})"},
        {"change_provider", "bank", R"({"change":"rotate_secret","overlapMs":1000})", kHash},
        {"change_provider", "second", R"({"change":"add","url":"http:\/\/b:1","capability":"none"})"},
        {"change_webhook", "shop", R"({"change":"add","webhookUrl":"https:\/\/shop.example/hook"})", kHash},
        {"change_webhook", "shop", R"({"change":"set","webhookUrl":"https:\/\/shop.example/other"})"},
        {"change_webhook", "shop", R"({"change":"rotate_secret","overlapMs":60000})", "sha256('next')"},
        {"change_webhook", "shop", R"({"change":"remove"})"},
        {"change_operator", "dual_ayse.y", R"({"change":"add","role":"finance"})", SetupDesk::verifier()},
        {"change_operator", "Dual.Known@corp", R"({"change":"adopt","role":"support"})"},
        {"change_operator", "dual_sup1", R"({"change":"reset_password"})", SetupDesk::verifier()},
        {"change_operator", "dual_sup1", R"({"change":"role","role":"operations"})"},
        {"change_limit", "valid_for.fund_account", R"({"change":"set"})", "null", "48"}};
    for (const Change& change : changes) {
        const std::string before = desk.everything();
        for (const char* other : {"ops1", "aud1"})
            QCOMPARE(desk.change(other, change).code, "not_allowed"s);
        const Said request = desk.change("adm1", change);
        QCOMPARE(change.fields + request.code + " " + request.state, change.fields + "done pending");
        QCOMPARE(desk.decide("adm1", request).code, "not_allowed"s);
        QCOMPARE(desk.execute(), ""s);
        QCOMPARE(desk.everything(), before);
        QCOMPARE(change.fields + desk.approveAndRun(request), change.fields + "executed");
        QVERIFY2(desk.everything() != before, change.fields.c_str());
        QCOMPARE(desk.sql("select facts ->> 'requestedBy' || (facts -> 'approvedBy')::text from tekil.audit_log where "
                          "facts ? 'after' and facts ->> 'requestId' = "
                          + test::quoted(request.requestId)),
                 R"(dual_adm1["dual_fin1"])"s);
    }
    QCOMPARE(desk.sql("select count(*) from tekil.request_secret"), "0"s);
    QCOMPARE(desk.sql("select available_minor from tekil.account where account_id = " + account), "5000"s);
    QCOMPARE(desk.complaints(), ""s);
}

void SetupTest::financeCannotApproveItsOwnChangeOrItsOwnPassword()
{
    SetupDesk desk("ownchange");
    const Said own = desk.change("fin1",
                                 {"change_merchant", "shop", R"({"change":"rotate_key","overlapMs":0})", kHash});
    QCOMPARE(desk.decide("fin1", own).code, "self_approval"s);
    const Said reset = desk.change(
        "adm1", {"change_operator", "ownchange_fin1", R"({"change":"reset_password"})", SetupDesk::verifier()});
    QCOMPARE(desk.decide("fin1", reset).code, "concerns_you"s);
    for (const char* bypass : {"tekil.change_setup_as_owner('fund_account','101',1,'{}',null,'x')",
                               "tekil.set_password(1, 'x', true)", "* from tekil.request_secret"})
        QCOMPARE(desk.as("fin1").exec("select "s + bypass).error().sqlState, "42501"s);
}

void SetupTest::largeFundingNeedsTwoApproversAndIsPostedOnce()
{
    SetupDesk desk("large");
    const std::string account = desk.sql("select tekil.open_account('EUR', null, 'customer')");
    const Change funding{"fund_account", account, R"({"change":"fund"})", "null", "1000001"};
    const Uuid id = Uuid::next();
    const Said request = desk.change("adm1", funding, id);
    QCOMPARE(desk.change("adm1", funding, id).requestId, request.requestId);
    const Said first = desk.decide("fin1", request);
    QCOMPARE(first.code + desk.execute(), "one_more_decider"s);
    QCOMPARE(desk.decide("fin2", first).state, "approved"s);
    QCOMPARE(desk.execute(), "executed"s);
    QCOMPARE(desk.execute(), ""s);
    QCOMPARE(desk.sql("select available_minor from tekil.account where account_id = " + account), "1000001"s);
    QCOMPARE(desk.complaints(), ""s);
}

void SetupTest::takingARightAwayIsImmediateAndAudited()
{
    SetupDesk desk("atonce");
    const Said disabled = desk.change("adm1", {"change_merchant", "shop", R"({"change":"disable"})"});
    QCOMPARE(disabled.code + disabled.state, "done"s);
    QCOMPARE(desk.sql("select concat_ws(' ', actor, subject, facts -> 'before', facts -> 'after') from tekil.audit_log "
                      "where act = 'merchant.disable'"),
             R"(atonce_adm1 merchant shop {"disabled": false} {"disabled": true})"s);
    QCOMPARE(desk.change("adm1", {"change_merchant", "shop", R"({"change":"disable"})"}).code, "no_change"s);
    QCOMPARE(desk.change("adm1", {"change_merchant", "shop", R"({"change":"enable"})"}).state, "pending"s);
    // An immediate change cannot carry a field that needs approval.
    QCOMPARE(problemOf(desk.change("adm1", {"change_provider", "bank", R"({"change":"disable","url":"http:\/\/x"})"})),
             "url unknown_field"s);
}

void SetupTest::aRequestIsStaleOnceItsSettingChanges()
{
    SetupDesk desk("moved");
    const Said request = desk.change("adm1", {"change_provider", "bank", R"({"change":"set","url":"http:\/\/a"})"});
    desk.sql("update tekil.provider set base_url = 'http://b'");
    QCOMPARE(desk.decide("fin1", request).code, "stale"s);
    QCOMPARE(desk.setting("provider", "bank", "url"), "http://b"s);
}

void SetupTest::aRequestIsStaleOnceItsKeySecretOrPasswordIsReplaced()
{
    SetupDesk desk("replaced");
    QCOMPARE(desk.asOwner({"change_webhook", "shop", R"({"change":"add","webhookUrl":"https:\/\/s.example"})", kHash}),
             "done"s);
    QCOMPARE(desk.asOwner({"change_provider", "bank", R"({"change":"rotate_secret","overlapMs":0})", kHash}), "done"s);
    for (Change change : std::vector<Change>{
             {"change_merchant", "shop", R"({"change":"rotate_key","overlapMs":0})", "sha256('old')"},
             {"change_provider", "bank", R"({"change":"rotate_secret","overlapMs":0})", "sha256('old')"},
             {"change_webhook", "shop", R"({"change":"rotate_secret","overlapMs":0})", "sha256('old')"},
             {"change_operator", "replaced_sup1", R"({"change":"reset_password"})", SetupDesk::verifier()}}) {
        const Said request = desk.change("adm1", change);
        change.secret = change.kind == "change_operator" ? SetupDesk::verifier() : "sha256('newer')";
        QCOMPARE(desk.asOwner(change), "done"s);
        QCOMPARE(change.kind + desk.decide("fin1", request).code, change.kind + "stale");
    }
}

void SetupTest::aRestartOfTheSimulatedBankLeavesARequestValid()
{
    SetupDesk desk("restart");
    desk.sql("update tekil.provider set simulated = true");
    const Said request = desk.change("adm1", {"change_provider", "bank", R"({"change":"set","url":"http:\/\/real"})"});
    desk.sql("update tekil.provider set base_url = 'http://127.0.0.1:2'");
    QCOMPARE(desk.approveAndRun(request), "executed"s);
    QCOMPARE(desk.setting("provider", "bank", "url") + desk.setting("provider", "bank", "simulated"),
             "http://realfalse"s);
}

void SetupTest::anAccountThatAnEnabledMerchantUsesStaysOpen()
{
    SetupDesk desk("inuse");
    const std::string collection = desk.collectionAccount(),
                      payer = desk.sql("select tekil.open_account('TRY', null, 'customer')");
    desk.sql("update tekil.merchant set default_account_id = " + payer);
    for (const std::string& account : {collection, payer})
        QCOMPARE(problemOf(desk.change("adm1", {"change_account", account, R"({"change":"close"})"})), " in_use"s);
    desk.sql("update tekil.merchant set disabled = true");
    QVERIFY(desk.seenBy("fin1", {"change_account", collection, R"({"change":"close"})"})
                .contains("closes_collection_account"));
    QCOMPARE(desk.approveAndRun(desk.change("adm1", {"change_account", payer, R"({"change":"close"})"})), "executed"s);
}

void SetupTest::theApproverSeesHoldersRolesAndWarnings()
{
    SetupDesk desk("context");
    const std::string account = desk.sql("select tekil.open_account('TRY', 'Private Person', 'customer')");
    const Change grant{"change_merchant", "shop", R"({"change":"grant","accountId":)" + account + "}"};
    QVERIFY(desk.seenBy("fin1", grant).contains("Private Person"));
    QVERIFY(desk.seenBy("adm1", grant).contains("effectHash") && !desk.seenBy("adm1", grant).contains("Private"));
    QVERIFY(desk.seenBy("fin1", {"change_merchant", "other",
                                 R"({"change":"add","provider":"bank","allowForeignAccount":true,"defaultAccountId":)"
                                     + desk.collectionAccount() + "}"})
                .contains("other_merchants_account"));
    const QByteArray reset = desk.seenBy("fin1", {"change_operator", "context_fin2", R"({"change":"reset_password"})"});
    QVERIFY(reset.contains("requester_knows_approver_password") && reset.contains("finance"));
}

void SetupTest::auditRowsOfOneAccountHaveOneObject()
{
    SetupDesk desk("objects");
    const std::string account = desk.sql("select tekil.open_account('TRY', null, 'customer')");
    QCOMPARE(desk.approveAndRun(desk.change("adm1", {"fund_account", account, R"({"change":"fund"})", "null", "5"})),
             "executed"s);
    desk.sql("select tekil.set_posting_mode(gen_random_uuid(), " + account + ", 'sharded', 2::smallint, 'owner')");
    QCOMPARE(desk.sql("select string_agg(act, ' ' order by entry_id) from console.audit_log where object = 'account "
                      + account + "'"),
             "action.request account.credit account.mode"s);
}

void SetupTest::secretsReachNoViewAndEndWithTheRequest()
{
    SetupDesk desk("hidden");
    const Said reset = desk.change(
        "adm1", {"change_operator", "hidden_sup1", R"({"change":"reset_password"})", SetupDesk::verifier()});
    const Said hook = desk.change(
        "adm1",
        {"change_webhook", "shop", R"({"change":"add","webhookUrl":"https:\/\/s.example/h?token=hunter2"})", kHash});
    QCOMPARE(desk.approveAndRun(hook), "executed"s);
    const std::string visible(
        must(desk.as("aud1").exec("select concat((select string_agg(r::text, '') from console.action_request r), "
                                  "(select string_agg(l::text, '') "
                                  "from console.audit_log l), (select string_agg(e::text, '') from "
                                  "console.setup_entries('webhook') e))"))
            .text(0, 0));
    QVERIFY(visible.find("https://s.example/h?") != std::string::npos);
    QVERIFY(visible.find("hunter2") == std::string::npos && visible.find("SCRAM") == std::string::npos);
    QCOMPARE(desk.sql("select count(*) from tekil.request_secret"), "1"s);
    QCOMPARE(desk.withdraw("adm1", reset).code, "done"s);
    QCOMPARE(desk.sql("select count(*) from tekil.request_secret"), "0"s);
    // The older function cannot supply a secret, so such a request must not revoke the key.
    const std::string before = desk.everything();
    QCOMPARE(desk.approveAndRun(desk.request("adm1", {.kind = "change_merchant",
                                                      .object = "shop",
                                                      .evidence = R"({"change":"rotate_key","overlapMs":0})",
                                                      .reasonCode = "other"})),
             "failed"s);
    QCOMPARE(desk.everything(), before);
}

void SetupTest::adminsDoNotReadCustomersNames()
{
    SetupDesk desk("holders");
    const std::string account = desk.sql("select tekil.open_account('TRY', 'Private Person', 'customer')");
    const auto preview = [&](const char* who) {
        return QJsonDocument(desk.preview(desk.as(who), {.kind = "fund_account", .object = account, .amountMinor = 1}))
            .toJson();
    };
    QVERIFY(preview("fin1").contains("Private Person"));
    QVERIFY(preview("adm1").contains("effectHash") && !preview("adm1").contains("Private"));
    QCOMPARE(desk.approveAndRun(
                 desk.change("fin2", {"change_account", account, R"({"change":"set","owner":"Private Too"})"})),
             "executed"s);
    const auto requests = [&](const char* who) {
        return std::string(must(desk.as(who).exec("select r::text from console.action_request r")).text(0, 0));
    };
    QVERIFY(requests("aud1").find("Private Person") != std::string::npos);
    for (const char* who : {"adm1", "sup1"})
        QCOMPARE(requests(who).find("Private"), std::string::npos);
    QCOMPARE(desk.sql("select count(*) from tekil.audit_log where facts::text like '%Private%'"), "0"s);
}

void SetupTest::aRefusalNamesTheFieldAndTheProblem()
{
    SetupDesk desk("wrong");
    desk.sql("create role wrong_dba login createrole; create role wrong_service login in role tekil_engine");
    const auto set = [](const char* noun, const char* name, const std::string& fields) {
        return Change{"change_"s + noun, name, R"({"change":"set",)" + fields + "}"};
    };
    const std::vector<std::pair<Change, std::string>> cases{
        {set("provider", "bank", R"("url":"http:\/\/user:pw@host")"), "url url"},
        {set("provider", "bank", R"("url":"http:\/\/host:70000/")"), "url url"},
        {set("provider", "bank", R"("url":null)"), "url required"},
        {set("provider", "bank", R"("timeoutMs":99)"), "timeoutMs range"},
        {set("provider", "bank", R"("timeoutMs":1e40)"), "timeoutMs range"},
        {set("provider", "bank", R"("definiteRefusals":[400,429])"), "definiteRefusals statuses"},
        {set("provider", "bank", R"("cutOff":"23:00")"), "zone required"},
        {set("provider", "bank", R"("cutOff":"23:00","zone":"Mars/Base")"), "zone zone"},
        {set("merchant", "shop", R"("limit":"0")"), "limit amount"},
        {set("merchant", "shop", R"("provider":"nobody")"), "provider no_provider"},
        {set("merchant", "shop", R"("defaultAccountId":9999)"), "defaultAccountId no_account"},
        {set("merchant", "shop", R"("refunds":"yes")"), "refunds choice"},
        {{"change_provider", "Bank 2", R"({"change":"add"})"}, "name name"},
        {{"change_provider", "bank", R"({"change":"add"})"}, "name taken"},
        {{"change_merchant", "shop", R"({"change":"rotate_key","overlapMs":0})"}, "secret secret"},
        {{"change_webhook", "shop", R"({"change":"add","webhookUrl":"http:\/\/10.1.2.3/x"})", kHash},
         "webhookUrl private_address"},
        {{"change_operator", "wrong_x", R"({"change":"add","role":"support"})", "'plain password'"}, "secret secret"},
        {{"change_operator", "tekil_x", R"({"change":"add","role":"support"})"}, "name login"},
        {{"change_operator", "wrong_dba", R"({"change":"adopt","role":"finance"})"}, "name privileged_login"},
        {{"change_operator", "wrong_service", R"({"change":"adopt","role":"finance"})"}, "name privileged_login"},
        {{"change_operator", "wrong_fin1", R"({"change":"adopt","role":"finance"})"}, "name taken"}};
    for (const auto& [change, problem] : cases)
        QCOMPARE(change.fields + problemOf(desk.change("adm1", change)), change.fields + problem);
    QCOMPARE(desk.sql("select count(*) from tekil.action_request"), "0"s);
}

void SetupTest::anExistingLoginKeepsItsPasswordAndItsOtherUses()
{
    SetupDesk desk("ldap");
    desk.sql("create role \"ldap.user\" login");
    QCOMPARE(desk.approveAndRun(
                 desk.change("adm1", {"change_operator", "ldap.user", R"({"change":"adopt","role":"auditor"})"})),
             "executed"s);
    db::Connection user = connectTo(desk.database, "ldap.user");
    QCOMPARE(must(user.exec("select role from console.session()")).text(0, 0), std::string_view("auditor"));
    QCOMPARE(problemOf(desk.change(
                 "adm1", {"change_operator", "ldap.user", R"({"change":"reset_password"})", SetupDesk::verifier()})),
             "name external_login"s);
    QCOMPARE(desk.approveAndRun(desk.change("adm1", {"change_operator", "ldap.user", R"({"change":"disable"})"})),
             "executed"s);
    QCOMPARE(user.exec("select from console.payment").error().sqlState, "42501"s);
    QCOMPARE(desk.sql("select rolcanlogin from pg_roles where rolname = 'ldap.user'"), "t"s);
    QCOMPARE(desk.complaints(), ""s);
}

void SetupTest::theGuidedSetupIsWholeOrNothingAndOnlyForTheFirstOperators()
{
    const TestDatabase database;
    const std::string admin
        = R"({"kind":"change_operator","name":"guided_admin","change":{"change":"add","role":"admin"},"secret":")"
          + QByteArray::fromStdString(must(passwordVerifier("correct horse 9"))).toHex().toStdString() + "\"}";
    const auto run = [&](const std::string& changes) {
        return database.sql("select concat_ws(' ', a ->> 'code', a #>> '{facts,index}') from tekil.first_setup("
                            + test::quoted("[" + changes + "]") + ", false, 'test') a");
    };
    QCOMPARE(run(admin + R"(,{"kind":"change_provider","name":"No","change":{"change":"add"}})"), "change_invalid 1"s);
    QCOMPARE(database.sql("select count(*) from pg_roles where rolname = 'guided_admin'"), "0"s);
    QCOMPARE(run(admin), "done"s);
    QCOMPARE(run(R"({"kind":"change_account","change":{"change":"open","currency":"TRY","accountKind":"customer"}})"),
             "not_allowed"s);
}

TEKIL_TEST(SetupTest)
#include "setup_test.moc"
