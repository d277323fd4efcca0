#include "core/providers/iyzico/iyzico_adapter.h"

#include "core/base/digest.h"
#include "core/providers/error_rules.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;
using Names = std::initializer_list<std::string_view>;

constexpr std::array<std::string_view, 8> kCurrencies{"TRY", "EUR", "USD", "GBP", "NOK", "CHF", "RUB", "IRR"};
constexpr std::array<std::string_view, 8> kBuyerMembers{
    "name", "surname", "identityNumber", "email", "registrationAddress", "city", "country", "ip"};

bool isOneOf(std::string_view code, Names codes)
{
    return std::ranges::count(codes, code) > 0;
}

// The sources are pages of docs.iyzico.com. An error comes with HTTP 200 or a 4xx. Its type is "failure", unless it is
// a refund's and has `retryable`.
constexpr std::string_view kHttp = "200 400-499", kFailure = "failure final_failure";
constexpr std::array kErrorRules{
    // "Error Codes": system errors, timeouts and "approved before" may hide a movement. A bank's code is 10000 plus its
    // ISO 8583 response code, where 68, 91 and 96 are such errors.
    ErrorRule{kHttp, "", "1 2 10068 10091 10096 10202-10204 10214 10216 10219 10228 10236", Status::Unrecognized},
    // "Error Codes": a wrong signature or API key.
    ErrorRule{kHttp, kFailure, "1000 1001", Status::Unauthorized},
    // "Limiters".
    ErrorRule{kHttp, kFailure, "50000", Status::RateLimited},
    // "Error Codes": validation and business errors are raised before the bank is called.
    ErrorRule{kHttp, kFailure, "3-5999 6002-9999", Status::Rejected}};
// 6000 and 6001 are from "Fraud Notifications". From 10001 on, the bank declined.
constexpr std::array kChargeErrorRules{ErrorRule{kHttp, kFailure, "6000 6001 10001-10235", Status::Declined}};
constexpr std::array kRefundErrorRules{
    ErrorRule{kHttp, kFailure, "6000 6001", Status::Rejected},
    // "Refund & Cancel": a decline is final only with "retryable": false. Otherwise iyzico may repeat the refund.
    ErrorRule{kHttp, "final_failure", "10001-10235", Status::Declined},
    ErrorRule{kHttp, "failure", "10001-10235", Status::Unrecognized},
    ErrorRule{kHttp, "retryable_failure", "", Status::Unrecognized}};

std::vector<std::string> transactionIdsOf(const JsonValue& payment)
{
    std::vector<std::string> ids;
    for (const JsonValue& item : payment.at("itemTransactions").items)
        ids.emplace_back(item.textOf("paymentTransactionId"));
    return ids;
}

// A price is signed without trailing zeros: "10.5" and "10".
std::string signedText(const JsonValue& body, std::string_view name)
{
    const auto minor = minorFromDecimal(body.textOf(name), 2);
    std::string text = minor && isOneOf(name, {"price", "paidPrice"}) ? decimalFromMinor(*minor, 2) : "";
    if (text.empty())
        return std::string(body.textOf(name));
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.'))
        text.pop_back();
    return text;
}

bool isSuccess(const JsonValue& body)
{
    return body.textOf("status") == "success";
}

// "Response Signature Validation". Failures are not signed, and pass.
bool hasValidSignature(const JsonValue& body, Names members, std::string_view secret)
{
    if (!isSuccess(body))
        return true;
    const std::string_view key = iyzico::keysOf(secret).secretKey;
    std::string text;
    for (const std::string_view name : members)
        text.append(":").append(signedText(body, name));
    return !key.empty() && sameInConstantTime(body.textOf("signature"), hex(hmacSha256(key, text.substr(1))));
}

// An inquiry's conversationId only echoes the inquiry, so the basket id names the payment where there is one.
Report readPayment(const JsonValue& body)
{
    const std::string_view fraud = body.textOf("fraudStatus");
    return {.status = fraud == "1"    ? Status::Done
                      : fraud == "0"  ? Status::Pending
                      : fraud == "-1" ? Status::Declined
                                      : Status::Unrecognized,
            .operationId = std::string(body.textOf(body.textOf("basketId").empty() ? "conversationId" : "basketId")),
            .reference = std::string(body.textOf("paymentId")),
            .amount = std::string(body.textOf("paidPrice")),
            .currency = std::string(body.textOf("currency")),
            .code = fraud == "-1" ? "fraud_rejected" : "",
            .providerStatus = "fraudStatus " + std::string(fraud),
            .aliases = transactionIdsOf(body)};
}

http::OutRequest jsonRequest(std::string method, std::string path, std::string body)
{
    return {std::move(method), std::move(path), {{"Content-Type", "application/json"}}, std::move(body)};
}

class IyzicoFlow : public Flow {
public:
    Result<void> check(const Subject& subject) const override
    {
        if (std::ranges::count(kCurrencies, subject.amount.currency().code()) == 0)
            return Error{ErrorCode::CurrencyInvalid,
                         "currency: iyzico takes TRY, EUR, USD, GBP, NOK, CHF, RUB and IRR"};
        return {};
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return status == 200 && isSuccess(body) ? readSuccess(body) : readFailure(status, body, subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 200 && isSuccess(body))
            return readDetail(body, subject);
        // A failure is the inquiry's own, so its code never declines the payment.
        Report report = readFailure(status, body, subject);
        if (status < 500 && isOneOf(report.code, {"5086", "5087"}))
            report.status = Status::NotFound;
        else if (report.status == Status::Declined || report.status == Status::Rejected)
            report.status = Status::Unrecognized;
        return report;
    }

private:
    virtual Report readSuccess(const JsonValue& body) const = 0;
    virtual Report readDetail(const JsonValue& body, const Subject& subject) const = 0;
    virtual std::string errorTypeOf(const JsonValue& body) const { return std::string(body.textOf("status")); }

    Report readFailure(int status, const JsonValue& body, const Subject& subject) const
    {
        const std::string_view id = body.textOf("conversationId");
        Report report{.kind = subject.kind,
                      .operationId = id.empty() ? subject.operationId.text() : std::string(id),
                      .code = std::string(body.textOf("errorCode")),
                      .providerStatus = errorTypeOf(body)};
        report.status = classifyError(status, report);
        return report;
    }
};

class IyzicoCharge : public IyzicoFlow {
public:
    Result<void> check(const Subject& subject) const override
    {
        if (auto valid = IyzicoFlow::check(subject); !valid)
            return valid;
        if (subject.method["customer"].empty())
            return Error{ErrorCode::RequestInvalid, "paymentMethod.customer: is missing; iyzico needs the cardUserKey"};
        std::string missing;
        for (const std::string_view name : kBuyerMembers)
            if (subject.buyer[name].empty())
                missing.append(missing.empty() ? "" : ", ").append(name);
        return missing.empty() ? Result<void>() : Error{ErrorCode::RequestInvalid, "buyer: iyzico needs " + missing};
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        return jsonRequest("POST", "/payment/auth", iyzico::paymentBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return jsonRequest("POST", "/payment/detail", iyzico::detailBody(subject));
    }

    std::string mask(const Subject& subject, std::string /*body*/) const override
    {
        Subject masked{.operationId = subject.operationId, .amount = subject.amount, .invoiceId = subject.invoiceId};
        for (const char* name : {"token", "customer"})
            masked.method.add(name, "***");
        for (const std::string_view name : kBuyerMembers)
            masked.buyer.add(std::string(name), "***");
        return iyzico::paymentBody(masked);
    }

    Status classifyError(int httpStatus, const Report& error) const override
    {
        return matchError(httpStatus, error, kErrorRules, kChargeErrorRules);
    }

    bool isAuthentic(const JsonValue& body, bool /*isInquiry*/, std::string_view secret) const override
    {
        return hasValidSignature(body, {"paymentId", "currency", "basketId", "conversationId", "paidPrice", "price"},
                                 secret);
    }

private:
    Report readSuccess(const JsonValue& body) const override { return readPayment(body); }

    Report readDetail(const JsonValue& body, const Subject& /*subject*/) const override
    {
        Report report = readPayment(body);
        const std::string_view state = body.textOf("paymentStatus");
        if (state == "SUCCESS")
            return report;
        report.status = state == "FAILURE"                                     ? Status::Declined
                        : isOneOf(state, {"INIT_THREEDS", "CALLBACK_THREEDS"}) ? Status::Pending
                                                                               : Status::Unrecognized;
        report.code = body.textOf("errorCode");
        report.providerStatus = state;
        return report;
    }
};

// A refund has no id that its response, the report and the settlement file share, so none is kept.
class IyzicoRefund : public IyzicoFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.paymentReference.empty())
            return std::nullopt;
        return jsonRequest("POST", "/v2/payment/refund", iyzico::refundBody(subject));
    }

    // The SDK sends and signs an empty object with a GET.
    http::OutRequest inquiry(const Subject& subject) const override
    {
        return jsonRequest("GET",
                           "/v2/reporting/payment/details?locale=en&conversationId=" + subject.operationId.text()
                               + "&paymentConversationId=" + subject.paymentId.text(),
                           "{}");
    }

    Status classifyError(int httpStatus, const Report& error) const override
    {
        return matchError(httpStatus, error, kErrorRules, kRefundErrorRules);
    }

    // The reporting API, which serves the inquiry, is not signed.
    bool isAuthentic(const JsonValue& body, bool isInquiry, std::string_view secret) const override
    {
        return isInquiry || hasValidSignature(body, {"paymentId", "price", "currency", "conversationId"}, secret);
    }

private:
    Report readSuccess(const JsonValue& body) const override
    {
        return {.status = Status::Done,
                .kind = OperationKind::Refund,
                .operationId = std::string(body.textOf("conversationId")),
                .amount = std::string(body.textOf("price")),
                .currency = std::string(body.textOf("currency")),
                .providerStatus = "success"};
    }

    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        Report report{.status = body.at("payments").isArray() ? Status::NotFound : Status::Unrecognized};
        for (const JsonValue& payment : body.at("payments").items)
            for (const JsonValue& item : payment.at("itemTransactions").items)
                for (const JsonValue& refund : item.at("refunds").items)
                    if (refund.textOf("refundConversationId") == subject.operationId.text()
                        && report.status != Status::Done)
                        report = {.status = refund.textOf("refundStatus") == "1" ? Status::Done : Status::Unrecognized,
                                  .kind = OperationKind::Refund,
                                  .operationId = subject.operationId.text(),
                                  .amount = std::string(refund.textOf("refundPrice")),
                                  .currency = std::string(refund.textOf("currencyCode")),
                                  .providerStatus = "refundStatus " + std::string(refund.textOf("refundStatus"))};
        return report;
    }

    std::string errorTypeOf(const JsonValue& body) const override
    {
        const JsonValue& retryable = body.at("retryable");
        const char* prefix = retryable.boolean ? "retryable_" : "final_";
        return std::string(retryable.isBool() ? prefix : "").append(body.textOf("status"));
    }
};

class IyzicoAdapter : public Adapter {
public:
    const Kind& kind() const override
    {
        static constexpr Kind kKind{.name = "iyzico",
                                    .title = "iyzico",
                                    .funds = Kind::Funds::Token,
                                    .capability = "inquiry",
                                    .defaultUrl = "https://api.iyzipay.com",
                                    .timeout = std::chrono::seconds(30),
                                    .needsSecret = true,
                                    .cancelsPages = false,
                                    .repeatsPages = true,
                                    .inquiriesPerMinute = 90};
        return kKind;
    }

    const Flow* findFlow(OperationKind operation) const override
    {
        switch (operation) {
        case OperationKind::Charge: return &m_charge;
        case OperationKind::Refund: return &m_refund;
        case OperationKind::Authorization:
        case OperationKind::Checkout:
        case OperationKind::Capture:
        case OperationKind::Cancellation: return nullptr;
        }
        return nullptr;
    }

    Result<void> checkSecret(std::string_view secret) const override
    {
        const iyzico::Keys keys = iyzico::keysOf(secret);
        if (keys.apiKey.empty() || keys.secretKey.empty())
            return Error{ErrorCode::InvalidArgument, "an iyzico secret is the API key, a colon and the secret key"};
        return Adapter::checkSecret(secret);
    }

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view nonce) const override
    {
        const iyzico::Keys keys = iyzico::keysOf(secret);
        const std::string fields = "apiKey:" + std::string(keys.apiKey) + "&randomKey:" + std::string(nonce)
                                   + "&signature:"
                                   + iyzico::signatureOf(keys.secretKey, nonce, request.path, request.body);
        request.headers.add("x-iyzi-rnd", std::string(nonce));
        request.headers.add("Authorization", "IYZWSv2 " + base64(fields));
    }

    bool signsEventsWithApiSecret() const override { return true; }

    // The signature covers no time, so an event can be replayed. That only repeats an inquiry.
    SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                              std::chrono::seconds /*now*/) const override
    {
        const auto headers = event.headers.values("X-IYZ-SIGNATURE-V3");
        const auto body = parseJson(event.body);
        if (headers.size() != 1 || !body)
            return SignatureCheck::Malformed;
        const std::string_view key = iyzico::keysOf(secret).secretKey;
        const auto signs = [&](Names members) {
            std::string text(key);
            for (const std::string_view name : members)
                text += body->textOf(name);
            return !key.empty() && sameInConstantTime(headers.front(), hex(hmacSha256(key, text)));
        };
        // "Webhook": the direct format, and that of the hosted pages.
        return signs({"iyziEventType", "paymentId", "paymentConversationId", "status"})
                       || signs({"iyziEventType", "iyziPaymentId", "token", "paymentConversationId", "status"})
                   ? SignatureCheck::Good
                   : SignatureCheck::Wrong;
    }

    Report readEvent(const JsonValue& event) const override
    {
        return {.status = Status::Changed,
                .operationId = std::string(event.textOf("paymentConversationId")),
                .reference = std::string(event.textOf(event.find("paymentId") ? "paymentId" : "iyziPaymentId")),
                .providerStatus = std::string(event.textOf("iyziEventType")) + " "
                                  + std::string(event.textOf("status"))};
    }

private:
    IyzicoCharge m_charge;
    IyzicoRefund m_refund;
};

} // namespace

const Adapter& iyzicoAdapter()
{
    static const IyzicoAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
