#include "core/providers/iyzico/iyzico_adapter.h"

#include "core/base/digest.h"
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

namespace tekil::providers {

namespace {

using Status = Report::Status;

class IyzicoAdapter : public Adapter {
public:
    const Kind& kind() const override
    {
        static constexpr Kind kKind{.name = "iyzico",
                                    .title = "iyzico",
                                    .funds = Kind::Funds::Token,
                                    .capability = "inquiry",
                                    .defaultUrl = "https://api.iyzipay.com",
                                    .timeout = std::chrono::seconds(30),
                                    .needsSecret = true,
                                    .cancelsPages = false,
                                    .repeatsPages = true,
                                    .inquiriesPerMinute = 90,
                                    .limitsEachEndpoint = true,
                                    .hidesCanceledHolds = true};
        return kKind;
    }

    const Flow* findFlow(OperationKind operation) const override
    {
        switch (operation) {
        case OperationKind::Charge: return &iyzico::chargeFlow();
        case OperationKind::Refund: return &iyzico::refundFlow();
        case OperationKind::Authorization: return &iyzico::authorizationFlow();
        case OperationKind::Checkout: return &iyzico::checkoutFlow();
        case OperationKind::Capture: return &iyzico::captureFlow();
        case OperationKind::Cancellation: return &iyzico::cancellationFlow();
        case OperationKind::Withdrawal: return nullptr; // Mass Payout is a separate product
        }
        return nullptr;
    }

    Result<void> checkSecret(std::string_view secret) const override
    {
        const iyzico::Keys keys = iyzico::keysOf(secret);
        if (keys.apiKey.empty() || keys.secretKey.empty())
            return Error{ErrorCode::InvalidArgument, "an iyzico secret is the API key, a colon and the secret key"};
        return Adapter::checkSecret(secret);
    }

    void authorize(http::OutRequest& request, std::string_view secret, std::string_view nonce) const override
    {
        const iyzico::Keys keys = iyzico::keysOf(secret);
        const std::string fields = "apiKey:" + std::string(keys.apiKey) + "&randomKey:" + std::string(nonce)
                                   + "&signature:"
                                   + iyzico::signatureOf(keys.secretKey, nonce, request.path, request.body);
        request.headers.add("x-iyzi-rnd", std::string(nonce));
        request.headers.add("Authorization", "IYZWSv2 " + base64(fields));
    }

    bool signsEventsWithApiSecret() const override { return true; }

    // The signature covers no time, so an event can be replayed. That only repeats an inquiry.
    SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                              std::chrono::seconds /*now*/) const override
    {
        const auto headers = event.headers.values("X-IYZ-SIGNATURE-V3");
        const auto body = parseJson(event.body);
        if (headers.size() != 1 || !body)
            return SignatureCheck::Malformed;
        const std::string_view key = iyzico::keysOf(secret).secretKey;
        const auto signs = [&](iyzico::Names members) {
            std::string text(key);
            for (const std::string_view name : members)
                text += body->textOf(name);
            return !key.empty() && sameInConstantTime(headers.front(), hex(hmacSha256(key, text)));
        };
        // "Webhook": the direct format, and that of the hosted pages.
        return signs({"iyziEventType", "paymentId", "paymentConversationId", "status"})
                       || signs({"iyziEventType", "iyziPaymentId", "token", "paymentConversationId", "status"})
                   ? SignatureCheck::Good
                   : SignatureCheck::Wrong;
    }

    Report readEvent(const JsonValue& event) const override
    {
        return {.status = Status::Changed,
                .operationId = std::string(event.textOf("paymentConversationId")),
                .reference = std::string(event.textOf(event.find("paymentId") ? "paymentId" : "iyziPaymentId")),
                .providerStatus = std::string(event.textOf("iyziEventType")) + " "
                                  + std::string(event.textOf("status"))};
    }
};

} // namespace

const Adapter& iyzicoAdapter()
{
    static const IyzicoAdapter adapter;
    return adapter;
}

} // namespace tekil::providers
