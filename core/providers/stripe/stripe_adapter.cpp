#include "core/providers/stripe/stripe_adapter.h"

#include "core/providers/error_rules.h"
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_disputes.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;
using Form = std::vector<std::pair<std::string_view, std::string>>;

constexpr const char* kApiVersion = "2026-12-16.endive";
constexpr const char* kIntents = "/v1/payment_intents";

// The sources are pages of docs.stripe.com. A 409, a 5xx and an idempotency_error may hide a movement.
constexpr std::array kErrorRules{
    // "Error codes": another request may have used the intent or the key.
    ErrorRule{"400-499", "", "payment_intent_unexpected_state idempotency_key_in_use", Status::Unrecognized},
    // "Rate limits": one object was locked, and the request was not processed. Any other 429 concerns the account.
    ErrorRule{"429", "", "lock_timeout", Status::Deferred},
    // "Errors": the key lacks a permission, perhaps only for this call.
    ErrorRule{"403", "invalid_request_error", "", Status::Deferred},
    // "Errors" and "Advanced error handling": content errors, like the card errors below. Some have no code.
    ErrorRule{"400 402 404", "invalid_request_error", "", Status::Rejected}};
constexpr std::array kChargeErrorRules{ErrorRule{"402", "card_error", "", Status::Declined}};
constexpr std::array kRefundErrorRules{ErrorRule{"402", "card_error", "", Status::Rejected}};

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

std::string intentPath(const Subject& subject)
{
    return std::string(kIntents) + "/" + http::percentEncode(subject.reference);
}

std::string declineCodeOf(const JsonValue& error)
{
    return std::string(error.textOf(error.textOf("decline_code").empty() ? "code" : "decline_code"));
}

Report readObject(const JsonValue& object)
{
    const std::string_view status = object.textOf("status");
    Report report{.operationId = std::string(object.at("metadata").textOf("operation_id")),
                  .reference = std::string(object.textOf("id")),
                  .currency = upperCaseCode(object.textOf("currency")),
                  .providerStatus = std::string(status),
                  .aliases = {stripeIdOf(object.at("latest_charge"))}};
    const bool hasReceived = status == "succeeded" && object.at("amount_received").isNumber();
    if (const auto currency = Currency::fromCode(report.currency))
        report.amount = fromStripeAmount(object.textOf(hasReceived ? "amount_received" : "amount"), *currency);
    if (object.textOf("object") == "refund") {
        report.kind = OperationKind::Refund;
        report.paymentReference = stripeIdOf(
            object.at(object.at("payment_intent").isNull() ? "charge" : "payment_intent"));
        report.code = object.textOf("failure_reason");
        report.status = status == "succeeded"                                ? Status::Done
                        : status == "failed" || status == "canceled"         ? Status::Declined
                        : status == "pending" || status == "requires_action" ? Status::Pending
                                                                             : Status::Unrecognized;
    } else if (object.textOf("object") != "payment_intent") {
        return {};
    } else if (status == "succeeded") {
        report.status = Status::Done;
    } else if (const JsonValue& error = object.at("last_payment_error");
               status == "canceled" || (status == "requires_payment_method" && error.isObject())) {
        report.status = Status::Declined;
        report.code = error.isObject() ? declineCodeOf(error) : "canceled";
    } else if (status == "requires_confirmation" || status == "requires_payment_method") {
        report.status = Status::Prepared;
    } else if (status == "processing" || status == "requires_action" || status == "requires_capture") {
        report.status = Status::Pending;
    }
    return report;
}

Report unclassified(const JsonValue& error, const Subject& subject)
{
    return {.kind = subject.kind, .code = declineCodeOf(error), .providerStatus = std::string(error.textOf("type"))};
}

// The outcome is left to the intent's own event or to an inquiry.
Report readCharge(const JsonValue& charge)
{
    return {.status = Status::Changed,
            .reference = stripeIdOf(charge.at("payment_intent")),
            .providerStatus = "charge " + std::string(charge.textOf("status")),
            .aliases = {std::string(charge.textOf("id"))}};
}

// The subject's entry in a list of refunds or in search results. A success outweighs any other entry.
Report readList(const JsonValue& list, const Subject& subject)
{
    std::vector<Report> ours;
    for (const JsonValue& item : list.at("data").items)
        if (Report report = readObject(item); report.operationId == subject.operationId.text())
            ours.push_back(std::move(report));
    if (ours.empty())
        return {.status = list.at("data").isArray() ? Status::NotFound : Status::Unrecognized};
    if (const auto done = std::ranges::find(ours, Status::Done, &Report::status); done != ours.end())
        return *done;
    return ours.size() == 1 ? ours.front() : Report{.providerStatus = "several_objects"};
}

// A retrieved object stands for its thin event.
const JsonValue& objectOfEvent(const JsonValue& event)
{
    return event.find("data") ? event.at("data").at("object") : event;
}

class StripeFlow : public Flow {
public:
    Result<void> check(const Subject& subject) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        return amount ? Result<void>() : amount.error();
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return status == 200 ? readObject(body) : readError(status, body.at("error"), subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 200)
            return subject.reference.empty() ? readList(body, subject) : readObject(body);
        Report report = readError(status, body.at("error"), subject);
        if (status == 404 && body.at("error").textOf("code") == "resource_missing")
            report.status = Status::NotFound;
        else if (report.status == Status::Declined) // the error is the inquiry's own
            report.status = Status::Unrecognized;
        return report;
    }

private:
    virtual Report readError(int status, const JsonValue& error, const Subject& subject) const
    {
        Report report = unclassified(error, subject);
        report.status = classifyError(status, report);
        return report;
    }
};

// Creates a PaymentIntent, then confirms it.
class StripeCharge : public StripeFlow {
public:
    std::optional<http::OutRequest> prepare(const Subject& subject) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount)
            return std::nullopt;
        std::string currency(subject.amount.currency().code());
        for (char& letter : currency)
            letter = static_cast<char>(letter - 'A' + 'a');
        Form form{{"amount", std::to_string(*amount)}, {"currency", currency}};
        if (!subject.method["customer"].empty())
            form.emplace_back("customer", subject.method["customer"]);
        form.emplace_back("payment_method", subject.method["token"]);
        form.emplace_back("allowed_payment_method_types[0]", "card");
        form.emplace_back("metadata[operation_id]", subject.operationId.text());
        const std::string suffix = subject.spentKeys == 0 ? "" : "-" + std::to_string(subject.spentKeys + 1);
        return post(kIntents, subject.operationId.text() + "-create" + suffix, form);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (!toStripeAmount(subject.amount) || subject.reference.empty())
            return std::nullopt;
        return post(intentPath(subject) + "/confirm", subject.operationId.text(),
                    {{"off_session", "true"}, {"error_on_requires_action", "true"}});
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (!subject.reference.empty())
            return {.method = "GET", .path = intentPath(subject)};
        // The id is committed before the confirmation, so only a restore can have lost it.
        return {.method = "GET",
                .path = std::string(kIntents) + "/search?query="
                        + http::percentEncode("metadata['operation_id']:'" + subject.operationId.text() + "'")};
    }

    // It has no key, because Stripe would replay a 500 under it.
    std::optional<http::OutRequest> cancellation(const Subject& subject) const override
    {
        return post(intentPath(subject) + "/cancel", {}, {{"cancellation_reason", "abandoned"}});
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        Report report = StripeFlow::readInquiry(status, body, subject);
        // Search is not offered in every country. Without it a re-send under the same keys finds the intent.
        if (subject.reference.empty() && (status == 400 || status == 404))
            report.status = Status::NotFound;
        return report;
    }

    Status classifyError(int httpStatus, const Report& error) const override
    {
        return matchError(httpStatus, error, kErrorRules, kChargeErrorRules);
    }

private:
    Report readError(int status, const JsonValue& error, const Subject& subject) const override
    {
        Report report = unclassified(error, subject);
        const bool isConfirmation = !subject.reference.empty();
        // No rule matches an error whose intent is another one, or can still succeed by itself.
        const JsonValue& object = error.at("payment_intent");
        const Report intent = readObject(object);
        if (isConfirmation && object.isObject()
            && (object.textOf("id") != subject.reference || intent.status == Status::Done
                || intent.status == Status::Pending))
            report.providerStatus += ", intent " + intent.providerStatus;
        report.status = classifyError(status, report);
        if (report.status == Status::Declined && !isConfirmation) {
            report.status = Status::Rejected;
        } else if (report.status == Status::Declined) {
            report.operationId = subject.operationId.text();
            report.reference = subject.reference;
            report.aliases = intent.aliases;
        }
        return report;
    }
};

class StripeRefund : public StripeFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount || subject.paymentReference.empty())
            return std::nullopt;
        return post("/v1/refunds", subject.operationId.text(),
                    {{refundedObject(subject), subject.paymentReference},
                     {"amount", std::to_string(*amount)},
                     {"metadata[operation_id]", subject.operationId.text()}});
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (!subject.reference.empty())
            return {.method = "GET", .path = "/v1/refunds/" + http::percentEncode(subject.reference)};
        return {.method = "GET",
                .path = "/v1/refunds?" + refundedObject(subject) + "=" + http::percentEncode(subject.paymentReference)
                        + "&limit=100"};
    }

    Status classifyError(int httpStatus, const Report& error) const override
    {
        return matchError(httpStatus, error, kErrorRules, kRefundErrorRules);
    }

private:
    // An extra charge is known from a report, which may name the charge instead of its intent.
    static std::string refundedObject(const Subject& refund)
    {
        const std::string& id = refund.paymentReference;
        return id.starts_with("ch_") || id.starts_with("py_") ? "charge" : "payment_intent";
    }
};

class StripeAdapter : public Adapter {
public:
    const Kind& kind() const override
    {
        static constexpr Kind kKind{.name = "stripe",
                                    .title = "Stripe",
                                    .funds = Kind::Funds::Token,
                                    .capability = "idempotent,inquiry",
                                    .defaultUrl = "https://api.stripe.com",
                                    .timeout = std::chrono::seconds(30),
                                    .needsSecret = true};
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

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view /*nonce*/) const override
    {
        request.headers.add("Authorization", "Bearer " + std::string(secret));
        request.headers.add("Stripe-Version", kApiVersion);
    }

    SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                              std::chrono::seconds now) const override
    {
        const auto headers = event.headers.values("Stripe-Signature");
        return headers.size() == 1 ? checkSignature(headers.front(), event.body, secret, now, OtherSchemes::Ignored)
                                   : SignatureCheck::Malformed;
    }

    Report readEvent(const JsonValue& event) const override
    {
        const JsonValue& object = objectOfEvent(event);
        return object.textOf("object") == "charge" ? readCharge(object) : readObject(object);
    }

    std::optional<std::string> readDispute(const JsonValue& event) const override
    {
        const JsonValue& object = objectOfEvent(event);
        return object.textOf("object") == "dispute" ? std::optional(translateStripeDispute(object)) : std::nullopt;
    }

    // A thin event. The path is built here, so that an event cannot direct the API key elsewhere.
    std::optional<http::OutRequest> retrieval(const JsonValue& event) const override
    {
        const JsonValue& related = event.at("related_object");
        const std::string type(related.textOf("type"));
        if (related.textOf("id").empty()
            || (type != "payment_intent" && type != "charge" && type != "refund" && type != "dispute"))
            return std::nullopt;
        return http::OutRequest{.method = "GET",
                                .path = "/v1/" + type + "s/" + http::percentEncode(related.textOf("id"))};
    }

private:
    StripeCharge m_charge;
    StripeRefund m_refund;
};

} // namespace

const Adapter& stripeAdapter()
{
    static const StripeAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
