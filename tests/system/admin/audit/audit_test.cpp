// The audit log from outside: sealed by a running engine, exported, checked offline, brought back with a backup.
#include "tests/support/test_main.h"
#include "tests/system/admin/workspace/place.h"

#include <QTest>

using namespace tekil::test;
namespace fs = std::filesystem;

namespace {

const char* const kQuickSeals = "upkeep_interval = \"200ms\"\n";
const char* const kNothingWaits = "select count(*) from tekil.audit_unsealed";

// The line of a check in what verify printed; "" where there is none.
std::string lineOf(const std::string& output, const std::string& check)
{
    const std::size_t at = output.find(check + " ");
    return at == std::string::npos ? "" : output.substr(at, output.find('\n', at) - at);
}

void put(const std::string& file, const std::string& content)
{
    std::ofstream(file, std::ios::binary) << content;
}

} // namespace

class AuditTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whoSetsUpIsInTheLogWithoutSecrets();
    void aCommandThatFailsIsNotInTheLog();
    void anExportIsCheckedWithoutTheDatabase();
    void aCutEndIsFoundByTheRememberedHead();
    void aRestoreGoesOnWithTheRestoredLog();
    void aBackupBroughtToAnotherPlaceStillHolds();
    void aServersKeyIsNamedInItsConfiguration();
};

void AuditTest::whoSetsUpIsInTheLogWithoutSecrets()
{
    EngineLab lab({.config = kQuickSeals});
    const std::string password = lab.admin({"operator", "add", "--login", "audit1", "--role", "support"}, "password");
    lab.admin({"provider", "add", "--name", "other", "--url", "http://127.0.0.1:1/x", "--capability", "none"},
              "providerId");
    lab.admin({"merchant", "grant", "--name", "shop", "--account", lab.account()}, "merchantId");
    QVERIFY(lab.becomes(kNothingWaits, "0")); // the engine has sealed them
    for (const char* act : {"provider.add/provider bank", "merchant.add/merchant shop", "operator.add/operator audit1",
                            "provider.add/provider other", "merchant.grant/merchant shop"}) {
        const std::string text = act;
        const std::size_t slash = text.find('/');
        QCOMPARE(
            lab.sql(
                "select count(*) from tekil.audit_log where actor_kind = 'owner' and actor like 'tekild admin, uid %' "
                "and act = '"
                + text.substr(0, slash) + "' and subject = '" + text.substr(slash + 1) + "'"),
            std::string("1"));
    }
    const std::string all = lab.owner("select string_agg(l::text, ' ') from tekil.audit_log l");
    QVERIFY(all.find(password) == std::string::npos);
    QVERIFY(all.find(lab.apiKey()) == std::string::npos);
    const fs::path key = fs::path(lab.workspace()) / "audit-key";
    QCOMPARE(static_cast<int>(fs::status(key).permissions() & fs::perms::mask), 0600);
    struct stat directory{};
    struct stat about{};
    QVERIFY(::stat(lab.workspace().c_str(), &directory) == 0 && ::stat(key.c_str(), &about) == 0);
    QCOMPARE(about.st_uid, directory.st_uid);
    QTRY_VERIFY(has(lab.engine().log(), "audit log sealed, head ")); // it is logged after the commit
    const Ended verified = lab.tekild({"verify"});
    QCOMPARE(verified.exitCode, 0);
    QVERIFY(has(lineOf(verified.output, "audit seals"), "holds: "));
    QVERIFY(has(lineOf(verified.output, "audit seals"), "head as remembered at "));
}

void AuditTest::aCommandThatFailsIsNotInTheLog()
{
    EngineLab lab({.config = kQuickSeals});
    const std::string before = lab.sql("select count(*) from tekil.audit_log");
    QCOMPARE(lab.tekild({"admin", "merchant", "grant", "--name", "shop", "--account", "999999"}).exitCode, 1);
    QCOMPARE(lab.tekild({"admin", "provider", "add", "--name", "bank", "--url", "http://127.0.0.1:1", "--capability",
                         "none"})
                 .exitCode,
             1);
    QCOMPARE(lab.sql("select count(*) from tekil.audit_log"), before);
}

void AuditTest::anExportIsCheckedWithoutTheDatabase()
{
    EngineLab lab({.config = kQuickSeals});
    QVERIFY(lab.engine().terminate() == 0);
    lab.admin({"operator", "add", "--login", "audit2", "--role", "support"}, "login"); // no engine seals it
    const std::string file = (lab.directory() / "audit.jsonl").string();
    const std::string key = (lab.directory() / "audit.pem").string();
    std::string errors;
    QCOMPARE(lab.tekild({"audit", "export", "--out", file}, &errors).exitCode, 0);
    QVERIFY(has(contentOf(file), "operator audit2"));
    put(key, lab.tekild({"audit", "key"}).output);
    QVERIFY(has(contentOf(key), "BEGIN PUBLIC KEY") && !has(contentOf(key), "PRIVATE"));
    Place elsewhere;
    const Ended checked = elsewhere.tekild({"audit", "check", file, "--key", key, "--json"});
    QCOMPARE(checked.exitCode, 0);
    QVERIFY(has(checked.output, "\"from\":1"));
    std::string changed = contentOf(file);
    const std::size_t at = changed.find("operator audit2");
    changed[at + 14] = '3';
    const std::string other = (lab.directory() / "changed.jsonl").string();
    put(other, changed);
    QCOMPARE(elsewhere.tekild({"audit", "check", other, "--key", key}, &errors).exitCode, 1);
    QVERIFY(isOneLine(errors) && has(errors, "as it was sealed"));
    QCOMPARE(lab.tekild({"audit", "export", "--out", file}, &errors).exitCode, 1);
    QVERIFY(isOneLine(errors) && has(errors, "exists already"));
    lab.restart();
}

void AuditTest::aCutEndIsFoundByTheRememberedHead()
{
    EngineLab lab({.config = kQuickSeals});
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    lab.admin({"operator", "add", "--login", "audit3", "--role", "support"}, "login");
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    for (const char* table : {"audit_log", "audit_chain", "audit_seal"})
        lab.owner(std::string("alter table tekil.") + table + " disable trigger append_only");
    lab.owner("with seal as (delete from tekil.audit_seal where last_number = (select max(last_number) from "
              "tekil.audit_seal) "
              "returning first_number) select 1 from seal");
    lab.owner(
        "delete from tekil.audit_chain where number > coalesce((select max(last_number) from tekil.audit_seal), 0)");
    lab.owner("delete from tekil.audit_log where entry_id not in (select entry_id from tekil.audit_chain)");
    std::string errors;
    const Ended verified = lab.tekild({"verify"}, &errors);
    QCOMPARE(verified.exitCode, 1);
    QVERIFY(has(lineOf(verified.output, "audit"), "holds")); // the database alone sees nothing
    QVERIFY(has(verified.output, "log: does not have entry "));
    QTRY_VERIFY(lab.engine().log().find("the audit log was changed") != std::string::npos);
    QVERIFY(has(lab.engine().log(), "the audit log was changed: it does not have its head "));
}

void AuditTest::aRestoreGoesOnWithTheRestoredLog()
{
    EngineLab lab({.config = kQuickSeals});
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    const std::string file = (lab.directory() / "audit.dump").string();
    QCOMPARE(lab.tekild({"workspace", "backup", file}).exitCode, 0);
    lab.admin({"operator", "add", "--login", "audit4", "--role", "support"}, "login");
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    QVERIFY(lab.engine().terminate() == 0);
    const fs::path remembered = fs::path(lab.workspace()) / "audit-head";
    std::string before = contentOf(remembered);
    before.pop_back();
    const Ended restored = lab.tekild({"workspace", "restore", file, "--replace", "--json"});
    QCOMPARE(restored.exitCode, 0);
    QVERIFY(has(restored.output, "\"auditKeysTrusted\":[]"));
    const Ended verified = lab.tekild({"verify"});
    QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    lab.restart();
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    QCOMPARE(lab.sql("select facts ->> 'headBefore' from tekil.audit_log where act = 'workspace.restore'"), before);
    QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    // What was set aside has its own end, and the key that it was sealed with.
    const std::size_t at = restored.output.find("\"setAside\":\"") + 12;
    const std::string aside = restored.output.substr(at, restored.output.find('"', at) - at);
    QCOMPARE(contentOf(fs::path(aside) / "audit-head"), before + "\n");
    Place place;
    const Ended old = place.tekild({"verify", "--workspace", aside});
    QVERIFY2(old.exitCode == 0, old.output.c_str());
}

void AuditTest::aBackupBroughtToAnotherPlaceStillHolds()
{
    EngineLab lab({.config = kQuickSeals});
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    const std::string file = (lab.directory() / "audit.dump").string();
    QCOMPARE(lab.tekild({"workspace", "backup", file}).exitCode, 0);
    const std::string id = lab.sql("select key_id from tekil.audit_key");
    Place place;
    const std::string there = (place.root / "there").string();
    const Ended restored = place.tekild({"workspace", "restore", file, "--workspace", there, "--json"});
    QCOMPARE(restored.exitCode, 0);
    QVERIFY(has(restored.output, "\"auditKeysTrusted\":[\"" + id + "\"]"));
    QCOMPARE(place.tekild({"verify", "--workspace", there}).exitCode, 0);
    auto engine = place.start(there);
    QVERIFY(engine);
    QVERIFY(QTest::qWaitFor([&] { return asOwner(engine->dsn(), kNothingWaits) == "0"; }, 60'000));
    QCOMPARE(asOwner(engine->dsn(), "select count(distinct key_id) from tekil.audit_seal"), std::string("2"));
    const Ended verified = place.tekild({"verify", "--workspace", there});
    QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    QVERIFY(engine->terminate() == 0);
}

void AuditTest::aServersKeyIsNamedInItsConfiguration()
{
    EngineLab lab({.config = kQuickSeals});
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    const std::string dsn = lab.engine().dsn();
    const std::string key = (lab.directory() / "server.key").string();
    const std::string config = (lab.directory() / "server.toml").string();
    put(config, "audit_key = \"" + key + "\"\n");
    const Texts run{"--dsn", dsn, "--config", config, "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"};
    std::string why;
    QVERIFY(!Engine::start(run, {}, lab.directory() / "server.log", &why));
    QVERIFY2(why.find("is not there") != std::string::npos, why.c_str());
    Place place;
    const Ended made = place.tekild({"audit", "key", "--make", key});
    QCOMPARE(made.exitCode, 0);
    put((lab.directory() / "server.pem").string(), made.output + lab.tekild({"audit", "key"}).output);
    QCOMPARE(place.tekild({"audit", "key", "--make", key}).exitCode, 1); // never over one that is there
    auto server = Engine::start(run, {}, lab.directory() / "server.log", &why);
    QVERIFY2(server != nullptr, why.c_str());
    const std::string owner = ownerDsn(dsn);
    // Whoever of the two engines seals it: both keys are named.
    lab.admin({"operator", "add", "--login", "audit5", "--role", "support"}, "login");
    QVERIFY(lab.becomes(kNothingWaits, "0"));
    const Ended verified = place.tekild({"verify", "--dsn", owner, "--audit-keys",
                                         (lab.directory() / "server.pem").string(), "--audit-head",
                                         (fs::path(lab.workspace()) / "audit-head").string()});
    QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    QVERIFY(has(lineOf(verified.output, "audit seals"), "head as remembered"));
    const Ended unnamed = place.tekild({"verify", "--dsn", owner});
    QCOMPARE(unnamed.exitCode, 0);
    QVERIFY(has(lineOf(unnamed.output, "audit seals"), "signatures not checked"));
    QVERIFY(server->terminate() == 0);
}

TEKIL_TEST(AuditTest)
#include "audit_test.moc"
