// Listing, resending and testing events, over the API and from the command line.
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"
#include "tests/system/payments/api_shop.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class EventApiTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ApiShop> m_shop;
    std::unique_ptr<WebhookReceiver> m_receiver;

    void setWebhook() const
    {
        m_shop->admin({"merchant", "webhook", "--name", "shop", "--url", m_receiver->url(), "--allow-private"},
                      "secret");
    }
    std::vector<JsonValue> events(const std::string& query = {}) const
    {
        return parseJson(m_shop->get("/events" + query).body)->at("events").items;
    }
    std::string types(const std::string& query = {}) const
    {
        std::string all;
        for (const JsonValue& event : events(query))
            all += event.at("type").text + " ";
        return all;
    }
    std::string delivery(const std::string& id) const
    {
        const JsonValue state = parseJson(m_shop->get("/events/" + id).body)->at("delivery");
        return state.at("status").text + " " + state.at("lastError").text;
    }
    Reply post(const std::string& path) const
    {
        return m_shop->send("POST", path, {"Authorization: Bearer " + m_shop->apiKey()});
    }
    std::string lastError() const
    {
        return m_shop->owner("select settings ->> 'lastError' from tekil.setup_entry where noun = 'webhook'");
    }

private Q_SLOTS:
    void init()
    {
        m_receiver = std::make_unique<WebhookReceiver>();
        m_shop = std::make_unique<ApiShop>();
    }
    void cleanup() { m_shop.reset(); }

    void aMerchantWithoutAWebhookCatchesUp()
    {
        QCOMPARE(m_shop->get("/events").status, 403);
        m_shop->admin({"merchant", "set", "--name", "shop", "--events", "on"}, "name");
        QCOMPARE(m_shop->get("/events").body, R"({"events":[],"nextCursor":null})"s);
        const Reply paid = m_shop->postTo("/payments", ApiShop::order(R"(,"description":"Tea")"));
        QCOMPARE(m_shop->get(paid.header("Location")).member("accountId"), m_shop->account());
        m_shop->postTo(paid.header("Location") + "/refunds", ApiShop::refund());
        QTRY_COMPARE_WITH_TIMEOUT(types(), "payment.completed refund.completed "s, 60'000);
        const JsonValue refunded = events().back();
        QCOMPARE(events().front().at("data").at("description").text, "Tea"s);
        m_shop->postTo("/withdrawals", m_shop->withdrawal());
        QTRY_COMPARE_WITH_TIMEOUT(types("?cursor=" + refunded.at("cursor").text), "withdrawal.completed "s, 60'000);
        QCOMPARE(types("?limit=1&cursor=" + m_shop->get("/events?limit=1").member("nextCursor")), "refund.completed "s);
        QCOMPARE(types("?type=refund.completed"), "refund.completed "s);
        QCOMPARE(types("?operationId=" + paid.member("operationId")), "payment.completed refund.completed "s);
        QCOMPARE(types("?createdFrom=" + refunded.at("timestamp").text), "refund.completed withdrawal.completed "s);
        QCOMPARE(m_shop->get("/events?type=refund.done").status, 400);
        QCOMPARE(m_shop->get("/events/%FF").status, 404);

        const std::string path = "/events/" + refunded.at("id").text;
        const Texts other{"Authorization: Bearer " + m_shop->addMerchant("other", m_shop->account())};
        m_shop->admin({"merchant", "set", "--name", "other", "--events", "on"}, "name");
        QCOMPARE(m_shop->send("GET", path, other).status, 404);
        QVERIFY(m_shop->send("GET", "/events?operationId=" + paid.member("operationId"), other)
                    .body.starts_with(R"({"events":[])"));
        QCOMPARE(post(path + "/resend").status, 404);

        m_shop->admin({"customer", "erase", "--merchant", "shop", "--customer", "C-1"}, "payments");
        for (const char* personal : {"C-1", "Tea", "returned", "metadata", "ba_1"})
            QVERIFY2(m_shop->get("/events").body.find(personal) == std::string::npos, personal);
        QCOMPARE(m_shop->get(path).member("cursor"), refunded.at("cursor").text);
    }

    void everyDocumentedTypeIsAFilter()
    {
        setWebhook();
        const JsonValue document = parseJson(m_shop->get("/openapi.json").body).value();
        int documented = 0;
        for (const auto& [name, schema] : document.at("components").at("schemas").members) {
            if (!name.ends_with("Event"))
                continue;
            for (const JsonValue& type : schema.at("properties").at("type").at("enum").items) {
                QVERIFY2(m_shop->get("/events?type=" + type.text).status == 200, type.text.c_str());
                ++documented;
            }
        }
        QVERIFY(documented >= 24);
    }

    void aCursorExpiresIfEventsWereOffMeanwhile()
    {
        const auto turn = [this](const char* state) {
            m_shop->admin({"merchant", "set", "--name", "shop", "--events", state}, "name");
        };
        const auto payAndResume = [this] {
            m_shop->postTo("/payments", ApiShop::order());
            return QTest::qWaitFor([this] { return events().size() == 1; }, 60'000)
                       ? "/events?cursor=" + events()[0].at("cursor").text
                       : "/";
        };
        setWebhook();
        const std::string first = payAndResume();
        turn("on");
        m_shop->admin({"merchant", "webhook", "--name", "shop", "--off"}, "discarded");
        QCOMPARE(m_shop->get(first).status, 200);
        turn("off");
        turn("on");
        QCOMPARE(m_shop->get(first).status, 410);
        const std::string second = payAndResume();
        QCOMPARE(m_shop->get(second).status, 200);
        turn("off");
        setWebhook();
        QCOMPARE(m_shop->get(second).status, 410);
    }

    void anEventIsSentAgainAsItWas()
    {
        setWebhook();
        m_receiver->respondWith(500, "Retry-After: 3600\r\n");
        m_shop->postTo("/payments", ApiShop::order());
        QTRY_COMPARE_WITH_TIMEOUT(m_receiver->count(), 1U, 60'000);
        const ReceivedWebhook first = m_receiver->received()[0];
        QTRY_COMPARE_WITH_TIMEOUT(delivery(first.id), "pending HTTP 500"s, 60'000);
        QCOMPARE(lastError(), "HTTP 500"s);
        m_shop->owner("update tekil.webhook_delivery set state = 'parked'");
        QCOMPARE(delivery(first.id), "failed HTTP 500"s);

        m_receiver->respondWith(200);
        QCOMPARE(m_shop->tekild({"admin", "webhook", "resend", "--name", "shop"}).exitCode, 0);
        QTRY_COMPARE_WITH_TIMEOUT(delivery(first.id), "delivered "s, 60'000);
        QCOMPARE(lastError(), ""s);
        QCOMPARE(post("/events/" + first.id + "/resend").status, 202);
        QTRY_COMPARE_WITH_TIMEOUT(delivery(first.id), "delivered "s, 60'000);
        QVERIFY(m_shop->tekild({"admin", "webhook", "resend", "--name", "shop", "--event", "none"}).exitCode != 0);
        QCOMPARE(m_shop->tekild({"admin", "webhook", "resend", "--name", "shop", "--event", first.id}).exitCode, 0);
        QTRY_COMPARE_WITH_TIMEOUT(m_receiver->count(), 4U, 60'000);
        for (const ReceivedWebhook& again : m_receiver->received())
            QCOMPARE(again.id + again.body, first.id + first.body);
        QCOMPARE(types(), "payment.completed "s);
    }

    void aTestEventReportsWhyNothingArrives()
    {
        std::string errors;
        m_shop->admin({"merchant", "set", "--name", "shop", "--api-version", "1"}, "name");
        m_shop->tekild({"admin", "merchant", "webhook", "--name", "shop", "--url", m_receiver->url("localhost")},
                       &errors);
        QVERIFY2(errors.find("without --allow-private") != std::string::npos, errors.c_str());
        QVERIFY(m_shop->tekild({"admin", "webhook", "test", "--name", "shop"}, &errors).exitCode != 0);
        for (const std::string& text :
             {errors, m_shop->tekild({"admin", "webhook", "list"}).output, m_shop->engine().log()})
            QVERIFY2(text.find("the private address") != std::string::npos, text.c_str());
        QCOMPARE(m_shop->count("webhook_delivery"), 0);

        setWebhook();
        const std::string id = post("/events/test").member("id");
        QTRY_COMPARE_WITH_TIMEOUT(delivery(id), "delivered "s, 60'000);
        QCOMPARE(m_receiver->received().at(0).id + m_receiver->received()[0].type, id + "webhook.test");
        QCOMPARE(m_shop->tekild({"admin", "webhook", "test", "--name", "shop"}).exitCode, 0);
    }
};

TEKIL_TEST(EventApiTest)
#include "event_api_test.moc"
