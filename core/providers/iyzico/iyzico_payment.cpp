// A charge or an authorization of a stored card.
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

namespace tekil::providers::iyzico {

namespace {

class IyzicoPayment : public IyzicoFlow {
public:
    explicit IyzicoPayment(const char* path) : m_path(path) {}

    Result<void> check(const Subject& subject) const override
    {
        if (auto valid = IyzicoFlow::check(subject); !valid)
            return valid;
        if (subject.method["customer"].empty())
            return Error{ErrorCode::RequestInvalid, "paymentMethod.customer: is missing; iyzico needs the cardUserKey"};
        return checkBuyer(subject);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        return jsonRequest("POST", m_path, paymentBody(subject));
    }

    http::OutRequest inquiry(const Subject& subject) const override
    {
        return jsonRequest("POST", "/payment/detail", detailBody(subject));
    }

    std::string mask(const Subject& subject, std::string /*body*/) const override
    {
        return paymentBody(maskedPayment(subject));
    }

    bool isAuthentic(const JsonValue& body, bool /*isInquiry*/, std::string_view secret) const override
    {
        return hasPaymentSignature(body, secret);
    }

private:
    Report readSuccess(const JsonValue& body, const Subject& subject) const override
    {
        return readPayment(body, subject);
    }
    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        return readPaymentDetail(body, subject);
    }

    const char* m_path;
};

} // namespace

const Flow& chargeFlow()
{
    static const IyzicoPayment flow("/payment/auth");
    return flow;
}

const Flow& authorizationFlow()
{
    static const IyzicoPayment flow("/payment/preauth");
    return flow;
}

} // namespace tekil::providers::iyzico
