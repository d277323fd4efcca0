// What is particular to Stripe and iyzico, the rate limit, and the encryption of secrets.
#include "core/base/digest.h"
#include "core/base/sealed_box.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/iyzico/iyzico_requests.h"
#include "core/providers/stripe/stripe_amounts.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace {

using namespace tekil;
using namespace tekil::providers;
using namespace std::chrono_literals;
using namespace std::string_literals;

Money money(const char* amount, const char* currency)
{
    return *Money::fromDecimal(amount, *Currency::fromCode(currency));
}

class DialectsTest : public QObject {
    Q_OBJECT

    const Subject m_charge{.operationId = Uuid::next(), .amount = money("10.50", "TRY"), .reference = "pi_1"};

    std::string intent(const std::string& status, const std::string& id = "pi_1") const
    {
        return "{\"object\":\"payment_intent\",\"amount\":1050,\"currency\":\"try\",\"id\":\"" + id + R"(","status":")"
               + status + "\",\"metadata\":{\"operation_id\":\"" + m_charge.operationId.text() + "\"}}";
    }
    ChargeOutcome sent(const char* kind, int status, const std::string& body) const
    {
        return classify(*findAdapter(kind), http::Answered{status, {}, body},
                        {.subject = m_charge, .body = {}, .sendBefore = {}}, {});
    }

private Q_SLOTS:
    // Made by the providers' own SDKs.
    void signaturesMatchTheVectors()
    {
        QCOMPARE(iyzico::signatureOf("lab-secret", "123", "/payment/detail?x=1", R"({"paymentId":"1"})"),
                 "348e48065e670d0dbf4a200d402217fa5f7117201db662afa13449a82f9f943c"s);
        http::Request event;
        event.body = "{}";
        event.headers.add("Stripe-Signature",
                          "t=1700000000,v1=d3365f5501f679a8cb00b7fb78953c0f5503e48f8670a9bf563123ef39fe18a9,v0=ab");
        QVERIFY(findAdapter("stripe")->checkEvent(event, "lab-secret", 1'700'000'300s) == SignatureCheck::Good);
        QVERIFY(findAdapter("stripe")->checkEvent(event, "lab-secret", 1'700'000'301s) == SignatureCheck::Stale);
    }

    void stripeAmountsFollowItsCurrencyExceptions()
    {
        for (const auto& [amount, currency, sentAs] : {std::tuple("10.50", "EUR", 1'050),
                                                       {"500", "JPY", 500},
                                                       {"500", "ISK", 50'000},
                                                       {"500.00", "MGA", 500},
                                                       {"10.50", "HUF", 1'050},
                                                       {"1.250", "KWD", 1'250}}) {
            QCOMPARE(toStripeAmount(money(amount, currency)).value(), sentAs);
            QCOMPARE(fromStripeAmount(std::to_string(sentAs), *Currency::fromCode(currency)), std::string(amount));
        }
        for (const auto& [amount, currency] : {std::pair("500.50", "MGA"),
                                               {"1.251", "KWD"},
                                               {"500", "UGX"},
                                               {"1", "CLF"},
                                               {"10000000000.00", "EUR"},
                                               {"10000000000", "ISK"}})
            QVERIFY2(!toStripeAmount(money(amount, currency)).ok(), currency);
    }

    void aStripeIntentThatCanStillSucceedIsNotDeclined()
    {
        const auto cardError = [](const std::string& object) {
            return R"({"error":{"type":"card_error","payment_intent":)" + object + "}}";
        };
        QVERIFY(sent("stripe", 402, cardError(intent("requires_payment_method"))).proof == Proof::Declined);
        for (const std::string& object : {intent("requires_action"), intent("succeeded"), intent("canceled", "pi_2")})
            QVERIFY(sent("stripe", 402, cardError(object)).proof == Proof::Unknown);
        const auto ask = [this](const std::string& body) {
            return classifyInquiry(*findAdapter("stripe"), http::Answered{200, {}, body}, m_charge);
        };
        QVERIFY(ask(intent("requires_confirmation")).isUnconfirmed);
        QVERIFY(ask(intent("canceled")).charge.proof == Proof::Declined);
        for (const char* status : {"processing", "requires_action", "requires_capture"})
            QVERIFY(ask(intent(status)).charge.code == "pending");
    }

    void aSearchWithSeveralIntentsProvesOnlyASuccess()
    {
        Subject lost = m_charge;
        lost.reference.clear();
        const auto search = [&lost](const std::string& items) {
            return classifyInquiry(*findAdapter("stripe"), http::Answered{200, {}, R"({"data":[)" + items + "]}"},
                                   lost);
        };
        QVERIFY(search("").notFound);
        QVERIFY(search(intent("canceled") + "," + intent("succeeded", "pi_2")).charge.reference == "pi_2");
        QVERIFY(search(intent("canceled") + "," + intent("processing", "pi_2")).failed());
    }

    void iyzicoResponsesNeedTheirSignature()
    {
        const std::string id = quoteJson(m_charge.operationId.text());
        const auto success = [&id](const std::string& signature) {
            return http::Answered{
                200,
                {},
                R"({"status":"success","paymentStatus":"SUCCESS","fraudStatus":1,"paymentId":"7",)"
                R"("currency":"TRY","price":100.0,"paidPrice":10.50,"itemTransactions":[{"paymentTransactionId":8}],"basketId":)"
                    + id + R"(,"conversationId":)" + id + signature + "}"};
        };
        const auto signature = [this](const char* key) {
            const std::string text = "7:TRY:" + m_charge.operationId.text() + ":" + m_charge.operationId.text()
                                     + ":10.5:100";
            return R"(,"signature":)" + quoteJson(hex(hmacSha256(key, text)));
        };
        const Adapter& iyzico = *findAdapter("iyzico");
        ProviderRow row;
        row.credentials.apiSecret = "api:right";
        Charge charge{.subject = m_charge, .body = {}, .sendBefore = {}};
        const ChargeOutcome right = classify(iyzico, success(signature("right")), charge, row);
        QVERIFY(right.proof == Proof::Captured && right.aliases == std::vector{"8"s});
        for (const std::string& wrong : {signature("wrong"), ""s}) {
            QVERIFY(classifyInquiry(iyzico, success(wrong), m_charge, "api:right").failed());
            for (const OperationKind kind : {OperationKind::Charge, OperationKind::Refund}) {
                charge.subject.kind = kind;
                const ChargeOutcome outcome = classify(iyzico, success(wrong), charge, row);
                QVERIFY(outcome.proof == Proof::Unknown && outcome.code == "signature_invalid" && !outcome.reference);
            }
        }
    }

    void iyzicoSignsTheEventsOfHostedPagesDifferently()
    {
        http::Request event;
        event.body
            = R"({"iyziEventType":"CHECKOUT_FORM_AUTH","iyziPaymentId":7,"token":"t","paymentConversationId":"c","status":"SUCCESS"})";
        event.headers.add("X-IYZ-SIGNATURE-V3", hex(hmacSha256("key", "keyCHECKOUT_FORM_AUTH7tcSUCCESS")));
        QVERIFY(findAdapter("iyzico")->checkEvent(event, "api:key", {}) == SignatureCheck::Good);
        QVERIFY(findAdapter("iyzico")->checkEvent(event, "api:other", {}) == SignatureCheck::Wrong);
    }

    void stripeRefundsAChargeOrAnIntent()
    {
        Subject refund{.kind = OperationKind::Refund, .operationId = Uuid::next(), .amount = money("10.50", "TRY")};
        for (const auto& [id, parameter] : {std::pair("pi_1", "payment_intent=pi_1"), {"ch_1", "charge=ch_1"}}) {
            refund.paymentReference = id;
            QVERIFY(findAdapter("stripe")
                        ->flowOf(refund)
                        .request(refund, {})
                        .value_or(http::OutRequest())
                        .body.starts_with(parameter));
            QVERIFY(
                findAdapter("stripe")->flowOf(refund).inquiry(refund).path.starts_with("/v1/refunds?"s + parameter));
        }
    }

    void noWindowHasMoreCallsThanItsRate()
    {
        RateLimit limit;
        limit.setRates({.perSecond = 3, .perMinute = 10});
        std::vector<std::chrono::nanoseconds> turns;
        for (int call = 0; call < 40; ++call)
            turns.push_back(1h + call * 10ms + limit.take(1h + call * 10ms));
        QVERIFY(turns[2] == 1h + 20ms && turns[9] < 1h + 4s);
        for (std::size_t i = 3; i < turns.size(); ++i)
            QVERIFY(turns[i] - turns[i - 3] >= 1s && (i < 10 || turns[i] - turns[i - 10] >= 1min));
    }

    void onlyItsKeyDecryptsASecret()
    {
        const std::string text = randomToken(32);
        const SecretsKey key = *SecretsKey::fromText(text + "\n");
        std::string sealed = *sealSecret("sk_live_1", key.publicKey());
        QVERIFY(isSealed(sealed) && sealed.find("sk_live_1") == std::string::npos);
        QVERIFY(openSecret(sealed, *SecretsKey::fromText(text)) == "sk_live_1");
        QVERIFY(!openSecret(sealed, *SecretsKey::fromText(randomToken(32))) && !openSecret(sealed, std::nullopt));
        sealed.back() ^= 1;
        QVERIFY(!openSecret(sealed, key));
        QVERIFY(!SecretsKey::fromText("short").ok() && !sealSecret("x", "no key").ok());
    }
};

TEKIL_TEST(DialectsTest)

} // namespace

#include "dialects_test.moc"
