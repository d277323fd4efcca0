#include "core/providers/iyzico/iyzico_flow.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/providers/id_time.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <algorithm>
#include <array>

namespace tekil::providers::iyzico {

namespace {

using Status = Report::Status;

constexpr std::array<std::string_view, 8> kCurrencies{"TRY", "EUR", "USD", "GBP", "NOK", "CHF", "RUB", "IRR"};
constexpr std::array<std::string_view, 8> kBuyerMembers{
    "name", "surname", "identityNumber", "email", "registrationAddress", "city", "country", "ip"};

// The sources are pages of docs.iyzico.com.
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
constexpr std::array kDeclineRules{ErrorRule{kHttp, kFailure, "6000 6001 10001-10235", Status::Declined}};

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

// A hold lasts 25 days, and no response names its end. It began no earlier than the time in the payment's id.
std::string endOfHold(const Uuid& payment)
{
    constexpr std::int64_t kHoldMs = 25 * 86'400'000LL;
    if (payment.bytes()[6] >> 4 != 7)
        return "";
    return rfc3339((timeOfId(payment) + kHoldMs) * 1'000);
}

// The unfinished states of "Webhook". Empty for any other.
const char* pendingReasonOf(std::string_view state)
{
    if (state == "INIT_BANK_TRANSFER")
        return "bank_transfer";
    if (state == "PENDING_CREDIT")
        return "credit_approval";
    const bool isBegun = isOneOf(
        state, {"INIT_THREEDS", "CALLBACK_THREEDS", "BKM_POS_SELECTED", "INIT_APM", "INIT_CREDIT", "INIT_CONTACTLESS"});
    return isBegun ? kCustomerAction : "";
}

// What an approved payment is, by its phase. Without one, it is what was asked for.
Status statusOfPhase(std::string_view phase, const Subject& subject)
{
    const bool isManual = subject.kind == OperationKind::Authorization || subject.checkout.isManual;
    if (phase == "PRE_AUTH" || (phase.empty() && isManual))
        return startsStages(subject.kind) ? Status::Authorized : Status::Pending;
    return isOneOf(phase, {"", "AUTH", "POST_AUTH"}) ? Status::Done : Status::Unrecognized;
}

} // namespace

bool isOneOf(std::string_view code, Names codes)
{
    return std::ranges::count(codes, code) > 0;
}

bool isSuccess(const JsonValue& body)
{
    return body.textOf("status") == "success";
}

bool isFormToken(std::string_view reference)
{
    return reference.find_first_not_of("0123456789") != std::string_view::npos;
}

// "Response Signature Validation".
bool hasValidSignature(const JsonValue& body, Names members, std::string_view secret)
{
    if (!isSuccess(body))
        return true;
    const std::string_view key = keysOf(secret).secretKey;
    std::string text;
    for (const std::string_view name : members)
        text.append(":").append(signedText(body, name));
    return !key.empty() && sameInConstantTime(body.textOf("signature"), hex(hmacSha256(key, text.substr(1))));
}

bool hasPaymentSignature(const JsonValue& body, std::string_view secret)
{
    return hasValidSignature(body, {"paymentId", "currency", "basketId", "conversationId", "paidPrice", "price"},
                             secret);
}

std::string retryTypeOf(const JsonValue& error)
{
    const JsonValue& retryable = error.at("retryable");
    const char* prefix = retryable.boolean ? "retryable_" : "final_";
    return std::string(retryable.isBool() ? prefix : "").append(error.textOf("status"));
}

http::OutRequest jsonRequest(std::string method, std::string path, std::string body)
{
    return {std::move(method),
            std::move(path),
            {{"Content-Type", "application/json"}, {"Accept", "application/json"}},
            std::move(body)};
}

// The SDK sends and signs an empty object with a GET.
http::OutRequest reportRequest(const Subject& subject)
{
    return jsonRequest("GET",
                       "/v2/reporting/payment/details?locale=en&conversationId=" + subject.operationId.text()
                           + "&paymentConversationId=" + subject.paymentId.text(),
                       "{}");
}

Result<void> checkBuyer(const Subject& subject)
{
    std::string missing;
    for (const std::string_view name : kBuyerMembers)
        if (buyerField(subject, name).empty())
            missing.append(missing.empty() ? "" : ", ").append(name);
    return missing.empty() ? Result<void>() : Error{ErrorCode::RequestInvalid, "buyer: iyzico needs " + missing};
}

Subject maskedPayment(const Subject& subject)
{
    Subject masked{.operationId = subject.operationId,
                   .amount = subject.amount,
                   .invoiceId = subject.invoiceId,
                   .checkout = subject.checkout};
    masked.checkout.page = subject.checkout.page.masked();
    for (const char* name : {"token", "customer"})
        masked.method.add(name, "***");
    for (const std::string_view name : kBuyerMembers)
        masked.buyer.add(std::string(name), "***");
    return masked;
}

// An inquiry's conversationId only echoes the inquiry, so the basket id names the payment where there is one.
Report readPayment(const JsonValue& body, const Subject& subject)
{
    const std::string_view fraud = body.textOf("fraudStatus"); // 2: approved after a review
    return {.status = isOneOf(fraud, {"1", "2"}) ? statusOfPhase(body.textOf("phase"), subject)
                      : fraud == "0"             ? Status::Pending
                      : fraud == "-1"            ? Status::Declined
                                                 : Status::Unrecognized,
            .kind = subject.kind,
            .operationId = std::string(body.textOf(body.textOf("basketId").empty() ? "conversationId" : "basketId")),
            .reference = std::string(body.textOf("paymentId")),
            .amount = std::string(body.textOf("paidPrice")),
            .currency = std::string(body.textOf("currency")),
            .code = fraud == "-1"  ? "fraud_rejected"
                    : fraud == "0" ? "review"
                                   : "",
            .providerStatus = "fraudStatus " + std::string(fraud),
            .aliases = transactionIdsOf(body),
            .until = startsStages(subject.kind) ? endOfHold(subject.operationId) : ""};
}

Report readPaymentDetail(const JsonValue& body, const Subject& subject)
{
    Report report = readPayment(body, subject);
    const std::string_view state = body.textOf("paymentStatus");
    if (state == "SUCCESS")
        return report;
    const std::string_view reason = pendingReasonOf(state);
    report.status = state == "FAILURE" ? Status::Declined : !reason.empty() ? Status::Pending : Status::Unrecognized;
    report.code = report.status == Status::Pending ? reason : body.textOf("errorCode");
    report.providerStatus = state;
    return report;
}

Result<void> IyzicoFlow::check(const Subject& subject) const
{
    if (std::ranges::count(kCurrencies, subject.amount.currency().code()) == 0)
        return Error{ErrorCode::CurrencyInvalid, "currency: iyzico takes TRY, EUR, USD, GBP, NOK, CHF, RUB and IRR"};
    return {};
}

Report IyzicoFlow::readResponse(int status, const JsonValue& body, const Subject& subject) const
{
    return status == 200 && isSuccess(body) ? readSuccess(body, subject) : readFailure(status, body, subject);
}

Report IyzicoFlow::readInquiry(int status, const JsonValue& body, const Subject& subject) const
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

Status IyzicoFlow::classifyError(int httpStatus, const Report& error) const
{
    return matchError(httpStatus, error, kErrorRules, errorRules());
}

std::span<const ErrorRule> IyzicoFlow::errorRules() const
{
    return kDeclineRules;
}

Report IyzicoFlow::readFailure(int status, const JsonValue& body, const Subject& subject) const
{
    const std::string_view id = body.textOf("conversationId");
    Report report{.kind = subject.kind,
                  .operationId = id.empty() ? subject.operationId.text() : std::string(id),
                  .code = std::string(body.textOf("errorCode")),
                  .providerStatus = errorTypeOf(body),
                  .message = std::string(body.textOf("errorMessage"))};
    report.status = classifyError(status, report);
    return report;
}

} // namespace tekil::providers::iyzico
