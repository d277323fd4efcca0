// Engines without the log's key, and the way forward for a log that one of them has sealed.
#include "core/admin/audit/countersign.h"
#include "tests/db/admin/audit/log.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::test;

class AuditKeyTest : public QObject {
    Q_OBJECT

    static audit::Files otherKey(const Log& log)
    {
        audit::Files files = audit::filesBeside(log.directory() + "/other");
        must(audit::makeKey(files));
        return files;
    }

private Q_SLOTS:
    void onlyTheLogsKeyOrItsSuccessorSeals()
    {
        Log log;
        log.fill();
        log.write();
        const audit::Files other = otherKey(log);
        for (const auto& files : {std::optional<audit::Files>(), std::optional(other)}) {
            auto sealer = must(audit::Sealer::open(files));
            QVERIFY(sealer.seal(log.engine).ok());
            QCOMPARE(sealer.keyProblem().cause, files ? "wrong" : "missing");
            QCOMPARE(log.sql("select count(*) from tekil.audit_unsealed"), "1");
            QCOMPARE(log.wrong(), "");
        }
        QVERIFY(audit::trust(other, must(audit::trustedKeys(log.files))).ok());
        log.sealWith(other);
        QCOMPARE(log.sql("select count(*) from tekil.audit_unsealed"), "0");
    }

    void aCountersignatureCoversOnlyEarlierSeals()
    {
        Log log;
        log.fill();
        for (const auto& files : {std::optional<audit::Files>(), std::optional(otherKey(log))}) {
            log.write();
            log.forceSeal(files);
        }
        const auto exportIsValid = [&](const std::string& name) {
            must(audit::writeExport(log.owner, 1, std::nullopt, log.directory() + name));
            return audit::checkExport(log.directory() + name, must(audit::trustedKeys(log.files))).ok();
        };
        QVERIFY(!log.wrong().empty() && !exportIsValid("/before"));
        QCOMPARE(must(audit::countersign(log.owner, log.files, "a test", "a wrong start")).number, 12);
        log.write();
        log.seal();
        QCOMPARE(log.wrong(), "");
        QVERIFY(exportIsValid("/after"));

        log.write();
        log.forceSeal(std::nullopt);
        QCOMPARE(log.wrong(), "seal 15: is not signed, and a seal before it is");
    }

    void anEntryThatOnlyClaimsToCountersignIsIgnored()
    {
        Log log;
        log.fill();
        log.write();
        log.forceSeal(std::nullopt);
        const audit::Head head = *must(audit::readLastHead(log.owner));
        const auto forger = audit::SigningKey::make();
        std::string facts = audit::countersignatureFacts(forger, head.number, head.hash, "forged");
        facts.replace(facts.find(forger.id()), forger.id().size(), must(audit::openKey(log.files)).id());
        QVERIFY(audit::writeAct(log.owner, {"owner", "a forger", audit::kCountersignAct, "audit log", facts}).ok());
        log.seal();
        QCOMPARE(log.wrong(), "seal 11: is not signed, and a seal before it is");
    }

    void aChangedLogIsNotCountersigned()
    {
        for (const char* change : {"update tekil.audit_log set actor = 'x' where entry_id = 7",
                                   "update tekil.audit_seal set sealed_at = now()",
                                   "delete from tekil.audit_seal where last_number > 5; delete from tekil.audit_chain "
                                   "where number > 5; delete from tekil.audit_log where entry_id > 5"}) {
            Log log;
            log.fill();
            log.harm(change);
            const auto done = audit::countersign(log.owner, log.files, "a test", "no reason");
            QVERIFY2(!done && done.error().code == ErrorCode::Refused, change);
        }
    }
};

TEKIL_TEST(AuditKeyTest)

#include "key_test.moc"
