#include "tests/system/payments/amqp/rabbit_client.h"

#include <QtGlobal>

#include <span>

namespace tekil::test {

namespace {

constexpr amqp_channel_t kChannel = 1;
constexpr const char* kExchange = "tekil.events";

amqp_bytes_t bytesOf(std::string_view text)
{
    return {text.size(), const_cast<char*>(text.data())};
}

std::string textOf(amqp_bytes_t bytes)
{
    return {static_cast<const char*>(bytes.bytes), bytes.len};
}

amqp_table_entry_t fieldOf(std::string_view name, std::string_view text)
{
    return {bytesOf(name), {.kind = AMQP_FIELD_KIND_UTF8, .value = {.bytes = bytesOf(text)}}};
}

void readProperties(const amqp_basic_properties_t& properties, RabbitMessage& message)
{
    const auto has = [&](amqp_flags_t flag) { return (properties._flags & flag) != 0; };
    message.id = has(AMQP_BASIC_MESSAGE_ID_FLAG) ? textOf(properties.message_id) : "";
    message.type = has(AMQP_BASIC_TYPE_FLAG) ? textOf(properties.type) : "";
    message.contentType = has(AMQP_BASIC_CONTENT_TYPE_FLAG) ? textOf(properties.content_type) : "";
    message.persistent = has(AMQP_BASIC_DELIVERY_MODE_FLAG) && properties.delivery_mode == AMQP_DELIVERY_PERSISTENT;
    if (!has(AMQP_BASIC_HEADERS_FLAG))
        return;
    for (const auto& [name, field] :
         std::span(properties.headers.entries, std::size_t(properties.headers.num_entries))) {
        if (field.kind == AMQP_FIELD_KIND_UTF8)
            message.headers[textOf(name)] = textOf(field.value.bytes);
        else if (field.kind == AMQP_FIELD_KIND_I32)
            message.headers[textOf(name)] = std::to_string(field.value.i32);
    }
}

} // namespace

RabbitClient::RabbitClient(std::uint16_t port)
{
    if (amqp_socket_open(amqp_tcp_socket_new(m_state), "127.0.0.1", port) != AMQP_STATUS_OK
        || amqp_login(m_state, "/", 0, AMQP_DEFAULT_FRAME_SIZE, 0, AMQP_SASL_METHOD_PLAIN, "guest", "guest").reply_type
               != AMQP_RESPONSE_NORMAL)
        qFatal("cannot log in to the test's RabbitMQ");
    amqp_channel_open(m_state, kChannel);
    require("channel.open");
}

RabbitClient::~RabbitClient()
{
    amqp_connection_close(m_state, AMQP_REPLY_SUCCESS);
    amqp_destroy_connection(m_state);
}

void RabbitClient::require(const char* call) const
{
    if (amqp_get_rpc_reply(m_state).reply_type != AMQP_RESPONSE_NORMAL)
        qFatal("RabbitMQ refused %s", call);
}

void RabbitClient::subscribe(const std::string& queue, const std::string& pattern, Queue kind)
{
    amqp_exchange_declare(m_state, kChannel, bytesOf(kExchange), bytesOf("topic"), 0, 1, 0, 0, amqp_empty_table);
    require("exchange.declare");
    std::vector<amqp_table_entry_t> arguments{fieldOf("x-queue-type", "quorum")};
    if (kind == Queue::Full)
        arguments = {fieldOf("x-overflow", "reject-publish"),
                     {bytesOf("x-max-length"), {.kind = AMQP_FIELD_KIND_I32, .value = {.i32 = 0}}}};
    amqp_queue_declare(m_state, kChannel, bytesOf(queue), 0, 1, kind == Queue::Full ? 1 : 0, 0,
                       {static_cast<int>(arguments.size()), arguments.data()});
    require("queue.declare");
    amqp_queue_bind(m_state, kChannel, bytesOf(queue), bytesOf(kExchange), bytesOf(pattern), amqp_empty_table);
    require("queue.bind");
}

void RabbitClient::deleteQueue(const std::string& queue)
{
    amqp_queue_delete(m_state, kChannel, bytesOf(queue), 0, 0);
    require("queue.delete");
}

void RabbitClient::publish(const std::string& routingKey, const std::string& body)
{
    if (amqp_basic_publish(m_state, kChannel, bytesOf(kExchange), bytesOf(routingKey), 0, 0, nullptr, bytesOf(body))
        != AMQP_STATUS_OK)
        qFatal("cannot publish");
}

std::vector<RabbitMessage> RabbitClient::take(const std::string& queue)
{
    std::vector<RabbitMessage> messages;
    while (true) {
        const amqp_rpc_reply_t reply = amqp_basic_get(m_state, kChannel, bytesOf(queue), 1);
        require("basic.get");
        if (reply.reply.id != AMQP_BASIC_GET_OK_METHOD)
            return messages;
        RabbitMessage& message = messages.emplace_back();
        message.routingKey = textOf(static_cast<const amqp_basic_get_ok_t*>(reply.reply.decoded)->routing_key);
        amqp_message_t content;
        if (amqp_read_message(m_state, kChannel, &content, 0).reply_type != AMQP_RESPONSE_NORMAL)
            qFatal("cannot read a message");
        message.body = textOf(content.body);
        readProperties(content.properties, message);
        amqp_destroy_message(&content);
    }
}

std::uint32_t RabbitClient::readyIn(const std::string& queue)
{
    const auto* declared = amqp_queue_declare(m_state, kChannel, bytesOf(queue), 1, 0, 0, 0, amqp_empty_table);
    require("a passive queue.declare");
    return declared->message_count;
}

} // namespace tekil::test
