// A provider's outage stays small: a few failures open the circuit breaker, and a checkout without a page fails.
#include "tests/support/in_thread.h"
#include "tests/system/providers/hosted_shop.h"

#include <QRegularExpression>

#include <future>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::test::hosted;

namespace {

constexpr const char* kBadGateway = R"({"rules":[{"do":"error","status":502}]})";

class OutageTest : public QObject, HostedShop {
    Q_OBJECT

    static Texts everyAdapter() { return {"bank", "stripe", "iyzico"}; }

    bool isLogged(const std::string& pattern) const
    {
        const QRegularExpression line(QString::fromStdString(pattern));
        return QString::fromStdString(m_lab->engine().log()).contains(line);
    }
    static std::string summaryOf(const Reply& reply)
    {
        return std::to_string(reply.status) + " " + reply.member("status") + " " + reply.member("retry");
    }
    void addUnreachable(const std::string& name) const
    {
        m_lab->admin({"provider", "add", "--name", name, "--url", "http://127.0.0.1:" + std::to_string(freePort()),
                      "--capability", "none", "--features", "checkout"},
                     "providerId");
        m_lab->admin({"merchant", "grant", "--name", "shop", "--provider", name}, "name");
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<ProviderLab>();
        m_lab->admin({"provider", "set", "--name", "bank", "--features", "checkout"}, "providerId");
        addUnreachable("refusing");
    }

    void cleanup() { m_lab->script("{}"); }

    void cleanupTestCase()
    {
        const Ended verified = m_lab->tekild({"verify"});
        m_lab.reset();
        QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    }

    void aCheckoutWithoutAPageFailsWhenItsClientsWaitEnds()
    {
        for (const std::string& provider : everyAdapter()) {
            const std::string body = checkoutBody(provider, "9.00"), key = freshKey();
            m_lab->script(kBadGateway);
            const Reply failed = m_lab->post(body, key, {"Prefer: wait=1"});
            QVERIFY2(reaches(failed, "Failed"), provider.c_str());
            QCOMPARE(summaryOf(m_lab->post(body, key)), "402 Failed new-key"s);
            m_lab->script("{}");
            QCOMPARE(summaryOf(m_lab->post(body, freshKey(), {"Prefer: wait=30"})), "202 AwaitingCustomer "s);
        }
    }

    void theWaitingClientLearnsThatItsCheckoutFailed()
    {
        const BankHold silence(*m_lab);
        std::vector<std::future<Reply>> replies;
        for (const char* provider : {"refusing", "stripe"})
            replies.push_back(inThread([this, body = checkoutBody(provider, "9.00")] {
                return m_lab->post(body, freshKey(), {"Prefer: wait=6"});
            }));
        for (auto& reply : replies)
            QCOMPARE(summaryOf(reply.get()), "402 Failed new-key"s);
    }

    void aPageThatArrivesWithinTheWaitIsReturned()
    {
        m_lab->script(R"({"rules":[{"when":{"attempt":1},"do":"close"}]})");
        for (const std::string& provider : everyAdapter())
            QCOMPARE(summaryOf(m_lab->post(checkoutBody(provider, "9.00"), freshKey(), {"Prefer: wait=30"})),
                     "202 AwaitingCustomer "s);
    }

    void aClientThatDoesNotWaitGetsItsPageLater()
    {
        const Reply started = m_lab->post(checkoutBody("stripe", "9.00"), freshKey(), {"Prefer: respond-async"});
        QCOMPARE(started.status, 202);
        QVERIFY(reaches(started, "AwaitingCustomer"));
    }

    // Last, because it leaves the breakers open. The restart forgets the earlier calls.
    void threeFailedOperationsOpenTheBreakerAndNameTheProvider()
    {
        m_lab->owner("update tekil.provider set breaker_failures = 3, breaker_open = '1 minute', "
                     "version = version + 1");
        m_lab->engine().terminate();
        m_lab->restart();
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"error","status":502}]})");
        for (const auto& [provider, error] : {std::pair("bank"s, "HTTP 50[12]"),
                                              {"stripe", "HTTP 50"},
                                              {"iyzico", "HTTP 50"},
                                              {"refusing", "refused"}}) {
            for (int order = 0; order < 3; ++order)
                m_lab->post(checkoutBody(provider, "9.00"), freshKey(), {"Prefer: respond-async"});
            QTRY_VERIFY2(isLogged("provider " + provider + ": circuit breaker open.*" + error), provider.c_str());
            QCOMPARE(checkout(provider, "9.00").problem(), "provider-unavailable"s);
        }
        QVERIFY(m_lab->becomes(
            "select count(distinct subject) from tekil.alarm where kind = 'provider' and cause = 'unreachable'", "4"));
    }
};

TEKIL_TEST(OutageTest)

} // namespace

#include "outage_test.moc"
