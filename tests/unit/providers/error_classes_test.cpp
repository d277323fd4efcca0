// What each class of a provider's errors proves about a charge and a refund, when it arrives and from its stored form.
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/backoff_rules.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace {

using namespace tekil;
using namespace tekil::providers;
using namespace std::string_literals;
using enum Proof;

struct ErrorCase {
    std::string kind;
    int status = 0;
    std::string body;
    Proof charge = Unknown, refund = Unknown;
    bool opensBreaker = false;
};

std::string iyzicoError(const std::string& code, const std::string& more = {})
{
    return R"({"status":"failure","errorCode":)" + quoteJson(code) + more + "}";
}

std::string stripeError(const std::string& code, const std::string& type = "invalid_request_error",
                        const std::string& more = {})
{
    return R"({"error":{"type":)" + quoteJson(type) + R"(,"code":)" + quoteJson(code) + more + "}}";
}

std::vector<ErrorCase> iyzicoCases()
{
    const std::string isFinal = R"(,"retryable":false)", isRetryable = R"(,"retryable":true)";
    std::vector<ErrorCase> cases{{"iyzico", 200, iyzicoError("6001"), Declined, Refused},
                                 {"iyzico", 200, iyzicoError("3005", isRetryable), Refused, Unknown},
                                 {"iyzico", 200, iyzicoError("3005", R"(,"conversationId":"other")")},
                                 {"iyzico", 500, iyzicoError("3005")},
                                 {"iyzico", 429, iyzicoError("10219")}};
    for (const int status : {200, 400}) {
        for (const char* code : {"3", "999", "1002", "3005", "5086", "9999"})
            cases.push_back({"iyzico", status, iyzicoError(code), Refused, Refused});
        for (const char* code : {"1000", "1001", "50000"})
            cases.push_back({"iyzico", status, iyzicoError(code), NotSent, NotSent, true});
        for (const char* code : {"10005", "10201", "10205", "10220", "10235"}) {
            cases.push_back({"iyzico", status, iyzicoError(code, isFinal), Declined, Declined});
            cases.push_back({"iyzico", status, iyzicoError(code, isRetryable), Declined, Unknown});
            cases.push_back({"iyzico", status, iyzicoError(code), Declined, Unknown});
        }
        for (const char* code : {"", "0", "1", "2", "-5", "5x", "10000", "10091", "10202", "10203", "10204", "10214",
                                 "10216", "10219", "10228", "10236", "10237", "99999999999999999999"})
            cases.push_back({"iyzico", status, iyzicoError(code, isFinal)});
    }
    return cases;
}

std::vector<ErrorCase> allCases()
{
    const std::string running = R"(,"payment_intent":{"object":"payment_intent","id":"pi_1","status":"processing"})";
    std::vector<ErrorCase> cases = iyzicoCases();
    cases.insert(cases.end(), {{"stripe", 400, stripeError(""), Refused, Refused},
                               {"stripe", 404, stripeError("resource_missing"), Refused, Refused},
                               {"stripe", 402, stripeError("card_declined", "card_error"), Declined, Refused},
                               {"stripe", 402, stripeError("card_declined", "card_error", running), Unknown, Refused},
                               {"stripe", 400, stripeError("", "invalid_request_error", running), Unknown, Refused},
                               {"stripe", 403, stripeError(""), NotSent, NotSent},
                               {"stripe", 429, stripeError("lock_timeout"), NotSent, NotSent},
                               {"stripe", 429, stripeError("rate_limit"), NotSent, NotSent, true},
                               {"stripe", 400, stripeError("payment_intent_unexpected_state")},
                               {"stripe", 400, stripeError("", "idempotency_error")},
                               {"stripe", 409, stripeError("idempotency_key_in_use")},
                               {"stripe", 500, stripeError("", "api_error")},
                               {"generic", 409, R"({"type":"/problems/send-before-passed"})", NotSent, NotSent},
                               {"generic", 409, "{}"}});
    for (const char* kind : {"generic", "stripe", "iyzico"}) {
        for (const int status : {401, 407, 429})
            cases.push_back({kind, status, "<html>", NotSent, NotSent, true});
        for (const int status : {400, 403, 408, 503})
            cases.push_back({kind, status, "<html>"});
    }
    return cases;
}

class ErrorClassesTest : public QObject {
    Q_OBJECT

    static void check(const ErrorCase& error, OperationKind kind)
    {
        const Adapter& adapter = *findAdapter(error.kind);
        const Proof expected = kind == OperationKind::Refund ? error.refund : error.charge;
        const http::Answered response{error.status, {}, error.body};
        Charge charge{.subject = {.kind = kind,
                                  .operationId = Uuid::next(),
                                  .amount = Money(1, allCurrencies().front()),
                                  .reference = "pi_1"},
                      .body = {},
                      .sendBefore = {}};
        const std::string name = error.kind + " " + std::to_string(error.status) + " " + error.body
                                 + (kind == OperationKind::Refund ? " refund" : "");
        const ChargeOutcome first = classify(adapter, response, charge, {});
        QVERIFY2(first.proof == expected && backoffCause(first).has_value() == error.opensBreaker, name.c_str());
        const StoredResponse stored{.httpStatus = error.status, .body = first.answer.value_or("")};
        QVERIFY2(classifyStored(adapter, stored, charge.subject).proof == expected, name.c_str());
        charge.firstAttempt = false;
        QVERIFY2(classify(adapter, response, charge, {}).proof == (expected == Refused ? Unknown : expected),
                 name.c_str());
        QVERIFY2(classifyInquiry(adapter, response, charge.subject).charge.proof == Unknown, name.c_str());
    }

private Q_SLOTS:
    void eachErrorHasItsClass()
    {
        for (const ErrorCase& error : allCases())
            for (const OperationKind kind : {OperationKind::Charge, OperationKind::Refund})
                check(error, kind);
    }
};

TEKIL_TEST(ErrorClassesTest)

} // namespace

#include "error_classes_test.moc"
