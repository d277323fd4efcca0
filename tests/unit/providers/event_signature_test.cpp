// The signature of a provider's event: right, wrong, old, and everything that is no signature.
#include "core/providers/event_signature.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::providers;
using namespace std::chrono_literals;

namespace {

constexpr std::string_view kSecret = "0123456789abcdef";
constexpr std::string_view kBody = R"({"operationId":"1"})";
constexpr std::chrono::seconds kNow{1'800'000'000};

class EventSignatureTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itIsTheOneThatOthersCompute();
    void anythingChangedIsWrong();
    void onlyFiveMinutesAreTolerated();
    void oneGoodOneOfSeveralIsEnough();
    void whatIsNoSignatureIsMalformed();
};

// printf '1800000000.{"operationId":"1"}' | openssl dgst -sha256 -hmac 0123456789abcdef
void EventSignatureTest::itIsTheOneThatOthersCompute()
{
    QCOMPARE(signatureOf(kBody, kSecret, kNow),
             std::string("t=1800000000,v1=5541c75ce5db9e25fb734f7e76cae50d404c942171e0c95f4731534d561a67fc"));
    QVERIFY(checkSignature(signatureOf(kBody, kSecret, kNow), kBody, kSecret, kNow) == SignatureCheck::Good);
}

void EventSignatureTest::anythingChangedIsWrong()
{
    const std::string good = signatureOf(kBody, kSecret, kNow);
    QVERIFY(checkSignature(good, std::string(kBody) + " ", kSecret, kNow) == SignatureCheck::Wrong);
    QVERIFY(checkSignature(good, kBody, "0123456789abcdeF", kNow) == SignatureCheck::Wrong);
    QVERIFY(checkSignature(signatureOf(kBody, kSecret, kNow + 1s).substr(0, 12) + good.substr(12), kBody, kSecret, kNow)
            == SignatureCheck::Wrong);
    QVERIFY(checkSignature(good.substr(0, good.size() - 1), kBody, kSecret, kNow) == SignatureCheck::Wrong);
}

void EventSignatureTest::onlyFiveMinutesAreTolerated()
{
    const std::string good = signatureOf(kBody, kSecret, kNow);
    for (const auto off : {-300s, 0s, 300s})
        QVERIFY(checkSignature(good, kBody, kSecret, kNow + off) == SignatureCheck::Good);
    for (const auto off : {-301s, 301s, 86'400s})
        QVERIFY(checkSignature(good, kBody, kSecret, kNow + off) == SignatureCheck::Stale);
}

void EventSignatureTest::oneGoodOneOfSeveralIsEnough()
{
    const std::string good = signatureOf(kBody, kSecret, kNow);
    QVERIFY(checkSignature(good + ",v1=00", kBody, kSecret, kNow) == SignatureCheck::Good);
    QVERIFY(checkSignature(signatureOf(kBody, "another secret here", kNow) + good.substr(12), kBody, kSecret, kNow)
            == SignatureCheck::Good);
}

void EventSignatureTest::whatIsNoSignatureIsMalformed()
{
    for (const char* text : {"", "t=1800000000", "v1=00", "t=,v1=00", "t=x,v1=00", "t=-1,v1=00", "t=1,t=1,v1=00",
                             "t=99999999999999999999,v1=00", "hello", "t=1;v1=00", "t=1,v2=00"})
        QVERIFY2(checkSignature(text, kBody, kSecret, kNow) == SignatureCheck::Malformed, text);
}

} // namespace

TEKIL_TEST(EventSignatureTest)
#include "event_signature_test.moc"
