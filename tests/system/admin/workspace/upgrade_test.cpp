// A backup written by each release opens whole. tests/data/releases/README.md lists their content.
#include "tests/support/cluster.h"
#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

#include <fstream>
#include <sstream>

using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;

class UpgradeTest : public QObject {
    Q_OBJECT

    static Reply post(EngineLab& lab, const std::string& path, const std::string& key, const std::string& body)
    {
        return lab.send("POST", path,
                        {"Authorization: Bearer example", "Content-Type: application/json", "Idempotency-Key: " + key},
                        body);
    }

    static Reply repeatFirstPayment(EngineLab& lab)
    {
        return post(lab, "/payments", "order-1", R"({"invoiceId":1,"amount":"100.00","currency":"TRY"})");
    }

    static void restoreAndReplay(EngineLab& lab, const std::string& backup)
    {
        QCOMPARE(lab.engine().terminate().value_or(-1), 0);
        std::filesystem::remove_all(lab.workspace());
        std::string errors;
        const std::string file = sourceDirectory() + "/tests/data/releases/" + backup;
        QVERIFY2(lab.tekild({"workspace", "restore", file}, &errors).exitCode == 0, errors.c_str());
        lab.restart();
        QCOMPARE(
            lab.sql("select string_agg(status || ' ' || amount_minor, ', ' order by invoice_id) from tekil.payment"),
            "Completed 10000, Failed 500000, Unknown 700");
        const Reply replay = repeatFirstPayment(lab);
        QCOMPARE(replay.status, 201);
        QCOMPARE(replay.header("Idempotent-Replayed"), "true");
    }

    static QJsonObject objectOf(const std::string& json)
    {
        return QJsonDocument::fromJson(QByteArray::fromStdString(json)).object();
    }

    // The function of a deleted routine stays in upgraded databases, because running calls may need it.
    static QStringList differences(const QJsonObject& fresh, const QJsonObject& upgraded)
    {
        QStringList found;
        for (const QString& name : fresh.keys())
            if (fresh[name] != upgraded[name])
                found << name + (upgraded.contains(name) ? u" differs"_s : u" is missing"_s);
        for (const QString& name : upgraded.keys())
            if (!fresh.contains(name) && !name.startsWith(u"function "))
                found << name + u" is left over"_s;
        return found;
    }

private Q_SLOTS:
    // Routines create row types and triggers only if they are missing, so an edit of one would skip upgraded databases.
    void anUpgradedSchemaEqualsANewOne()
    {
        std::ostringstream catalog;
        catalog << std::ifstream(sourceDirectory() + "/tests/system/admin/workspace/catalog.sql").rdbuf();
        const QJsonObject fresh = objectOf(TestDatabase().sql(catalog.str()));
        QVERIFY(fresh.contains(u"type tekil.finish_row"));
        const QDir releases(QString::fromStdString(sourceDirectory() + "/tests/data/releases"));
        const QStringList backups = releases.entryList({u"*.backup"_s});
        QVERIFY(!backups.isEmpty());
        EngineLab lab({.config = R"(roles = ["api"])"});
        QStringList found;
        for (const QString& backup : backups) {
            restoreAndReplay(lab, backup.toStdString());
            if (QTest::currentTestFailed())
                return;
            for (const QString& difference : differences(fresh, objectOf(lab.owner(catalog.str()))))
                found << backup + u": "_s + difference;
        }
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }

    void aSchema27BackupIsMigratedAndReplays()
    {
        EngineLab lab({.config = R"(roles = ["api", "recovery", "metrics"])"});
        restoreAndReplay(lab, "schema27.backup");
        if (QTest::currentTestFailed())
            return;
        QVERIFY(
            lab.becomes("select max(outbox_backlog) || ' ' || max(unknown_payments) from tekil.metric_sample", "5 1"));

        // The old backlog drains without a charge, and without reaching a new webhook.
        const WebhookReceiver receiver;
        lab.admin({"merchant", "webhook", "--name", lab.sql("select name from tekil.merchant"), "--url", receiver.url(),
                   "--allow-private"},
                  "secret");
        const std::int64_t attempts = lab.count("provider_attempt");
        const auto relay = lab.startAnother({"--roles", "relay,worker"});
        QVERIFY(lab.becomes("select count(*) from tekil.outbox_message", "0"));
        QCOMPARE(lab.count("webhook_delivery") + lab.count("queue_message") + receiver.connections(), 0);
        QCOMPARE(lab.count("provider_attempt"), attempts);
        QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    }

    void aSchema43BackupReplaysItsPaymentAndRefundByteForByte()
    {
        EngineLab lab({.config = R"(roles = ["api", "recovery"])"});
        restoreAndReplay(lab, "schema43.backup");
        if (QTest::currentTestFailed())
            return;
        const std::string payment = "01a2bad7-d6b0-711a-a658-72fc17dad909";
        QCOMPARE(repeatFirstPayment(lab).body,
                 R"({"operationId":")" + payment
                     + R"(","status":"Completed","invoiceId":1,"amount":"100.00","currency":"TRY",)"
                       R"("providerReference":"BNK-0000000001","createdAt":"2026-12-28T04:10:37.119056Z",)"
                       R"("completedAt":"2026-12-28T04:10:37.179619Z"})");
        // Unlike the payments' keys, the refund's was stored with the usual 24 hours.
        QCOMPARE(
            lab.owner("with kept as (update tekil.idempotency_record set expires_at = '2100-01-01' where "
                      "expires_at < '2099-01-01' returning idempotency_key) select min(idempotency_key) from kept"),
            "refund-1");
        const Reply refund = post(lab, "/payments/" + payment + "/refunds", "refund-1", R"({"amount":"30.00"})");
        QCOMPARE(refund.header("Idempotent-Replayed"), "true");
        QCOMPARE(refund.body, R"({"refundId":"01a2bad8-1618-712e-ae79-ba89fe3b3fd2","operationId":")" + payment
                                  + R"(","status":"Completed","amount":"30.00","currency":"TRY",)"
                                    R"("providerReference":"BNK-0000000003","createdAt":"2026-12-28T04:10:53.340340Z",)"
                                    R"("completedAt":"2026-12-28T04:10:53.385331Z"})");
        QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    }

    void aSchema82BackupReplaysItsWalletAndWithdrawalByteForByte()
    {
        EngineLab lab({.config = R"(roles = ["api", "recovery"])"});
        restoreAndReplay(lab, "schema82.backup");
        if (QTest::currentTestFailed())
            return;
        QCOMPARE(post(lab, "/accounts", "wallet-1", R"({"currency":"TRY","customerId":"C-1"})").body,
                 R"({"accountId":104,"currency":"TRY","available":"0.00","reserved":"0.00","owed":"0.00",)"
                 R"("status":"open","customerId":"C-1"})");
        const Reply withdrawal = post(
            lab, "/withdrawals", "withdrawal-1",
            R"({"amount":"5.00","currency":"TRY","reference":"w-1","destination":{"token":"ba_1"}})");
        QCOMPARE(withdrawal.body,
                 R"({"withdrawalId":"01a2c9fe-d945-70a6-b601-19cb3f7ddee9","reference":"w-1","status":"Completed",)"
                 R"("accountId":103,"amount":"5.00","currency":"TRY","provider":"bank","destination":{"token":"ba_1"},)"
                 R"("providerReference":"BNK-0000000003","createdAt":"2026-12-31T02:47:31.910195Z",)"
                 R"("completedAt":"2026-12-31T02:47:31.955701Z"})");
        QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    }

    void aSchema128BackupReplaysItsRefundAndWalletByteForByte()
    {
        EngineLab lab({.config = R"(roles = ["api", "recovery"])"});
        restoreAndReplay(lab, "schema128.backup");
        if (QTest::currentTestFailed())
            return;
        const std::string payment = "01a2df46-06db-779d-823e-613ec8553cec";
        const Reply refund = post(lab, "/payments/" + payment + "/refunds", "refund-1",
                                  R"({"amount":"30.00","metadata":{"ticket":"T-1"}})");
        QCOMPARE(refund.body, R"({"refundId":"01a2df46-08a9-74a3-a17b-7d9dd12436ff","operationId":")" + payment
                                  + R"(","status":"Completed","amount":"30.00","currency":"TRY",)"
                                    R"("providerReference":"BNK-0000000003","metadata":{"ticket":"T-1"},)"
                                    R"("createdAt":"2027-01-04T05:57:18.648572Z",)"
                                    R"("completedAt":"2027-01-04T05:57:18.669304Z"})");
        QCOMPARE(post(lab, "/accounts", "wallet-1", R"({"currency":"TRY","customerId":"C-1"})").body,
                 R"({"accountId":104,"currency":"TRY","available":"0.00","reserved":"0.00","owed":"0.00",)"
                 R"("status":"open","customerId":"C-1","held":"0.00","withdrawable":"0.00"})");
        QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    }

    void grantsOfAnotherMerchantsAccountsAreKeptAndListed()
    {
        EngineLab lab({.config = R"(roles = ["api"])"});
        restoreAndReplay(lab, "schema82.backup");
        if (QTest::currentTestFailed())
            return;
        const std::string alarm
            = "select subject || ' ' || value from console.active_alarms() where kind = 'doubtful_grant'";
        QCOMPARE(lab.count("merchant_account"), 5);
        QCOMPARE(lab.owner(alarm), "kiosk 2");
        std::string log;
        QCOMPARE(lab.tekild({"migrate"}, &log).exitCode, 0);
        QVERIFY2(log.find("kiosk can debit account 104, which belongs to merchant shop") != std::string::npos,
                 log.c_str());

        QCOMPARE(lab.tekild({"admin", "merchant", "grant", "--name", "kiosk", "--account", "104"}).exitCode, 1);
        lab.admin({"merchant", "grant", "--name", "kiosk", "--account", "104", "--allow-foreign-account"}, "accountId");
        QCOMPARE(lab.owner(alarm), "kiosk 1");
        lab.admin({"merchant", "set", "--name", "kiosk", "--default-account", "none"}, "name");
        lab.admin({"merchant", "revoke-grant", "--name", "kiosk", "--account", "103"}, "name");
        QCOMPARE(lab.owner(alarm), "");
    }
};

TEKIL_TEST(UpgradeTest)

#include "upgrade_test.moc"
