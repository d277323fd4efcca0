#include "core/providers/stripe/stripe_flow.h"

#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_objects.h"

#include <algorithm>
#include <array>

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

// The sources are pages of docs.stripe.com. A 409, a 5xx and an idempotency_error may hide a movement.
constexpr std::array kErrorRules{
    // "Error codes": another request may have used the intent or the key.
    ErrorRule{"400-499", "", "payment_intent_unexpected_state idempotency_key_in_use", Status::Unrecognized},
    // "Rate limits": one object was locked, and the request was not processed. Any other 429 concerns the account.
    ErrorRule{"429", "", "lock_timeout", Status::Deferred},
    // "Errors": the key lacks a permission, perhaps only for this call.
    ErrorRule{"403", "invalid_request_error", "", Status::Deferred},
    // "Errors" and "Advanced error handling": content errors. Some have no code.
    ErrorRule{"400 402 404", "invalid_request_error", "", Status::Rejected}};

} // namespace

std::string intentPath(std::string_view id)
{
    return std::string(kIntents) + "/" + http::percentEncode(id);
}

std::string sessionPath(std::string_view id)
{
    return std::string(kSessions) + "/" + http::percentEncode(id);
}

std::string currencyOf(Money money)
{
    std::string currency(money.currency().code());
    for (char& letter : currency)
        letter = static_cast<char>(letter - 'A' + 'a');
    return currency;
}

std::string keyOf(const Subject& subject, std::string_view step)
{
    const std::string key = subject.operationId.text().append(step);
    return subject.spentKeys == 0 ? key : key + "-" + std::to_string(subject.spentKeys + 1);
}

http::OutRequest post(std::string path, std::string key, const Form& form)
{
    std::string body;
    for (const auto& [name, value] : form)
        body.append(body.empty() ? "" : "&").append(name).append("=").append(http::percentEncode(value));
    http::OutRequest request{.path = std::move(path),
                             .headers = {{"Content-Type", "application/x-www-form-urlencoded"}},
                             .body = std::move(body)};
    if (!key.empty())
        request.headers.add("Idempotency-Key", std::move(key));
    return request;
}

http::OutRequest searchIntents(const Subject& subject)
{
    return {.method = "GET",
            .path = std::string(kIntents) + "/search?query="
                    + http::percentEncode("metadata['operation_id']:'" + subject.operationId.text() + "'")
                    + (startsStages(subject.kind) ? "&expand[0]=data.latest_charge" : "")};
}

Result<void> StripeFlow::check(const Subject& subject) const
{
    const auto amount = toStripeAmount(subject.amount);
    return amount ? Result<void>() : amount.error();
}

Report StripeFlow::readResponse(int status, const JsonValue& body, const Subject& subject) const
{
    return status == 200 ? read(body, subject) : readError(status, body.at("error"), subject);
}

Report StripeFlow::readInquiry(int status, const JsonValue& body, const Subject& subject) const
{
    if (status == 200)
        return readFound(body, subject);
    Report report = readError(status, body.at("error"), subject);
    // Search is not offered in every country. Without it a re-send under the same keys finds the object.
    const bool isSearch = subject.reference.empty()
                          && (subject.kind == OperationKind::Charge || startsStages(subject.kind));
    if ((status == 404 && body.at("error").textOf("code") == "resource_missing")
        || (isSearch && (status == 400 || status == 404)))
        report.status = Status::NotFound;
    else if (report.status == Status::Declined || report.status == Status::Done) // the error is the inquiry's own
        report.status = Status::Unrecognized;
    return report;
}

Status StripeFlow::classifyError(int httpStatus, const Report& error) const
{
    return matchError(httpStatus, error, m_rules, kErrorRules);
}

Report StripeFlow::readError(int status, const JsonValue& error, const Subject& subject) const
{
    Report report{.kind = subject.kind,
                  .code = declineCodeOf(error),
                  .providerStatus = std::string(error.textOf("type")),
                  .message = std::string(error.textOf("message")),
                  .parameter = std::string(error.textOf("param"))};
    report.status = classifyError(status, report);
    return report;
}

// In a list, a success outweighs any other entry.
Report StripeFlow::readFound(const JsonValue& body, const Subject& subject) const
{
    if (!subject.reference.empty())
        return read(body, subject);
    std::vector<Report> ours;
    for (const JsonValue& item : body.at("data").items)
        if (Report report = read(item, subject); report.operationId == subject.operationId.text())
            ours.push_back(std::move(report));
    if (ours.empty())
        return {.status = body.at("data").isArray() ? Status::NotFound : Status::Unrecognized};
    for (const Status success : {Status::Done, Status::Authorized})
        if (const auto found = std::ranges::find(ours, success, &Report::status); found != ours.end())
            return *found;
    return ours.size() == 1 ? ours.front() : Report{.providerStatus = "several_objects"};
}

} // namespace tekil::providers::stripe
