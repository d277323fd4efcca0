#include "core/admin/certification/sandbox_account.h"

#include "core/providers/iyzico/iyzico_flow.h"

namespace tekil::certify {

namespace {

constexpr std::string_view kSimulatorSecret = "api-key:secret-key"; // tekil-bank's published default

JsonWriter storageBody()
{
    JsonWriter body;
    body.member("locale", "en").member("conversationId", Uuid::random().text());
    return body;
}

} // namespace

// The key decides, because any URL may be a proxy for the live service.
Result<void> checkSandbox(const providers::ProviderRow& provider)
{
    const std::string& secret = provider.credentials.apiSecret;
    const auto require = [&](bool isTest, const char* needed) -> Result<void> {
        if (isTest || secret == kSimulatorSecret)
            return {};
        return Error{ErrorCode::InvalidArgument,
                     provider.name + " may have live credentials, so nothing was sent; add a provider with " + needed};
    };
    if (provider.kind == "stripe")
        return require(secret.starts_with("sk_test_") || secret.starts_with("rk_test_"), "an sk_test_ or rk_test_ key");
    if (provider.kind == "iyzico")
        return require(secret.starts_with("sandbox-"), "keys that begin with sandbox-");
    return require(provider.kind == "generic" && ("_" + secret).find("_live_") == std::string::npos,
                   "the secret of a test account");
}

providers::TextFields tokenMethod(std::string_view token, std::string_view customer)
{
    providers::TextFields method;
    if (!token.empty())
        method.add("token", std::string(token));
    if (!customer.empty())
        method.add("customer", std::string(customer));
    return method;
}

// The sources are "Testing" on docs.stripe.com and "Test Cards" on docs.iyzico.com.
CardList TestCards::list() const
{
    CardList cards{"", {"tok_declined"}};
    if (m_probe.row().kind == "stripe")
        cards = {"pm_card_visa",
                 {"pm_card_visa_chargeDeclined", "pm_card_visa_chargeDeclinedInsufficientFunds",
                  "pm_card_visa_chargeDeclinedLostCard", "pm_card_chargeDeclinedExpiredCard"}};
    if (m_probe.row().kind == "iyzico")
        cards = {"5528790000000008", {"4111111111111129", "4129111111111111", "4127111111111113", "4125111111111115"}};
    if (!m_options.token.empty())
        cards.paying = m_options.token;
    if (!m_options.declinedToken.empty())
        cards.declined = {m_options.declinedToken};
    return cards;
}

Result<providers::TextFields> TestCards::methodOf(const std::string& card)
{
    const bool isGiven = !card.empty() && (card == m_options.token || card == m_options.declinedToken);
    if (isGiven || m_probe.row().kind != "iyzico")
        return tokenMethod(card, isGiven ? m_options.customer : "");
    using namespace std::chrono;
    const int expiry = static_cast<int>(year_month_day(floor<days>(system_clock::now())).year()) + 3;
    JsonWriter details;
    details.member("cardAlias", "Tekil certification").member("cardNumber", card);
    details.member("expireYear", std::to_string(expiry))
        .member("expireMonth", "12")
        .member("cardHolderName", "Test Buyer");
    const auto stored = callStorage("POST",
                                    storageBody().member("email", "buyer@example.com").raw("card", details.take()));
    if (!stored)
        return Error{stored.error().code, "Cannot store the test card " + card + ": " + stored.error().detail};
    return m_stored.emplace_back(tokenMethod(stored->textOf("cardToken"), stored->textOf("cardUserKey")));
}

Result<void> TestCards::deleteStored()
{
    Result<void> all;
    for (const providers::TextFields& card : std::exchange(m_stored, {}))
        if (const auto deleted = callStorage(
                "DELETE", storageBody().member("cardUserKey", card["customer"]).member("cardToken", card["token"]));
            !deleted)
            all = deleted.error();
    return all;
}

Result<JsonValue> TestCards::callStorage(const char* method, JsonWriter& body) const
{
    const http::Outcome outcome = m_probe.call(
        providers::iyzico::jsonRequest(method, "/cardstorage/card", body.take()));
    const std::string error = errorTextOf(m_probe.sender().adapter(), outcome);
    const auto* response = std::get_if<http::Answered>(&outcome);
    if (!response || !error.empty())
        return Error{ErrorCode::ProviderUnavailable, error};
    return parseJson(response->body);
}

} // namespace tekil::certify
