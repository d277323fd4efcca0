#include "core/providers/generic/generic_adapter.h"

#include "core/providers/answer_rules.h"
#include "core/providers/error_rules.h"

#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;

constexpr const char* kBankNotReached = "/problems/bank-not-reached";
constexpr const char* kBankNoResponse = "/problems/bank-no-response";

// Source: docs/provider-protocol.md. The provider's settings add its definite refusals.
constexpr std::array kErrorRules{ErrorRule{"409", "/problems/send-before-passed", "", Status::Deferred},
                                 ErrorRule{"502 503", kBankNotReached, "", Status::Deferred}};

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

BankReferences bankReferencesOf(const JsonValue& object)
{
    BankReferences bank{.authorizationCode = std::string(object.textOf("authorizationCode"))};
    for (const JsonValue& reference : object.at("otherReferences").items)
        bank.others.push_back(reference.text);
    return bank;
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
            .method = savedMethodOf(object),
            .declineMessage = status == Status::Declined ? stringOf(object, "message") : "",
            .bank = bankReferencesOf(object)};
}

// A surcharge is part of the amount. An amount that is exactly the order's cannot include it, so there it is added.
void addInstalments(Report& paid, const JsonValue& object, Money ordered)
{
    constexpr std::int64_t kMostInstalments = 99;
    if (const auto count = minorFromDecimal(object.textOf("instalments"), 0);
        count && *count > 0 && *count <= kMostInstalments)
        paid.instalments = static_cast<int>(*count);
    const Currency currency = ordered.currency();
    const auto amount = minorFromDecimal(paid.amount, currency.exponent());
    const auto surcharge = minorFromDecimal(object.textOf("surcharge"), currency.exponent());
    if (!amount || !surcharge || *surcharge <= 0 || *surcharge > kMaxAmountMinor || *amount < ordered.minor())
        return;
    const std::int64_t total = *amount == ordered.minor() ? *amount + *surcharge : *amount;
    paid.amount = Money(total, currency).decimal();
    paid.price = Money(total - *surcharge, currency).decimal();
}

Report readResult(const JsonValue& object, const Subject& subject)
{
    Report report = readObject(object, subject.kind);
    if (subject.kind == OperationKind::Checkout && report.status == Status::Done)
        addInstalments(report, object, subject.amount);
    return report;
}

// The kinds differ only in their path and their body.
class GenericFlow : public Flow {
public:
    GenericFlow(Protocol protocol, const char* path) : m_protocol(protocol), m_path(path) {}

    Result<void> check(const Subject& subject) const override
    {
        if (subject.kind == OperationKind::Withdrawal && subject.destination.empty())
            return Error{ErrorCode::RequestInvalid, "destination: is missing; this provider needs its token"};
        if (subject.kind == OperationKind::Checkout && m_protocol == Protocol::V1)
            return subject.checkout.page.checkSupported("a generic provider with protocol version 1", {});
        return {};
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view sendBefore) const override
    {
        return http::OutRequest{.path = m_path,
                                .headers = {{"Content-Type", "application/json"},
                                            {"Idempotency-Key", subject.operationId.text()},
                                            {"Send-Before", std::string(sendBefore)}},
                                .body = genericBody(m_protocol, subject)};
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return {.method = "GET", .path = m_path + "/" + subject.operationId.text()};
    }

    std::string mask(const Subject& subject, std::string body) const override
    {
        if (subject.method.empty() && subject.kind != OperationKind::Checkout)
            return body;
        return genericBody(m_protocol, withPrivateMembersMasked(subject));
    }

    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override
    {
        return status == 200 || status == 201 ? readResult(body, subject) : readError(status, body, subject);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 404 && stringOf(body, "status") == "not_found")
            return {.status = Status::NotFound};
        return status == 200 ? readResult(body, subject) : readError(status, body, subject);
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
        if (report.providerStatus == kBankNoResponse)
            report.cause = kNoBankResponse;
        else if (report.providerStatus == kBankNotReached && report.status == Status::Deferred)
            report.cause = "bank_not_reached";
        return report;
    }

    Protocol m_protocol;
    std::string m_path;
};

class GenericAdapter : public Adapter {
public:
    explicit GenericAdapter(Protocol protocol) : m_protocol(protocol) {}

    std::string_view name() const override { return m_protocol == Protocol::V1 ? "generic" : "generic2"; }
    const Adapter& authorOf(std::string_view body) const override { return genericAdapter(protocolOf(body)); }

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
    Protocol m_protocol;
    GenericFlow m_charge{m_protocol, "/charges"};
    GenericFlow m_refund{m_protocol, "/refunds"};
    GenericFlow m_authorization{m_protocol, "/authorizations"};
    GenericFlow m_checkout{m_protocol, "/checkouts"};
    GenericFlow m_capture{m_protocol, "/captures"};
    GenericFlow m_cancellation{m_protocol, "/cancellations"};
    GenericFlow m_withdrawal{m_protocol, "/withdrawals"};
};

} // namespace

const Adapter& genericAdapter(Protocol protocol)
{
    static const GenericAdapter version1(Protocol::V1), version2(Protocol::V2);
    return protocol == Protocol::V1 ? version1 : version2;
}

} // namespace tekil::providers
