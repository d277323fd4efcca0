// Token payments, wallets and the accounts API, as a merchant uses them.
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class WalletsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;

    Reply spend(const std::string& wallet, const std::string& amount, const std::string& provider = "wallet") const
    {
        return m_lab->post(payment(amount, "TRY", R"("accountId":)" + wallet + ",\"provider\":\"" + provider + "\""),
                           freshKey());
    }
    Reply topUp(const std::string& wallet, const std::string& amount) const
    {
        return m_lab->pay("bank", amount, R"(,"creditAccountId":)" + wallet);
    }

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<ProviderLab>(); }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->judgeAll(), ""s);
        m_lab.reset();
    }

    void aTokenPaymentDebitsClearingAndReservesNothing()
    {
        const std::string before = m_lab->available(m_lab->account()),
                          body = ProviderLab::byToken("bank", "900.00", "", "EUR"), key = freshKey();
        const Reply paid = m_lab->post(body, key);
        QCOMPARE(paid.status, 201);
        QCOMPARE(m_lab->sql(ProviderLab::balanceOf("clearing")), "90000"s);
        QCOMPARE(m_lab->available(m_lab->account()), before);
        QCOMPARE(m_lab->refund(paid, "100.00").status, 201);
        QCOMPARE(m_lab->sql(ProviderLab::balanceOf("clearing")), "80000"s);
        QCOMPARE(m_lab->get(paid.header("Location")).member("refundedAmount"), "100.00"s);
        QCOMPARE(m_lab->post(body, key).body, paid.body);
        std::string other = body;
        QCOMPARE(m_lab->post(other.replace(other.find("pm_card"), 7, "pm_else"), key).status, 422);
    }

    void aWalletIsToppedUpSpentAndRefunded()
    {
        const std::string wallet = m_lab->openWallet();
        const Reply toppedUp = topUp(wallet, "30.00");
        const std::int64_t calls = m_lab->bankCount("requests");
        const Reply spent = spend(wallet, "12.50");
        QCOMPARE(spent.status, 201);
        QCOMPARE(m_lab->available(wallet), "17.50"s);
        QCOMPARE(spend(wallet, "17.51").member("declineCode"), "insufficient_funds"s);
        QCOMPARE(m_lab->refund(toppedUp, "30.00").status, 402); // it is partly spent
        QCOMPARE(m_lab->refund(spent, "12.50").status, 201);
        QCOMPARE(m_lab->bankCount("requests"), calls);
        QCOMPARE(m_lab->refund(toppedUp, "30.00").status, 201);
        QCOMPARE(m_lab->available(wallet), "0.00"s);
    }

    void aKeyOpensOneWalletAndNothingElse()
    {
        const std::string key = freshKey(), paymentKey = freshKey();
        const Reply first = m_lab->postTo("/accounts", R"({"currency":"TRY","customerId":"c'1"})", key);
        QCOMPARE(first.status, 201);
        QCOMPARE(m_lab->get(first.header("Location")).body, first.body);
        topUp(first.member("accountId"), "1.00");
        const Reply again = m_lab->postTo("/accounts", R"({"customerId":"c'1","currency":"try"})", key);
        QCOMPARE(again.body, first.body);
        QCOMPARE(again.header("Idempotent-Replayed"), "true"s);
        QCOMPARE(m_lab->postTo("/accounts", R"({"currency":"EUR"})", key).status, 422);
        QCOMPARE(m_lab->post(payment("1.00"), key).status, 422);
        QCOMPARE(m_lab->post(payment("1.00"), paymentKey).status, 201);
        QCOMPARE(m_lab->postTo("/accounts", R"({"currency":"TRY"})", paymentKey).status, 422);
    }

    void listsComeInPages()
    {
        const std::string wallet = m_lab->openWallet();
        const Reply paid = topUp(wallet, "9.00");
        for (const char* amount : {"1.00", "2.00", "3.00"})
            QCOMPARE(m_lab->refund(paid, amount).status, 201);
        const auto amounts = [this](const std::string& path, const char* member) {
            std::string all, cursor;
            do {
                const JsonValue page
                    = parseJson(m_lab->get(path + "?limit=2" + (cursor.empty() ? "" : "&cursor=" + cursor)).body)
                          .value();
                for (const JsonValue& item : page.at(member).items)
                    all += std::string(item.textOf("amount")) + " ";
                all += "| ";
                cursor = page.textOf("nextCursor");
            } while (!cursor.empty());
            return all;
        };
        QCOMPARE(amounts("/accounts/" + wallet + "/entries", "entries"), "-3.00 -2.00 | -1.00 9.00 | "s);
        QCOMPARE(amounts(paid.header("Location") + "/refunds", "refunds"), "3.00 2.00 | 1.00 | "s);
        QCOMPARE(m_lab->get("/accounts/" + m_lab->openWallet() + "/entries").body,
                 R"({"entries":[],"nextCursor":null})"s);
        for (const char* query :
             {"?limit=0", "?limit=201", "?cursor=x", "?page=2", "?cursor=019cbdae-17be-7d51-84cb-d30304861d02.1"})
            QCOMPARE(m_lab->get("/accounts/" + wallet + "/entries" + query).status, 400);
    }

    void aMerchantReadsItsOwnPeriod()
    {
        const std::string wallet = m_lab->openWallet();
        const std::string key = "Authorization: Bearer " + m_lab->addMerchant("reader", m_lab->account());
        QCOMPARE(topUp(wallet, "5.00").status, 201);
        QCOMPARE(m_lab
                     ->send("POST", "/payments", {key, "Content-Type: application/json", "Idempotency-Key: k"},
                            R"({"invoiceId":"P","amount":"12.50","currency":"TRY"})")
                     .status,
                 201);
        const std::string before = m_lab->sql("select current_date - 2"), after = m_lab->sql("select current_date + 2");
        const JsonValue report
            = parseJson(m_lab->send("GET", "/reports/period?from=" + before + "&to=" + after, {key}).body).value();
        QCOMPARE(report.at("accounts").items.size(), 1U);
        QCOMPARE(std::string(report.at("accounts").items[0].textOf("sales")), "12.50"s);
        for (const auto& [query, count] :
             {std::pair("from=" + before, 1U), {"from=" + after, 0U}, {"to=" + before, 0U}})
            QCOMPARE(parseJson(m_lab->get("/accounts/" + wallet + "/entries?" + query).body)
                         .value()
                         .at("entries")
                         .items.size(),
                     count);
        for (const auto& [query, cause] : {std::pair("from=2026-03-01", "to: is required"),
                                           {"to=2026-03-01", "from: is required"},
                                           {"from=2026-02-30&to=2026-03-01", "from: must be a day"},
                                           {"from=0000-01-01&to=0000-01-02", "from: must be a day"},
                                           {"from=2026-03-02&to=2026-03-01", "1 to 366 days"},
                                           {"from=2026-01-01&to=2027-01-02", "1 to 366 days"}}) {
            const Reply refused = m_lab->get("/reports/period?"s + query);
            QVERIFY2(refused.status == 400 && refused.body.find(cause) != std::string::npos, refused.body.c_str());
        }
    }

    void anotherMerchantSeesAndCreditsNothing()
    {
        const std::string wallet = m_lab->openWallet();
        const Reply paid = topUp(wallet, "5.00");
        const std::string other = "Authorization: Bearer " + m_lab->addMerchant("other", m_lab->account());
        const std::string clearing = m_lab->sql("select min(account_id) from tekil.account where purpose = 'clearing'");
        for (const std::string& path : {"/accounts/" + wallet, "/accounts/" + wallet + "/entries",
                                        "/accounts/" + clearing, "/accounts/x"s, paid.header("Location") + "/refunds"})
            QCOMPARE(m_lab->send("GET", path, {other}).status, 404);
        QCOMPARE(m_lab
                     ->send("POST", "/payments", {other, "Content-Type: application/json", "Idempotency-Key: k"},
                            ProviderLab::byToken("bank", "1.00", R"(,"creditAccountId":)" + wallet))
                     .status,
                 404);
        QCOMPARE(topUp(clearing, "1.00").status, 404);
    }

    void badRequestsAreRefusedBeforeTheClaim()
    {
        const std::string wallet = m_lab->openWallet(), token = R"("paymentMethod":{"token":"pm_1","customer":"c"})";
        const auto with = [](const std::string& members) { return payment("1.00", "TRY", members); };
        const std::int64_t records = m_lab->count("idempotency_record");
        for (const auto& [body, cause] : std::vector<std::pair<std::string, std::string>>{
                 {with(R"("paymentMethod":{"token":"4242 4242 4242 4242"})"), "card number"},
                 {with(R"("paymentMethod":{"token":"t","4242424242424242":"x"})"), "card data"},
                 {with(R"("paymentMethod":"4242424242424242")"), "card data"},
                 {with(R"("paymentMethod":{"token":"4242424242424242|12/30|123"})"), "card number"},
                 {with(R"("paymentMethod":{"token":"4242_4242_4242_4242"})"), "card number"},
                 {with(R"("paymentMethod":{})"), "token: is missing"},
                 {with(token + R"(,"accountId":)" + wallet), "accountId"},
                 {with(R"("creditAccountId":)" + wallet), "needs a paymentMethod"},
                 {with(R"("accountId":)" + wallet), "only through an internal provider"},
                 {with(token + R"(,"provider":"wallet")"), "only spends accounts"},
                 {with(R"("provider":"stripe")"), "only token payments"},
                 {with(token + R"(,"provider":"iyzico","buyer":{"name":"A"})"), "iyzico needs surname, identityNumber"},
                 {ProviderLab::byToken("iyzico", "100", "", "JPY"), "iyzico takes"},
                 {ProviderLab::byToken("stripe", "1.001", "", "KWD"), "two decimals"},
                 {ProviderLab::byToken("bank", "1.00", R"(,"creditAccountId":)" + wallet, "EUR"),
                  "the account is in TRY"}}) {
            const Reply reply = m_lab->post(body, "unburned");
            QVERIFY2(reply.status == 400 && reply.body.find(cause) != std::string::npos, (body + reply.body).c_str());
            QVERIFY(reply.body.find("4242") == std::string::npos);
        }
        QCOMPARE(m_lab->count("idempotency_record"), records);
    }

    void anOperatorResolvesAnUnknownTopUp()
    {
        const std::string wallet = m_lab->openWallet();
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        m_lab->admin({"provider", "add", "--name", "blind", "--url", m_lab->bankUrl(), "--capability", "none"},
                     "providerId");
        const Reply paid = m_lab->pay("blind", "7.00", R"(,"creditAccountId":)" + wallet);
        QCOMPARE(paid.member("status") + m_lab->available(wallet), "Unknown0.00"s);
        QCOMPARE(m_lab->owner("select tekil.end_unknown_payment('" + paid.member("operationId")
                              + "', 'charged', 1400, 'test', 'test', now())"),
                 "done"s);
        QCOMPARE(m_lab->available(wallet), "7.00"s);
        QCOMPARE(m_lab->sql(ProviderLab::balanceOf("suspense")), "700"s);
    }

    void aWalletIsSpentOnceWhereverTheEngineIsKilled()
    {
        const std::string wallet = m_lab->openWallet();
        topUp(wallet, "10.00");
        for (const char* place : {"claim.after", "accept.after", "finish.before", "finish.after"}) {
            const std::string body = payment("1.00", "TRY", R"("provider":"wallet","accountId":)" + wallet),
                              key = freshKey();
            const auto killed = Engine::start({"--workspace", m_lab->workspace(), "--listen", "127.0.0.1:0",
                                               "--admin-listen", "127.0.0.1:0", "--roles", "api"},
                                              {"TEKIL_FAULT="s + place + ":crash"}, m_lab->directory() / "killed.log");
            QCOMPARE(m_lab
                         ->send("POST", "/payments",
                                {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                                 "Idempotency-Key: " + key},
                                body, killed->port())
                         .status,
                     0);
            m_lab->expireLeases();
            QTRY_COMPARE_WITH_TIMEOUT(m_lab->post(body, key).status, 201, 20'000);
        }
        QCOMPARE(m_lab->available(wallet), "6.00"s);
    }
};

TEKIL_TEST(WalletsTest)

} // namespace

#include "wallets_test.moc"
