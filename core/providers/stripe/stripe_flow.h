// Stripe's flows, and the requests and error rules that they share.
#pragma once

#include "core/providers/error_rules.h"

namespace tekil::providers::stripe {

const Flow& chargeFlow();
const Flow& authorizationFlow();
const Flow& checkoutFlow();
const Flow& captureFlow();
const Flow& cancellationFlow();
const Flow& refundFlow();
const Flow& payoutFlow();

using Form = std::vector<std::pair<std::string, std::string>>;

inline constexpr const char* kIntents = "/v1/payment_intents";
inline constexpr const char* kSessions = "/v1/checkout/sessions";

std::string intentPath(std::string_view id);
std::string sessionPath(std::string_view id);
std::string currencyOf(Money money);
std::string keyOf(const Subject& subject, std::string_view step = {}); // the first one that is not spent
http::OutRequest post(std::string path, std::string key, const Form& form); // without a key if it is empty
// Finds the subject's intent. Its id is committed early, so this is needed only after a lost response or a restore.
http::OutRequest searchIntents(const Subject& subject);

class StripeFlow : public Flow {
public:
    // A flow's own rules come before the common ones.
    explicit StripeFlow(std::span<const ErrorRule> rules) : m_rules(rules) {}

    Result<void> check(const Subject& subject) const override;
    Report readResponse(int status, const JsonValue& body, const Subject& subject) const override;
    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override;
    Report::Status classifyError(int httpStatus, const Report& error) const override;

protected:
    virtual Report read(const JsonValue& object, const Subject& subject) const = 0;
    virtual Report readError(int status, const JsonValue& error, const Subject& subject) const;
    // An inquiry's object. By default, a subject without a reference was looked for in a list.
    virtual Report readFound(const JsonValue& body, const Subject& subject) const;

private:
    std::span<const ErrorRule> m_rules;
};

} // namespace tekil::providers::stripe
