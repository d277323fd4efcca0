// tekild admin storage, and what a merchant sees of the time profile.
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"
#include "tests/support/timed_keys.h"

#include <QTest>

using namespace tekil::test;
using namespace std::chrono_literals;
using namespace std::string_literals;

namespace {

const std::string kRefund = R"({"amount":"1.00"})";
const std::string kWallet = R"({"currency":"TRY","customerId":"c-1"})";

Reply postTo(const EngineLab& lab, const std::string& path, const std::string& body, const std::string& key)
{
    return lab.send(
        "POST", path,
        {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key}, body);
}

} // namespace

class StorageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theCommandShowsChangesAndRefuses()
    {
        EngineLab lab;
        QCOMPARE(lab.tekild({"admin", "storage", "--json"}).output,
                 "{\"keys\":\"plain\",\"providerBodies\":\"400d\",\"inbox\":\"7d\",\"uploads\":\"400d\"}\n"s);
        QCOMPARE(lab.tekild({"admin", "storage", "--provider-bodies", "90d", "--inbox", "36h", "--uploads", "forever"})
                     .output,
                 "keys             plain\nprovider bodies  90d\ninbox            36h\nuploads          forever\n"s);
        const std::vector<std::pair<Texts, std::string>> refused{
            {{"--keys", "hash"}, "stop all engines"},      {{"--partitions", "4"}, "needs --keys hash"},
            {{"--key-window", "2h"}, "needs --keys time"}, {{"--keys", "time", "--key-window", "2d"}, "from 1h to 24h"},
            {{"--inbox", "forever"}, "from 24h"},          {{"--provider-bodies", "90m"}, "or forever"}};
        for (auto [arguments, why] : refused) {
            arguments.insert(arguments.begin(), {"admin", "storage"});
            std::string errors;
            QVERIFY(lab.tekild(arguments, &errors).exitCode != 0);
            QVERIFY2(errors.find(why) != std::string::npos, errors.c_str());
        }
    }

    void messagesAreLeftOutOnlyWhereTheEnginesOwnRelayWouldDiscardThem()
    {
        const std::string kinds
            = "select string_agg(sequence || kind, ' ' order by sequence) from journal.outbox_message";
        EngineLab whole, apiOnly({.config = "roles = [\"api\"]\nstep_workers = 2"});
        for (const EngineLab* lab : {&whole, &apiOnly})
            QCOMPARE(lab->post(payment("1.00"), freshKey()).status, 201);
        QCOMPARE(whole.sql("select count(*) from journal.outbox_message"), "0"s);
        QCOMPARE(apiOnly.sql(kinds), "1PaymentRequested 2PaymentCompleted"s);
        QVERIFY(
            apiOnly.becomes("select count(*) from pg_stat_activity where application_name like 'tekil finish%'", "2"));
    }

    void theTimeProfileExplainsARefusedKeyAndSurvivesARestore()
    {
        EngineLab lab;
        const std::string before = payment("5.00"), purged = payment("6.00");
        const Reply first = lab.post(before, "before");
        QCOMPARE(lab.post(purged, "purged").status, 201);
        lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
        QCOMPARE(postTo(lab, "/accounts", kWallet, "wallet").status, 201);
        QCOMPARE(lab.engine().terminate().value_or(-1), 0);
        QCOMPARE(lab.admin({"storage", "--keys", "time"}, "keyWindow"), "24h"s);
        const std::string backup = (lab.directory() / "backup").string();
        QCOMPARE(lab.tekild({"workspace", "backup", backup}).exitCode, 0);
        QCOMPARE(lab.tekild({"workspace", "restore", backup, "--replace"}).exitCode, 0);
        QCOMPARE(lab.tekild({"server", "resume", "--reason", "nothing was lost"}).exitCode, 0);
        lab.restart();

        QCOMPARE(lab.post(before, "before").body, first.body);
        const std::string refunds = "/payments/" + first.member("operationId") + "/refunds";
        for (const auto& [path, body] :
             {std::pair("/payments"s, payment("1.00")), {refunds, kRefund}, {"/accounts"s, kWallet}}) {
            for (const auto& [key, why] :
                 {std::pair("order-1"s, "UUIDv7 or a ULID"), {uuidV7(-30h), "24 hours ago"}, {uuidV7(3h), "future"}}) {
                const Reply reply = postTo(lab, path, body, key);
                QCOMPARE(reply.status, 400);
                QCOMPARE(reply.problem(), "key-invalid"s);
                QVERIFY2(reply.member("detail").find(why) != std::string::npos, reply.body.c_str());
            }
            const std::string key = uuidV7();
            const Reply made = postTo(lab, path, body, key);
            QCOMPARE(made.status, 201);
            QCOMPARE(postTo(lab, path, body, key).body, made.body);
        }
        QCOMPARE(lab.judge(), ""s);
        lab.owner("delete from tekil.idempotency_record where idempotency_key in ('purged', 'wallet')");
        QCOMPARE(postTo(lab, "/accounts", kWallet, "wallet").problem(), "key-expired"s);
        QCOMPARE(lab.post(purged, "purged").problem(), "key-expired"s);
        QCOMPARE(lab.post(payment("6.00"), "purged").status, 422); // another invoice
    }

    void aLateRetryFindsItsResult_data()
    {
        QTest::addColumn<QString>("profile");
        for (const char* profile : {"plain", "time"})
            QTest::newRow(profile) << profile;
    }

    void aLateRetryFindsItsResult()
    {
        const QFETCH(QString, profile);
        EngineLab lab;
        lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
        const std::string body = payment("5.00");
        const Reply paid = lab.post(body, "/payments");
        const std::string refunds = paid.header("Location") + "/refunds";
        // The path serves as the key. The time profile takes no such key anew, as it takes none of a dropped day.
        const std::vector<std::tuple<std::string, std::string, Reply>> requests{
            {"/payments", body, paid},
            {refunds, kRefund, postTo(lab, refunds, kRefund, refunds)},
            {"/accounts", kWallet, postTo(lab, "/accounts", kWallet, "/accounts")}};
        QCOMPARE(lab.engine().terminate().value_or(-1), 0);
        lab.admin({"storage", "--keys", profile.toStdString()}, "keys");
        lab.restart();
        for (const char* ageing : {"update tekil.idempotency_record set expires_at = now() where shrunk_at is null",
                                   "select tekil.expire_keys(10)", "delete from tekil.idempotency_record"}) {
            lab.owner(ageing);
            for (const auto& [path, sent, first] : requests) {
                const Reply again = postTo(lab, path, sent, path);
                QCOMPARE(again.status, 409);
                QCOMPARE(again.header("Location"), first.header("Location"));
                QCOMPARE(again.member("location"), first.header("Location"));
                QCOMPARE(lab.get(again.header("Location")).status, 200);
            }
            QCOMPARE(lab.get("/payments?idempotencyKey=%2Fpayments").member("operationId"), paid.member("operationId"));
        }
        QCOMPARE(postTo(lab, "/accounts", R"({"currency":"TRY","customerId":"other"})", "/accounts").status, 422);
        QCOMPARE(lab.sql("select count(*) from tekil.payment"), "1"s);
    }
};

TEKIL_TEST(StorageTest)
#include "storage_test.moc"
