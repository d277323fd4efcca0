// A checkout: creates a Checkout Session, whose intent exists once the customer has submitted the page.
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

class StripeCheckout : public StripeFlow {
public:
    StripeCheckout() : StripeFlow({}) {}

    // It has no expires_at, so that a re-send has the same bytes. Stripe's default is 24 hours.
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount)
            return std::nullopt;
        const std::string id = subject.operationId.text();
        Form form{{"mode", "payment"},
                  {"line_items[0][quantity]", "1"},
                  {"line_items[0][price_data][currency]", currencyOf(subject.amount)},
                  {"line_items[0][price_data][unit_amount]", std::to_string(*amount)},
                  {"line_items[0][price_data][product_data][name]", subject.invoiceId},
                  {"success_url", subject.checkout.returnUrl},
                  {"cancel_url", subject.checkout.returnUrl},
                  {"client_reference_id", id},
                  {"allowed_payment_method_types[0]", "card"},
                  {"metadata[operation_id]", id},
                  {"payment_intent_data[metadata][operation_id]", id}};
        if (subject.checkout.isManual)
            form.emplace_back("payment_intent_data[capture_method]", "manual");
        if (subject.checkout.saveMethod) {
            form.emplace_back("payment_intent_data[setup_future_usage]", "off_session");
            form.emplace_back("customer_creation", "always");
        }
        return post(kSessions, id, form);
    }

    // Sessions cannot be searched. Their intents can, which finds a page that was paid before a restore.
    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (subject.reference.empty())
            return searchIntents(subject);
        return {.method = "GET",
                .path = subject.reference.starts_with("pi_")
                            ? intentPath(subject.reference) + "?expand[0]=latest_charge"
                            : sessionPath(subject.reference) + "?expand[0]=payment_intent.latest_charge"};
    }

private:
    Report read(const JsonValue& object, const Subject& subject) const override
    {
        return object.textOf("object") == "payment_intent" ? readStagedIntent(object, subject.kind)
                                                           : readSession(object);
    }

    // The page of an unpaid intent may be open. A re-send returns its session, which decides.
    Report readFound(const JsonValue& body, const Subject& subject) const override
    {
        const Report report = StripeFlow::readFound(body, subject);
        const bool isUnpaid = report.status == Status::Declined || report.status == Status::Prepared
                              || report.providerStatus == "requires_action";
        return isUnpaid && body.textOf("object") != "checkout.session" ? Report{.status = Status::NotFound} : report;
    }
};

} // namespace

const Flow& checkoutFlow()
{
    static const StripeCheckout flow;
    return flow;
}

} // namespace tekil::providers::stripe
