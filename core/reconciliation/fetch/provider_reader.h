// Reads from a provider for a fetch: one call at a time, within half of the provider's rate limits. Its failures never
// open the circuit breaker, so a key that may not read reports still takes payments.
#pragma once

#include "core/providers/sender.h"

namespace tekil::fetch {

struct Failure {
    std::string cause; // as tekil.settlement_fetch.error_cause
    std::string detail;
    std::chrono::seconds retryAfter = {};
};

// Nothing for a response that a source can read.
std::optional<Failure> failureOf(const providers::Adapter& adapter, const http::Outcome& outcome);

class ProviderReader {
public:
    ProviderReader(providers::Sender sender, std::function<bool()> isStopping);

    // Blocks, and waits out a short rate limit. Draining at shutdown; failure() explains any other error.
    Result<JsonValue> get(const http::OutRequest& request);
    const std::optional<Failure>& failure() const { return m_failure; }

private:
    Result<http::Outcome> call(const http::OutRequest& request);
    std::chrono::nanoseconds spacing() const;

    providers::Sender m_sender;
    std::function<bool()> m_isStopping;
    std::optional<Failure> m_failure;
    std::chrono::nanoseconds m_notBefore; // bootTime()
};

} // namespace tekil::fetch
