// iyzico's flows, and what they share: error rules, response signatures and the reading of a payment.
#pragma once

#include "core/providers/error_rules.h"

namespace tekil::providers::iyzico {

const Flow& chargeFlow();
const Flow& authorizationFlow();
const Flow& checkoutFlow();
const Flow& captureFlow();
const Flow& cancellationFlow();
const Flow& refundFlow();

using Names = std::initializer_list<std::string_view>;

// An error comes with HTTP 200 or a 4xx. Its type is "failure", unless it has `retryable`; see retryTypeOf().
inline constexpr std::string_view kHttp = "200 400-499", kFailure = "failure final_failure";

bool isOneOf(std::string_view code, Names codes);
bool isSuccess(const JsonValue& body);
bool isFormToken(std::string_view reference); // a payment's id has only digits
std::string retryTypeOf(const JsonValue& error); // of a refund or a cancellation
// Failures are not signed, and pass.
bool hasValidSignature(const JsonValue& body, Names members, std::string_view secret);
bool hasPaymentSignature(const JsonValue& body, std::string_view secret);

http::OutRequest jsonRequest(std::string method, std::string path, std::string body);
http::OutRequest reportRequest(const Subject& subject); // lists the refunds and cancellations of its payment

// These four are for a new payment.
Result<void> checkBuyer(const Subject& subject);
Subject maskedPayment(const Subject& subject);
Report readPayment(const JsonValue& body, const Subject& subject); // a successful call that made it
Report readPaymentDetail(const JsonValue& body, const Subject& subject); // a successful inquiry

class IyzicoFlow : public Flow {
public:
    Result<void> check(const Subject& subject) const override;
    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override;
    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override;
    Report::Status classifyError(int httpStatus, const Report& error) const override;

private:
    virtual Report readSuccess(const JsonValue& body, const Subject& subject) const = 0;
    virtual Report readDetail(const JsonValue& body, const Subject& subject) const = 0;
    virtual std::string errorTypeOf(const JsonValue& body) const { return std::string(body.textOf("status")); }
    virtual std::span<const ErrorRule> errorRules() const; // after the common ones; by default, a bank's declines

    Report readFailure(int status, const JsonValue& body, const Subject& subject) const;
};

} // namespace tekil::providers::iyzico
