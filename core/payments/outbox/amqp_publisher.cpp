#include "core/payments/outbox/amqp_publisher.h"

#include "core/payments/outbox/amqp_topology.h"

#include <array>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;

constexpr auto kPublishLimit = 5s;
constexpr auto kIdleLimit = 2s;
constexpr std::uint64_t kReadEvery = 32; // messages, to notice an alarm before the socket's buffer is full

} // namespace

Result<void> AmqpPublisher::connect()
{
    if (m_connection.isOpen() && m_connection.use(kIdleLimit, [this] { return readFrames(0ms); }))
        return checkNotBlocked();
    return m_connection.open([this] { return prepare(); });
}

Result<void> AmqpPublisher::prepare()
{
    m_lastTag = 0;
    m_unconfirmed.clear();
    m_blockedBy.reset();
    if (auto declared = declareTopology(m_connection); !declared)
        return declared;
    amqp_confirm_select(m_connection.state(), kAmqpChannel);
    return m_connection.checkLastCall();
}

Result<void> AmqpPublisher::publish(db::Connection&, std::span<const Message> messages)
{
    const auto published = m_connection.use(kPublishLimit, [&] { return sendAndConfirm(messages); });
    return published ? checkNotBlocked() : published;
}

// Ends early if the broker blocks the connection. The watchdog ends the wait for confirms.
Result<void> AmqpPublisher::sendAndConfirm(std::span<const Message> messages)
{
    for (const Message& message : messages) {
        if (m_blockedBy)
            return {};
        if (auto sent = send(message); !sent)
            return sent;
        if (m_lastTag % kReadEvery == 0)
            if (auto read = readFrames(0ms); !read)
                return read;
    }
    while (!m_unconfirmed.empty() && !m_blockedBy)
        if (auto read = readFrames(kPublishLimit); !read)
            return read;
    return {};
}

Result<void> AmqpPublisher::send(const Message& message)
{
    const std::string operationId = message.operationId.text();
    std::array headers{
        amqpField("operationId", operationId), amqpField("merchant", message.merchant),
        amqp_table_entry_t{amqpBytes("sequence"), {.kind = AMQP_FIELD_KIND_I32, .value = {.i32 = message.sequence}}}};
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_CONTENT_TYPE_FLAG | AMQP_BASIC_DELIVERY_MODE_FLAG | AMQP_BASIC_MESSAGE_ID_FLAG
                        | AMQP_BASIC_TYPE_FLAG | AMQP_BASIC_HEADERS_FLAG;
    properties.content_type = amqpBytes("application/json");
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    properties.message_id = amqpBytes(message.id);
    properties.type = amqpBytes(message.type);
    properties.headers = amqpTable(headers);
    // Other types may have no subscriber, but this one must reach the workers' queue.
    const amqp_boolean_t mandatory = message.type == kPaymentRequested ? 1 : 0;
    m_unconfirmed.insert(++m_lastTag);
    return m_connection.check(amqp_basic_publish(m_connection.state(), kAmqpChannel, amqpBytes(kEventExchange),
                                                 amqpBytes(message.type), mandatory, 0, &properties,
                                                 amqpBytes(message.body)));
}

// Waits for the first frame, and handles all that have arrived.
Result<void> AmqpPublisher::readFrames(std::chrono::milliseconds wait)
{
    for (;; wait = 0ms) {
        const auto frame = m_connection.nextFrame(wait);
        if (!frame)
            return frame.error();
        if (!*frame)
            return {};
        if ((*frame)->frame_type == AMQP_FRAME_METHOD)
            if (auto handled = handle((*frame)->payload.method); !handled)
                return handled;
    }
}

Result<void> AmqpPublisher::handle(const amqp_method_t& method)
{
    if (method.id == AMQP_BASIC_ACK_METHOD) {
        const auto& ack = *static_cast<const amqp_basic_ack_t*>(method.decoded);
        if (ack.multiple != 0)
            m_unconfirmed.erase(m_unconfirmed.begin(), m_unconfirmed.upper_bound(ack.delivery_tag));
        else
            m_unconfirmed.erase(ack.delivery_tag);
    } else if (method.id == AMQP_BASIC_NACK_METHOD) {
        return m_connection.error("a queue refused a message (basic.nack)");
    } else if (method.id == AMQP_BASIC_RETURN_METHOD) { // precedes the message's confirm
        return m_connection.error("no queue is bound to payment.requested; the topology will be declared again");
    } else if (method.id == AMQP_CONNECTION_BLOCKED_METHOD) {
        m_blockedBy = amqpText(static_cast<const amqp_connection_blocked_t*>(method.decoded)->reason);
    } else if (method.id == AMQP_CONNECTION_UNBLOCKED_METHOD) {
        m_blockedBy.reset();
    }
    return {};
}

Result<void> AmqpPublisher::checkNotBlocked() const
{
    return m_blockedBy ? m_connection.error("publishing is blocked by a resource alarm: " + *m_blockedBy)
                       : Result<void>();
}

} // namespace tekil::messages
