// The simulated bank as Stripe: PaymentIntents and refunds under /v1. Like Stripe, it ignores Send-Before.
#pragma once

#include "core/sandbox/bank_core.h"

#include <map>

namespace tekil::sandbox {

class StripeDialect {
public:
    explicit StripeDialect(BankCore& bank) : m_bank(bank) {}

    void route(const http::Request& request, const http::Responder& responder);
    void forgetKeys() { m_keys.clear(); } // under the bank's lock

private:
    struct Intent {
        BankOperation operation; // its merchantReference is the intent's id
        bool isCancelled = false;
        const BankEntry* entry = nullptr; // of its confirmation
    };
    struct Stored {
        std::string request;
        http::Response response;
        std::chrono::nanoseconds at{};
    };
    // A call that may move money, or a response.
    using Routed = std::variant<http::Response, BankCall>;

    Routed dispatch(const http::Request& request);
    http::Response create(const http::Request& request);
    BankCall confirm(const http::Request& request, Intent& intent);
    Routed refund(const http::Request& request);
    http::Response list(const http::Request& request) const;
    Intent* find(const std::string& id);
    static std::string intentJson(const Intent& intent);
    BankCall callOf(const http::Request& request, BankOperation operation);
    std::optional<http::Response> replay(const http::Request& request);
    http::Response store(const http::Request& request, http::Response response);

    BankCore& m_bank;
    std::map<std::string, Intent> m_intents;
    std::map<std::string, Stored> m_keys;
};

} // namespace tekil::sandbox
