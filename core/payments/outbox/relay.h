// Hands outbox messages to the broker. Any number of relays can run at once.
#pragma once

#include "core/jobs/periodic_task.h"
#include "core/payments/outbox/broker.h"

#include <chrono>
#include <functional>

namespace tekil::messages {

class Relay {
public:
    static constexpr int kBatch = 500;

    // `onWebhooks` is called after a commit that has queued some.
    Relay(std::unique_ptr<Publisher> publisher, std::function<void()> onWebhooks);

    // One batch in one transaction. Its rows stay locked until the broker has confirmed them, and are deleted by the
    // commit, so a crash at any point repeats the batch.
    Result<jobs::NextRun> step(db::Connection& connection);

private:
    Result<db::Rows> take(db::Connection& connection);
    // Returns the number of webhooks that it queued.
    Result<std::int64_t> publish(db::Connection& connection, std::span<const Message> messages);

    std::unique_ptr<Publisher> m_publisher;
    std::function<void()> m_onWebhooks;
    std::string m_scanFrom;
    std::chrono::steady_clock::time_point m_nextFullScan;
};

} // namespace tekil::messages
