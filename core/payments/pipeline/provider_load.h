// How much work each provider has in this engine, and whether it may get more.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

struct ProviderCondition {
    std::int64_t id = 0;
    std::string name;
    providers::BreakerState breaker = providers::BreakerState::Closed;
    providers::BreakerCause cause = providers::BreakerCause::Unreachable;
    std::size_t inFlight = 0;
    std::chrono::milliseconds usual{};
};
std::vector<ProviderCondition> providerConditions(const Context& context);

// Those that get no new work: their breaker is open, their credentials are unusable, or they have all they may.
std::vector<std::int64_t> closedProviders(const Context& context);
// The endpoints that providers have throttled, each with its provider's id.
std::multimap<std::string, std::int64_t, std::less<>> pausedEndpoints(const Context& context);
std::optional<Response> refusalIfClosed(const Context& context, std::int64_t providerId, OperationKind kind);
// Whether operations that no client waits for should wait in the database instead.
bool isCrowded(const Context& context, std::int64_t providerId);

// Retry-After for an open operation, from five columns: status, provider, lease left and age in ms, and whether it is
// held.
int retryAfterAt(const Context& context, const db::Rows& rows, int row, int firstColumn);

} // namespace tekil::operations
