#include "core/providers/stripe/stripe_adapter.h"

#include "core/providers/stripe/stripe_disputes.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

namespace tekil::providers {

namespace {

using Status = Report::Status;

constexpr const char* kApiVersion = "2026-12-16.endive";

// The outcome is left to the intent's own event or to an inquiry.
Report readCharge(const JsonValue& charge)
{
    return {.status = Status::Changed,
            .reference = stripeIdOf(charge.at("payment_intent")),
            .providerStatus = "charge " + std::string(charge.textOf("status")),
            .aliases = {std::string(charge.textOf("id"))}};
}

// A retrieved object stands for its thin event.
const JsonValue& objectOfEvent(const JsonValue& event)
{
    return event.find("data") ? event.at("data").at("object") : event;
}
const JsonValue& objectOfEvent(JsonValue&&) = delete; // the result would dangle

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
                                    .needsSecret = true,
                                    .repeatsPages = true};
        return kKind;
    }

    const Flow* findFlow(OperationKind operation) const override
    {
        switch (operation) {
        case OperationKind::Charge: return &stripe::chargeFlow();
        case OperationKind::Refund: return &stripe::refundFlow();
        case OperationKind::Authorization: return &stripe::authorizationFlow();
        case OperationKind::Checkout: return &stripe::checkoutFlow();
        case OperationKind::Capture: return &stripe::captureFlow();
        case OperationKind::Cancellation: return &stripe::cancellationFlow();
        case OperationKind::Withdrawal: return &stripe::payoutFlow();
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
        if (object.textOf("object") == "checkout.session")
            return {.status = Status::Changed,
                    .operationId = std::string(object.at("metadata").textOf("operation_id")),
                    .reference = std::string(object.textOf("id")),
                    .providerStatus = "session " + std::string(object.textOf("status"))};
        if (object.textOf("object") == "payout")
            return stripe::readPayout(object);
        return object.textOf("object") == "charge" ? readCharge(object) : stripe::readObject(object);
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
        if (type == "checkout.session" && !related.textOf("id").empty())
            return http::OutRequest{.method = "GET", .path = stripe::sessionPath(related.textOf("id"))};
        if (related.textOf("id").empty()
            || (type != "payment_intent" && type != "charge" && type != "refund" && type != "dispute"
                && type != "payout"))
            return std::nullopt;
        return http::OutRequest{.method = "GET",
                                .path = "/v1/" + type + "s/" + http::percentEncode(related.textOf("id"))};
    }
};

} // namespace

const Adapter& stripeAdapter()
{
    static const StripeAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
