#include "app/sandbox/test_cards.h"

#include "core/base/digest.h"

#include <map>

namespace tekil::sandbox {

std::string storedCardToken(std::string_view number)
{
    return "stored-" + hex(sha256(number)).substr(0, 8);
}

// The sources are "Testing" on docs.stripe.com and "Test Cards" on docs.iyzico.com.
TestCard testCardOf(std::string_view token)
{
    static const std::map<std::string, std::string, std::less<>> kCodes{
        {"tok_declined", "do_not_honor"},
        {"pm_card_visa_chargeDeclined", "generic_decline"},
        {"pm_card_visa_chargeDeclinedInsufficientFunds", "insufficient_funds"},
        {"pm_card_visa_chargeDeclinedLostCard", "lost_card"},
        {"pm_card_chargeDeclinedExpiredCard", "expired_card"},
        {"pm_card_authenticationRequired", "authentication_required"},
        {storedCardToken("4111111111111129"), "10051"},
        {storedCardToken("4129111111111111"), "10005"},
        {storedCardToken("4127111111111113"), "10041"},
        {storedCardToken("4125111111111115"), "10054"}};
    const auto found = kCodes.find(token);
    return {.declineCode = found == kCodes.end() ? std::string() : found->second,
            .losesResponse = token == "tok_timeout",
            .isDisputed = token == "tok_disputed" || token == "pm_card_createDispute"};
}

} // namespace tekil::sandbox
