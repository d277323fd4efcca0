// A charge or an authorization: creates a PaymentIntent, then confirms it.
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

#include <array>

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

constexpr std::array kRules{ErrorRule{"402", "card_error", "", Status::Declined}};

class StripePayment : public StripeFlow {
public:
    explicit StripePayment(bool isManual) : StripeFlow(kRules), m_isManual(isManual) {}

    std::optional<http::OutRequest> prepare(const Subject& subject) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount)
            return std::nullopt;
        Form form{{"amount", std::to_string(*amount)}, {"currency", currencyOf(subject.amount)}};
        if (!subject.method["customer"].empty())
            form.emplace_back("customer", subject.method["customer"]);
        form.emplace_back("payment_method", subject.method["token"]);
        form.emplace_back("allowed_payment_method_types[0]", "card");
        form.emplace_back("metadata[operation_id]", subject.operationId.text());
        if (m_isManual)
            form.emplace_back("capture_method", "manual");
        return post(kIntents, keyOf(subject, "-create"), form);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (!toStripeAmount(subject.amount) || subject.reference.empty())
            return std::nullopt;
        Form form{{"off_session", "true"}};
        if (m_isManual) // the charge has the end of the hold
            form.emplace_back("expand[0]", "latest_charge");
        return post(intentPath(subject.reference) + "/confirm", subject.operationId.text(), form);
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (subject.reference.empty())
            return searchIntents(subject);
        return {.method = "GET",
                .path = intentPath(subject.reference) + (m_isManual ? "?expand[0]=latest_charge" : "")};
    }

    // It has no key, because Stripe would replay a 500 under it.
    std::optional<http::OutRequest> cancellation(const Subject& subject) const override
    {
        return post(intentPath(subject.reference) + "/cancel", {}, {{"cancellation_reason", "abandoned"}});
    }

private:
    Report read(const JsonValue& object, const Subject& subject) const override
    {
        return m_isManual ? readStagedIntent(object, subject.kind) : readObject(object);
    }

    Report readError(int status, const JsonValue& error, const Subject& subject) const override
    {
        Report report = StripeFlow::readError(status, error, subject);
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

    bool m_isManual;
};

} // namespace

const Flow& chargeFlow()
{
    static const StripePayment flow(false);
    return flow;
}

const Flow& authorizationFlow()
{
    static const StripePayment flow(true);
    return flow;
}

} // namespace tekil::providers::stripe
