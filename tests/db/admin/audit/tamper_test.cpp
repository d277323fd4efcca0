// Whoever can do everything to the database still cannot change the audit log unseen.
#include "tests/db/admin/audit/log.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class TamperTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatNobodyTouchedHolds();
    void theLogTakesNoChange();
    void harmIsFound_data();
    void harmIsFound();
    void everyColumnIsSealed_data();
    void everyColumnIsSealed();
    void theOwnerWithoutTheTriggerIsFound();
    void sealingAnewNeedsTheKey();
    void sealingAnewWithoutAKeyIsFound();
    void aCutEndStaysRememberedWhenTheLogGrowsAgain();
    void aSecondKeyIsTrustedOnlyWhereItIsNamed();
};

void TamperTest::whatNobodyTouchedHolds()
{
    Log log;
    QCOMPARE(log.wrong(), std::string());
    log.fill();
    log.write(2);
    QCOMPARE(log.wrong(), std::string());
    QCOMPARE(log.numbers(), std::string("1 2 3 4 5 6 7 8 9 10"));
    const auto check = must(audit::checkSeals(log.owner, must(audit::trustedKeys(log.files)), {}));
    QVERIFY2(check.note.starts_with("2 seals up to entry 10 "), check.note.c_str());
    QVERIFY2(check.note.find("2 rows wait for a seal") != std::string::npos, check.note.c_str());
}

void TamperTest::theLogTakesNoChange()
{
    Log log;
    log.fill();
    for (const char* table : {"audit_log", "audit_chain", "audit_seal", "audit_key"}) {
        const std::string name = std::string("tekil.") + table;
        for (const std::string& statement : {"delete from " + name, "truncate " + name + " cascade",
                                             "update " + name + " set "
                                                 + (name.ends_with("log")     ? "act = act"
                                                    : name.ends_with("chain") ? "hash = hash"
                                                    : name.ends_with("seal")  ? "head = head"
                                                                              : "public_pem = public_pem")})
            QVERIFY2(!log.owner.exec(statement).ok(), statement.c_str());
    }
    QCOMPARE(log.wrong(), std::string());
}

void TamperTest::harmIsFound_data()
{
    QTest::addColumn<QByteArray>("harm");
    QTest::addColumn<QByteArray>("found");
    const auto row = [](const char* name, const char* harm, const char* found) {
        QTest::newRow(name) << QByteArray(harm) << QByteArray(found);
    };
    row("a field changed", "update tekil.audit_log set facts = '{\"amount\":\"1.00\"}' where entry_id = 3",
        "entry 3: is not what was chained");
    row("a row deleted", "delete from tekil.audit_log where entry_id = 4", "entry 4: is gone");
    row("a row deleted with its number",
        "delete from tekil.audit_log where entry_id = 4; delete from tekil.audit_chain where number = 4",
        "entry 5: comes after entry 3");
    row("a row deleted, and all after it counted down",
        "delete from tekil.audit_log where entry_id = 9; delete from tekil.audit_chain where number = 9; "
        "update tekil.audit_chain set number = 9 where number = 10; "
        "update tekil.audit_seal set last_number = 9 where last_number = 10",
        "entry 9: is not what was chained");
    row("two rows exchanged",
        "update tekil.audit_chain set entry_id = 99 where number = 2; "
        "update tekil.audit_chain set entry_id = 2 where number = 3; "
        "update tekil.audit_chain set entry_id = 3 where number = 2",
        "entry 2: is not what was chained");
    row("a hash changed", "update tekil.audit_chain set hash = sha256('x') where number = 2",
        "entry 3: is not what was chained");
    row("the end cut off",
        "delete from tekil.audit_seal where last_number > 5; delete from tekil.audit_chain where number > 5; "
        "delete from tekil.audit_log where entry_id > 5",
        "log: does not have entry 10 ");
    row("everything gone",
        "truncate tekil.audit_log, tekil.audit_chain, tekil.audit_seal, tekil.audit_unsealed, tekil.audit_key",
        "log: does not have entry 10 ");
    row("numbers without a seal", "delete from tekil.audit_seal where last_number = 10",
        "entry 6: has a number and no seal");
    row("a seal gone from the middle", "delete from tekil.audit_seal where last_number = 5",
        "seal 10: begins at entry 6, the seal before it ends at 0");
    row("a seal's head changed", "update tekil.audit_seal set head = sha256('x') where last_number = 10",
        "seal 10: has another end than entry 10");
    row("a seal's beginning changed", "update tekil.audit_seal set previous_hash = sha256('x') where last_number = 10",
        "seal 10: has another beginning than entry 5");
    row("a seal's time changed",
        "update tekil.audit_seal set sealed_at = sealed_at - interval '1 microsecond' where last_number = 5",
        "seal 5: does not have the signature of the key ");
    row("a signature changed",
        "update tekil.audit_seal set signature = set_byte(signature, 7, get_byte(signature, 7) # 1) "
        "where last_number = 5",
        "seal 5: does not have the signature of the key ");
    row("signatures taken away", "update tekil.audit_seal set signature = null, key_id = null",
        "seal 10: is not signed, like every seal before it");
    row("the last signature taken away",
        "update tekil.audit_seal set signature = null, key_id = null where last_number = 10",
        "seal 10: is not signed, and a seal before it is");
    row("a row written past the sealer",
        "insert into tekil.audit_log (at, actor_kind, actor, act, subject) values (now(), 'owner', 'x', 'x.y', 'x')",
        "row 11: has no number and waits for none");
    row("a sealed row given to the sealer again", "insert into tekil.audit_unsealed values (3)",
        "row 3: waits for a number and has one");
    row("a waiting row gone", "insert into tekil.audit_unsealed values (77)", "row 77: waits for a number and is gone");
    row("the sealer's turn gone", "delete from tekil.audit_turn", "sealing: has no row in tekil.audit_turn");
}

void TamperTest::harmIsFound()
{
    QFETCH(QByteArray, harm);
    QFETCH(QByteArray, found);
    Log log;
    log.fill();
    QCOMPARE(log.wrong(), std::string());
    log.harm(harm.toStdString());
    const std::string wrong = log.wrong();
    QVERIFY2(wrong.find(found.toStdString()) != std::string::npos, wrong.c_str());
}

void TamperTest::everyColumnIsSealed_data()
{
    QTest::addColumn<QByteArray>("change");
    for (const char* change :
         {"at = at + interval '1 microsecond'", "actor_kind = 'engine'", "actor_kind = 'person', actor_oid = 10",
          "actor = 'another'", "act = 'test.other'", "subject = 'thing 2'",
          "client_action_id = '00000000-0000-4000-8000-000000000001'", "facts = '{\"a\":1}'", "facts = '{\"a\":1.0}'"})
        QTest::newRow(change) << QByteArray(change);
    QTest::newRow("no column more") << QByteArray();
}

void TamperTest::everyColumnIsSealed()
{
    QFETCH(QByteArray, change);
    Log log;
    log.write(1, R"({"a":1.00})");
    log.seal();
    if (change.isEmpty()) { // a column that is added belongs into the encoding, as another version of it
        QCOMPARE(
            log.sql("select count(*) from information_schema.columns where table_schema = 'tekil' and table_name = "
                    "'audit_log'"),
            std::string("9"));
        return;
    }
    log.harm("update tekil.audit_log set " + change.toStdString());
    QCOMPARE(log.wrong(), std::string("entry 1: is not what was chained"));
}

void TamperTest::theOwnerWithoutTheTriggerIsFound()
{
    Log log;
    log.fill();
    for (const char* statement : {"alter table tekil.audit_log disable trigger append_only",
                                  "update tekil.audit_log set actor = 'somebody else' where entry_id = 7",
                                  "alter table tekil.audit_log enable trigger append_only"})
        QVERIFY(log.owner.exec(statement).ok());
    QCOMPARE(log.wrong(), std::string("entry 7: is not what was chained"));
}

namespace {

// Takes the second seal off and gives its entries to whoever seals next, one of them changed.
void forge(const Log& log)
{
    log.harm("delete from tekil.audit_seal where last_number = 10; delete from tekil.audit_chain where number > 5; "
             "insert into tekil.audit_unsealed select generate_series(6, 10); "
             "update tekil.audit_log set facts = '{\"forged\":true}' where entry_id = 7");
}

} // namespace

void TamperTest::sealingAnewNeedsTheKey()
{
    Log log;
    log.fill();
    forge(log);
    const audit::Files others = audit::filesBeside(log.directory() + "/other");
    must(audit::makeKey(others));
    log.forceSeal(others);
    QCOMPARE(log.sql("select count(*) from tekil.verify_audit()"), std::string("0")); // the database alone sees nothing
    const std::string wrong = log.wrong();
    QVERIFY2(
        wrong.find("seal 10: is signed with the key " + must(audit::openKey(others)).id() + ", which is not trusted")
            != std::string::npos,
        wrong.c_str());
    QVERIFY2(wrong.find("log: does not have entry 10 ") != std::string::npos, wrong.c_str());
}

void TamperTest::sealingAnewWithoutAKeyIsFound()
{
    Log log;
    log.fill();
    forge(log);
    log.forceSeal(std::nullopt);
    QVERIFY(log.wrong().find("seal 10: is not signed, and a seal before it is") != std::string::npos);
}

// An engine that goes on after the cut must not make the new end the remembered one.
void TamperTest::aCutEndStaysRememberedWhenTheLogGrowsAgain()
{
    Log log;
    log.fill();
    const auto remembered = must(audit::readHead(log.files));
    log.harm("delete from tekil.audit_seal where last_number > 5; delete from tekil.audit_chain where number > 5; "
             "delete from tekil.audit_log where entry_id > 5");
    log.write(20);
    log.seal();
    log.write(1);
    log.seal();
    QCOMPARE(log.numbers().substr(0, 9), std::string("1 2 3 4 5"));
    QVERIFY(must(audit::readHead(log.files)) == remembered);
    QCOMPARE(log.sql("select count(*) from tekil.audit_unsealed"), std::string("0")); // nothing waits for people
    const std::string wrong = log.wrong();
    QVERIFY2(wrong.starts_with("log: does not have entry " + audit::textOf(*remembered)), wrong.c_str());
}

void TamperTest::aSecondKeyIsTrustedOnlyWhereItIsNamed()
{
    Log log;
    log.fill();
    audit::Files second = audit::filesBeside(log.directory() + "/second");
    must(audit::makeKey(second));
    second.head = log.files.head;
    log.write();
    log.forceSeal(second); // another engine of the fleet, with a key of its own
    QVERIFY(log.wrong().find("which is not trusted here") != std::string::npos);
    QVERIFY(audit::trust(log.files, must(audit::trustedKeys(second))).ok());
    QCOMPARE(log.wrong(), std::string());
}

TEKIL_TEST(TamperTest)
#include "tamper_test.moc"
