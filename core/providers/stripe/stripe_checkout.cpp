// A checkout: creates a Checkout Session, whose intent exists once the customer has submitted the page.
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"
#include "core/providers/stripe/stripe_session.h"

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

class StripeCheckout : public StripeFlow {
public:
    StripeCheckout() : StripeFlow({}) {}

    Result<void> check(const Subject& subject) const override
    {
        if (auto valid = StripeFlow::check(subject); !valid)
            return valid;
        if (const auto form = sessionForm(subject); !form)
            return form.error();
        return subject.checkout.page.checkSupported(
            "Stripe", {"locale", "productName", "email", "cancelUrl", "customer", "expiresIn", "items"});
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const auto form = sessionForm(subject);
        return form ? std::optional(post(kSessions, keyOf(subject), *form)) : std::nullopt;
    }

    bool takesNewKey() const override { return true; } // a page whose address nobody has cannot be paid

    std::string mask(const Subject& subject, std::string /*body*/) const override
    {
        Subject masked = subject;
        masked.checkout.page = subject.checkout.page.masked();
        return request(masked, {}).value_or(http::OutRequest()).body;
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
