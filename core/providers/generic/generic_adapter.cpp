#include "core/providers/generic/generic_adapter.h"

#include "core/providers/answer_rules.h"
#include "core/providers/error_rules.h"

#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;

// Source: docs/providers.md, "Generic protocol". The provider's settings add its definite refusals.
constexpr std::array kErrorRules{ErrorRule{"409", "/problems/send-before-passed", "", Status::Deferred}};

std::string stringOf(const JsonValue& object, std::string_view name)
{
    return object.at(name).isString() ? object.at(name).text : std::string();
}

Status statusOf(std::string_view status, OperationKind kind)
{
    if (status == successStatusOf(kind))
        return Status::Done;
    if (status == "declined" || status == "pending")
        return status == "declined" ? Status::Declined : Status::Pending;
    if (status == "returned" && kind == OperationKind::Withdrawal)
        return Status::Returned;
    if (!startsStages(kind))
        return Status::Unrecognized;
    if (status == "expired" || status == "canceled")
        return Status::Lapsed;
    if (status == "authorized")
        return Status::Authorized;
    return status == "awaiting_customer" ? Status::AwaitingCustomer : Status::Unrecognized;
}

Report readObject(const JsonValue& object, OperationKind kind)
{
    const Status status = statusOf(stringOf(object, "status"), kind);
    return {.status = status,
            .kind = kind,
            .operationId = stringOf(object, "operationId"),
            .reference = stringOf(object, "providerReference"),
            .amount = std::string(object.textOf("amount")),
            .currency = stringOf(object, "currency"),
            .code = stringOf(object, status == Status::Returned  ? "returnCode"
                                     : status == Status::Pending ? "pendingReason"
                                                                 : "declineCode"),
            .until = stringOf(object, status == Status::Authorized ? "authorizedUntil" : "expiresAt"),
            .redirectUrl = stringOf(object, "redirectUrl"),
            .method = savedMethodOf(object)};
}

void addInvoice(JsonWriter& body, const Subject& payment)
{
    body.member("merchantReference", payment.invoiceId);
}

void addOriginal(JsonWriter& body, const Subject& subject)
{
    body.member("originalOperationId", subject.paymentId.text());
}

void addCheckout(JsonWriter& body, const Subject& payment)
{
    addInvoice(body, payment);
    body.member("returnUrl", payment.checkout.returnUrl).boolean("saveMethod", payment.checkout.saveMethod);
    body.member("capture", payment.checkout.isManual ? "manual" : "automatic");
}

void addDestination(JsonWriter& body, const Subject& withdrawal)
{
    addInvoice(body, withdrawal);
    body.raw("destination", JsonWriter().member("token", withdrawal.destination).take());
}

// The kinds differ only in their path, and in the members between the operation id and the amount.
class GenericFlow : public Flow {
public:
    using AddMembers = void (*)(JsonWriter& body, const Subject& subject);

    GenericFlow(const char* path, AddMembers addMembers) : m_path(path), m_addMembers(addMembers) {}

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view sendBefore) const override
    {
        JsonWriter body;
        body.member("operationId", subject.operationId.text());
        m_addMembers(body, subject);
        body.member("amount", subject.amount.decimal()).member("currency", subject.amount.currency().code());
        if (const auto method = subject.method.json())
            body.raw("paymentMethod", *method);
        return http::OutRequest{.path = m_path,
                                .headers = {{"Content-Type", "application/json"},
                                            {"Idempotency-Key", subject.operationId.text()},
                                            {"Send-Before", std::string(sendBefore)}},
                                .body = body.take()};
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return {.method = "GET", .path = m_path + "/" + subject.operationId.text()};
    }

    // A re-send builds its body again, so the text of request() for a token payment must never change.
    std::string mask(const Subject& subject, std::string body) const override
    {
        if (subject.method.empty())
            return body;
        Subject masked = subject;
        masked.method = {};
        for (const char* name : {"token", "customer"})
            if (!subject.method[name].empty())
                masked.method.add(name, "***");
        return request(masked, {})->body;
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return status == 200 || status == 201 ? readObject(body, subject.kind) : readError(status, body, subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 404 && stringOf(body, "status") == "not_found")
            return {.status = Status::NotFound};
        return status == 200 ? readObject(body, subject.kind) : readError(status, body, subject);
    }

    Status classifyError(int httpStatus, const Report& error) const override
    {
        return matchError(httpStatus, error, kErrorRules);
    }

private:
    Report readError(int status, const JsonValue& body, const Subject& subject) const
    {
        Report report{.kind = subject.kind,
                      .code = stringOf(body, "code"),
                      .providerStatus = std::string(body.textOf("type")),
                      .message = stringOf(body, "detail")};
        report.status = classifyError(status, report);
        return report;
    }

    std::string m_path;
    AddMembers m_addMembers;
};

class CheckoutFlow : public GenericFlow {
public:
    CheckoutFlow() : GenericFlow("/checkouts", addCheckout) {}

    Result<void> check(const Subject& subject) const override
    {
        return subject.checkout.page.checkSupported("a generic provider", {});
    }
};

class WithdrawalFlow : public GenericFlow {
public:
    WithdrawalFlow() : GenericFlow("/withdrawals", addDestination) {}

    Result<void> check(const Subject& subject) const override
    {
        if (subject.destination.empty())
            return Error{ErrorCode::RequestInvalid, "destination: is missing; this provider needs its token"};
        return {};
    }
};

class GenericAdapter : public Adapter {
public:
    const Kind& kind() const override
    {
        static constexpr Kind kKind{.name = "generic", .title = "Tekil protocol"};
        return kKind;
    }

    const Flow* findFlow(OperationKind operation) const override
    {
        switch (operation) {
        case OperationKind::Charge: return &m_charge;
        case OperationKind::Refund: return &m_refund;
        case OperationKind::Authorization: return &m_authorization;
        case OperationKind::Checkout: return &m_checkout;
        case OperationKind::Capture: return &m_capture;
        case OperationKind::Cancellation: return &m_cancellation;
        case OperationKind::Withdrawal: return &m_withdrawal;
        }
        return nullptr;
    }

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view /*nonce*/) const override
    {
        request.headers.add("Authorization", "Bearer " + std::string(secret));
    }

    bool speaksTekilProtocol() const override { return true; }

    SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                              std::chrono::seconds now) const override
    {
        const auto headers = event.headers.values(kSignatureHeader);
        return headers.size() == 1 ? checkSignature(headers.front(), event.body, secret, now)
                                   : SignatureCheck::Malformed;
    }

    Report readEvent(const JsonValue& event) const override
    {
        for (const OperationKind operation : kOperationKinds)
            if (event.textOf("status") == successStatusOf(operation))
                return readObject(event, operation);
        return readObject(event, OperationKind::Charge); // other statuses do not name a kind
    }

private:
    GenericFlow m_charge{"/charges", addInvoice};
    GenericFlow m_refund{"/refunds", addOriginal};
    GenericFlow m_authorization{"/authorizations", addInvoice};
    CheckoutFlow m_checkout;
    GenericFlow m_capture{"/captures", addOriginal};
    GenericFlow m_cancellation{"/cancellations", addOriginal};
    WithdrawalFlow m_withdrawal;
};

} // namespace

const Adapter& genericAdapter()
{
    static const GenericAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
