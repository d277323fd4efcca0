// A refund of an intent or of a charge.
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

#include <array>

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

constexpr std::array kRules{ErrorRule{"402", "card_error", "", Status::Rejected}};

class StripeRefund : public StripeFlow {
public:
    StripeRefund() : StripeFlow(kRules) {}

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

private:
    Report read(const JsonValue& object, const Subject& /*subject*/) const override { return readObject(object); }

    // An extra charge is known from a report, which may name the charge instead of its intent.
    static std::string refundedObject(const Subject& refund)
    {
        const std::string& id = refund.paymentReference;
        return id.starts_with("ch_") || id.starts_with("py_") ? "charge" : "payment_intent";
    }
};

} // namespace

const Flow& refundFlow()
{
    static const StripeRefund flow;
    return flow;
}

} // namespace tekil::providers::stripe
