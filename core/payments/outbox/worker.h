// The idempotent consumer of payment requests. It leases queued payments and hands them to the pipeline; from there
// the lease, not redelivery, brings a payment to its final state.
#pragma once

#include "core/jobs/periodic_task.h"
#include "core/payments/outbox/broker.h"
#include "core/payments/pipeline/resume.h"

namespace tekil::messages {

class Worker {
public:
    struct Options {
        Uuid instance;
        std::chrono::milliseconds lease{30'000};
        std::function<std::size_t()> room; // how many more payments the engine can start
        std::function<void(operations::Resumed)> start; // at Stage::Send
    };

    Worker(std::unique_ptr<Consumer> consumer, Options options);

    // Processes one batch. After a database error it keeps the batch for the next step.
    Result<jobs::NextRun> step(db::Connection& connection);

private:
    struct Received {
        Delivery delivery;
        std::optional<Uuid> payment = {};
        std::string error = {}; // why it is rejected
    };

    Result<void> receive(db::Connection& connection);
    Result<void> consume(db::Connection& connection);
    void start(const db::Rows& rows, int row) const;
    static Result<void> park(db::Connection& connection, const Received& received);
    Result<void> settle(db::Connection& connection);

    std::unique_ptr<Consumer> m_consumer;
    const Options m_options;
    std::vector<Received> m_batch;
};

// One batch of the inbox's retention.
Result<jobs::NextRun> purgeInbox(db::Connection& connection);

} // namespace tekil::messages
