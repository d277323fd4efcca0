// Consumes the workers' queue with manual acknowledgements.
#pragma once

#include "core/payments/outbox/amqp_connection.h"
#include "core/payments/outbox/broker.h"

#include <map>

namespace tekil::messages {

class AmqpConsumer final : public Consumer {
public:
    explicit AmqpConsumer(AmqpAddress address) : m_connection(std::move(address), "tekil worker") {}

    // A delivery is returned again until it is settled. A body is cut after kMaxMessageBytes + 1 bytes.
    Result<std::vector<Delivery>> receive(db::Connection& database, std::size_t limit) override;
    Result<void> acknowledge(db::Connection& database, std::span<const Delivery> deliveries) override;
    Result<void> reject(db::Connection& database, std::span<const Delivery> deliveries) override;

private:
    enum class Outcome : std::uint8_t { Acknowledged, Rejected };
    struct Received {
        std::uint64_t brokerTag = 0;
        std::string body = {};
    };

    Result<void> subscribe();
    Result<void> readFrames();
    Result<void> handle(const amqp_frame_t& frame);
    Result<void> settle(std::span<const Delivery> deliveries, Outcome outcome);

    AmqpConnection m_connection;
    // By Delivery::tag. The broker's tags restart on each connection; ours never repeat, so a stale one finds nothing.
    std::map<std::uint64_t, Received> m_unsettled;
    std::uint64_t m_lastTag = 0;
    Received m_arriving; // its frames may span several calls
    std::uint64_t m_missingBytes = 0;
    bool m_skipsArriving = false; // the dead letter of a message that a worker has rejected and parked
};

} // namespace tekil::messages
