#include "core/payments/outbox/amqp_topology.h"

#include "core/payments/outbox/broker.h"

namespace tekil::messages {

namespace {

constexpr std::string_view kDeadExchange = "tekil.dead";
constexpr std::string_view kDeadQueue = "tekil.worker.dead";
// RabbitMQ 3 does not know -1 as "no limit".
constexpr std::int32_t kNoDeliveryLimit = 1'000'000'000;

struct Route {
    std::string_view exchange, exchangeType, bindingKey, queue, deadLetterExchange;
    bool liftsDeliveryLimit = false;
};

Result<void> declare(AmqpConnection& connection, const Route& route)
{
    constexpr amqp_boolean_t kDurable = 1;
    amqp_exchange_declare(connection.state(), kAmqpChannel, amqpBytes(route.exchange), amqpBytes(route.exchangeType), 0,
                          kDurable, 0, 0, amqp_empty_table);
    if (auto declared = connection.checkLastCall(); !declared)
        return declared;
    std::vector arguments{amqpField("x-queue-type", "quorum")};
    if (!route.deadLetterExchange.empty())
        arguments.push_back(amqpField("x-dead-letter-exchange", route.deadLetterExchange));
    if (route.liftsDeliveryLimit)
        arguments.push_back({amqpBytes("x-delivery-limit"), {AMQP_FIELD_KIND_I32, {.i32 = kNoDeliveryLimit}}});
    amqp_queue_declare(connection.state(), kAmqpChannel, amqpBytes(route.queue), 0, kDurable, 0, 0,
                       amqpTable(arguments));
    if (auto declared = connection.checkLastCall(); !declared)
        return declared;
    amqp_queue_bind(connection.state(), kAmqpChannel, amqpBytes(route.queue), amqpBytes(route.exchange),
                    amqpBytes(route.bindingKey), amqp_empty_table);
    return connection.checkLastCall();
}

} // namespace

Result<void> declareDeadLetters(AmqpConnection& connection)
{
    return declare(connection, {kDeadExchange, "fanout", "", kDeadQueue, ""});
}

Result<void> declareTopology(AmqpConnection& connection)
{
    if (auto declared = declareDeadLetters(connection); !declared)
        return declared;
    if (auto declared = declare(connection, {kDeadExchange, "fanout", "", kRetryQueue, "", true}); !declared)
        return declared;
    return declare(connection, {kEventExchange, "topic", kPaymentRequested, kWorkerQueue, kDeadExchange});
}

} // namespace tekil::messages
