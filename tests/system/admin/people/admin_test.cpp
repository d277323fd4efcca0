// The admin commands against a running engine: keys, secrets, providers and passwords change without a restart.
#include "core/base/digest.h"
#include "core/base/setup_field.h"
#include "core/db/connection.h"
#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>
#include <regex>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

constexpr int kWait = 30'000;

Reply pay(const EngineLab& lab, const std::string& apiKey, const std::string& body, const std::string& key)
{
    return lab.send("POST", "/payments",
                    {"Authorization: Bearer " + apiKey, "Content-Type: application/json", "Idempotency-Key: " + key},
                    body);
}

int exitOf(const EngineLab& lab, Texts arguments, std::string* errors = nullptr)
{
    arguments.insert(arguments.begin(), "admin");
    return lab.tekild(arguments, errors).exitCode;
}

Result<db::Connection> signIn(EngineLab& lab, const std::string& login, const std::string& password)
{
    const std::string dsn = std::regex_replace(lab.engine().dsn(), std::regex("passfile=('[^']*'|\\S+)"), "");
    return db::Connection::open(dsn + " user=" + login + " password='" + password + "'");
}

} // namespace

class AdminTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRotatedKeyWorksUntilItIsRevoked();
    void aDisabledProviderTakesNoNewPaymentButReplays();
    void anotherProviderAccountGetsNoOpenPayment_data();
    void anotherProviderAccountGetsNoOpenPayment();
    void theOldEventSecretIsAcceptedDuringTheOverlap();
    void aResetPasswordReplacesTheOldOneAndEndsItsSessions();
    void setChangesOnlyWhatIsNamedAndListShowsIt();
    void addAndSetRefuseTheSameValues();
    void aStoredValueOutOfRangeBlocksNoOtherEdit();
    void releasedCommandsKeepTheirOutputAndAuditNames();
    void thePreviousReleasesStatementsStillWork();
};

void AdminTest::aRotatedKeyWorksUntilItIsRevoked()
{
    EngineLab lab;
    const std::string body = payment("5.00"), key = freshKey();
    const auto statusWith = [&](const std::string& apiKey) { return pay(lab, apiKey, body, key).status; };
    const Reply first = lab.post(body, key);
    const std::string second = lab.admin({"merchant", "rotate-key", "--name", "shop"}, "apiKey");
    QCOMPARE(pay(lab, second, body, key).body, first.body);
    const std::string third = lab.admin({"merchant", "rotate-key", "--name", "shop"}, "apiKey");
    // The engine has never seen this key, so it cannot answer from memory.
    const std::string fourth = lab.admin({"merchant", "rotate-key", "--name", "shop", "--overlap", "1h"}, "apiKey");
    QCOMPARE(statusWith(third), 201);
    QCOMPARE(exitOf(lab, {"merchant", "revoke-key", "--name", "shop"}), 0);
    for (const std::string& old : {lab.apiKey(), second, third})
        QTRY_COMPARE_WITH_TIMEOUT(statusWith(old), 403, kWait);
    QCOMPARE(exitOf(lab, {"merchant", "revoke-key", "--name", "shop"}), 1);
    QCOMPARE(statusWith(fourth), 201);
    QCOMPARE(exitOf(lab, {"merchant", "revoke-key", "--name", "shop", "--all"}), 0);
    const std::string fifth = lab.admin({"merchant", "rotate-key", "--name", "shop"}, "apiKey");
    QTRY_COMPARE_WITH_TIMEOUT(statusWith(fourth), 403, kWait);
    QCOMPARE(statusWith(fifth), 201);
    QCOMPARE(lab.charges().size(), std::size_t(1));
    QCOMPARE(lab.judge(), ""s);
}

void AdminTest::aDisabledProviderTakesNoNewPaymentButReplays()
{
    EngineLab lab;
    const std::string body = payment("5.00"), key = freshKey(), later = payment("6.00"), laterKey = freshKey();
    const Reply first = lab.post(body, key);
    QCOMPARE(exitOf(lab, {"provider", "disable", "--name", "bank"}), 0);
    QCOMPARE(lab.post(later, laterKey).status, 503);
    QTRY_COMPARE(lab.owner("select count(*) from tekil.provider_refusal"), "1");
    QCOMPARE(lab.owner("select subject || ' ' || tekil.condition_cause(kind, subject) from "
                       "tekil.alarm_conditions(now() + '30 s') where kind = 'provider_refusing'"),
             "bank disabled");
    QCOMPARE(lab.post(body, key).body, first.body);
    QCOMPARE(exitOf(lab, {"provider", "enable", "--name", "bank"}), 0);
    QCOMPARE(lab.post(later, laterKey).status, 201);
}

void AdminTest::anotherProviderAccountGetsNoOpenPayment_data()
{
    QTest::addColumn<QString>("capability");
    QTest::addColumn<bool>("sameAccount");
    QTest::addColumn<QString>("status");
    QTest::newRow("not re-sent") << QStringLiteral("idempotent") << false << QStringLiteral("Unknown");
    QTest::newRow("not found proves nothing") << QStringLiteral("inquiry") << false << QStringLiteral("Unknown");
    QTest::newRow("same account, re-sent") << QStringLiteral("idempotent") << true << QStringLiteral("Completed");
    QTest::newRow("same account, not found") << QStringLiteral("inquiry") << true << QStringLiteral("Failed");
}

void AdminTest::anotherProviderAccountGetsNoOpenPayment()
{
    QFETCH(QString, capability);
    QFETCH(bool, sameAccount);
    QFETCH(QString, status);
    EngineLab lab({.capability = capability.toStdString(), .providerArguments = {"--not-found-final"}});
    lab.script(R"({"inquiry":false,"idempotent":false,"rules":[{"do":"drop"}]})");
    QCOMPARE(lab.post(payment("5.00"), freshKey()).status, 202);
    const auto withoutRecovery = lab.startAnother({"--roles", "api"}); // keeps PostgreSQL running
    QVERIFY(lab.engine().terminate());
    Process other({buildDirectory() + "/bin/tekil-bank"}, {.errorFile = ""});
    Texts set{"provider", "set",   "--name",
              "bank",     "--url", Reply{200, other.readLine().value_or(""), {}}.member("http")};
    if (sameAccount)
        set.emplace_back("--same-account");
    QCOMPARE(exitOf(lab, set), 0);
    const std::string attempts = lab.sql("select count(*) from tekil.provider_attempt");
    lab.owner("update tekil.provider_attempt set send_before = send_before - interval '10 min'");
    lab.expireLeases();
    const std::string epoch = lab.sql("select lease_epoch from tekil.idempotency_record");
    lab.restart();
    QVERIFY(
        lab.becomes("select lease_epoch > " + epoch + " and lease_holder is null from tekil.idempotency_record", "t"));
    QCOMPARE(lab.sql("select status from tekil.payment"), status.toStdString());
    QCOMPARE(lab.sql("select count(*) from tekil.provider_attempt") != attempts, status == u"Completed");
}

void AdminTest::theOldEventSecretIsAcceptedDuringTheOverlap()
{
    EngineLab lab;
    const std::string id = lab.post(payment("5.00"), freshKey()).member("operationId");
    const auto isAccepted = [&](const std::string& secret) {
        const std::string now = std::to_string(std::time(nullptr)),
                          body = R"({"status":"pending","operationId":")" + id + "\"}";
        return lab.send("POST", "/providers/bank/events",
                        {"Content-Type: application/json",
                         "Tekil-Signature: t=" + now + ",v1=" + hex(hmacSha256(secret, now + "." + body))},
                        body)
                   .status
               == 200;
    };
    const std::string first = lab.admin({"provider", "rotate-secret", "--name", "bank"}, "secret");
    const std::string second = lab.admin({"provider", "rotate-secret", "--name", "bank"}, "secret");
    QVERIFY(isAccepted(first) && isAccepted(second));
    lab.owner("update tekil.provider_secret set old_expires_at = clock_timestamp()");
    QVERIFY(!isAccepted(first) && isAccepted(second));
    const std::string third = lab.admin({"provider", "rotate-secret", "--name", "bank", "--overlap", "0"}, "secret");
    QVERIFY(!isAccepted(second) && isAccepted(third));
}

void AdminTest::aResetPasswordReplacesTheOldOneAndEndsItsSessions()
{
    EngineLab lab;
    const std::string chosen = "İğne ile şüpheli çöp", file = (lab.directory() / "password").string();
    std::ofstream(file) << chosen << "\r\n";
    QCOMPARE(exitOf(lab, {"operator", "add", "--login", "desk.one", "--role", "support", "--password-file", file}), 0);
    auto session = signIn(lab, "desk.one", chosen);
    QVERIFY(session.ok());
    const std::string generated = lab.admin({"operator", "reset-password", "--login", "desk.one"}, "password");
    QVERIFY(!signIn(lab, "desk.one", chosen).ok());
    QVERIFY(signIn(lab, "desk.one", generated).ok());
    QTRY_VERIFY_WITH_TIMEOUT(!session->exec("select 1").ok(), kWait);
}

void AdminTest::setChangesOnlyWhatIsNamedAndListShowsIt()
{
    const EngineLab lab;
    QCOMPARE(exitOf(lab, {"merchant", "set", "--name", "shop", "--limit", "4.50", "--rate", "900"}), 0);
    QCOMPARE(exitOf(lab, {"merchant", "set", "--name", "shop", "--rate", "none"}), 0);
    QCOMPARE(lab.post(payment("5.00"), freshKey()).status, 400);
    const std::string merchants = lab.tekild({"admin", "merchant", "list", "--json"}).output;
    QVERIFY(merchants.find(R"("limit": "4.5")") != std::string::npos);
    QVERIFY(merchants.find(R"("rate": null)") != std::string::npos);
    QCOMPARE(exitOf(lab, {"limit", "set", "--id", "two_deciders_above.fund_account.USD", "--value", "250"}), 0);
    QVERIFY(std::regex_search(lab.tekild({"admin", "limit", "list"}).output, std::regex("fund_account.USD +250 ")));
    std::string errors;
    QCOMPARE(exitOf(lab, {"provider", "set", "--name", "bank", "--url", "http://me:hunter2@host"}, &errors), 1);
    QVERIFY2(errors.find("--url: ") != std::string::npos && errors.find("hunter2") == std::string::npos,
             errors.c_str());
    QCOMPARE(exitOf(lab, {"provider", "set", "--name", "bank"}), 2);
    QCOMPARE(exitOf(lab, {"merchant", "disable", "--name", "nobody"}), 1);
    QVERIFY(
        lab.tekild({"admin", "account", "list", "--limit", "1", "--json"}).output.ends_with("}],\"hasMore\":true}\n"));
}

void AdminTest::addAndSetRefuseTheSameValues()
{
    const EngineLab lab;
    const std::map<std::string_view, std::string> wrongValues{
        {"whole", "5000000"},   {"duration", "9000h"}, {"amount", "0"},     {"decimal", "-1"},
        {"account", "999999"},  {"provider", "none!"}, {"choice", "maybe"}, {"url", "ftp://host"},
        {"proxy", "host:3128"}, {"features", "pay"},   {"statuses", "409"}, {"payment_methods", "Card"},
        {"bank_text", "x"},     {"date", "soon"}};
    const std::map<std::string, Texts> required{{"merchant", {"--provider", "bank"}},
                                                {"provider", {"--url", "http://127.0.0.1:1", "--capability", "none"}}};
    int compared = 0;
    for (const auto& [noun, existing] : {std::pair("merchant"s, "shop"s), {"provider", "bank"}}) {
        for (const DeclaredField& field : fieldsOfChange(noun, "add")) {
            if (field.type == "flag" || field.type == "credential" || field.type == "provider_kind")
                continue;
            const std::string option = field.option(), value = wrongValues.at(field.type);
            Texts add{noun, "add", "--name", "new", option + "=" + value};
            const Texts& others = required.at(noun);
            for (std::size_t i = 0; i < others.size(); i += 2)
                if (others[i] != option)
                    add.insert(add.end(), {others[i], others[i + 1]});
            std::string ofAdd, ofSet;
            QVERIFY2(exitOf(lab, add, &ofAdd) != 0, option.c_str());
            QVERIFY2(exitOf(lab, {noun, "set", "--name", existing, option + "=" + value}, &ofSet) != 0, option.c_str());
            QVERIFY2(ofAdd.starts_with("tekild: " + option + ": "), ofAdd.c_str());
            QCOMPARE(ofAdd, ofSet);
            ++compared;
        }
    }
    QVERIFY(compared >= 21);
    QCOMPARE(lab.owner("select count(*) from tekil.setup_entry where id = 'new'"), "0"s);
}

void AdminTest::aStoredValueOutOfRangeBlocksNoOtherEdit()
{
    const EngineLab lab;
    lab.owner("update tekil.merchant set rate_per_second = 5000000");
    lab.owner("update tekil.provider set key_window = '9000 hours'");
    QCOMPARE(exitOf(lab, {"merchant", "set", "--name", "shop", "--limit", "9", "--rate", "5000000"}), 0);
    QCOMPARE(exitOf(lab, {"merchant", "set", "--name", "shop", "--rate", "5000001"}), 1);
    QCOMPARE(exitOf(lab, {"provider", "set", "--name", "bank", "--timeout", "7s"}), 0);
    QCOMPARE(lab.owner("select concat_ws(' ', m.amount_limit::int, m.rate_per_second, v.timeout_ms, "
                       "v.key_window = '9000 hours') from tekil.merchant m, tekil.provider v"),
             "9 5000000 7000 t"s);
}

void AdminTest::releasedCommandsKeepTheirOutputAndAuditNames()
{
    const EngineLab lab;
    const std::string account = lab.admin({"account", "open", "--currency", "TRY"}, "accountId");
    struct Command {
        Texts arguments;
        std::string output, audited; // the output is a regular expression
    };
    const Command grant{{"merchant", "grant", "--name", "two", "--account", account},
                        R"("merchantId":2,"accountId":)" + account,
                        "merchant.grant merchant two"};
    const std::vector<Command> commands{{{"provider", "add", "--name", "other", "--url", "http://127.0.0.1:1",
                                          "--capability", "inquiry,idempotent", "--features", "withdraw"},
                                         R"("providerId":2)",
                                         "provider.add provider other"},
                                        {{"provider", "settlement", "--name", "other", "--profile", "tekil-bank",
                                          "--grace", "5m", "--fee", "2.9+0.3", "--cut-off", "9:00", "--zone", "UTC"},
                                         R"("providerId":2)",
                                         "provider.settlement provider other"},
                                        {{"merchant", "add", "--name", "two", "--provider", "other"},
                                         R"("merchantId":2,"apiKey":"[\w-]+")",
                                         "merchant.add merchant two"},
                                        grant,
                                        grant, // it changes nothing now
                                        {{"merchant", "refunds", "--name", "two", "--on"},
                                         R"("merchantId":2,"refunds":true)",
                                         "merchant.refunds merchant two"},
                                        {{"merchant", "webhook", "--name", "two", "--url", "https://shop.invalid/hook"},
                                         R"("secret":"whsec_\S+")",
                                         "merchant.webhook merchant two"},
                                        {{"merchant", "webhook", "--name", "two", "--off"},
                                         R"("webhook":false,"discarded":0)",
                                         "merchant.webhook_off merchant two"},
                                        {{"operator", "add", "--login", "ada", "--role", "support"},
                                         R"("login":"ada","password":"[\w-]+")",
                                         "operator.add operator ada"},
                                        {{"operator", "role", "--login", "ada", "--role", "finance"},
                                         R"("login":"ada","change":"role","role":"finance")",
                                         "operator.role operator ada"},
                                        {{"operator", "disable", "--login", "ada"},
                                         R"("login":"ada","change":"disable")",
                                         "operator.disable operator ada"},
                                        {{"operator", "enable", "--login", "ada"},
                                         R"("login":"ada","change":"enable")",
                                         "operator.enable operator ada"}};
    for (const Command& command : commands) {
        const std::string last = lab.owner("select max(entry_id) from tekil.audit_log");
        Texts arguments{"--json", "admin"};
        arguments.insert(arguments.end(), command.arguments.begin(), command.arguments.end());
        std::string errors;
        const std::string output = lab.tekild(arguments, &errors).output;
        QVERIFY2(std::regex_match(output, std::regex("\\{" + command.output + "\\}\n")), (output + errors).c_str());
        QCOMPARE(lab.owner("select coalesce(string_agg(act || ' ' || subject, ', '), '') from tekil.audit_log "
                           "where facts ? 'after' and entry_id > "
                           + last),
                 command.audited);
    }
    QCOMPARE(lab.owner("select concat_ws(' ', settlement_cut_off, settlement_grace, settlement_fee_percent::float, "
                       "settlement_fee_fixed::float) from tekil.provider where name = 'other'"),
             "09:00:00 00:05:00 2.9 0.3"s);
}

void AdminTest::thePreviousReleasesStatementsStillWork()
{
    const EngineLab lab;
    QCOMPARE(lab.owner("select tekil.allow_refunds('shop', true, 'old')"), "1"s);
    QCOMPARE(
        lab.owner("select tekil.set_provider_settlement('bank', 'tekil-bank', null, null, null, null, 1, 0, 'old')"),
        "1"s);
    QCOMPARE(lab.owner("select tekil.set_webhook('shop', 'https://shop.invalid', false, sha256(''), '0', 'old')"),
             "done"s);
    QCOMPARE(lab.owner("select tekil.remove_webhook('shop', 'old')"), "0"s);
    QCOMPARE(lab.owner("select string_agg(act, ' ' order by entry_id) from tekil.audit_log where actor = 'old'"),
             "merchant.refunds provider.settlement merchant.webhook merchant.webhook_off"s);
}

TEKIL_TEST(AdminTest)
#include "admin_test.moc"
