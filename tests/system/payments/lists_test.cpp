// Lists and metadata over HTTP, with every payment passing through the queue.
#include "core/base/json.h"
#include "tests/support/clear_text.h"
#include "tests/support/in_thread.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/support/version_2.h"
#include "tests/support/webhook_receiver.h"

#include <QTest>

#include <future>
#include <set>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class SearchTest : public QObject {
    Q_OBJECT

    WebhookReceiver m_receiver;
    std::unique_ptr<EngineLab> m_lab;

    Reply post(const std::string& path, const std::string& body, const std::string& key = freshKey()) const
    {
        return m_lab->send("POST", path,
                           {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                            "Idempotency-Key: " + key, "Prefer: wait=30"},
                           body);
    }
    Reply move(const std::string& path, const std::string& reference, const std::string& members,
               const std::string& amount = "1.00") const
    {
        return post(path,
                    "{\"currency\":\"TRY\",\"amount\":\"" + amount + R"(","reference":")" + reference + "\"," + members
                        + "}",
                    reference);
    }
    // One member of every item, through all pages.
    Texts walk(const std::string& target, std::string_view member) const
    {
        Texts all;
        std::string cursor;
        do {
            const JsonValue page
                = parseJson(m_lab->get(target + (cursor.empty() ? "" : "&cursor=" + cursor)).body).value();
            for (const JsonValue& item : page.members.front().value.items)
                all.emplace_back(item.textOf(member));
            cursor = page.textOf("nextCursor");
        } while (!cursor.empty());
        return all;
    }
    bool isSent(const std::string& type, const std::string& text) const
    {
        return std::ranges::any_of(m_receiver.received(), [&](const ReceivedWebhook& webhook) {
            return webhook.type == type && webhook.body.find(text) != std::string::npos;
        });
    }
    // With names that other code looks for in responses.
    static std::string metadataOf(const std::string& order)
    {
        return "\"metadata\":{\"a\":\"}\\\",\\\"reason\\\":\\\"\",\"encryptedPaymentMethod\":\"x\",\"order\":\"" + order
               + "\",\"reason\":\"r\",\"token\":\"t\"}";
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<EngineLab>(
            LabOptions{.providerArguments = {"--features", "authorize,checkout,withdraw", "--timeout", kLongTimeout},
                       .config = "dispatch = \"queue\"\n"});
        m_lab->admin({"merchant", "webhook", "--name", "shop", "--url", m_receiver.url(), "--allow-private"}, "secret");
        for (const char* allowed : {"refunds", "withdrawals"})
            m_lab->admin({"merchant", allowed, "--name", "shop", "--on"}, "merchantId");
    }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->tekild({"verify"}).exitCode, 0);
        m_lab.reset();
    }

    void metadataIsInEveryResponseListAndWebhook()
    {
        const std::string metadata = metadataOf("Ş-1"), filter = "?metadata.order=%C5%9E-1", account = m_lab->account();
        const std::string wallet = post("/accounts", R"({"currency":"TRY"})").member("accountId");
        const auto check = [&](const std::string& path, const std::string& body, const std::string& list,
                               const std::string& event) {
            const std::string key = freshKey();
            const Reply made = post(path, body, key), read = m_lab->get(made.header("Location"));
            QVERIFY2(made.status == 201 && made.body.find(metadata) != std::string::npos, made.body.c_str());
            QCOMPARE(post(path, body, key).body, made.body);
            QCOMPARE(post(path, std::string(body).replace(body.find("Ş"), 2, "S"), key).status, 422);
            QCOMPARE(read.body, list == "payments" ? asRead(made.body) : made.body);
            QVERIFY(m_lab->get("/" + list + filter).body.starts_with("{\"" + list + "\":[" + read.body));
            if (!event.empty())
                QTRY_VERIFY(isSent(event, metadata));
        };
        check("/payments", payment("9.00", "TRY", metadata), "payments", "payment.completed");
        const std::string paid = "/payments/" + walk("/payments" + filter, "operationId").at(0);
        check(paid + "/refunds", R"({"amount":1,)" + metadata + "}", "refunds", "refund.completed");
        QVERIFY(m_lab->get("/payments" + filter).body.find(m_lab->get(paid).body) != std::string::npos);
        check("/payments", payment("9.00", "TRY", R"("capture":"manual",)" + metadata), "payments",
              "payment.authorized");
        const std::string common = R"({"reference":"r","amount":1,"currency":"TRY",)" + metadata;
        check("/transfers", common + R"(,"fromAccountId":)" + account + R"(,"toAccountId":)" + wallet + "}",
              "transfers", "");
        check("/withdrawals", common + R"(,"destination":{"token":"ba_1"}})", "withdrawals", "withdrawal.completed");
        QCOMPARE(m_lab->sql("select count(metadata) from tekil.idempotency_record"), "0"s);
    }

    void aListedCheckoutHasItsSavedCardInClear()
    {
        const Reply page = post(
            "/payments",
            payment("2.00", "TRY",
                    "\"checkout\":{\"returnUrl\":\"https://shop.example\",\"saveMethod\":true}," + metadataOf("card")));
        const std::string url = page.member("redirectUrl");
        QVERIFY(page.body.find(metadataOf("card")) != std::string::npos);
        exchange(m_lab->bankPort(), "POST", url.substr(url.find('/', 8)), {}, "action=approve");
        m_lab->sql("update tekil.staged_payment set inquiry_at = now() where inquiry_at is not null and saves_method");
        QTRY_COMPARE(m_lab->get(page.header("Location")).member("status"), "Completed"s);
        const std::string read = m_lab->get(page.header("Location")).body;
        QVERIFY(read.find(metadataOf("card")) != std::string::npos
                && read.find(R"("paymentMethod":{"token")") != std::string::npos);
        QCOMPARE(m_lab->get("/payments?metadata.order=card").body,
                 R"({"payments":[)" + read + R"(],"nextCursor":null})");
    }

    void transfersAndWithdrawalsAreFilteredAndNamedInEntries()
    {
        const std::string wallet = post("/accounts", R"({"currency":"TRY"})").member("accountId");
        const std::string collection = walk("/balances?limit=1", "accountId").at(0),
                          own = R"("destination":{"token":"ba_1"},"accountId":)" + wallet;
        QCOMPARE(m_lab->get("/accounts/" + collection).status, 200);
        const Reply in = move("/transfers", "in", R"("fromAccountId":)" + collection + R"(,"toAccountId":)" + wallet,
                              "3.00");
        move("/transfers", "out", R"("fromAccountId":)" + wallet + R"(,"toAccountId":)" + collection, "4.00");
        const std::string back = move("/withdrawals", "back", own).member("withdrawalId");
        const std::string kept = move("/withdrawals", "kept", own).member("withdrawalId");
        move("/withdrawals", "much", own, "4.00");
        m_lab->sql("select tekil.return_withdrawal('" + back + "', 'closed', 'test', null)");
        const std::string ofWallet = "?limit=1&accountId=" + wallet;
        QCOMPARE(walk("/transfers" + ofWallet, "reference"), Texts({"out", "in"}));
        QCOMPARE(walk("/transfers?status=Failed", "reference"), Texts({"out"}));
        QCOMPARE(walk("/transfers?reference=in", "reference"), Texts({"in"}));
        QCOMPARE(walk("/withdrawals" + ofWallet, "reference"), Texts({"much", "kept", "back"}));
        QCOMPARE(walk("/withdrawals" + ofWallet + "&status=Completed", "reference"), Texts({"kept"}));
        QCOMPARE(walk("/withdrawals?status=Returned", "reference"), Texts({"back"}));
        QCOMPARE(walk("/withdrawals?status=Failed&reference=much", "reference"), Texts({"much"}));
        QCOMPARE(walk("/accounts/" + wallet + "/entries?limit=1", "withdrawalId"), Texts({back, kept, back, ""}));
        QCOMPARE(walk("/accounts/" + collection + "/entries?limit=2", "transferId").at(0), in.member("transferId"));
    }

    void pagesNeitherRepeatNorSkipWhileOthersPay()
    {
        std::vector<std::future<void>> writers;
        writers.reserve(4);
        for (int i = 0; i < 4; ++i)
            writers.push_back(inThread([this] {
                for (int n = 0; n < 15; ++n)
                    post("/payments", payment("0.10"));
            }));
        int walks = 0;
        for (auto& writer : writers)
            while (writer.wait_for(std::chrono::seconds(0)) != std::future_status::ready || walks == 0) {
                const Texts before = walk("/payments?limit=200", "operationId"),
                            paged = walk("/payments?limit=7", "operationId");
                const std::set once(paged.begin(), paged.end());
                QCOMPARE(once.size(), paged.size());
                QVERIFY(std::ranges::all_of(before, [&once](const std::string& id) { return once.contains(id); }));
                ++walks;
            }
        QCOMPARE(std::ssize(walk("/payments?limit=7", "operationId")), m_lab->count("payment"));
    }

    void erasureLeavesNoMetadataOrDestination()
    {
        m_receiver.respondWith(500);
        const std::string metadata = metadataOf("PRIVATE"), texts = R"("description":"PRIVATE",)" + metadata;
        const std::string wallet = post("/accounts", R"({"currency":"TRY","customerId":"C-9"})").member("accountId");
        const Reply paid = post("/payments",
                                payment("5.00", "TRY", R"("customerId":"C-9","capture":"manual",)" + metadata));
        QCOMPARE(post(paid.header("Location") + "/capture", "{}").status, 201);
        QCOMPARE(post(paid.header("Location") + "/refunds", R"({"amount":1,)" + metadata + "}").status, 201);
        const std::string parties = R"(,"fromAccountId":)" + m_lab->account() + R"(,"toAccountId":)" + wallet;
        QCOMPARE(move("/transfers", "private", texts + parties).status, 201);
        BankHold hold(*m_lab);
        auto withdrawn = inThread([&] {
            return move("/withdrawals", "secret",
                        texts + R"(,"destination":{"token":"PRIVATE"},"accountId":)" + wallet);
        });
        QVERIFY(hold.reaches(1));
        const Texts erase{"admin", "customer", "erase", "--merchant", "shop", "--customer", "C-9"};
        std::string refusal;
        QVERIFY(m_lab->tekild(erase, &refusal).exitCode != 0);
        QVERIFY2(refusal.find("withdrawal") != std::string::npos, refusal.c_str());
        hold.release();
        QCOMPARE(withdrawn.get().status, 201);
        QVERIFY(m_lab->becomes("select count(*) from tekil.webhook_delivery where body like '%PRIVATE%'", "4"));

        QCOMPARE(m_lab->tekild(erase).exitCode, 0);
        QCOMPARE(m_lab->owner(tablesWith("PRIVATE")), ""s);
        QCOMPARE(m_lab->sql("select bool_and(body::jsonb -> 'data' ? 'createdAt') from tekil.webhook_delivery"), "t"s);
        QCOMPARE(move("/transfers", "private", texts + parties).problem(), "key-expired"s);
        QCOMPARE(walk("/payments?metadata.order=%C5%9E-1", "status").size(), std::size_t{2});
    }
};

TEKIL_TEST(SearchTest)
#include "lists_test.moc"
