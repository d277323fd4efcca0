// A capture or a cancellation of a hold. Neither is idempotent, so an inquiry that finds the hold unchanged is not
// final.
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

namespace tekil::providers::iyzico {

namespace {

using Status = Report::Status;

// Unrecognized so far.
Report reportOf(const JsonValue& object, const Subject& subject, std::string_view price, std::string_view currency)
{
    return {.kind = subject.kind,
            .operationId = subject.operationId.text(),
            .reference = subject.paymentReference,
            .amount = std::string(object.textOf(price)),
            .currency = std::string(object.textOf(currency)),
            .providerStatus = "phase " + std::string(object.textOf("phase"))};
}

bool isItsPayment(const JsonValue& payment, const Subject& subject)
{
    return !subject.paymentReference.empty() && payment.textOf("paymentId") == subject.paymentReference;
}

bool isCaptured(const JsonValue& payment)
{
    return isOneOf(payment.textOf("phase"), {"POST_AUTH", "AUTH"});
}

class IyzicoCapture : public IyzicoFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.paymentReference.empty())
            return std::nullopt;
        return jsonRequest("POST", "/payment/postauth", captureBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return jsonRequest("POST", "/payment/detail", paymentIdBody(subject));
    }

    bool isAuthentic(const JsonValue& body, bool /*isInquiry*/, std::string_view secret) const override
    {
        return hasPaymentSignature(body, secret);
    }

private:
    Report readSuccess(const JsonValue& body, const Subject& subject) const override
    {
        Report report = reportOf(body, subject, "paidPrice", "currency");
        if (isItsPayment(body, subject) && (isCaptured(body) || body.textOf("phase").empty()))
            report.status = isOneOf(body.textOf("fraudStatus"), {"", "1", "2"}) ? Status::Done : Status::Pending;
        if (report.status == Status::Pending)
            report.code = "review";
        return report;
    }

    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        if (!isItsPayment(body, subject) || body.textOf("paymentStatus") != "SUCCESS")
            return {};
        if (isCaptured(body))
            return readSuccess(body, subject);
        return {.status = body.textOf("phase") == "PRE_AUTH" ? Status::NotFound : Status::Unrecognized};
    }
};

Subject formOf(const Subject& cancellation)
{
    return {.kind = OperationKind::Checkout,
            .operationId = cancellation.paymentId,
            .amount = cancellation.amount,
            .reference = cancellation.paymentReference};
}

// A form cannot be closed, so its cancellation only checks that the latest attempt failed.
Report readForm(int status, const JsonValue& body, const Subject& subject)
{
    const Report form = checkoutFlow().readInquiry(status, body, formOf(subject));
    const bool isPaid = form.status == Status::Done || form.status == Status::Authorized;
    if (!isPaid && form.status != Status::Pending)
        return {.status = form.status, .kind = subject.kind, .code = form.code, .providerStatus = form.providerStatus};
    const bool hasFailed = !form.lastDeclineCode.empty();
    const char* obstacle = isPaid ? "already_paid" : "payment_in_progress";
    return {.status = hasFailed ? Status::Done : Status::Declined,
            .kind = subject.kind,
            .operationId = subject.operationId.text(),
            .reference = subject.paymentReference,
            .amount = subject.amount.decimal(),
            .currency = std::string(subject.amount.currency().code()),
            .code = hasFailed ? "" : obstacle,
            .providerStatus = form.providerStatus};
}

// iyzico documents no signature for its response or for the reporting API.
class IyzicoCancellation : public IyzicoFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.paymentReference.empty())
            return std::nullopt;
        if (isFormToken(subject.paymentReference))
            return inquiry(subject);
        return jsonRequest("POST", "/payment/cancel", cancellationBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return isFormToken(subject.paymentReference) ? checkoutFlow().inquiry(formOf(subject)) : reportRequest(subject);
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return isFormToken(subject.paymentReference) ? readForm(status, body, subject)
                                                     : IyzicoFlow::readResponse(status, body, subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        return isFormToken(subject.paymentReference) ? readForm(status, body, subject)
                                                     : IyzicoFlow::readInquiry(status, body, subject);
    }

private:
    Report readSuccess(const JsonValue& body, const Subject& subject) const override
    {
        Report report = reportOf(body, subject, "price", "currency");
        report.status = isItsPayment(body, subject) ? Status::Done : Status::Unrecognized;
        return report;
    }

    // A cancellation in iyzico's panel has released the hold just as well.
    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        Report report{.status = body.at("payments").isArray() ? Status::NotFound : Status::Unrecognized};
        for (const JsonValue& payment : body.at("payments").items) {
            for (const JsonValue& cancel : payment.at("cancels").items) {
                if (cancel.textOf("refundStatus") == "1"
                    && (isItsPayment(payment, subject)
                        || cancel.textOf("cancelConversationId") == subject.operationId.text())) {
                    report = reportOf(cancel, subject, "refundPrice", "currencyCode");
                    report.status = Status::Done;
                    return report;
                }
            }
        }
        return report;
    }

    std::string errorTypeOf(const JsonValue& body) const override { return retryTypeOf(body); }
};

} // namespace

const Flow& captureFlow()
{
    static const IyzicoCapture flow;
    return flow;
}

const Flow& cancellationFlow()
{
    static const IyzicoCancellation flow;
    return flow;
}

} // namespace tekil::providers::iyzico
