// Publishes batches to RabbitMQ and waits for a publisher confirm of every message.
#pragma once

#include "core/payments/outbox/amqp_connection.h"
#include "core/payments/outbox/broker.h"

#include <set>

namespace tekil::messages {

class AmqpPublisher final : public Publisher {
public:
    explicit AmqpPublisher(AmqpAddress address) : m_connection(std::move(address), "tekil relay") {}

    bool needsMerchant() const override { return true; }
    Result<void> connect() override;
    Result<void> publish(db::Connection& database, std::span<const Message> messages) override;

private:
    Result<void> prepare();
    Result<void> sendAndConfirm(std::span<const Message> messages);
    Result<void> send(const Message& message);
    Result<void> readFrames(std::chrono::milliseconds wait);
    Result<void> handle(const amqp_method_t& method);
    Result<void> checkNotBlocked() const;

    AmqpConnection m_connection;
    std::uint64_t m_lastTag = 0; // the broker numbers a channel's messages from 1
    std::set<std::uint64_t> m_unconfirmed;
    // The reason of a resource alarm. The connection stays open meanwhile: a blocked broker does not notice a closed
    // connection, so each retry would leave one more behind, with another copy of the batch.
    std::optional<std::string> m_blockedBy;
};

} // namespace tekil::messages
