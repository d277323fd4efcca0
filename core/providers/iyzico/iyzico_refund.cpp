// A refund. It has no id that its response, the report and the settlement file share, so none is kept.
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <array>

namespace tekil::providers::iyzico {

namespace {

using Status = Report::Status;

constexpr std::array kRules{
    ErrorRule{kHttp, kFailure, "6000 6001", Status::Rejected},
    // "Refund & Cancel": a decline is final only with "retryable": false. Otherwise iyzico may repeat the refund.
    ErrorRule{kHttp, "final_failure", "10001-10235", Status::Declined},
    ErrorRule{kHttp, "failure", "10001-10235", Status::Unrecognized},
    ErrorRule{kHttp, "retryable_failure", "", Status::Unrecognized}};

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
        Report report{.status = body.at("payments").isArray() ? Status::NotFound : Status::Unrecognized};
        for (const JsonValue& payment : body.at("payments").items)
            for (const JsonValue& item : payment.at("itemTransactions").items)
                for (const JsonValue& refund : item.at("refunds").items)
                    if (refund.textOf("refundConversationId") == subject.operationId.text()
                        && report.status != Status::Done)
                        report = {.status = refund.textOf("refundStatus") == "1" ? Status::Done : Status::Unrecognized,
                                  .kind = OperationKind::Refund,
                                  .operationId = subject.operationId.text(),
                                  .amount = std::string(refund.textOf("refundPrice")),
                                  .currency = std::string(refund.textOf("currencyCode")),
                                  .providerStatus = "refundStatus " + std::string(refund.textOf("refundStatus"))};
        return report;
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
