#include "tests/system/providers/provider_lab.h"

namespace tekil::test {

ProviderLab::ProviderLab(const LabOptions& options) : EngineLab(options)
{
    for (const char* kind : {"stripe", "iyzico"})
        admin({"provider", "add", "--name", kind, "--kind", kind, "--url", bankUrl(), "--timeout", "20s",
               "--secret-file", file("secret", kApiSecret)},
              "providerId");
    admin({"provider", "events", "--name", "stripe", "--secret-file", file("events", kEventSecret)}, "providerId");
    admin({"provider", "add", "--name", "wallet", "--kind", "internal"}, "providerId");
    admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
}

std::string ProviderLab::file(const std::string& name, const std::string& text) const
{
    std::ofstream(directory() / name) << text;
    return directory() / name;
}

Reply ProviderLab::postTo(const std::string& target, const std::string& body, const std::string& key) const
{
    return send("POST", target,
                {"Authorization: Bearer " + apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key},
                body);
}

std::string ProviderLab::byToken(const std::string& provider, const std::string& amount, const std::string& more,
                                 const std::string& currency)
{
    return payment(amount, currency, kTokenMembers + R"(,"provider":")"s + provider + "\"" + more);
}

Reply ProviderLab::pay(const std::string& provider, const std::string& amount, const std::string& more) const
{
    return post(byToken(provider, amount, more), freshKey());
}

Reply ProviderLab::refund(const Reply& paid, const std::string& amount) const
{
    return postTo("/payments/" + paid.member("operationId") + "/refunds", R"({"amount":")" + amount + "\"}");
}

Reply ProviderLab::event(const std::string& provider, const std::string& signature, const std::string& body) const
{
    return send("POST", "/providers/" + provider + "/events",
                {"Content-Type: application/json; charset=utf-8", signature}, body);
}

Reply ProviderLab::stripeEvent(const std::string& object, const std::string& secret) const
{
    const std::string body = R"({"id":"evt_1","data":{"object":{"currency":"try","client_secret":"PRIVATE",)" + object
                             + "}}}";
    return event("stripe", "Stripe-Signature: " + signatureOf(body, secret), body);
}

std::string ProviderLab::signatureOf(const std::string& body, const std::string& secret)
{
    const std::string time = std::to_string(wallClockMs() / 1'000);
    return "t=" + time + ",v1=" + hex(hmacSha256(secret, time + "." + body));
}

std::string ProviderLab::openWallet() const
{
    return postTo("/accounts", R"({"currency":"TRY"})").member("accountId");
}

std::string ProviderLab::available(const std::string& account) const
{
    return get("/accounts/" + account).member("available");
}

bool ProviderLab::reaches(const Reply& paid, const std::string& status)
{
    return becomes("select status from tekil.payment where operation_id = '" + paid.member("operationId") + "'",
                   status);
}

std::string ProviderLab::balanceOf(const std::string& purpose)
{
    return "select coalesce(sum(available_minor), 0) from tekil.account where purpose = '" + purpose + "'";
}

std::string ProviderLab::judgeAll()
{
    std::string all;
    for (const std::string& complaint : judgeBooks(engine().dsn(), charges(), refunds()))
        all += complaint + "\n";
    const Ended verified = tekild({"verify"});
    return verified.exitCode == 0 ? all : all + verified.output;
}

} // namespace tekil::test
