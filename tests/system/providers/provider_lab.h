// An engine whose merchant may refund, with a Stripe, an iyzico and an internal provider beside the generic one.
#pragma once

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>

namespace tekil::test {

using namespace std::string_literals;

inline constexpr const char* kApiSecret = "api-key:secret-key"; // by default, tekil-bank signs responses with it
inline constexpr const char* kEventSecret = "whsec_lab_event_secret_0123";

class ProviderLab : public EngineLab {
public:
    explicit ProviderLab(const LabOptions& options = {}) : EngineLab(options)
    {
        for (const char* kind : {"stripe", "iyzico"})
            admin({"provider", "add", "--name", kind, "--kind", kind, "--url", bankUrl(), "--timeout", "20s",
                   "--secret-file", file("secret", kApiSecret)},
                  "providerId");
        admin({"provider", "events", "--name", "stripe", "--secret-file", file("events", kEventSecret)}, "providerId");
        admin({"provider", "add", "--name", "wallet", "--kind", "internal"}, "providerId");
        admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    }

    std::string file(const std::string& name, const std::string& text) const
    {
        std::ofstream(directory() / name) << text;
        return directory() / name;
    }
    Reply postTo(const std::string& target, const std::string& body, const std::string& key = freshKey()) const
    {
        return send("POST", target,
                    {"Authorization: Bearer " + apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key},
                    body);
    }
    static std::string byToken(const std::string& provider, const std::string& amount, const std::string& more = {},
                               const std::string& currency = "TRY")
    {
        return payment(amount, currency, kTokenMembers + R"(,"provider":")"s + provider + "\"" + more);
    }
    Reply pay(const std::string& provider, const std::string& amount, const std::string& more = {}) const
    {
        return post(byToken(provider, amount, more), freshKey());
    }
    Reply refund(const Reply& paid, const std::string& amount) const
    {
        return postTo("/payments/" + paid.member("operationId") + "/refunds", R"({"amount":")" + amount + "\"}");
    }
    Reply event(const std::string& provider, const std::string& signature, const std::string& body) const
    {
        return send("POST", "/providers/" + provider + "/events",
                    {"Content-Type: application/json; charset=utf-8", signature}, body);
    }
    Reply stripeEvent(const std::string& object, const std::string& secret = kEventSecret) const
    {
        const std::string body = R"({"id":"evt_1","data":{"object":{"currency":"try","client_secret":"PRIVATE",)"
                                 + object + "}}}";
        return event("stripe", "Stripe-Signature: " + signatureOf(body, secret), body);
    }
    static std::string signatureOf(const std::string& body, const std::string& secret = kEventSecret)
    {
        const std::string time = std::to_string(wallClockMs() / 1'000);
        return "t=" + time + ",v1=" + hex(hmacSha256(secret, time + "." + body));
    }
    std::string openWallet() const { return postTo("/accounts", R"({"currency":"TRY"})").member("accountId"); }
    std::string available(const std::string& account) const { return get("/accounts/" + account).member("available"); }
    bool reaches(const Reply& paid, const std::string& status)
    {
        return becomes("select status from tekil.payment where operation_id = '" + paid.member("operationId") + "'",
                       status);
    }
    // Of a system account, in minor units.
    static std::string balanceOf(const std::string& purpose)
    {
        return "select coalesce(sum(available_minor), 0) from tekil.account where purpose = '" + purpose + "'";
    }
    std::string judgeAll()
    {
        std::string all;
        for (const std::string& complaint : judgeBooks(engine().dsn(), charges(), refunds()))
            all += complaint + "\n";
        const Ended verified = tekild({"verify"});
        return verified.exitCode == 0 ? all : all + verified.output;
    }
};

} // namespace tekil::test
