// A merchant can always find out what a key, an invoice or a reference was used for.
#include "core/base/json.h"
#include "tests/support/test_main.h"
#include "tests/system/payments/api_shop.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class LookupTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ApiShop> m_shop;

private Q_SLOTS:
    void initTestCase() { m_shop = std::make_unique<ApiShop>(); }
    void cleanup() { m_shop->script("{}"); }
    void cleanupTestCase() { m_shop.reset(); }

    void everyKindIsFoundByItsKeyAtAnyAge()
    {
        const auto pay = [this](const std::string& members) {
            return m_shop->postTo("/payments", ApiShop::order(members)).header("Location");
        };
        const std::string manual = R"(,"capture":"manual")";
        struct Use {
            std::string kind, list, path, body;
        };
        std::vector<Use> uses{{"payment", "payments", "/payments", ApiShop::order()},
                              {"capture", "payments", pay(manual) + "/capture", "{}"},
                              {"cancellation", "payments", pay(manual) + "/cancel", "{}"},
                              {"refund", "refunds", pay("") + "/refunds", ApiShop::refund()},
                              {"transfer", "transfers", "/transfers", m_shop->transfer("1.00")},
                              {"withdrawal", "withdrawals", "/withdrawals", m_shop->withdrawal()},
                              {"account", "accounts", "/accounts", ApiShop::kNewWallet}};
        for (Use& use : uses)
            use.path = m_shop->postTo(use.path, use.body, use.kind).header("Location");
        m_shop->postTo(uses[0].path + "/refunds", ApiShop::refund());
        const Texts other{"Authorization: Bearer " + m_shop->addMerchant("other", m_shop->account())};
        const auto page = [](const std::string& list, const std::string& item) {
            return JsonWriter().raw(list, "[" + item + "]").null("nextCursor").take();
        };
        for (const char* ageing : {"select", "delete from tekil.idempotency_record"}) {
            m_shop->owner(ageing);
            for (const Use& use : uses) {
                const std::string query = "?idempotencyKey=" + use.kind, object = m_shop->get(use.path).body;
                JsonWriter found;
                found.member("kind", use.kind).member("status", "Completed").member("location", use.path);
                QCOMPARE(m_shop->get("/operations" + query).body, page("operations", found.raw("data", object).take()));
                QCOMPARE(m_shop->get("/" + use.list + query).body,
                         use.list == "payments" ? object : page(use.list, object));
                const Reply elsewhere = m_shop->get((use.list == "payments" ? "/refunds" : "/payments") + query);
                QCOMPARE(elsewhere.problem() + elsewhere.header("Location"), "duplicate-operation" + use.path);
                QCOMPARE(m_shop->send("GET", "/operations" + query, other).body, page("operations", ""));
            }
        }
        QCOMPARE(m_shop->get("/operations").status, 400);
    }

    void aRefusedCaptureIsFailedWhileItsPaymentIsAuthorized()
    {
        const std::string held
            = m_shop->postTo("/payments", ApiShop::order(R"(,"capture":"manual")")).header("Location");
        m_shop->script(ApiShop::kDecline);
        QCOMPARE(m_shop->postTo(held + "/capture", "{}", "refused").status, 402);
        const JsonValue found
            = parseJson(m_shop->get("/operations?idempotencyKey=refused").body)->at("operations").items.at(0);
        QCOMPARE(found.at("status").text + " " + found.at("data").at("status").text, "Failed Authorized"s);
    }

    void aDuplicateSaysWhetherItsAmountDiffers()
    {
        for (const bool isNew : {true, false}) {
            m_shop->admin({"merchant", "set", "--name", "shop", "--api-version", isNew ? "2" : "1"}, "name");
            for (auto [path, body] : {std::pair("/payments", ApiShop::order()),
                                      {"/transfers", m_shop->transfer("1.00")},
                                      {"/withdrawals", m_shop->withdrawal()}}) {
                const std::string amount = m_shop->postTo(path, body).member("amount");
                const Reply same = m_shop->postTo(path, body);
                const Reply larger = m_shop->postTo(path, body.replace(body.find(amount), amount.size(), "90"));
                QCOMPARE(larger.member("detail"),
                         same.member("detail") + ". Its amount differs: " + amount + " TRY, not 90.00 TRY");
                QCOMPARE(larger.member("existingAmount"), isNew ? amount : "");
                QCOMPARE(parseJson(larger.body)->at("amountDiffers").boolean, isNew);
                QVERIFY(!parseJson(same.body)->at("amountDiffers").boolean);
            }
        }
    }

    void aFullRefundTakesWhatIsLeftOnce()
    {
        const std::string paid
            = m_shop->postTo("/payments", ApiShop::order(R"(,"capture":"manual")")).header("Location");
        const std::string refunds = paid + "/refunds";
        const std::size_t earlier = m_shop->refunds().size();
        QCOMPARE(m_shop->postTo(refunds, "{}", "K").problem(), "not-refundable"s);
        m_shop->postTo(paid + "/capture", R"({"amount":8})");
        m_shop->postTo(refunds, ApiShop::refund());
        const Reply full = m_shop->postTo(refunds, "{}", "K");
        QCOMPARE(full.member("amount"), "7.00"s);
        QCOMPARE(m_shop->postTo(refunds, "{}", "K").body, full.body);
        QCOMPARE(m_shop->postTo(refunds, R"({"amount":7})", "K").status, 422);
        QCOMPARE(m_shop->postTo(refunds, "{}").problem(), "refund-exceeds"s);
        m_shop->owner("delete from tekil.idempotency_record");
        QCOMPARE(m_shop->postTo(refunds, "{}", "K").header("Location"), full.header("Location"));
        QCOMPARE(m_shop->refunds().size() - earlier, 2U);
    }

    void listsFilterByCustomerAndByMetadataInBrackets()
    {
        const ApiShop shop; // its own, because the test counts whole lists
        const auto size = [&shop](const std::string& list, const std::string& query) {
            return parseJson(shop.get("/" + list + "?" + query).body)->at(list).items.size();
        };
        shop.postTo("/accounts", ApiShop::kNewWallet);
        shop.postTo("/accounts", R"({"currency":"TRY","customerId":"C-2"})");
        QCOMPARE(size("balances", "customerId=C-1"), 2U);
        QCOMPARE(size("accounts",
                      "customerId=C-1&cursor=" + shop.get("/accounts?customerId=C-1&limit=1").member("nextCursor")),
                 1U);
        shop.admin({"merchant", "revoke-grant", "--name", "shop", "--account", shop.wallet}, "name");
        QCOMPARE(size("balances", "customerId=C-1"), 1U);
        shop.postTo("/payments", ApiShop::order());
        shop.post(payment("1.00"), freshKey());
        QCOMPARE(size("payments", "metadata[retry]=new-key&metadata%5Ba%5D=%7D"), 1U);
        QCOMPARE(shop.get("/payments?metadata[a]=1&metadata.a=1").status, 400);
    }
};

TEKIL_TEST(LookupTest)
#include "lookup_test.moc"
