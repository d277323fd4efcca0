// Version 2 of the merchant API adds members and events. Version 1 and replays get none of them.
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"
#include "tests/system/payments/api_shop.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class ApiVersionTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ApiShop> m_shop;

    int setVersion(const char* version, std::string* errors = nullptr) const
    {
        return m_shop->tekild({"admin", "merchant", "set", "--name", "shop", "--api-version", version}, errors)
            .exitCode;
    }
    bool lists(const std::string& path, const std::string& item) const
    {
        return m_shop->get(path).body.find(item) != std::string::npos;
    }
    void announce(const std::string& kind) const
    {
        m_shop->sql("with p as (update tekil.payment set message_sequence = message_sequence + 1 returning *) "
                    "insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at) select "
                    "operation_id, message_sequence, '"
                    + kind + "', tekil.charge_body(operation_id), now(), now() from p");
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<ApiShop>(); }
    void cleanup() { m_shop.reset(); }

    void onlyVersion2ReadsTheAddedMembers()
    {
        const std::string body = ApiShop::order(
            R"(,"paymentType":"deposit","paymentMethod":{"token":"t"},"creditAccountId":)" + m_shop->wallet);
        const Reply first = m_shop->postTo("/payments", body, "K");
        const std::string path = first.header("Location"), wallet = "/accounts/" + m_shop->wallet;
        const std::string added = R"(,"customerId":"C-1","paymentType":"deposit","provider":"bank","creditAccountId":)"
                                  + m_shop->wallet + "}";
        const Reply opened = m_shop->postTo("/accounts", ApiShop::kNewWallet, "W");
        QCOMPARE(opened.member("held"), "0.00"s);
        for (const bool isNew : {false, true}) {
            QCOMPARE(setVersion(isNew ? "2" : "1"), 0);
            const std::string expected = isNew ? first.body.substr(0, first.body.size() - 1) + added : first.body;
            QCOMPARE(m_shop->get(path).body, expected);
            QCOMPARE(m_shop->get("/payments?idempotencyKey=K").body, expected);
            QVERIFY(lists("/payments", expected));
            QCOMPARE(lists(wallet, "held"), isNew);
            QCOMPARE(lists("/balances", "held"), isNew);
            QCOMPARE(lists("/balances", "withdrawable"), isNew);
            QCOMPARE(m_shop->postTo("/payments", body, "K").body, first.body);
            QCOMPARE(m_shop->postTo("/accounts", ApiShop::kNewWallet, "W").body, opened.body);
        }
        m_shop->admin({"customer", "erase", "--merchant", "shop", "--customer", "C-1"}, "payments");
        QVERIFY(!lists(path, "customerId"));
        m_shop->owner("delete from tekil.idempotency_record");
        QCOMPARE(m_shop->get(path).member("provider"), "bank"s);
        std::string errors;
        QVERIFY(setVersion("3", &errors) != 0);
        QVERIFY2(errors.find("from 1 to 2") != std::string::npos, errors.c_str());
    }

    void moneyThatACaseHoldsIsShownAndPreventsErasure()
    {
        m_shop->owner("insert "
                      "into tekil.stored_reservation select gen_random_uuid(), "
                      + m_shop->wallet
                      + ", 150, 'TRY', 'Active', now(), 'infinity', null, unnest('{case,case,refund}'::text[])");
        QCOMPARE(m_shop->get("/accounts/" + m_shop->wallet).member("held"), "3.00"s);
        QCOMPARE(m_shop->owner(
                     "select problem ->> 'problem' from tekil.merchant, tekil.customer_erasure(merchant_id, 'C-1')"),
                 "held_money"s);
    }

    void aCorrectionReplacesTheAdviceToRetry()
    {
        const std::string refunds = m_shop->postTo("/payments", ApiShop::order()).header("Location") + "/refunds";
        m_shop->script(ApiShop::kDecline);
        for (const auto& [path, body] : {std::pair("/payments"s, ApiShop::order()),
                                         {refunds, ApiShop::refund()},
                                         {"/withdrawals"s, m_shop->withdrawal()}}) {
            const Reply first = m_shop->postTo(path, body, path);
            const std::string location = first.header("Location");
            QCOMPARE(first.member("retry"), "new-key"s);
            m_shop->owner("insert into tekil.correction values (right('" + location
                          + "', 36)::uuid, 1, 'Completed', 100, 'TRY', null, 'test', now())");
            QCOMPARE(setVersion("1"), 0);
            QCOMPARE(m_shop->get(location).body, first.body);
            QCOMPARE(setVersion("2"), 0);
            const Reply read = m_shop->get(location);
            QCOMPARE(parseJson(read.body)->at("correction").at("outcome").text, "Completed"s);
            QCOMPARE(parseJson(read.body)->at("metadata").at("retry").text, "new-key"s);
            QCOMPARE(read.member("retry"), ""s);
            QVERIFY(lists(path, read.body) && lists(path.substr(path.rfind('/')), read.body));
            QCOMPARE(m_shop->postTo(path, body, path).body, first.body);
        }
    }

    void aWithheldEventHoldsNothingBack()
    {
        WebhookReceiver receiver;
        m_shop->admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        const Reply paid = m_shop->postTo("/payments", ApiShop::order());
        QTRY_COMPARE_WITH_TIMEOUT(receiver.count(), 1U, 60'000);
        QCOMPARE(parseJson(receiver.received()[0].body)->at("data").at("customerId").text, "C-1"s);
        receiver.respondWith(400, "Retry-After: 3600\r\n");
        announce("PaymentCorrected");
        QTRY_COMPARE_WITH_TIMEOUT(receiver.count(), 2U, 60'000);
        QCOMPARE(receiver.received()[1].type, "payment.corrected"s);

        QCOMPARE(setVersion("1"), 0);
        receiver.respondWith(200);
        for (const char* kind :
             {"PaymentCorrected", "PaymentUpdated", "PaymentCaptureFailed", "PaymentCancellationFailed",
              "RefundCorrected", "WithdrawalCorrected", "DisputeUpdated", "PaymentCanceled"})
            announce(kind);
        QTRY_VERIFY_WITH_TIMEOUT(receiver.count() > 2, 60'000);
        QCOMPARE(receiver.received()[2].type, "payment.canceled"s);
        QVERIFY(receiver.received()[2].body.ends_with(paid.body + "}"));
    }
};

TEKIL_TEST(ApiVersionTest)
#include "api_version_test.moc"
