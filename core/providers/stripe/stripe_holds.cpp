// A capture or a cancellation. Neither has an object of its own: the state of the payment's intent or session decides.
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

#include <array>

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

// "Error codes". A rejection ends only a first attempt. After an earlier one, the inquiry shows whether that succeeded.
constexpr std::array kRules{
    ErrorRule{"400", "invalid_request_error", "payment_intent_unexpected_state", Status::Rejected},
    ErrorRule{"402", "card_error", "", Status::Declined}};

Report declined(Report report, const char* code)
{
    report.status = Status::Declined;
    report.code = code;
    return report;
}

class StripeHoldFlow : public StripeFlow {
public:
    StripeHoldFlow() : StripeFlow(kRules) {}

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return {.method = "GET", .path = pathOf(subject)};
    }

    bool takesNewKey() const override { return true; } // a hold or a page ends only once

protected:
    static bool isPage(const Subject& subject) { return subject.paymentReference.starts_with("cs_"); }
    static std::string pathOf(const Subject& subject)
    {
        return isPage(subject) ? sessionPath(subject.paymentReference) : intentPath(subject.paymentReference);
    }

private:
    // `report` is Unrecognized, and has the object's status and amount. NotFound: the object is as it was.
    virtual Report judge(Report report, const Subject& subject) const = 0;

    Report readFound(const JsonValue& body, const Subject& subject) const override
    {
        const Report payment = isPage(subject) ? readSession(body) : readObject(body);
        if (body.textOf("id") != subject.paymentReference || payment.operationId != subject.paymentId.text())
            return {};
        return judge({.kind = subject.kind,
                      .operationId = subject.operationId.text(),
                      .reference = subject.paymentReference,
                      .amount = payment.amount,
                      .currency = payment.currency,
                      .providerStatus = std::string(body.textOf("status"))},
                     subject);
    }

    Report read(const JsonValue& object, const Subject& subject) const override
    {
        Report report = readFound(object, subject);
        if (report.status == Status::NotFound)
            report.status = Status::Pending;
        else if (report.status == Status::Declined && report.providerStatus == "succeeded"
                 && subject.kind == OperationKind::Capture)
            report.status = Status::Done; // this request captured the other amount, which is a mismatch
        return report;
    }

    Report readError(int status, const JsonValue& error, const Subject& subject) const override
    {
        Report report = StripeFlow::readError(status, error, subject);
        if (report.status != Status::Rejected && report.status != Status::Declined)
            return report;
        Report state = readFound(error.at("payment_intent"), subject);
        // Stripe itself cancels a hold that expires.
        if (state.status == Status::Declined
            || (state.status == Status::Done && subject.kind == OperationKind::Cancellation))
            return state;
        if (state.status == Status::Done) // perhaps by an earlier attempt, which the inquiry confirms
            return {.kind = subject.kind, .code = report.code, .providerStatus = "intent " + state.providerStatus};
        if (report.status == Status::Declined)
            report.operationId = subject.operationId.text();
        return report;
    }
};

class StripeCapture : public StripeHoldFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount || subject.paymentReference.empty() || isPage(subject))
            return std::nullopt;
        return post(pathOf(subject) + "/capture", keyOf(subject), {{"amount_to_capture", std::to_string(*amount)}});
    }

private:
    Report judge(Report report, const Subject& subject) const override
    {
        const std::string& status = report.providerStatus;
        const auto received = Money::fromDecimal(report.amount, subject.amount.currency());
        if (status == "canceled")
            return declined(std::move(report), "authorization_canceled");
        if (status == "succeeded" && received && *received != subject.amount) // as by a capture in the Dashboard
            return declined(std::move(report), "already_captured");
        report.status = status == "succeeded"          ? Status::Done
                        : status == "requires_capture" ? Status::NotFound
                        : status == "processing"       ? Status::Pending
                                                       : Status::Unrecognized;
        return report;
    }
};

class StripeCancellation : public StripeHoldFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.paymentReference.empty())
            return std::nullopt;
        return post(pathOf(subject) + (isPage(subject) ? "/expire" : "/cancel"), keyOf(subject), {});
    }

private:
    Report judge(Report report, const Subject& /*subject*/) const override
    {
        const std::string status = report.providerStatus;
        if (status == "succeeded" || status == "complete")
            return declined(std::move(report), status == "complete" ? "already_paid" : "already_captured");
        report.status = status == "canceled" || status == "expired"        ? Status::Done
                        : status == "requires_capture" || status == "open" ? Status::NotFound
                        : status == "processing"                           ? Status::Pending
                                                                           : Status::Unrecognized;
        return report;
    }
};

} // namespace

const Flow& captureFlow()
{
    static const StripeCapture flow;
    return flow;
}

const Flow& cancellationFlow()
{
    static const StripeCancellation flow;
    return flow;
}

} // namespace tekil::providers::stripe
