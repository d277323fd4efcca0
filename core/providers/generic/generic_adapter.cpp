#include "core/providers/generic/generic_adapter.h"

#include "core/providers/error_rules.h"

#include <array>

namespace tekil::providers {

namespace {

using Status = Report::Status;

// Source: docs/providers.md, "Generic protocol". The provider's settings add its definite refusals.
constexpr std::array kErrorRules{
    ErrorRule{"409", "/problems/send-before-passed", "", Status::Deferred, Status::Deferred}};

Report readError(int status, const JsonValue& body, Call call)
{
    Report report{.call = call, .providerStatus = std::string(body.textOf("type"))};
    report.status = classifyError(kErrorRules, status, report);
    return report;
}

std::string pathOf(Call call)
{
    return call == Call::Refund ? "/refunds" : "/charges";
}

std::string stringOf(const JsonValue& object, std::string_view name)
{
    return object.at(name).isString() ? object.at(name).text : std::string();
}

Report readObject(const JsonValue& object, Call call)
{
    const std::string status = stringOf(object, "status");
    return {.status = status == (call == Call::Refund ? "refunded" : "captured") ? Status::Done
                      : status == "declined"                                     ? Status::Declined
                      : status == "pending"                                      ? Status::Pending
                                                                                 : Status::Unrecognized,
            .call = call,
            .operationId = stringOf(object, "operationId"),
            .reference = stringOf(object, "providerReference"),
            .amount = std::string(object.textOf("amount")),
            .currency = stringOf(object, "currency"),
            .code = stringOf(object, "declineCode")};
}

class GenericAdapter : public Adapter {
public:
    const Kind& kind() const override
    {
        static constexpr Kind kKind{.name = "generic", .title = "Tekil protocol"};
        return kKind;
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view sendBefore) const override
    {
        JsonWriter body;
        body.member("operationId", subject.operationId.text());
        if (subject.call == Call::Refund)
            body.member("originalOperationId", subject.paymentId.text());
        else
            body.member("merchantReference", subject.invoiceId);
        body.member("amount", subject.amount.decimal()).member("currency", subject.amount.currency().code());
        if (const auto method = subject.method.json())
            body.raw("paymentMethod", *method);
        return http::OutRequest{.path = pathOf(subject.call),
                                .headers = {{"Content-Type", "application/json"},
                                            {"Idempotency-Key", subject.operationId.text()},
                                            {"Send-Before", std::string(sendBefore)}},
                                .body = body.take()};
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return {.method = "GET", .path = pathOf(subject.call) + "/" + subject.operationId.text()};
    }

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view /*nonce*/) const override
    {
        request.headers.add("Authorization", "Bearer " + std::string(secret));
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
        return status == 200 || status == 201 ? readObject(body, subject.call) : readError(status, body, subject.call);
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        if (status == 404 && stringOf(body, "status") == "not_found")
            return {.status = Status::NotFound};
        return status == 200 ? readObject(body, subject.call) : readError(status, body, subject.call);
    }

    std::span<const ErrorRule> errorRules() const override { return kErrorRules; }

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
        return readObject(event, event.textOf("status") == "refunded" ? Call::Refund : Call::Charge);
    }
};

} // namespace

const Adapter& genericAdapter()
{
    static const GenericAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
