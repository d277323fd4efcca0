// A backup written by the schema 27 release opens whole. tests/data/releases/README.md lists its content.
#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"

using namespace tekil::test;

class UpgradeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSchema27BackupIsMigratedAndReplays()
    {
        EngineLab lab({.config = R"(roles = ["api", "recovery", "metrics"])"});
        QCOMPARE(lab.engine().terminate().value_or(-1), 0);
        std::filesystem::remove_all(lab.workspace());
        std::string errors;
        QVERIFY2(
            lab.tekild({"workspace", "restore", sourceDirectory() + "/tests/data/releases/schema27.backup"}, &errors)
                    .exitCode
                == 0,
            errors.c_str());
        lab.restart();
        QCOMPARE(
            lab.sql("select string_agg(status || ' ' || amount_minor, ', ' order by invoice_id) from tekil.payment"),
            "Completed 10000, Failed 500000, Unknown 700");
        const Reply replay = lab.send(
            "POST", "/payments",
            {"Authorization: Bearer example", "Content-Type: application/json", "Idempotency-Key: order-1"},
            R"({"invoiceId":1,"amount":"100.00","currency":"TRY"})");
        QCOMPARE(replay.status, 201);
        QCOMPARE(replay.header("Idempotent-Replayed"), "true");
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
};

TEKIL_TEST(UpgradeTest)

#include "upgrade_test.moc"
