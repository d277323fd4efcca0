#include "core/providers/stripe/stripe_adapter.h"

#include "core/providers/stripe/stripe_amounts.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;
using Form = std::vector<std::pair<std::string_view, std::string>>;

constexpr const char* kApiVersion = "2026-12-16.endive";
constexpr const char* kIntents = "/v1/payment_intents";
constexpr std::array<std::string_view, 5> kRefundRejections{
    "amount_too_large", "charge_already_refunded", "charge_disputed", "refund_disputed_payment", "resource_missing"};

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
                  .providerStatus = std::string(status)};
    const bool hasReceived = status == "succeeded" && object.at("amount_received").isNumber();
    if (const auto currency = Currency::fromCode(report.currency))
        report.amount = fromStripeAmount(object.textOf(hasReceived ? "amount_received" : "amount"), *currency);
    if (object.textOf("object") == "refund") {
        report.call = Call::Refund;
        report.paymentReference = object.textOf("payment_intent");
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

Report readError(int status, const JsonValue& error, const Subject& subject)
{
    const std::string_view type = error.textOf("type");
    const bool isCreation = subject.call == Call::Charge && subject.reference.empty();
    Report report{.call = subject.call, .code = declineCodeOf(error), .providerStatus = std::string(type)};
    const bool isInvalid = (status == 400 || status == 404) && type == "invalid_request_error";
    const bool isCardError = status == 402 && type == "card_error";
    if (isCreation) {
        report.status = isInvalid || isCardError ? Status::Rejected : Status::Unrecognized;
    } else if (subject.call == Call::Refund) {
        if (isInvalid && std::ranges::count(kRefundRejections, report.code) > 0)
            report.status = Status::Rejected;
    } else if (isCardError) {
        // The intent that comes with the error must not be one that can still succeed by itself.
        const JsonValue& intent = error.at("payment_intent");
        const Status state = readObject(intent).status;
        if (intent.isObject()
            && (intent.textOf("id") != subject.reference || state == Status::Done || state == Status::Pending))
            return report;
        report.status = Status::Declined;
        report.operationId = subject.operationId.text();
        report.reference = subject.reference;
    }
    return report;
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

// An extra charge is known from a report, which may name the charge instead of its intent.
std::string refundedObject(const Subject& refund)
{
    const std::string& id = refund.paymentReference;
    return id.starts_with("ch_") || id.starts_with("py_") ? "charge" : "payment_intent";
}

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

    Result<void> check(const Subject& subject) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        return amount ? Result<void>() : amount.error();
    }

    std::optional<http::OutRequest> prepare(const Subject& subject) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (subject.call != Call::Charge || !amount)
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
        return post(kIntents, subject.operationId.text() + "-create", form);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const std::string id = subject.operationId.text();
        const auto amount = toStripeAmount(subject.amount);
        if (!amount || (subject.call == Call::Charge ? subject.reference : subject.paymentReference).empty())
            return std::nullopt;
        if (subject.call == Call::Charge)
            return post(intentPath(subject) + "/confirm", id,
                        {{"off_session", "true"}, {"error_on_requires_action", "true"}});
        return post("/v1/refunds", id,
                    {{refundedObject(subject), subject.paymentReference},
                     {"amount", std::to_string(*amount)},
                     {"metadata[operation_id]", id}});
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (subject.call == Call::Refund)
            return {.method = "GET",
                    .path = subject.reference.empty()
                                ? "/v1/refunds?" + refundedObject(subject) + "="
                                      + http::percentEncode(subject.paymentReference) + "&limit=100"
                                : "/v1/refunds/" + http::percentEncode(subject.reference)};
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

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view /*nonce*/) const override
    {
        request.headers.add("Authorization", "Bearer " + std::string(secret));
        request.headers.add("Stripe-Version", kApiVersion);
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return status == 200 ? readObject(body) : readError(status, body.at("error"), subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 200)
            return subject.reference.empty() ? readList(body, subject) : readObject(body);
        const JsonValue& error = body.at("error");
        // Search is not offered in every country. Without it a re-send under the same keys finds the intent.
        const bool cannotSearch = subject.call == Call::Charge && subject.reference.empty()
                                  && (status == 400 || status == 404);
        const bool isMissing = status == 404 && error.textOf("code") == "resource_missing";
        return {.status = isMissing || cannotSearch ? Status::NotFound : Status::Unrecognized,
                .code = std::string(error.textOf("code"))};
    }

    SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                              std::chrono::seconds now) const override
    {
        const auto headers = event.headers.values("Stripe-Signature");
        return headers.size() == 1 ? checkSignature(headers.front(), event.body, secret, now, OtherSchemes::Ignored)
                                   : SignatureCheck::Malformed;
    }

    Report readEvent(const JsonValue& event) const override { return readObject(event.at("data").at("object")); }
};

} // namespace

const Adapter& stripeAdapter()
{
    static const StripeAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
