#include "core/providers/iyzico/iyzico_adapter.h"

#include "core/base/digest.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;
using Codes = std::initializer_list<std::string_view>;

constexpr std::array<std::string_view, 8> kCurrencies{"TRY", "EUR", "USD", "GBP", "NOK", "CHF", "RUB", "IRR"};
constexpr std::array<std::string_view, 8> kBuyerMembers{
    "name", "surname", "identityNumber", "email", "registrationAddress", "city", "country", "ip"};

bool isOneOf(std::string_view code, Codes codes)
{
    return std::ranges::count(codes, code) > 0;
}

// Bank timeouts, system errors and every other code may hide a charge.
Status statusOfError(std::string_view code)
{
    if (isOneOf(code, {"10005", "10012", "10034", "10041", "10043", "10051", "10054", "10057", "10058", "10084",
                       "10093", "10201", "10209", "10217"}))
        return Status::Declined;
    // An invalid e-mail address or identity number, an unknown card token, or an account that must use 3-D Secure.
    if (isOneOf(code, {"4", "5", "9", "10", "18", "3006", "5010"}))
        return Status::Rejected;
    if (isOneOf(code, {"1000", "1001"}))
        return Status::Unauthorized;
    return code == "50000" ? Status::RateLimited : Status::Unrecognized;
}

Report readFailure(const JsonValue& body, const Subject& subject)
{
    const std::string_view code = body.textOf("errorCode");
    return {.status = body.textOf("status") == "failure" ? statusOfError(code) : Status::Unrecognized,
            .call = subject.call,
            .operationId = body.find("conversationId") ? std::string(body.textOf("conversationId"))
                                                       : subject.operationId.text(),
            .code = std::string(code),
            .providerStatus = std::string(body.textOf("status"))};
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
            .providerStatus = "fraudStatus " + std::string(fraud)};
}

Report readDetail(const JsonValue& body)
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

// A refund has no id that its response, the report and the settlement file share, so none is kept.
Report readRefundReport(const JsonValue& body, const Subject& subject)
{
    Report report{.status = body.at("payments").isArray() ? Status::NotFound : Status::Unrecognized};
    for (const JsonValue& payment : body.at("payments").items)
        for (const JsonValue& item : payment.at("itemTransactions").items)
            for (const JsonValue& refund : item.at("refunds").items)
                if (refund.textOf("refundConversationId") == subject.operationId.text()
                    && report.status != Status::Done)
                    report = {.status = refund.textOf("refundStatus") == "1" ? Status::Done : Status::Unrecognized,
                              .call = Call::Refund,
                              .operationId = subject.operationId.text(),
                              .amount = std::string(refund.textOf("refundPrice")),
                              .currency = std::string(refund.textOf("currencyCode")),
                              .providerStatus = "refundStatus " + std::string(refund.textOf("refundStatus"))};
    return report;
}

http::OutRequest jsonRequest(std::string method, std::string path, std::string body)
{
    return {std::move(method), std::move(path), {{"Content-Type", "application/json"}}, std::move(body)};
}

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
                                    .needsSecret = true};
        return kKind;
    }

    Result<void> check(const Subject& subject) const override
    {
        if (std::ranges::count(kCurrencies, subject.amount.currency().code()) == 0)
            return Error{ErrorCode::CurrencyInvalid,
                         "currency: iyzico takes TRY, EUR, USD, GBP, NOK, CHF, RUB and IRR"};
        if (subject.call == Call::Refund)
            return {};
        if (subject.method["customer"].empty())
            return Error{ErrorCode::RequestInvalid, "paymentMethod.customer: is missing; iyzico needs the cardUserKey"};
        std::string missing;
        for (const std::string_view name : kBuyerMembers)
            if (subject.buyer[name].empty())
                missing.append(missing.empty() ? "" : ", ").append(name);
        return missing.empty() ? Result<void>() : Error{ErrorCode::RequestInvalid, "buyer: iyzico needs " + missing};
    }

    Result<void> checkSecret(std::string_view secret) const override
    {
        const iyzico::Keys keys = iyzico::keysOf(secret);
        if (keys.apiKey.empty() || keys.secretKey.empty())
            return Error{ErrorCode::InvalidArgument, "an iyzico secret is the API key, a colon and the secret key"};
        return Adapter::checkSecret(secret);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.call == Call::Charge)
            return jsonRequest("POST", "/payment/auth", iyzico::paymentBody(subject));
        if (subject.paymentReference.empty())
            return std::nullopt;
        return jsonRequest("POST", "/v2/payment/refund", iyzico::refundBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (subject.call == Call::Charge)
            return jsonRequest("POST", "/payment/detail", iyzico::detailBody(subject));
        // The SDK sends and signs an empty object with a GET.
        return jsonRequest("GET",
                           "/v2/reporting/payment/details?locale=en&conversationId=" + subject.operationId.text()
                               + "&paymentConversationId=" + subject.paymentId.text(),
                           "{}");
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

    std::string mask(const Subject& subject, std::string body) const override
    {
        if (subject.call == Call::Refund)
            return body;
        Subject masked{.operationId = subject.operationId, .amount = subject.amount, .invoiceId = subject.invoiceId};
        for (const char* name : {"token", "customer"})
            masked.method.add(name, "***");
        for (const std::string_view name : kBuyerMembers)
            masked.buyer.add(std::string(name), "***");
        return iyzico::paymentBody(masked);
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status >= 500 || (status >= 300 && status < 400))
            return {.code = std::string(body.textOf("errorCode"))};
        if (status != 200 || body.textOf("status") != "success") {
            Report report = readFailure(body, subject);
            // iyzico may repeat a failed refund by itself, unless it says otherwise.
            const JsonValue& retryable = body.at("retryable");
            if (subject.call == Call::Refund && report.status == Status::Declined
                && (!retryable.isBool() || retryable.boolean))
                report.status = Status::Unrecognized;
            return report;
        }
        if (subject.call == Call::Charge)
            return readPayment(body);
        return {.status = Status::Done,
                .call = Call::Refund,
                .operationId = std::string(body.textOf("conversationId")),
                .amount = std::string(body.textOf("price")),
                .currency = std::string(body.textOf("currency")),
                .providerStatus = "success"};
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 200 && body.textOf("status") == "success")
            return subject.call == Call::Charge ? readDetail(body) : readRefundReport(body, subject);
        // A failure is the inquiry's own, so its code never declines the payment.
        Report report = readFailure(body, subject);
        if (status < 500 && isOneOf(report.code, {"5086", "5087"}))
            report.status = Status::NotFound;
        else if (report.status == Status::Declined || report.status == Status::Rejected)
            report.status = Status::Unrecognized;
        return report;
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
        std::string text(key);
        for (const char* name : {"iyziEventType", "paymentId", "paymentConversationId", "status"})
            text += body->textOf(name);
        return !key.empty() && sameInConstantTime(headers.front(), hex(hmacSha256(key, text))) ? SignatureCheck::Good
                                                                                               : SignatureCheck::Wrong;
    }

    Report readEvent(const JsonValue& event) const override
    {
        return {.status = Status::Changed,
                .operationId = std::string(event.textOf("paymentConversationId")),
                .reference = std::string(event.textOf("paymentId")),
                .providerStatus = std::string(event.textOf("iyziEventType")) + " "
                                  + std::string(event.textOf("status"))};
    }
};

} // namespace

const Adapter& iyzicoAdapter()
{
    static const IyzicoAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
