// What real programs keep apart and keep secret: providers by merchant, card tokens, webhook secrets and erased
// customers.
#include "tests/support/clear_text.h"
#include "tests/support/webhook_receiver.h"
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

// Loses its first response. Later ones capture, and repeat the token.
class ForgetfulProvider {
public:
    std::uint16_t port() const { return m_server.port(); }
    Texts requests() const
    {
        const std::lock_guard lock(m_mutex);
        return m_requests;
    }

private:
    void serve(RawClient& peer)
    {
        const std::string message = peer.message();
        if (message.empty())
            return;
        const std::lock_guard lock(m_mutex);
        std::string body = m_requests.emplace_back(bodyOf(message));
        body.insert(1, R"("status":"captured","providerReference":"R1",)");
        if (m_requests.size() > 1)
            peer.send("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + std::to_string(body.size())
                      + "\r\n\r\n" + body);
    }

    mutable std::mutex m_mutex;
    Texts m_requests;
    RawServer m_server{[this](RawClient& peer) { serve(peer); }};
};

class IsolationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anotherMerchantsProviderIsNotFoundUntilItIsGranted()
    {
        ProviderLab lab;
        lab.admin({"merchant", "add", "--name", "kiosk", "--default-account", lab.account(), "--provider", "stripe"},
                  "apiKey");
        const std::string body = ProviderLab::byToken("stripe", "5.00"), key = freshKey();
        QCOMPARE(lab.post(body, key).status, 404);
        QCOMPARE(lab.count("idempotency_record"), 0);
        lab.admin({"merchant", "grant", "--name", "shop", "--provider", "stripe"}, "provider");
        const Reply paid = lab.post(body, key);
        QCOMPARE(paid.status, 201);

        lab.admin({"merchant", "revoke-grant", "--name", "shop", "--provider", "stripe"}, "name");
        QCOMPARE(lab.pay("stripe", "5.00").status, 404);
        QCOMPARE(lab.post(body, key).body, paid.body);
        QCOMPARE(lab.refund(paid, "1.00").status, 201);
        for (const char* command : {"grant", "revoke-grant"})
            QCOMPARE(lab.tekild({"admin", "merchant", command, "--name", "shop"}).exitCode, 2);
        QCOMPARE(lab.judgeAll(), ""s);
    }

    void aTokenSurvivesALostKeyAndARotationAndIsNeverInClearText()
    {
        const ForgetfulProvider provider;
        const WebhookReceiver receiver;
        EngineLab lab({.capability = "idempotent", .providerPort = provider.port()});
        lab.admin({"provider", "set", "--name", "bank", "--protocol", "1"}, "providerId");
        lab.admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        QVERIFY(lab.engine().terminate() == 0);
        const auto withoutRecovery = lab.startAnother({"--roles", "api"});
        const std::string body = payment("5.00", "TRY", R"("paymentMethod":{"token":"tok_PRIVATE"})"), key = freshKey();
        const Reply first = lab.send(
            "POST", "/payments",
            {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key},
            body, withoutRecovery->port());
        QCOMPARE(first.status, 202);
        QCOMPARE(lab.owner(tablesWith("PRIVATE")), ""s);
        QCOMPARE(lab.owner("select count(key_id) from tekil.stored_secret"), "2"s);
        QCOMPARE(lab.tekild({"admin", "secrets-key", "rotate"}).exitCode, 1);
        QVERIFY(withoutRecovery->terminate() == 0);

        const std::filesystem::path file = lab.workspace() + "/secrets-key", aside = lab.directory() / "key";
        std::filesystem::rename(file, aside);
        lab.restart();
        lab.expireLeases();
        QVERIFY(lab.becomes("select count(*) > 0 from tekil.key_event where kind = 'not_sent'", "t"));
        QVERIFY(lab.becomes("select count(*) > 0 from tekil.webhook_delivery", "t"));
        QVERIFY(lab.becomes("select count(*) from tekil.alarm where kind = 'secrets_key'", "2"));
        QCOMPARE(lab.tekild({"admin", "secrets-key", "status"}).exitCode, 1);
        QVERIFY(lab.engine().terminate() == 0);
        QVERIFY(provider.requests().size() == 1 && receiver.count() == 0);

        std::filesystem::rename(aside, file);
        QCOMPARE(lab.admin({"secrets-key", "rotate"}, "current"), "2"s);
        for (const auto& entry : std::filesystem::directory_iterator(lab.workspace()))
            if (entry.path().filename().string().starts_with("secrets-key.old-"))
                QVERIFY(std::filesystem::remove(entry));
        lab.restart();
        lab.expireLeases();
        QVERIFY(lab.becomes("select status from tekil.payment", "Completed"));
        QTRY_COMPARE(receiver.count(), 2U);
        // Payments of release 0.2.0 were sent with this text, so it must not change.
        JsonWriter sent;
        sent.member("operationId", first.member("operationId")).member("merchantReference", first.member("invoiceId"));
        sent.member("amount", "5.00").member("currency", "TRY").raw("paymentMethod", R"({"token":"tok_PRIVATE"})");
        QVERIFY(provider.requests() == Texts(2, sent.take()));
        QCOMPARE(lab.post(body, key).status, 201);
        QCOMPARE(lab.owner(tablesWith("PRIVATE")), ""s);
        QCOMPARE(lab.sql("select count(payment_method) from tekil.idempotency_record"), "0"s);
    }

    void anErasedCustomersPaymentsStayReadableAndTheirKeysNeverExecute()
    {
        ProviderLab lab;
        WebhookReceiver receiver;
        receiver.respondWith(500);
        lab.admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        struct Request {
            std::string path, body, key = freshKey();
        };
        std::vector<Request> requests;
        const auto create = [&](const std::string& path, const std::string& body) {
            const Request& request = requests.emplace_back(Request{path, body});
            return lab.postTo(path, body, request.key);
        };
        const std::string wallet
            = create("/accounts", R"({"currency":"TRY","customerId":"PRIVATE-1"})").member("accountId");
        create("/payments",
               ProviderLab::byToken("bank", "9.00", R"(,"description":"PRIVATE","creditAccountId":)" + wallet));
        const Reply paid = create(
            "/payments",
            ProviderLab::byToken("stripe", "5.00", R"(,"customerId":"PRIVATE-1","description":"PRIVATE")"));
        const std::string path = "/payments/" + paid.member("operationId");
        QCOMPARE(create(path + "/refunds", R"({"amount":"1.00","reason":"PRIVATE, as\\ asked"})").status, 201);
        QVERIFY(lab.becomes("select count(*) from tekil.webhook_delivery", "3"));
        std::string before = lab.get(path).body;
        for (const std::string_view erased : {R"(,"customerId":"PRIVATE-1")", R"(,"description":"PRIVATE")"})
            before.erase(before.find(erased), erased.size());

        const Texts erase{"customer", "erase", "--merchant", "shop", "--customer", "PRIVATE-1"};
        QCOMPARE(lab.admin(erase, "payments"), "2"s);
        QCOMPARE(lab.owner(tablesWith("PRIVATE")), ""s);
        QCOMPARE(lab.get(path).body, before);
        QCOMPARE(lab.get("/payments?idempotencyKey=" + requests[2].key).body, before);
        QCOMPARE(lab.available(wallet), "9.00"s);
        for (const Request& request : requests) {
            QCOMPARE(lab.postTo(request.path, request.body, request.key).status, 409);
            // Another request must not be sent to the old payment for its result.
            QCOMPARE(lab.post(payment("5.00"), request.key).status, 422);
        }
        QCOMPARE(lab.refund(paid, "1.00").status, 201);
        QCOMPARE(lab.charges().size(), 2U);
        QCOMPARE(lab.tekild({"verify"}).exitCode, 0);
    }
};

} // namespace

TEKIL_TEST(IsolationTest)

#include "isolation_test.moc"
