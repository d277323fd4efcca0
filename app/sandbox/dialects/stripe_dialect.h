// The simulated bank as Stripe: PaymentIntents, Checkout Sessions, refunds and payouts under /v1. Like Stripe, it
// ignores Send-Before.
#pragma once

#include "app/sandbox/bank_core.h"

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
    Routed routeIntent(const http::Request& request, Intent& intent, const std::string& action);
    Routed routeSession(const http::Request& request);
    Routed createSession(const http::Request& request);
    BankCall endHold(const http::Request& request, BankKind kind, const BankEntry& payment, std::int64_t minor);
    Routed refund(const http::Request& request);
    Routed routePayout(const http::Request& request);
    http::Response list(const http::Request& request) const;
    Intent* find(const std::string& id);
    static std::string intentJson(const Intent& intent, bool expands = false);
    static std::string sessionJson(const BankEntry& checkout, bool expands = false);
    BankCall callOf(const http::Request& request, BankOperation operation);
    const Stored* storedFor(const http::Request& request) const; // nullptr if its key is new or forgotten
    std::optional<http::Response> replay(const http::Request& request);
    http::Response store(const http::Request& request, http::Response response);

    BankCore& m_bank;
    std::map<std::string, Intent> m_intents;
    std::map<std::string, Stored> m_keys;
};

} // namespace tekil::sandbox
