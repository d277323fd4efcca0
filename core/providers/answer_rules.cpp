#include "core/providers/answer_rules.h"

#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/providers/backoff_rules.h"

#include <algorithm>

namespace tekil::providers {

namespace {

constexpr std::size_t kMaxReferenceLength = 200;
constexpr std::size_t kMaxCodeLength = 64;

std::optional<std::string> textMember(const JsonValue& object, std::string_view name, std::size_t maxLength)
{
    const JsonValue* value = object.find(name);
    if (!value || !value->isString() || value->text.empty() || value->text.size() > maxLength)
        return std::nullopt;
    return value->text;
}

bool isSameMoney(const JsonValue& answer, Money money)
{
    const JsonValue* amount = answer.find("amount");
    const JsonValue* currency = answer.find("currency");
    if (!amount || !currency || !currency->isString() || currency->text != money.currency().code())
        return false;
    if (!amount->isString() && !amount->isNumber())
        return false;
    const auto minor = minorFromDecimal(amount->text, money.currency().exponent());
    return minor.ok() && *minor == money.minor();
}

// A charge or refund ends only by 200 or 201 with our operation id and a status that is an end.
void readCharge(const JsonValue& answer, Uuid operationId, Money expected, Call call, ChargeOutcome& outcome)
{
    const std::string_view done = call == Call::Refund ? "refunded" : "captured";
    const auto operation = textMember(answer, "operationId", 36);
    const auto id = operation ? Uuid::fromText(*operation) : Result<Uuid>(Error{ErrorCode::AnswerInvalid, ""});
    if (!id || *id != operationId) {
        outcome.code = "other_operation";
        return;
    }
    const auto status = textMember(answer, "status", 32);
    if (status == done && isSameMoney(answer, expected)) {
        outcome.proof = Proof::Captured;
        outcome.code.reset(); // what was assumed of the answer until it was read
        outcome.reference = textMember(answer, "providerReference", kMaxReferenceLength);
    } else if (status == done || status == "pending") {
        outcome.code = status == done ? "amount_mismatch" : "pending";
        outcome.reference = textMember(answer, "providerReference", kMaxReferenceLength);
    } else if (status == "declined") {
        outcome.proof = Proof::Declined;
        outcome.code = textMember(answer, "declineCode", kMaxCodeLength).value_or("declined");
        outcome.reference = textMember(answer, "providerReference", kMaxReferenceLength);
    } else {
        outcome.code = "unreadable_answer";
    }
}

std::optional<std::chrono::seconds> retryAfterOf(const http::Answered& answered)
{
    const auto values = answered.headers.values("Retry-After");
    return values.empty() ? std::nullopt : parseRetryAfter(values.front(), std::chrono::seconds(wallClockMs() / 1'000));
}

ChargeOutcome readAnswer(const http::Answered& answered, const Charge& charge, const ProviderRow& provider)
{
    ChargeOutcome outcome;
    outcome.httpStatus = answered.status;
    // What cannot be stored as text is kept out; the status and the reason say enough.
    const auto json = parseJson(answered.body);
    if (json)
        outcome.answer = answered.body;
    if (answered.status == 200 || answered.status == 201) {
        outcome.code = "unreadable_answer";
        if (json && json->isObject())
            readCharge(*json, charge.operationId, charge.amount, charge.call, outcome);
        return outcome;
    }
    outcome.retryAfter = retryAfterOf(answered);
    const bool listed = answered.status >= 400 && answered.status < 500
                        && std::find(provider.definiteRefusals.begin(), provider.definiteRefusals.end(),
                                     answered.status)
                               != provider.definiteRefusals.end();
    if (listed && charge.firstAttempt)
        outcome.proof = Proof::Refused;
    outcome.code = "http_" + std::to_string(answered.status);
    return outcome;
}

} // namespace

ChargeOutcome classify(const http::Outcome& outcome, const Charge& charge, const ProviderRow& provider)
{
    if (std::holds_alternative<http::NotSent>(outcome))
        return {.proof = Proof::NotSent, .reference = {}, .code = "not_sent", .httpStatus = {}, .answer = {}};
    if (const auto* answered = std::get_if<http::Answered>(&outcome)) {
        ChargeOutcome result = readAnswer(*answered, charge, provider);
        result.sentAt = answered->sentAt;
        return result;
    }
    return {.proof = Proof::Unknown,
            .reference = {},
            .code = "no_answer",
            .httpStatus = {},
            .answer = {},
            .sentAt = std::get<http::NoAnswer>(outcome).sentAt,
            .unreached = true};
}

InquiryOutcome classifyInquiry(const http::Outcome& outcome, Uuid operationId, Money amount, Call call)
{
    InquiryOutcome result;
    result.charge.code = "inquiry_failed";
    const auto* answered = std::get_if<http::Answered>(&outcome);
    result.charge.unreached = answered == nullptr;
    if (!answered)
        return result;
    result.charge.httpStatus = answered->status;
    result.charge.retryAfter = retryAfterOf(*answered);
    const auto json = parseJson(answered->body);
    if (!json || !json->isObject())
        return result;
    result.charge.answer = answered->body;
    if (answered->status == 200) {
        readCharge(*json, operationId, amount, call, result.charge);
    } else if (answered->status == 404 && textMember(*json, "status", 32) == "not_found") {
        result.notFound = true;
        result.charge.code = "not_found";
    }
    return result;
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

ChargeOutcome classifyObject(std::string_view object, Uuid operationId, Money amount, Call call)
{
    ChargeOutcome outcome;
    outcome.code = "unreadable_answer";
    outcome.httpStatus = 200;
    outcome.answer = std::string(object);
    const auto json = parseJson(object);
    if (json && json->isObject())
        readCharge(*json, operationId, amount, call, outcome);
    return outcome;
}

} // namespace tekil::providers
