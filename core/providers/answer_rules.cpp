#include "core/providers/answer_rules.h"

#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/providers/backoff_rules.h"
#include "core/providers/error_message.h"
#include "core/providers/generic/generic_adapter.h"

#include <algorithm>

namespace tekil::providers {

namespace {

constexpr std::size_t kMaxReferenceLength = 200;
constexpr std::size_t kMaxCodeLength = 64;
constexpr std::size_t kMaxAliases = 128; // iyzico has an id for each basket item

std::optional<std::string> textMember(const JsonValue& object, std::string_view name, std::size_t maxLength)
{
    const JsonValue* value = object.find(name);
    if (!value || !value->isString() || value->text.empty() || value->text.size() > maxLength)
        return std::nullopt;
    return value->text;
}

using Status = Report::Status;

std::optional<std::string> upTo(std::size_t maxLength, const std::string& text)
{
    return text.empty() || text.size() > maxLength ? std::nullopt : std::optional(text);
}

bool isSameMoney(const Report& report, Money money)
{
    const auto minor = minorFromDecimal(report.amount, money.currency().exponent());
    return report.currency == money.currency().code() && minor.ok() && *minor == money.minor();
}

bool isAbout(const Report& report, const Subject& subject)
{
    const auto id = Uuid::fromText(report.operationId);
    return id && *id == subject.operationId && report.kind == subject.kind;
}

std::vector<std::string> usableAliases(const Report& report)
{
    std::vector<std::string> aliases;
    for (const std::string& alias : report.aliases)
        if (upTo(kMaxReferenceLength, alias) && alias != report.reference && aliases.size() < kMaxAliases)
            aliases.push_back(alias);
    return aliases;
}

BankReferences usableBankReferences(const Report& report)
{
    constexpr std::size_t kMostOthers = 8;
    const auto isUsable = [](const std::string& text, std::size_t maxLength) {
        return upTo(maxLength, text) && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
    };
    BankReferences bank;
    if ((report.status == Status::Done || report.status == Status::Authorized)
        && isUsable(report.bank.authorizationCode, kMaxCodeLength))
        bank.authorizationCode = report.bank.authorizationCode;
    for (const std::string& other : report.bank.others)
        if (isUsable(other, kMaxReferenceLength) && other != report.reference && bank.others.size() < kMostOthers)
            bank.others.push_back(other);
    return bank;
}

bool isPageUrl(std::string_view url)
{
    constexpr std::size_t kMaxUrlLength = 4'096;
    return (url.starts_with("https://") || url.starts_with("http://")) && url.size() <= kMaxUrlLength
           && std::ranges::none_of(url, [](unsigned char c) { return c <= ' '; });
}

// The statuses that only an authorization or a checkout can have.
void applyStage(const Report& report, const Subject& subject, ChargeOutcome& outcome)
{
    outcome.code.reset();
    if (report.status == Status::Lapsed) {
        outcome.proof = Proof::Lapsed;
    } else if (!isSameMoney(report, subject.amount)) {
        outcome.code = report.status == Status::Authorized ? "amount_mismatch" : "page_mismatch";
    } else if (report.status == Status::Authorized) {
        outcome.proof = Proof::Authorized;
    } else if (subject.kind == OperationKind::Checkout && isPageUrl(report.redirectUrl)) {
        outcome.proof = Proof::AwaitingCustomer;
    } else {
        outcome.code = "no_page";
    }
}

// What the customer paid for instalments on top of the right price; otherwise 0.
std::int64_t surchargeOf(const Report& report, const Subject& subject)
{
    if (!subject.checkout.offersInstalments || report.status != Status::Done
        || !isSameMoney({.amount = report.price, .currency = report.currency}, subject.amount))
        return 0;
    const auto paid = minorFromDecimal(report.amount, subject.amount.currency().exponent());
    return paid && *paid > subject.amount.minor() && *paid <= kMaxAmountMinor ? *paid - subject.amount.minor() : 0;
}

StageDetails stageDetailsOf(const Report& report, const Subject& subject)
{
    StageDetails details{.until = upTo(kMaxCodeLength, report.until).value_or(""),
                         .redirectUrl = isPageUrl(report.redirectUrl) ? report.redirectUrl : "",
                         .method = report.method,
                         .lastDeclineCode = upTo(kMaxCodeLength, report.lastDeclineCode).value_or(""),
                         .pendingReason = report.status == Status::Pending ? report.code : "",
                         .instalments = report.instalments,
                         .surchargeMinor = surchargeOf(report, subject)};
    const Currency currency = subject.amount.currency();
    if (const auto minor = minorFromDecimal(report.amount, currency.exponent());
        minor && report.status == Status::Done && report.currency == currency.code())
        details.chargedMinor = *minor;
    return details;
}

bool isStageStatus(Status status)
{
    return status == Status::Authorized || status == Status::AwaitingCustomer || status == Status::Lapsed;
}

// An operation ends only by a report with our operation id and a final status.
void applyReport(const Report& report, const Subject& subject, ChargeOutcome& outcome)
{
    if (!isAbout(report, subject)) {
        outcome.code = "other_operation";
        return;
    }
    outcome.reference = upTo(kMaxReferenceLength, report.reference);
    if (startsStages(subject.kind))
        outcome.stage = stageDetailsOf(report, subject);
    if (startsStages(subject.kind) && isStageStatus(report.status)) {
        applyStage(report, subject, outcome);
    } else if (report.status == Status::Done
               && (isSameMoney(report, subject.amount) || surchargeOf(report, subject) > 0)) {
        outcome.proof = Proof::Captured;
        outcome.code.reset(); // what was assumed of the answer until it was read
    } else if (report.status == Status::Done || report.status == Status::Pending) {
        outcome.code = report.status == Status::Done ? "amount_mismatch" : "pending";
    } else if (report.status == Status::Returned && subject.kind == OperationKind::Withdrawal) {
        const bool isWhole = isSameMoney(report, subject.amount);
        outcome.proof = isWhole ? Proof::Returned : Proof::Unknown;
        outcome.code = isWhole ? upTo(kMaxCodeLength, report.code) : "amount_mismatch";
    } else if (report.status == Status::Declined) {
        outcome.proof = Proof::Declined;
        outcome.code = upTo(kMaxCodeLength, report.code).value_or("declined");
        if (const std::string message = safeMessage(report.declineMessage, subject); !message.empty())
            outcome.refusal = JsonWriter().member("message", message).take();
    } else if (report.status == Status::Prepared) {
        outcome.code = "unconfirmed";
    } else {
        outcome.code = "unreadable_answer";
        outcome.reference.reset();
    }
    if (outcome.reference)
        outcome.aliases = usableAliases(report);
    if (outcome.code != "unreadable_answer")
        outcome.bank = usableBankReferences(report);
}

bool describesOperation(const Report& report)
{
    return report.status == Status::Done || report.status == Status::Declined || report.status == Status::Pending
           || report.status == Status::Prepared || report.status == Status::Returned || isStageStatus(report.status);
}

std::optional<std::chrono::seconds> retryAfterOf(const http::Answered& answered)
{
    const auto values = answered.headers.values("Retry-After");
    return values.empty() ? std::nullopt : parseRetryAfter(values.front(), std::chrono::seconds(wallClockMs() / 1'000));
}

bool isToken(std::string_view text)
{
    return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

JsonWriter& addExplanation(JsonWriter& json, const Report& error)
{
    if (!error.message.empty())
        json.member("message", error.message);
    if (upTo(kMaxReferenceLength, error.parameter))
        json.member("parameter", error.parameter);
    if (upTo(kMaxReferenceLength, error.requestId))
        json.member("requestId", error.requestId);
    return json;
}

struct Reading {
    Report report;
    ChargeOutcome outcome; // Unknown so far
    bool isTekilObject = false; // a success status with an object of Tekil's protocol
};

std::optional<BreakerCause> backoffOf(Status status)
{
    if (status == Status::Unauthorized)
        return BreakerCause::Unauthorized;
    return status == Status::RateLimited ? std::optional(BreakerCause::RateLimited) : std::nullopt;
}

// Why a response that says nothing about the operation leaves it as it is.
std::string reasonOf(const Report& report, int httpStatus, bool isSuccess, bool isObject)
{
    if (!report.cause.empty())
        return std::string(report.cause);
    if (!isSuccess)
        return "http_" + std::to_string(httpStatus);
    if (const auto cause = backoffOf(report.status))
        return std::string(nameOf(*cause));
    if (report.status == Status::Unverified)
        return "signature_invalid";
    return isObject ? "unknown_status" : "unreadable_answer";
}

Reading read(const Adapter& adapter, const http::Answered& answered, const Subject& subject, bool isInquiry,
             std::string_view apiSecret)
{
    auto json = parseJson(answered.body);
    const bool isJson = json.ok();
    const JsonValue body = isJson ? *std::move(json) : JsonValue();
    const Flow& flow = adapter.flowOf(subject);
    Reading reading{isInquiry ? flow.readInquiry(answered.status, body, subject)
                              : flow.readResponse(answered.status, body, subject),
                    {}};
    if (!flow.isAuthentic(body, isInquiry, apiSecret))
        reading.report.status = Status::Unverified;
    reading.report.message = safeMessage(std::move(reading.report.message), subject);
    if (const std::string* id = answered.headers.find("Request-Id"); id && answered.status >= 400 && isToken(*id))
        reading.report.requestId = *id;
    const bool isSuccess = answered.status == 200 || (answered.status == 201 && !isInquiry);
    reading.isTekilObject = adapter.speaksTekilProtocol() && isSuccess && body.isObject();
    ChargeOutcome& outcome = reading.outcome;
    outcome.httpStatus = answered.status;
    outcome.sentAt = answered.sentAt;
    if (!isSuccess || backoffOf(reading.report.status))
        outcome.retryAfter = retryAfterOf(answered);
    const std::string* replayed = answered.headers.find("Idempotent-Replayed");
    outcome.isReplayedError = answered.status >= 500 && replayed != nullptr && *replayed == "true";
    // What cannot be stored as text is kept out; the status and the reason say enough.
    if (isJson)
        outcome.answer = adapter.speaksTekilProtocol() ? answered.body : reportJson(reading.report);
    outcome.backoff = backoffOf(reading.report.status);
    outcome.code = reasonOf(reading.report, answered.status, isSuccess, body.isObject());
    return reading;
}

void refuse(const Report& report, ChargeOutcome& outcome)
{
    outcome.proof = Proof::Refused;
    JsonWriter json;
    if (const auto code = upTo(kMaxCodeLength, report.code)) {
        outcome.code = "refused_" + *code;
        json.member("code", *code);
    }
    outcome.refusal = addExplanation(json, report).take();
}

bool wasNotExecuted(const Report& report)
{
    return report.status == Status::Deferred || backoffOf(report.status);
}

// A rejection ends the operation only if no earlier attempt may have executed. An earlier page does not count, because
// nobody has its address.
void applyError(const Report& report, const Subject& subject, bool isListed, bool isFirst, ChargeOutcome& outcome)
{
    if ((!report.operationId.empty() && !isAbout(report, subject)) || report.cause == kNoBankResponse)
        return;
    const bool isRejected = report.status == Status::Rejected;
    if (isFirst ? isListed || isRejected : isRejected && subject.kind == OperationKind::Checkout)
        refuse(report, outcome);
    else if (wasNotExecuted(report))
        outcome.proof = Proof::NotSent;
}

// The reverse of reportJson() for an error, with the class that the adapter gives it today.
Report storedError(const Flow& flow, int httpStatus, const JsonValue& stored, OperationKind kind)
{
    Report report{.kind = kind,
                  .operationId = std::string(stored.textOf("operationId")),
                  .code = std::string(stored.textOf(stored.find("declineCode") ? "declineCode" : "errorCode")),
                  .providerStatus = std::string(stored.textOf("providerStatus"))};
    report.status = flow.classifyError(httpStatus, report);
    return report;
}

std::string transportErrorOf(const http::Outcome& outcome)
{
    const auto* silence = std::get_if<http::NoAnswer>(&outcome);
    return silence ? silence->why : std::get<http::NotSent>(outcome).why;
}

ChargeOutcome withoutResponse(const http::Outcome& outcome)
{
    ChargeOutcome result{.transportError = transportErrorOf(outcome)};
    if (const auto* silence = std::get_if<http::NoAnswer>(&outcome)) {
        result.code = "no_answer";
        result.sentAt = silence->sentAt;
        result.unreached = true;
    } else {
        result.proof = Proof::NotSent;
        result.code = "not_sent";
    }
    return result;
}

const char* codeMemberOf(Status status)
{
    if (status == Status::Returned)
        return "returnCode";
    if (status == Status::Pending)
        return "pendingReason";
    return status == Status::Declined ? "declineCode" : "errorCode";
}

std::string_view statusName(const Report& report)
{
    switch (report.status) {
    case Status::Unrecognized: return "unrecognized";
    case Status::Done: return successStatusOf(report.kind);
    case Status::Authorized: return "authorized";
    case Status::AwaitingCustomer: return "awaiting_customer";
    case Status::Lapsed: return "expired";
    case Status::Declined: return "declined";
    case Status::Returned: return "returned";
    case Status::Pending: return "pending";
    case Status::Prepared: return "unconfirmed";
    case Status::Rejected: return "rejected";
    case Status::NotFound: return "not_found";
    case Status::Unauthorized: return "unauthorized";
    case Status::RateLimited: return "rate_limited";
    case Status::Deferred: return "deferred";
    case Status::Unverified: return "unverified";
    case Status::Changed: return "changed";
    }
    return "";
}

} // namespace

ChargeOutcome classify(const Adapter& adapter, const http::Outcome& outcome, const Charge& charge,
                       const ProviderRow& provider)
{
    const auto* answered = std::get_if<http::Answered>(&outcome);
    if (!answered)
        return withoutResponse(outcome);
    auto [report, result, isTekilObject] = read(adapter, *answered, charge.subject, false,
                                                provider.credentials.apiSecret);
    const bool isListed = answered->status >= 400 && answered->status < 500
                          && std::ranges::count(provider.definiteRefusals, answered->status) > 0;
    if (isTekilObject || describesOperation(report))
        applyReport(report, charge.subject, result);
    else
        applyError(report, charge.subject, isListed, charge.firstAttempt, result);
    if (result.isReplayedError && adapter.flowOf(charge.subject).takesNewKey())
        result.code = "replayed_error"; // leases.take_over counts these as spent keys
    return std::move(result);
}

ChargeOutcome classifyPreparation(const Adapter& adapter, const http::Outcome& outcome, const Subject& subject)
{
    const auto* answered = std::get_if<http::Answered>(&outcome);
    if (!answered) {
        ChargeOutcome result = withoutResponse(outcome);
        result.unreached = true;
        return result;
    }
    auto [report, result, isTekilObject] = read(adapter, *answered, subject, false, {});
    if (report.status == Status::Rejected)
        refuse(report, result);
    else if (wasNotExecuted(report))
        result.proof = Proof::NotSent;
    else if (describesOperation(report) && isAbout(report, subject) && isSameMoney(report, subject.amount))
        result.reference = upTo(kMaxReferenceLength, report.reference);
    return std::move(result);
}

InquiryOutcome classifyInquiry(const Adapter& adapter, const http::Outcome& outcome, const Subject& subject,
                               std::string_view apiSecret)
{
    InquiryOutcome result;
    const auto* answered = std::get_if<http::Answered>(&outcome);
    if (!answered) {
        result.charge.code = "inquiry_failed";
        result.charge.unreached = true;
        result.charge.transportError = transportErrorOf(outcome);
        return result;
    }
    auto [report, charge, isTekilObject] = read(adapter, *answered, subject, true, apiSecret);
    result.charge = std::move(charge);
    result.charge.sentAt = {};
    result.notFound = report.status == Status::NotFound;
    result.charge.code = result.notFound ? "not_found" : "inquiry_failed";
    if (report.status == Status::Unrecognized && report.providerStatus == "incomplete_list")
        result.charge.code = report.providerStatus;
    if (isTekilObject || describesOperation(report))
        applyReport(report, subject, result.charge);
    result.isUnconfirmed = result.charge.code == "unconfirmed" && result.charge.reference;
    return result;
}

ChargeOutcome classifyStored(const Adapter& adapter, const StoredResponse& response, const Subject& subject)
{
    const auto json = parseJson(response.body);
    const JsonValue body = json ? *json : JsonValue();
    const Flow& flow = adapter.flowOf(subject);
    const Report report = adapter.speaksTekilProtocol() ? flow.readResponse(response.httpStatus, body, subject)
                                                        : storedError(flow, response.httpStatus, body, subject.kind);
    ChargeOutcome outcome;
    outcome.httpStatus = response.httpStatus;
    outcome.code = reasonOf(report, response.httpStatus, response.httpStatus == 200, body.isObject());
    if (report.status == Status::Declined)
        applyReport(report, subject, outcome);
    else
        applyError(report, subject, response.isListedRefusal, true, outcome);
    return outcome;
}

std::string reportJson(const Report& report)
{
    JsonWriter json;
    json.member("status", statusName(report));
    for (const auto& [name, text] :
         {std::pair("operationId", &report.operationId),
          {"providerReference", &report.reference},
          {"amount", &report.amount},
          {"currency", &report.currency},
          {codeMemberOf(report.status), &report.code},
          {"providerStatus", &report.providerStatus},
          {"originalReference", &report.paymentReference},
          {report.status == Status::Authorized ? "authorizedUntil" : "expiresAt", &report.until}})
        if (upTo(kMaxReferenceLength, *text))
            json.member(name, *text);
    std::string aliases;
    for (const std::string& alias : usableAliases(report))
        aliases.append(aliases.empty() ? "" : ",").append(quoteJson(alias));
    if (!aliases.empty())
        json.raw("otherReferences", "[" + aliases + "]");
    return addExplanation(json, report).take();
}

std::vector<std::string> aliasesOf(const JsonValue& object)
{
    std::vector<std::string> aliases;
    for (const JsonValue& alias : object.at("otherReferences").items)
        aliases.push_back(alias.text);
    return aliases;
}

TextFields savedMethodOf(const JsonValue& object)
{
    constexpr std::size_t kMaxTokenLength = 255;
    TextFields method;
    for (const char* name : {"token", "customer"})
        if (const auto text = textMember(object.at("paymentMethod"), name, kMaxTokenLength))
            method.add(name, *text);
    return method["token"].empty() ? TextFields() : method;
}

std::optional<Uuid> operationOf(std::string_view object)
{
    const auto json = parseJson(object);
    const auto id = json && json->isObject() ? textMember(*json, "operationId", 36) : std::nullopt;
    const auto read = id ? Uuid::fromText(*id) : Result<Uuid>(Error{ErrorCode::AnswerInvalid, ""});
    return read ? std::optional(*read) : std::nullopt;
}

bool reportsMovement(std::string_view object)
{
    const auto json = parseJson(object);
    if (!json || !json->isObject() || !textMember(*json, "providerReference", kMaxReferenceLength))
        return false;
    const auto status = textMember(*json, "status", 32);
    return status == "captured" || status == "refunded";
}

bool reportsDispute(std::string_view object)
{
    const auto json = parseJson(object);
    return json && json->textOf("status").starts_with("dispute");
}

ChargeOutcome classifyObject(std::string_view object, Uuid operationId, Money amount, OperationKind kind,
                             bool offersInstalments)
{
    ChargeOutcome outcome;
    outcome.code = "unreadable_answer";
    outcome.httpStatus = 200;
    outcome.answer = std::string(object);
    const auto json = parseJson(object);
    const Subject subject{.kind = kind,
                          .operationId = operationId,
                          .amount = amount,
                          .checkout = {.offersInstalments = offersInstalments}};
    if (!json || !json->isObject())
        return outcome;
    applyReport(genericAdapter().flowOf(subject).readResponse(200, *json, subject), subject, outcome);
    // The protocol has this status only for holds and pages, but it contradicts any money that has moved.
    if (outcome.code == "unreadable_answer" && json->textOf("status") == "canceled") {
        outcome.proof = Proof::Lapsed; // see tekil.judge_report
        outcome.code.reset();
        outcome.reference = textMember(*json, "providerReference", kMaxReferenceLength);
    }
    return outcome;
}

} // namespace tekil::providers
