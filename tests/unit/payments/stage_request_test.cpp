// The members `capture` and `checkout`, and the bodies of a capture and a cancellation.
#include "core/payments/requests/request.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <set>

using namespace tekil;
using namespace std::string_literals;

namespace {

Result<payments::PaymentRequest> readWith(const std::string& members)
{
    return payments::readPaymentRequest("{\"invoiceId\":1,\"amount\":1,\"currency\":\"TRY\"" + members + "}");
}

std::string checkoutTo(const std::string& url, const std::string& more = {})
{
    return ",\"checkout\":{\"returnUrl\":" + quoteJson(url) + more + "}";
}

const std::string kShop = "https://shop.example";

} // namespace

class StageRequestTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReturnUrlIsAbsoluteHttpsOrLoopback()
    {
        for (const char* url : {"https://shop.example", "HTTPS://shop.example:8443/a?b=c#d", "http://localhost:8000/",
                                "http://127.0.0.1/back", "http://[::1]:1/", "https://shop.example/?next=file:///x"})
            QVERIFY2(readWith(checkoutTo(url)).ok(), url);
        for (const std::string& url : {""s,
                                       "/back"s,
                                       "shop.example"s,
                                       "//shop.example"s,
                                       "https://"s,
                                       "https:///x"s,
                                       "https:/x"s,
                                       "https:x"s,
                                       "http://shop.example"s,
                                       "http://127.0.0.1.shop.example"s,
                                       "http://localhost.shop.example"s,
                                       "http://localhost@shop.example"s,
                                       "http://127.0.0.1\\@shop.example"s,
                                       "https://a:b@shop.example"s,
                                       "javascript:alert(1)"s,
                                       "ftp://localhost"s,
                                       " " + kShop,
                                       kShop + "/a b",
                                       kShop + "/\r\nSet-Cookie: a",
                                       kShop + ":99999",
                                       kShop + "/ş",
                                       kShop + "/" + std::string(2'000, 'a')}) {
            const auto request = readWith(checkoutTo(url));
            QVERIFY2(!request.ok() && request.error().detail.starts_with("checkout.returnUrl: "), url.c_str());
        }
    }

    void aBadMemberOrCombinationIsNamed()
    {
        for (const auto& [members, name] :
             {std::pair(",\"capture\":\"later\""s, "capture: "),
              {",\"capture\":true", "capture: "},
              {",\"checkout\":true", "checkout: "},
              {",\"checkout\":{}", "checkout.returnUrl: is missing"},
              {checkoutTo(kShop, ",\"saveMethod\":1"), "checkout.saveMethod: "},
              {checkoutTo(kShop, ",\"cardNumber\":\"4242\""), "checkout.cardNumber: "},
              {checkoutTo(kShop) + ",\"accountId\":101", "accountId: "},
              {checkoutTo(kShop) + ",\"paymentMethod\":{\"token\":\"t\"}", "paymentMethod: "},
              {",\"capture\":\"manual\",\"creditAccountId\":101", "creditAccountId: "}}) {
            const auto request = readWith(members);
            QVERIFY2(!request.ok() && request.error().detail.starts_with(name), members.c_str());
        }
    }

    void theHashFollowsWhatIsAskedFor()
    {
        const auto hashOf = [](const std::string& members) { return payments::canonicalHash(*readWith(members)); };
        const std::string manual = ",\"capture\":\"manual\"";
        const std::set<Sha256> different{hashOf(""),
                                         hashOf(manual),
                                         hashOf(checkoutTo(kShop)),
                                         hashOf(checkoutTo(kShop + "/")),
                                         hashOf(checkoutTo(kShop) + manual),
                                         hashOf(checkoutTo(kShop, ",\"saveMethod\":true"))};
        QCOMPARE(different.size(), 6U);
        QCOMPARE(hashOf(",\"capture\":\"automatic\",\"checkout\":null"), hashOf(""));
        QCOMPARE(hashOf(checkoutTo(kShop, ",\"saveMethod\":false")), hashOf(checkoutTo(kShop)));
    }

    void aCaptureIsOfTheWholeAmountUnlessItNamesOne()
    {
        const auto amountOf = [](std::string_view body) {
            const auto step = payments::readStepRequest(body, OperationKind::Capture);
            const auto amount = step ? payments::amountOf(*step, Money(10'000, *Currency::fromCode("TRY")))
                                     : step.error();
            return amount ? amount->decimal() : amount.error().detail.substr(0, amount.error().detail.find(':'));
        };
        for (const char* whole : {"", "{}", "{\"amount\":null}", "{\"amount\":1e2,\"currency\":\"try\"}"})
            QCOMPARE(amountOf(whole), "100.00"s);
        for (const char* bad : {"{\"amount\":0}", "{\"amount\":-1}", "{\"amount\":\"1.001\"}", "{\"amount\":[]}"})
            QCOMPARE(amountOf(bad), "amount"s);
        QCOMPARE(amountOf("{\"currency\":\"EUR\"}"), "currency"s);
    }
};

TEKIL_TEST(StageRequestTest)
#include "stage_request_test.moc"
