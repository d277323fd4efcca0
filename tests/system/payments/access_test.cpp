// Read-only API keys, and the id of each request.
#include "core/base/json.h"
#include "tests/support/test_main.h"
#include "tests/system/payments/api_shop.h"

#include <QTest>

#include <set>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class AccessTest : public QObject {
    Q_OBJECT

    static constexpr const char* kShortKeyCache = "api_key_cache = \"100ms\"\n";

    std::unique_ptr<ApiShop> m_shop;

    std::string newReadKey(const std::string& merchant) const
    {
        return m_shop->admin({"merchant", "rotate-key", "--name", merchant, "--read-only"}, "apiKey");
    }
    int readWith(const std::string& key) const
    {
        return m_shop->send("GET", "/balances", {"Authorization: Bearer " + key}).status;
    }

private Q_SLOTS:
    void initTestCase() { m_shop = std::make_unique<ApiShop>(kShortKeyCache); }
    void cleanupTestCase() { m_shop.reset(); }

    void aReadOnlyKeyCanPostNowhere()
    {
        const std::string key = newReadKey("shop");
        QCOMPARE(readWith(key), 200);
        const Texts headers{"Authorization: Bearer " + key, "Content-Type: application/json", "Idempotency-Key: K"};
        const JsonValue api = parseJson(m_shop->get("/openapi.json").body).value();
        int routes = 0;
        for (const JsonMember& path : api.at("paths").members) {
            if (path.value.find("post") == nullptr)
                continue;
            QCOMPARE(m_shop->send("POST", path.name, headers, m_shop->withdrawal()).member("detail"),
                     "this API key is read-only"s);
            ++routes;
        }
        QCOMPARE_GE(routes, 9);
        QCOMPARE(m_shop->postTo("/withdrawals", m_shop->withdrawal(), "K").status, 201);
    }

    void readOnlyKeysRotateAndAreRevoked()
    {
        const std::string fullKey = m_shop->addMerchant("rotating", m_shop->account());
        const std::string first = newReadKey("rotating"), second = newReadKey("rotating");
        QCOMPARE(readWith(first), 200);
        m_shop->admin({"merchant", "revoke-key", "--name", "rotating"}, "name");
        QTRY_COMPARE_WITH_TIMEOUT(readWith(first), 403, 60'000);
        QCOMPARE(readWith(second), 200);
        m_shop->admin({"merchant", "revoke-key", "--name", "rotating", "--read-only"}, "name");
        QTRY_COMPARE_WITH_TIMEOUT(readWith(second), 403, 60'000);
        QCOMPARE(readWith(fullKey), 200);
        const std::string third = newReadKey("rotating");
        m_shop->admin({"merchant", "revoke-key", "--name", "rotating", "--all"}, "name");
        QCOMPARE(readWith(third), 403);
    }

    void everyResponseHasItsOwnIdAndErrorsAreLoggedWithIt()
    {
        constexpr int kFlood = 500;
        for (int i = 0; i < kFlood; ++i)
            m_shop->send("GET", "/payments", {});
        const std::string order = ApiShop::order();
        std::set<std::string> ids;
        for (const Reply& reply :
             {m_shop->postTo("/payments", order, "twice"), m_shop->postTo("/payments", order, "twice"),
              m_shop->postTo("/payments", "{"), m_shop->get("/x%0Aforged?customerId=private"),
              m_shop->send("GET", "/", {"X: " + std::string(20'000, 'x')})}) {
            const std::string id = reply.header("Request-Id");
            QVERIFY(id.starts_with("req_") && ids.insert(id).second);
            QCOMPARE(m_shop->engine().log().find(id) != std::string::npos, reply.status >= 400);
        }
        const QString log = QString::fromStdString(m_shop->engine().log());
        QVERIFY(log.contains(uR"(GET /x\x0aforged: 404)"));
        QCOMPARE_LT(log.count(u"req_"), kFlood);
    }
};

TEKIL_TEST(AccessTest)
#include "access_test.moc"
