#include "core/payments/outbox/amqp_consumer.h"

#include "core/payments/outbox/amqp_topology.h"

#include <algorithm>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr std::uint16_t kPrefetch = 512;
constexpr auto kReceiveWait = 20ms;
constexpr auto kCallLimit = 3s;

bool wasRejected(const amqp_basic_properties_t& properties)
{
    if ((properties._flags & AMQP_BASIC_HEADERS_FLAG) == 0)
        return false;
    const std::span headers(properties.headers.entries, static_cast<std::size_t>(properties.headers.num_entries));
    return std::ranges::any_of(headers, [](const amqp_table_entry_t& header) {
        return amqpText(header.key) == "x-first-death-reason" && header.value.kind == AMQP_FIELD_KIND_UTF8
               && amqpText(header.value.value.bytes) == "rejected";
    });
}

} // namespace

Result<std::vector<Delivery>> AmqpConsumer::receive(db::Connection&, std::size_t limit)
{
    if (!m_connection.isOpen())
        if (const auto opened = m_connection.open([this] { return subscribe(); }); !opened)
            return opened.error();
    if (const auto read = m_connection.use(kCallLimit, [this] { return readFrames(); }); !read)
        return read.error();
    std::vector<Delivery> deliveries;
    for (auto next = m_unsettled.begin(); next != m_unsettled.end() && deliveries.size() < limit; ++next)
        deliveries.push_back({.tag = next->first, .body = next->second.body});
    return deliveries;
}

Result<void> AmqpConsumer::subscribe()
{
    m_unsettled.clear(); // the broker requeued them when the last connection ended
    if (auto declared = declareTopology(m_connection); !declared)
        return declared;
    amqp_basic_qos(m_connection.state(), kAmqpChannel, 0, kPrefetch, 0);
    if (auto limited = m_connection.checkLastCall(); !limited)
        return limited;
    for (const std::string_view queue : {kRetryQueue, kWorkerQueue}) { // each queue's name is its consumer's tag
        amqp_basic_consume(m_connection.state(), kAmqpChannel, amqpBytes(queue), amqpBytes(queue), 0, 0, 0,
                           amqp_empty_table);
        if (auto subscribed = m_connection.checkLastCall(); !subscribed)
            return subscribed;
    }
    return {};
}

// amqp_consume_message() would wait for a whole body without a limit, and allocate any size that the sender chose.
Result<void> AmqpConsumer::readFrames()
{
    const auto end = Clock::now() + kReceiveWait;
    do {
        const auto frame = m_connection.nextFrame(m_unsettled.empty() ? end - Clock::now() : 0ns);
        if (!frame)
            return frame.error();
        if (!*frame)
            break;
        if (auto handled = handle(**frame); !handled)
            return handled;
    } while (Clock::now() < end);
    return {};
}

Result<void> AmqpConsumer::handle(const amqp_frame_t& frame)
{
    if (frame.frame_type == AMQP_FRAME_METHOD) {
        const amqp_method_t& method = frame.payload.method;
        if (method.id == AMQP_BASIC_CANCEL_METHOD)
            return m_connection.error("a queue of the worker was deleted or is unavailable; it will be declared again");
        if (method.id == AMQP_BASIC_DELIVER_METHOD) {
            const auto* deliver = static_cast<const amqp_basic_deliver_t*>(method.decoded);
            m_arriving = {deliver->delivery_tag};
            m_skipsArriving = amqpText(deliver->consumer_tag) == kRetryQueue;
        }
        return {};
    }
    if (frame.frame_type == AMQP_FRAME_HEADER) {
        m_missingBytes = frame.payload.properties.body_size;
        m_skipsArriving = m_skipsArriving
                          && wasRejected(
                              *static_cast<const amqp_basic_properties_t*>(frame.payload.properties.decoded));
    } else {
        const std::string_view fragment = amqpText(frame.payload.body_fragment);
        m_arriving.body += fragment.substr(0, kMaxMessageBytes + 1 - m_arriving.body.size());
        m_missingBytes -= std::min<std::uint64_t>(fragment.size(), m_missingBytes);
    }
    if (m_missingBytes > 0)
        return {};
    if (m_skipsArriving)
        return m_connection.check(amqp_basic_ack(m_connection.state(), kAmqpChannel, m_arriving.brokerTag, 0));
    m_unsettled.emplace(++m_lastTag, std::exchange(m_arriving, {}));
    return {};
}

Result<void> AmqpConsumer::acknowledge(db::Connection&, std::span<const Delivery> deliveries)
{
    return settle(deliveries, Outcome::Acknowledged);
}

Result<void> AmqpConsumer::reject(db::Connection&, std::span<const Delivery> deliveries)
{
    // RabbitMQ silently drops dead letters if their queue was deleted.
    if (!deliveries.empty())
        if (auto declared = m_connection.use(kCallLimit, [this] { return declareDeadLetters(m_connection); });
            !declared)
            return declared;
    return settle(deliveries, Outcome::Rejected);
}

Result<void> AmqpConsumer::settle(std::span<const Delivery> deliveries, Outcome outcome)
{
    if (deliveries.empty())
        return {};
    return m_connection.use(kCallLimit, [&]() -> Result<void> {
        for (const Delivery& delivery : deliveries) {
            const auto received = m_unsettled.extract(delivery.tag);
            if (received.empty())
                continue;
            const std::uint64_t tag = received.mapped().brokerTag;
            const int status = outcome == Outcome::Acknowledged
                                   ? amqp_basic_ack(m_connection.state(), kAmqpChannel, tag, 0)
                                   : amqp_basic_reject(m_connection.state(), kAmqpChannel, tag, 0);
            if (auto sent = m_connection.check(status); !sent)
                return sent;
        }
        return {};
    });
}

} // namespace tekil::messages
