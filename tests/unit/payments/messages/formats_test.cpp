// Webhook signatures, the address guard, URL checks and message validation. Nothing here opens a socket.
#include "core/payments/outbox/address_policy.h"
#include "core/payments/outbox/broker.h"
#include "core/payments/outbox/envelope.h"
#include "core/payments/outbox/webhook_client.h"
#include "core/payments/outbox/webhook_signature.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::messages;

class FormatsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // The test vector of the Standard Webhooks libraries.
    void signaturesMatchThePublishedVector()
    {
        const std::string secret = QByteArray::fromBase64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").toStdString();
        QCOMPARE(secretText(secret), "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        const std::string expected = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
        QCOMPARE(signWebhook("msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330, R"({"test": 2432232314})",
                             std::vector{secret, secret}),
                 expected + " " + expected);
    }

    void onlyGloballyReachableAddressesArePublic()
    {
        for (const char* address : {"0.0.0.0",
                                    "10.255.255.255",
                                    "100.64.0.0",
                                    "100.127.255.255",
                                    "127.0.0.1",
                                    "127.9.9.9",
                                    "169.254.0.1",
                                    "172.16.0.0",
                                    "172.31.255.255",
                                    "192.168.1.1",
                                    "198.19.0.1",
                                    "224.0.0.1",
                                    "255.255.255.255",
                                    "::",
                                    "::1",
                                    "fd00::1",
                                    "fe80::1",
                                    "ff02::1",
                                    "::ffff:10.0.0.1",
                                    "::127.0.0.1",
                                    "64:ff9b::a00:1",
                                    "2002:a00:1::",
                                    "2001::1",
                                    "2001:db8::1"})
            QVERIFY2(classifyAddress(address) == AddressKind::Private, address);
        for (const char* address :
             {"9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.255.255", "172.32.0.0",
              "223.255.255.255", "2a00::1", "2001:200::1", "::ffff:11.0.0.1", "64:ff9b::b00:1"})
            QVERIFY2(classifyAddress(address) == AddressKind::Public, address);
        QCOMPARE(classifyAddress("shop.example"), AddressKind::NotAnAddress);
    }

    void aBadUrlIsRefusedWithItsCause()
    {
        const std::vector<std::pair<std::string, std::string>> cases{
            {"shop.example/hook", "must start with"},
            {"ftp://shop.example/", "must start with"},
            {"https://", "webhook URL"},
            {"https://shop.example:99999/", "Port"},
            {"https://shop.example/a b", "webhook URL"},
            {"https://shop.example/\r\nX: 1", "ASCII"},
            {"https://mağaza.example/", "ASCII"},
            {"https://user:hunter2@shop.example/", "credentials"},
            {"https://shop.example/" + std::string(2000, 'a'), "longer than 2000"},
            {"http://127.0.0.1:8000/", "private address"},
            {"http://2130706433/", "private address"},
            {"http://0x7f.1/", "private address"},
            {"http:///127.0.0.1/", "private address"},
            {"http://127.0.0.1#@shop.example/", "private address"},
            {"http://[::1%25lo]/", "private address"},
            {"http://@shop.example/", "credentials"},
            {"http://:hunter2@shop.example/", "credentials"},
            {"http://[::1]/", "private address"}};
        for (const auto& [url, cause] : cases) {
            const auto checked = checkWebhookUrl(url, false);
            QVERIFY2(!checked, url.c_str());
            QVERIFY2(checked.error().detail.find(cause) != std::string::npos, checked.error().detail.c_str());
            QVERIFY(checked.error().detail.find("hunter2") == std::string::npos);
        }
        QVERIFY(checkWebhookUrl("https://shop.example/hooks/?token=a@b", false).ok());
        QVERIFY(checkWebhookUrl("https://shop.example/%0A?back=file:///x#part", false).ok());
        QVERIFY(checkWebhookUrl("http://127.0.0.1:8000", true).ok());
    }

    void anEnvelopeNeedsATypeAndAPayment()
    {
        const Uuid id = Uuid::next();
        const std::string data = "\"data\":{\"operationId\":\"" + id.text() + "\"}";
        const auto read = readEnvelope(R"({"type":"payment.requested",)" + data + "}");
        QCOMPARE(read->type, "payment.requested");
        QVERIFY(read->operationId == id);
        for (const std::string& body : {std::string(), std::string("[]"), std::string("\xff\0", 2), "{" + data + "}",
                                        R"({"type":1,)" + data + "}", std::string(R"({"type":"x","data":[]})"),
                                        std::string(R"({"type":"x","data":{"operationId":7}})"),
                                        R"({"type":"x",)" + data + "}" + std::string(kMaxMessageBytes, ' ')})
            QVERIFY2(!readEnvelope(body), printable(body, 80).c_str());
    }
};

TEKIL_TEST(FormatsTest)

#include "formats_test.moc"
