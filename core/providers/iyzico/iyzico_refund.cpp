// A refund. It has no id that its response, the report and the settlement file share, so none is kept.
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <array>
#include <limits>

namespace tekil::providers::iyzico {

namespace {

using Status = Report::Status;

constexpr std::array kRules{
    ErrorRule{kHttp, kFailure, "6000 6001", Status::Rejected},
    // "Refund & Cancel": a decline is final only with "retryable": false. Otherwise iyzico may repeat the refund.
    ErrorRule{kHttp, "final_failure", "10001-10235", Status::Declined},
    ErrorRule{kHttp, "failure", "10001-10235", Status::Unrecognized},
    ErrorRule{kHttp, "retryable_failure", "", Status::Unrecognized}};

// iyzico may spread a refund over the basket's items.
std::vector<const JsonValue*> partsOf(const JsonValue& report, const Subject& subject)
{
    std::vector<const JsonValue*> parts;
    for (const JsonValue& payment : report.at("payments").items)
        for (const JsonValue& item : payment.at("itemTransactions").items)
            for (const JsonValue& refund : item.at("refunds").items)
                if (refund.textOf("refundConversationId") == subject.operationId.text())
                    parts.push_back(&refund);
    return parts;
}

class IyzicoRefund : public IyzicoFlow {
public:
    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        if (subject.paymentReference.empty())
            return std::nullopt;
        return jsonRequest("POST", "/v2/payment/refund", refundBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override { return reportRequest(subject); }

    // The reporting API, which serves the inquiry, is not signed.
    bool isAuthentic(const JsonValue& body, bool isInquiry, std::string_view secret) const override
    {
        return isInquiry || hasValidSignature(body, {"paymentId", "price", "currency", "conversationId"}, secret);
    }

private:
    Report readSuccess(const JsonValue& body, const Subject& /*subject*/) const override
    {
        return {.status = Status::Done,
                .kind = OperationKind::Refund,
                .operationId = std::string(body.textOf("conversationId")),
                .amount = std::string(body.textOf("price")),
                .currency = std::string(body.textOf("currency")),
                .providerStatus = "success"};
    }

    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        const std::vector<const JsonValue*> parts = partsOf(body, subject);
        if (parts.empty())
            return {.status = body.at("payments").isArray() ? Status::NotFound : Status::Unrecognized};
        constexpr int kDecimals = 8; // of an item's share
        constexpr std::int64_t kCent = 1'000'000;
        std::int64_t sum = 0;
        const JsonValue* shown = parts.back();
        for (const JsonValue* part : parts) {
            if (part->textOf("refundStatus") != "1")
                continue;
            const auto price = minorFromDecimal(part->textOf("refundPrice"), kDecimals);
            if (!price || *price < 0 || *price > std::numeric_limits<std::int64_t>::max() - kCent - sum)
                return {};
            sum += *price;
            shown = part;
        }
        return {.status = sum > 0 ? Status::Done : Status::Unrecognized,
                .kind = OperationKind::Refund,
                .operationId = subject.operationId.text(),
                .amount = decimalFromMinor((sum + kCent / 2) / kCent, 2),
                .currency = std::string(shown->textOf("currencyCode")),
                .providerStatus = "refundStatus " + std::string(shown->textOf("refundStatus"))};
    }

    std::string errorTypeOf(const JsonValue& body) const override { return retryTypeOf(body); }
    std::span<const ErrorRule> errorRules() const override { return kRules; }
};

} // namespace

const Flow& refundFlow()
{
    static const IyzicoRefund flow;
    return flow;
}

} // namespace tekil::providers::iyzico
