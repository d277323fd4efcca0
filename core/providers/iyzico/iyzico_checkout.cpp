// A checkout on the Checkout Form. Its reference is the form's token, and then the payment's id.
#include "core/base/clock.h"
#include "core/providers/iyzico/iyzico_flow.h"
#include "core/providers/iyzico/iyzico_requests.h"

#include <algorithm>

namespace tekil::providers::iyzico {

namespace {

using Status = Report::Status;

constexpr const char* kForms = "/payment/iyzipos/checkoutform/";
constexpr std::string_view kNoPaymentYet = "5122"; // second-hand; an unknown token has another code

Result<void> checkPage(const Subject& subject)
{
    const PageOptions& page = subject.checkout.page;
    const auto isOffered = [](int count) { return count <= 4 || count == 6 || count == 9 || count == 12; };
    if (!isOneOf(page.language(), {"", "tr", "en"}))
        return Error{ErrorCode::RequestInvalid, "checkout.locale: iyzico's form is in tr or en"};
    if (!std::ranges::all_of(page.instalments, isOffered))
        return Error{ErrorCode::RequestInvalid, "checkout.instalments: iyzico offers 1, 2, 3, 4, 6, 9 and 12"};
    if (subject.checkout.offersInstalments && subject.amount.currency().code() != "TRY")
        return Error{ErrorCode::RequestInvalid, "checkout.instalments: are offered only in TRY"};
    return page.checkSupported(
        "iyzico", {"locale", "productName", "email", "customer", "items", "instalments", "shippingAddress"});
}

// Failed 3-D Secure may have no code, only an mdStatus other than 1.
std::string declineOf(const JsonValue& body, const std::string& code)
{
    if (!code.empty())
        return code;
    return isOneOf(body.textOf("mdStatus"), {"", "1"}) ? "declined" : "authentication_failed";
}

// Empty unless the lifetime is a plausible number of seconds.
std::string endOfForm(const JsonValue& form)
{
    constexpr std::int64_t kDaySeconds = 86'400, kYear2200Ms = 7'258'118'400'000;
    const auto seconds = minorFromDecimal(form.textOf("tokenExpireTime"), 0);
    const auto madeMs = minorFromDecimal(form.textOf("systemTime"), 0);
    if (!seconds || *seconds <= 0 || *seconds > kDaySeconds)
        return "";
    return rfc3339(((madeMs && *madeMs > 0 && *madeMs < kYear2200Ms ? *madeMs : wallClockMs()) + *seconds * 1'000)
                   * 1'000);
}

// The customer may be able to try again, even after a failure, so only time ends a form.
Report unpaid(const Subject& subject, std::string providerStatus, std::string declineCode = {})
{
    return {.status = subject.isOverdue ? Status::Lapsed : Status::Pending,
            .kind = OperationKind::Checkout,
            .operationId = subject.operationId.text(),
            .reference = subject.reference,
            .code = subject.isOverdue ? "" : kCustomerAction,
            .providerStatus = std::move(providerStatus),
            .lastDeclineCode = std::move(declineCode)};
}

class IyzicoCheckout : public IyzicoFlow {
public:
    Result<void> check(const Subject& subject) const override
    {
        if (auto valid = IyzicoFlow::check(subject); !valid)
            return valid;
        if (subject.checkout.engineUrl.empty())
            return Error{ErrorCode::RequestInvalid,
                         "checkout: iyzico needs the provider's public URL, or a valid Host header"};
        if (auto valid = checkPage(subject); !valid)
            return valid;
        return checkBuyer(subject);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const char* call = subject.checkout.isManual ? "initialize/preauth/ecom" : "initialize/auth/ecom";
        return jsonRequest("POST", std::string(kForms) + call, formBody(subject));
    }

    // Without the token, only a payment can be found, such as one made before a restore.
    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (!isFormToken(subject.reference))
            return jsonRequest("POST", "/payment/detail", detailBody(subject));
        return jsonRequest("POST", std::string(kForms) + "auth/ecom/detail", formDetailBody(subject));
    }

    std::string mask(const Subject& subject, std::string /*body*/) const override
    {
        return formBody(maskedPayment(subject));
    }

    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        Report report = IyzicoFlow::readInquiry(status, body, subject);
        const bool isFailure = body.textOf("status") == "failure" && (status == 200 || status / 100 == 4);
        if (isFailure && isFormToken(subject.reference) && report.operationId == subject.operationId.text()
            && (report.code == kNoPaymentYet || body.textOf("paymentStatus") == "FAILURE"))
            return unpaid(subject, "failure " + report.code,
                          report.code == kNoPaymentYet ? "" : declineOf(body, report.code));
        return report;
    }

    bool isAuthentic(const JsonValue& body, bool isInquiry, std::string_view secret) const override
    {
        if (!isInquiry)
            return hasValidSignature(body, {"conversationId", "token"}, secret);
        if (!body.find("token"))
            return hasPaymentSignature(body, secret);
        // Like any failure, an unpaid form is not checked: how its missing members are signed is not documented.
        return body.textOf("paymentStatus") != "SUCCESS"
               || hasValidSignature(body,
                                    {"paymentStatus", "paymentId", "currency", "basketId", "conversationId",
                                     "paidPrice", "price", "token"},
                                    secret);
    }

private:
    Report readSuccess(const JsonValue& body, const Subject& subject) const override
    {
        if (body.textOf("token").empty() || body.textOf("paymentPageUrl").empty())
            return {};
        return {.status = Status::AwaitingCustomer,
                .kind = OperationKind::Checkout,
                .operationId = std::string(body.textOf("conversationId")),
                .reference = std::string(body.textOf("token")),
                .amount = subject.amount.decimal(),
                .currency = std::string(subject.amount.currency().code()),
                .providerStatus = "success",
                .until = endOfForm(body),
                .redirectUrl = std::string(body.textOf("paymentPageUrl"))};
    }

    Report readDetail(const JsonValue& body, const Subject& subject) const override
    {
        Report report = readPaymentDetail(body, subject);

        if (report.operationId != subject.operationId.text() || report.status == Status::Unrecognized)
            return {.providerStatus = report.providerStatus};
        if (report.status == Status::Declined)
            return unpaid(subject, report.providerStatus, declineOf(body, report.code));
        if (report.code == kCustomerAction)
            return unpaid(subject, report.providerStatus);
        report.price = body.textOf("price");
        if (const auto count = minorFromDecimal(body.textOf("installment"), 0); count && *count > 1 && *count < 100)
            report.instalments = static_cast<int>(*count);
        if (report.status == Status::Pending) {
            report.reference = subject.reference;
            report.aliases.clear();
        } else if (!body.textOf("cardToken").empty() && !body.textOf("cardUserKey").empty()) {
            report.method.add("token", std::string(body.textOf("cardToken")));
            report.method.add("customer", std::string(body.textOf("cardUserKey")));
        }
        return report;
    }
};

} // namespace

const Flow& checkoutFlow()
{
    static const IyzicoCheckout flow;
    return flow;
}

} // namespace tekil::providers::iyzico
