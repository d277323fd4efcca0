// Delivers queued webhooks. Each endpoint has its own places in flight, so a slow one delays no other.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/jobs/periodic_task.h"
#include "core/payments/outbox/webhook_client.h"

#include <unordered_map>

namespace tekil::messages {

class WebhookSender {
public:
    static constexpr std::chrono::milliseconds kTimeout{15'000};

    // The events of an endpoint whose secret the key cannot decrypt stay queued.
    explicit WebhookSender(Uuid instance, std::chrono::milliseconds timeout = kTimeout,
                           std::optional<SecretsKey> key = {}, Proxy proxy = {});

    // Starts the due deliveries, works on those in flight for a moment, and records the finished ones.
    // No transaction is open during a request: a lease brings a delivery back after a crash.
    Result<jobs::NextRun> step(db::Connection& connection);

private:
    struct Attempt {
        Uuid payment;
        std::int32_t sequence = 0;
        std::int32_t number = 0;
        std::int64_t merchantId = 0;
        std::int64_t endpointRevision = 0;
        bool wasEndpointFailing = false;
    };

    Result<void> startDue(db::Connection& connection);
    Result<void> disableGoneEndpoints(db::Connection& connection) const;
    Result<void> noteErrors(db::Connection& connection) const;
    Result<void> record(db::Connection& connection);

    const Uuid m_instance;
    const std::chrono::milliseconds m_lease;
    const std::optional<SecretsKey> m_key;
    WebhookClient m_client;
    std::unordered_map<std::uint64_t, Attempt> m_attempts; // by ticket, until they are recorded
    std::unordered_map<std::int64_t, int> m_extraPlaces; // by merchant
    std::vector<WebhookResult> m_finished;
    std::chrono::steady_clock::time_point m_nextPoll;
};

} // namespace tekil::messages
