#include "core/engine/process_series.h"

#include "core/payments/pipeline/provider_load.h"

namespace tekil::engine {

void updateProcessSeries(metrics::Registry& registry, const operations::Pipeline& pipeline, const api::MerchantApi& api,
                         const http::ServerCounts& server, bool databaseUp)
{
    const auto set = [&registry](const metrics::Series& series, auto value) {
        registry.set(series, static_cast<std::int64_t>(value));
    };
    const auto delayMs = std::chrono::duration_cast<std::chrono::milliseconds>(pipeline.delay()).count();
    set({"tekil_requests_total", "Requests to the merchant API."}, api.requests());
    set({"tekil_payments_ended_total", "Payments Completed or Failed by this engine."},
        pipeline.context().traffic.ended());
    set({"tekil_payments_in_flight", "Operations that this engine is working on."}, pipeline.context().inFlight.size());
    set({"tekil_overloaded", "Whether new payments are refused because the queues are too long."},
        pipeline.overloaded());
    set({"tekil_queue_delay_milliseconds", "Time that payments wait in the engine's queues."}, delayMs);
    registry.set({"tekil_queue_delay_seconds", "Time that payments wait in the engine's queues."}, delayMs, 1'000);
    set({"tekil_database_conflicts_total", "Batches retried after a lock timeout, deadlock or serialization failure."},
        pipeline.conflicts());
    set({"tekil_database_up", "Whether the database is reachable."}, databaseUp);
    set({"tekil_commits_lost", "Whether the engine is halted because the database lost commits."}, pipeline.halted());
    set({"tekil_connections_open", "Open connections to the merchant API."}, server.open);
    set({"tekil_connections_total", "Connections accepted by the merchant API."}, server.accepted);
    set({"tekil_connections_cut_total", "Connections closed for being slow or idle."}, server.timedOut);
    set({"tekil_connections_evicted_total", "Unauthenticated connections closed at the connection limit."},
        server.evicted);
    set({"tekil_tls_handshakes_failed_total", "Failed TLS handshakes."}, server.handshakesFailed);
    for (const operations::ProviderCondition& provider : providerConditions(pipeline.context()))
        set({"tekil_provider_breaker",
             "Circuit breaker state: 0 closed, 1 open, 2 half-open.",
             {{"provider", provider.name}}},
            provider.breaker);
    for (const auto& [status, count] : api.answers())
        set({"tekil_answers_total",
             "Responses of the merchant API by HTTP status.",
             {{"status", std::to_string(status)}}},
            count);
}

} // namespace tekil::engine
