// Receives POST /providers/{name}/events: checks the signature, and stores the event before it is acknowledged.
#pragma once

#include "core/base/digest.h"
#include "core/http/server.h"
#include "core/payments/recovery/customer_return.h"
#include "core/payments/recovery/event_worker.h"
#include "core/providers/provider_registry.h"

#include <string>
#include <string_view>

namespace tekil::recovery {

class ProviderEvents {
public:
    ProviderEvents(std::string dsn, Uuid instance, int niceness, std::optional<SecretsKey> key,
                   providers::ProviderRegistry& providers);

    // Returning customers share the lane of events, so that no unauthenticated request delays a merchant's.
    static bool isFor(std::string_view path);
    // Runs on a loop thread and does not block; answers later.
    void handle(const http::Request& request, const http::Responder& responder);
    // Applies stored events. Unless it is started, this engine only stores them.
    jobs::PeriodicTask& task() { return m_task; }
    void stop() { m_lane.stop(); } // the loop has ended before

private:
    Result<void> store(const http::Request& request, const http::Responder& responder, db::Connection& connection,
                       const db::Rows& known, int row);
    // A signed event that is not answered yet.
    struct Delivery {
        std::int64_t provider = 0;
        Sha256 hash = {};
        http::Responder responder;
    };
    Result<void> retrieve(db::Connection& connection, http::OutRequest request, const Delivery& delivery);
    Result<void> keep(const Result<std::string>& object, const Delivery& delivery);
    void push(jobs::Chore chore, const http::Responder& responder);

    const std::optional<SecretsKey> m_key;
    providers::ProviderRegistry& m_providers;
    jobs::ChoreLane m_lane;
    EventWorker m_task;
};

} // namespace tekil::recovery
