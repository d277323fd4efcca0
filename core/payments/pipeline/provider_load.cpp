#include "core/payments/pipeline/provider_load.h"

#include "core/payments/pipeline/retry_after.h"

namespace tekil::operations {

namespace {

int retryAfter(const providers::Sender& sender, Waiting waiting)
{
    waiting.usual = sender ? sender.gate().usual() : std::chrono::milliseconds(500);
    waiting.timeout = sender ? sender.row().timeout : providers::ProviderRow().timeout;
    if (sender)
        waiting.breaker = std::chrono::ceil<std::chrono::milliseconds>(sender.gate().opensIn());
    return retryAfterSeconds(waiting);
}

std::optional<Response> refusalIfPaused(const providers::Sender& sender, OperationKind kind)
{
    const auto pauses = sender.gate().pauses();
    const auto pause = pauses.find(nameOf(kind));
    if (pause == pauses.end())
        return std::nullopt;
    Response response{
        .retryAfterSeconds = static_cast<int>(std::chrono::ceil<std::chrono::seconds>(pause->second).count()),
        .error = {ErrorCode::ProviderUnavailable, "the payment provider's rate limit is exceeded; retry later"},
        .refusingProvider = sender.row().id};
    response.providerCause = nameOf(providers::BreakerCause::RateLimited);
    return response;
}

} // namespace

std::vector<ProviderCondition> providerConditions(const Context& context)
{
    std::vector<ProviderCondition> conditions;
    auto counts = context.inFlight.byProvider();
    for (const auto& [id, sender] : context.providers.all())
        conditions.push_back({.id = id,
                              .name = sender.row().name,
                              .breaker = sender.gate().state(),
                              .cause = sender.gate().cause(),
                              .inFlight = counts[id].inFlight,
                              .usual = sender.gate().usual()});
    return conditions;
}

std::vector<std::int64_t> closedProviders(const Context& context)
{
    std::vector<std::int64_t> closed;
    for (const auto& [id, sender] : context.providers.all())
        if (!sender.gate().mayAccept())
            closed.push_back(id);
    for (const auto& [id, reason] : context.providers.unusable())
        closed.push_back(id);
    for (const auto& [id, counts] : context.inFlight.byProvider())
        if (counts.inFlight >= context.options.maxOfOneProvider)
            closed.push_back(id);
    return closed;
}

std::multimap<std::string, std::int64_t, std::less<>> pausedEndpoints(const Context& context)
{
    std::multimap<std::string, std::int64_t, std::less<>> paused;
    for (const auto& [id, sender] : context.providers.all())
        for (const auto& [endpoint, left] : sender.gate().pauses())
            paused.emplace(endpoint, id);
    return paused;
}

std::optional<Response> refusalIfClosed(const Context& context, std::int64_t providerId, OperationKind kind)
{
    const providers::Sender sender = context.providers.find(providerId);
    if (std::ranges::count(closedProviders(context), providerId) == 0)
        return sender ? refusalIfPaused(sender, kind) : std::nullopt;
    Response response{.retryAfterSeconds = retryAfter(sender, {}),
                      .error = {ErrorCode::Overloaded, "too many payments of this provider are in flight; retry later"},
                      .refusingProvider = providerId,
                      .providerCause = "busy"};
    if (context.providers.unusable().contains(providerId)) {
        response.error = {ErrorCode::ProviderUnavailable, "this engine cannot use the payment provider's credentials"};
        response.retryAfterSeconds = 60;
        response.providerCause = "credentials";
    } else if (sender && !sender.gate().mayAccept()) {
        response.error = {ErrorCode::ProviderUnavailable, "the payment provider is unavailable; retry later"};
        const bool isOwnRateLimit = sender.gate().state() == providers::BreakerState::Closed;
        response.providerCause = nameOf(isOwnRateLimit ? providers::BreakerCause::RateLimited : sender.gate().cause());
    }
    return response;
}

bool isCrowded(const Context& context, std::int64_t providerId)
{
    return context.inFlight.size() > context.options.admission.maxInFlight / 2
           || context.inFlight.byProvider()[providerId].inFlight > context.options.maxOfOneProvider / 2;
}

int retryAfterAt(const Context& context, const db::Rows& rows, int row, int firstColumn)
{
    return retryAfter(context.providers.find(rows.int64(row, firstColumn + 1)),
                      {.isUnknown = rows.text(row, firstColumn) == "Unknown",
                       .isHeld = rows.boolean(row, firstColumn + 4),
                       .age = std::chrono::milliseconds(rows.int64(row, firstColumn + 3)),
                       .leaseLeft = std::chrono::milliseconds(rows.optionalInt64(row, firstColumn + 2).value_or(0))});
}

} // namespace tekil::operations
