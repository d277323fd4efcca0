// The webhook command and the broker options, as an administrator uses them.
#include "tests/support/test_main.h"
#include "tests/support/version_2.h"
#include "tests/support/webhook_receiver.h"

using namespace tekil::test;

class WebhookCommandTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void paymentsAndRefundsAreDeliveredInOrder()
    {
        EngineLab lab;
        const WebhookReceiver receiver;
        lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
        const std::string secret = lab.admin(
            {"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        const std::string rotated = lab.admin({"merchant", "webhook", "--name", "shop", "--rotate"}, "secret");
        QVERIFY(secret.starts_with("whsec_") && rotated != secret);
        const Reply paid = lab.post(payment("10.00"), freshKey());
        const Reply refund = lab.send(
            "POST", "/payments/" + paid.member("operationId") + "/refunds",
            {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json", "Idempotency-Key: r"},
            R"({"amount":"4.00"})");
        QTRY_COMPARE_WITH_TIMEOUT(receiver.count(), std::size_t{2}, 20'000);
        const auto received = receiver.received();
        QCOMPARE(received[0].type + " " + received[1].type, "payment.completed refund.completed");
        QVERIFY(received[0].body.ends_with("\"data\":" + asRead(paid.body) + "}"));
        QVERIFY(received[1].body.ends_with("\"data\":" + refund.body + "}"));
        // After a restore, another refund can get the same sequence.
        QCOMPARE(received[1].id, paid.member("operationId") + "_4_RefundCompleted_" + refund.member("refundId"));
        QCOMPARE(std::ranges::count(received[0].signature, ' '), 1);
        lab.owner("update tekil.webhook_endpoint set disabled_at = now()");
        QCOMPARE(lab.tekild({"admin", "merchant", "webhook", "--name", "shop", "--enable"}).exitCode, 0);
        QCOMPARE(lab.count("webhook_endpoint where disabled_at is null"), 1);
        QCOMPARE(lab.count("webhook_secret"), 2);
        QCOMPARE(lab.admin({"merchant", "webhook", "--name", "shop", "--off"}, "discarded").empty(), false);
        QCOMPARE(lab.count("webhook_endpoint"), 0);
        QVERIFY(lab.engine().log().find(rotated.substr(6)) == std::string::npos);
    }

    void badInputNamesItsCause()
    {
        const EngineLab lab;
        const auto webhook = [](const std::string& name, const Texts& more) {
            Texts all{"admin", "merchant", "webhook", "--name", name};
            all.insert(all.end(), more.begin(), more.end());
            return all;
        };
        const std::vector<std::tuple<Texts, int, std::string>> cases{
            {webhook("shop", {}), 2, "--url, --rotate, --enable or --off"},
            {webhook("shop", {"--enable"}), 1, "has no webhook yet"},
            {webhook("shop", {"--url", "http://127.0.0.1:1/"}), 2, "--allow-private"},
            {webhook("shop", {"--url", "shop.example"}), 2, "https://"},
            {webhook("shop", {"--url", "https://shop.example", "--off"}), 2, "excludes"},
            {webhook("shop", {"--rotate", "--overlap", "soon"}), 2, "--overlap"},
            {webhook("shop", {"--url", "https://shop.example", "--keep-secret", "--overlap", "0"}), 2, "excludes"},
            {webhook("shop", {"--rotate"}), 1, "has no webhook yet"},
            {webhook("nobody", {"--off"}), 1, "no merchant named nobody"},
            {{"run", "--broker", "kafka://user:hunter2@localhost"}, 2, "use postgres"},
            {{"run", "--dispatch", "later"}, 2, "--dispatch"}};
        for (const auto& [arguments, exitCode, cause] : cases) {
            std::string errors;
            QCOMPARE(lab.tekild(arguments, &errors).exitCode, exitCode);
            QVERIFY2(errors.find(cause) != std::string::npos, errors.c_str());
            QVERIFY(errors.find("hunter2") == std::string::npos);
        }
        QCOMPARE(lab.count("webhook_endpoint"), 0);
    }
};

TEKIL_TEST(WebhookCommandTest)

#include "webhook_command_test.moc"
