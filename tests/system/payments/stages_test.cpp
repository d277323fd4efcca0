// Authorizations and checkouts through a running engine and tekil-bank.
#include "tests/support/in_thread.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"

#include <QTest>

#include <fstream>
#include <future>

using namespace tekil::test;
using namespace std::string_literals;

namespace {

constexpr int kWait = 60'000;
const std::string kManual = "\"capture\":\"manual\"";
const std::string kCheckout = "\"checkout\":{\"returnUrl\":\"https://shop.example/back\",\"saveMethod\":true}";

} // namespace

class StagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // Every request goes through the queue, which the other tests of staged payments do not use.
    void initTestCase()
    {
        m_lab = std::make_unique<EngineLab>(
            LabOptions{.providerArguments = {"--features", "authorize,checkout", "--timeout", kLongTimeout},
                       .config = "dispatch = \"queue\"\n"});
        m_lab->admin({"merchant", "webhook", "--name", "shop", "--url", m_receiver.url(), "--allow-private"}, "secret");
        m_lab->admin({"provider", "add", "--name", "wallets", "--kind", "internal"}, "providerId");
        m_lab->admin({"provider", "add", "--name", "plain", "--url", m_lab->bankUrl(), "--capability", "inquiry",
                      "--features", "checkout"},
                     "providerId");
    }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->judge(), ""s);
        QCOMPARE(m_lab->count("reconciliation_case"), 0);
        m_lab.reset();
    }

    void anUnsupportedRequestUsesNoKey()
    {
        for (const auto& [members, cause] :
             {std::pair(kManual + ",\"provider\":\"plain\"", "feature \"authorize\""),
              {kManual + "," + kCheckout + ",\"provider\":\"plain\"", "feature \"authorize\""},
              {kCheckout + ",\"provider\":\"wallets\"", "does not support checkout"}}) {
            const Reply reply = m_lab->post(payment("1.00", "TRY", members), "unused");
            QVERIFY2(reply.status == 400 && reply.member("detail").find(cause) != std::string::npos,
                     reply.body.c_str());
        }
        QCOMPARE(m_lab->post(payment("1.00"), "unused").status, 201);
    }

    void withoutEventsAnInquiryFindsThePaymentAndTheExpiry()
    {
        const Reply paid = open(kCheckout);
        QCOMPARE(approve(paid), 303);
        m_lab->script("{\"pageLifetimeMs\":1000}");
        const Reply abandoned = open(kCheckout);
        QTRY_COMPARE_WITH_TIMEOUT(status(paid), "Completed"s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(now(abandoned).member("failureCode"), "expired"s, kWait);
    }

    void aCheckoutTopsUpAWalletThatIsThenHeldAndCaptured()
    {
        startEvents();
        const std::string wallet = post("/accounts", "{\"currency\":\"TRY\"}").member("accountId");
        const Reply topUp = open(kCheckout + ",\"creditAccountId\":" + wallet);
        approve(topUp);
        QTRY_COMPARE_WITH_TIMEOUT(webhooksOf(topUp), " payment.completed"s, kWait);
        const std::string body = now(topUp).body, method = body.substr(body.find("\"paymentMethod\""));
        QVERIFY(m_receiver.received().back().body.ends_with(method + "}"));
        QCOMPARE(m_lab->post(payment("1.00", "TRY", method.substr(0, method.size() - 1)), freshKey()).status, 201);
        QCOMPARE(m_lab->sql("select count(*) from tekil.provider_event e where e::text like '%pm_saved%'"), "0"s);

        const Reply hold = open(kManual + ",\"provider\":\"wallets\",\"accountId\":" + wallet);
        QCOMPARE(m_lab->get("/accounts/" + wallet).member("reserved"), "20.00"s);
        const Reply captured = post(pathOf(hold) + "/capture", "{\"amount\":15}");
        QCOMPARE(captured.header("Location"), pathOf(hold));
        QCOMPARE(m_lab->get("/accounts/" + wallet).member("available"), "5.00"s);
        QTRY_COMPARE_WITH_TIMEOUT(webhooksOf(hold), " payment.authorized payment.completed"s, kWait);
    }

    void ofCapturesAndCancellationsAtOnceOneTakesEffect()
    {
        const Reply hold = open(kManual);
        const std::int64_t before = m_lab->bankCount("stepRequests");
        std::vector<std::future<int>> sent;
        for (const char* path : {"/capture", "/cancel", "/capture", "/cancel", "/capture", "/cancel"})
            sent.push_back(inThread([&, path] { return post(pathOf(hold) + path, "{}").status; }));
        std::vector<int> statuses;
        for (auto& one : sent)
            statuses.push_back(one.get());
        std::ranges::sort(statuses);
        QCOMPARE(statuses, (std::vector{201, 409, 409, 409, 409, 409}));
        QCOMPARE(m_lab->bankCount("stepRequests"), before + 1);
    }

    void aLostCaptureResponseIsFoundByInquiry()
    {
        const Reply hold = open(kManual);
        m_lab->script("{\"rules\":[{\"when\":{\"attempt\":1},\"do\":\"close\"}]}");
        QCOMPARE(post(pathOf(hold) + "/capture", "{\"amount\":5}").status, 202);
        QTRY_COMPARE_WITH_TIMEOUT(webhooksOf(hold), " payment.authorized payment.unknown payment.completed"s, kWait);
        QCOMPARE(m_lab->chargesOf(hold.member("operationId")), 1);
    }

    void anExpiredHoldIsCanceledAtTheProvider()
    {
        const Reply hold = open(kManual);
        const std::int64_t before = m_lab->bankCount("cancellations");
        m_lab->sql("update tekil.staged_payment set overdue_at = now() where reached = 'Authorized'");
        QTRY_COMPARE_WITH_TIMEOUT(webhooksOf(hold), " payment.authorized payment.canceled"s, kWait);
        QCOMPARE(now(hold).member("cancellationReason"), "expired"s);
        QCOMPARE(m_lab->bankCount("cancellations"), before + 1);
    }

private:
    static std::string pathOf(const Reply& made) { return "/payments/" + made.member("operationId"); }
    Reply post(const std::string& path, const std::string& body) const
    {
        return m_lab->send("POST", path,
                           {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                            "Idempotency-Key: " + freshKey(), "Prefer: wait=30"},
                           body);
    }
    Reply open(const std::string& members) const { return post("/payments", payment("20.00", "TRY", members)); }
    Reply now(const Reply& made) const { return m_lab->get(pathOf(made)); }
    std::string status(const Reply& made) const { return now(made).member("status"); }
    int approve(const Reply& page) const
    {
        const std::string url = page.member("redirectUrl");
        return exchange(m_lab->bankPort(), "POST", url.substr(url.find('/', 8)), {}, "action=approve").status;
    }
    void startEvents() const
    {
        const std::string secret = "the event secret of this test", file = m_lab->directory() / "events";
        std::ofstream(file) << secret;
        m_lab->admin({"provider", "events", "--name", "bank", "--secret-file", file}, "providerId");
        const std::string url = "http://127.0.0.1:" + std::to_string(m_lab->engine().port()) + "/providers/bank/events";
        QCOMPARE(exchange(m_lab->bankPort(), "POST", "/events", {"Content-Type: application/json"},
                          tekil::JsonWriter().member("url", url).member("secret", secret).take())
                     .status,
                 200);
    }
    std::string webhooksOf(const Reply& made) const
    {
        std::string types;
        for (const ReceivedWebhook& webhook : m_receiver.received())
            if (webhook.operationId == made.member("operationId"))
                types += " " + webhook.type;
        return types;
    }

    WebhookReceiver m_receiver;
    std::unique_ptr<EngineLab> m_lab;
};

TEKIL_TEST(StagesTest)
#include "stages_test.moc"
