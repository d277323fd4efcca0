// RabbitMQ as the broker. See docs/rabbitmq.md.
#pragma once

#include "core/payments/outbox/broker.h"

namespace tekil::messages {

// Does not connect. InvalidArgument for a bad URL; the message never repeats it.
Result<std::unique_ptr<Broker>> makeAmqpBroker(const std::string& url);

} // namespace tekil::messages
