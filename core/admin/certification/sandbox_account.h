// A provider's test account: how to recognize its credentials, and its test cards.
#pragma once

#include "core/admin/certification/probe.h"

namespace tekil::certify {

// InvalidArgument unless the credentials are those of a test account. Those of a generic provider pass unless they say
// that they are live, so the caller must ask.
Result<void> checkSandbox(const providers::ProviderRow& provider);

// A card is a token, or at iyzico a card number.
struct CardList {
    std::string paying;
    std::vector<std::string> declined;
};

class TestCards {
public:
    static constexpr const char* kStripeAuthentication = "pm_card_authenticationRequired";
    static constexpr const char* kIyzicoDebit = "5890040000000016";

    TestCards(const Probe& probe, const Options& options) : m_probe(probe), m_options(options) {}

    CardList list() const;
    // Stores an iyzico card first. The error has the provider's message.
    Result<providers::TextFields> methodOf(const std::string& card);
    Result<void> deleteStored();

private:
    Result<JsonValue> callStorage(const char* method, JsonWriter& body) const;

    const Probe& m_probe;
    const Options& m_options;
    std::vector<providers::TextFields> m_stored;
};

providers::TextFields tokenMethod(std::string_view token, std::string_view customer);

} // namespace tekil::certify
