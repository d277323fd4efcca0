// Another system's view of the broker: plain librabbitmq, without Tekil's own AMQP code. Aborts if a call fails.
#pragma once

#include "core/payments/outbox/rabbitmq_c.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tekil::test {

struct RabbitMessage {
    std::string routingKey, id, type, contentType, body;
    bool persistent = false;
    std::map<std::string, std::string> headers; // strings and 32-bit integers
};

class RabbitClient {
public:
    enum class Queue : std::uint8_t { Durable, Full }; // a full one refuses every message

    explicit RabbitClient(std::uint16_t port);
    ~RabbitClient();
    RabbitClient(const RabbitClient&) = delete;
    RabbitClient& operator=(const RabbitClient&) = delete;

    // Binds a new queue to tekil.events, as docs/rabbitmq.md tells a subscriber to.
    void subscribe(const std::string& queue, const std::string& pattern, Queue kind = Queue::Durable);
    void deleteQueue(const std::string& queue);
    void publish(const std::string& routingKey, const std::string& body);
    // Removes and returns the messages that are ready.
    std::vector<RabbitMessage> take(const std::string& queue);
    // Messages that are ready, not counting unacknowledged ones.
    std::uint32_t readyIn(const std::string& queue);

private:
    void require(const char* call) const;

    amqp_connection_state_t m_state = amqp_new_connection();
};

} // namespace tekil::test
