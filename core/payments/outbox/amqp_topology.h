// The exchanges and queues of docs/rabbitmq.md. Publishers declare them too, in case no worker has ever run.
#pragma once

#include "core/payments/outbox/amqp_connection.h"

namespace tekil::messages {

inline constexpr std::string_view kEventExchange = "tekil.events";
inline constexpr std::string_view kWorkerQueue = "tekil.worker";
// Gets a copy of each dead letter, so that workers still receive a message that passed RabbitMQ's delivery limit.
// Raising that limit instead would not help an existing queue, whose arguments cannot be changed.
inline constexpr std::string_view kRetryQueue = "tekil.worker.retry";

// Idempotent.
Result<void> declareTopology(AmqpConnection& connection);
Result<void> declareDeadLetters(AmqpConnection& connection);

} // namespace tekil::messages
