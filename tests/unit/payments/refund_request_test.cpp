// A merchant's request for a refund: read exactly, in its payment's currency, and fingerprinted with its target.
#include "core/payments/requests/request.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <set>

using namespace tekil;
using namespace tekil::payments;

namespace {

constexpr std::string_view kPayment = "018f0000-0000-7000-8000-000000000001";

Currency currency(const char* code)
{
    return Currency::fromCode(code).value();
}

// What it comes to: an amount's minor units, or the error's name.
std::string read(std::string_view body, const char* code = "TRY")
{
    const auto request = readRefundRequest(body);
    if (!request)
        return std::string(nameOf(request.error().code));
    const auto amount = amountOf(*request, Money(777, currency(code)));
    return amount ? std::to_string(amount->minor()) : std::string(nameOf(amount.error().code));
}

Sha256 hashOf(std::string_view body, std::string_view payment = kPayment)
{
    const RefundRequest request = readRefundRequest(body).value();
    return canonicalHash(request, payment, amountOf(request, Money(777, currency("TRY"))).value());
}

class RefundRequestTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void amountsAreReadInThePaymentsCurrency();
    void withoutAnAmountItRefundsWhatIsLeft()
    {
        QCOMPARE(read("{}"), "777");
        QCOMPARE(read(R"({"reason":"returned"})"), "777");
        QVERIFY(read(R"({"amount":""})") != "777");
        QVERIFY(hashOf("{}") != hashOf(R"({"amount":7.77})"));
        QVERIFY(hashOf("{}") == canonicalHash(RefundRequest(), kPayment, Money(1, currency("TRY"))));
    }
    void badInputIsRefused();
    void equalFormsHaveOneFingerprint();
    void everyMemberAndTheTargetChangeTheFingerprint();
    void aPaymentsFingerprintIsNeverARefunds();
};

void RefundRequestTest::amountsAreReadInThePaymentsCurrency()
{
    for (const char* body : {R"({"amount":40})", R"({"amount":"40.00"})", R"({"amount":4e1})", R"({"amount":40.0})"})
        QCOMPARE(read(body), std::string("4000"));
    QCOMPARE(read(R"({"amount":"40"})", "JPY"), std::string("40"));
    QCOMPARE(read(R"({"amount":"40.125"})", "KWD"), std::string("40125"));
    QCOMPARE(read(R"({"amount":"40.5"})", "JPY"), std::string("amount-invalid"));
}

void RefundRequestTest::badInputIsRefused()
{
    for (const char* body :
         {"", "[]", R"({"currency":"TRY"})", "null", R"({"amount":null})", R"({"amount":true})", R"({"amount":[1]})",
          R"({"amount":1,"amount":1})", R"({"amount":1,"invoiceId":1})", R"({"amount":1,"reason":""})",
          R"({"amount":1,"reason":1})", R"({"amount":1,"currency":1})"})
        QCOMPARE(read(body), std::string("request-invalid"));
    for (const char* body : {R"({"amount":0})", R"({"amount":-1})", R"({"amount":"1.001"})", R"({"amount":"x"})",
                             R"({"amount":"99999999999999999999"})"})
        QCOMPARE(read(body), std::string("amount-invalid"));
    for (const char* body : {R"({"amount":1,"currency":"EUR"})", R"({"amount":1,"currency":"eur"})"})
        QCOMPARE(read(body), std::string("currency-invalid"));
    QCOMPARE(read("{\"amount\":1,\"reason\":\"" + std::string(501, 'x') + "\"}"), std::string("request-invalid"));
}

void RefundRequestTest::equalFormsHaveOneFingerprint()
{
    QVERIFY(hashOf(R"({"amount":40,"reason":"size"})") == hashOf(R"({ "reason" : "si\u007ae", "amount" : "40.00" })"));
}

void RefundRequestTest::everyMemberAndTheTargetChangeTheFingerprint()
{
    const std::set<Sha256> all{hashOf(R"({"amount":40})"),
                               hashOf(R"({"amount":41})"),
                               hashOf(R"({"amount":40,"currency":"TRY"})"),
                               hashOf(R"({"amount":40,"reason":"size"})"),
                               hashOf(R"({"amount":40,"reason":"TRY"})"),
                               hashOf(R"({"amount":40})", "018f0000-0000-7000-8000-000000000002")};
    QCOMPARE(all.size(), std::size_t(6));
}

void RefundRequestTest::aPaymentsFingerprintIsNeverARefunds()
{
    const auto payment = readPaymentRequest(R"({"invoiceId":1,"amount":40,"currency":"TRY"})");
    QVERIFY(payment.ok());
    QVERIFY(canonicalHash(*payment) != hashOf(R"({"amount":40,"currency":"TRY"})"));
}

} // namespace

TEKIL_TEST(RefundRequestTest)
#include "refund_request_test.moc"
