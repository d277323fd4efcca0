// One connection to RabbitMQ with one channel, and the backoff between attempts to open it. Used by one thread.
#pragma once

#include "core/payments/outbox/amqp_address.h"
#include "core/payments/outbox/amqp_watchdog.h"
#include "core/payments/outbox/rabbitmq_c.h"

#include <memory>
#include <span>

namespace tekil::messages {

inline constexpr amqp_channel_t kAmqpChannel = 1;

// Views of the same bytes, without a copy.
amqp_bytes_t amqpBytes(std::string_view text);
std::string_view amqpText(amqp_bytes_t bytes);
amqp_table_entry_t amqpField(std::string_view name, std::string_view text);
amqp_table_t amqpTable(std::span<amqp_table_entry_t> fields);

class AmqpConnection {
public:
    using Work = std::function<Result<void>()>;

    // `purpose` names the connection in RabbitMQ's management tools.
    AmqpConnection(AmqpAddress address, std::string purpose);
    ~AmqpConnection();

    bool isOpen() const { return m_state != nullptr; }
    // Connects, logs in, opens the channel and runs `prepare`. During a backoff it returns the last failure.
    Result<void> open(const Work& prepare);
    // Runs work on the open connection, and closes the connection if the work fails or outlasts the limit.
    Result<void> use(std::chrono::milliseconds limit, const Work& work);

    // The rest is for work that open() or use() runs.
    amqp_connection_state_t state() const { return m_state.get(); }
    // The next frame, valid until the following call; nothing after the wait. Also sends and checks heartbeats.
    Result<std::optional<amqp_frame_t>> nextFrame(std::chrono::nanoseconds wait);
    Result<void> check(int status) const;
    Result<void> checkLastCall() const { return checkReply(amqp_get_rpc_reply(state())); }
    Error error(std::string_view why) const;

private:
    struct Destroy {
        void operator()(amqp_connection_state_t state) const { amqp_destroy_connection(state); }
    };

    Result<void> openSocket();
    Result<void> logIn();
    Result<void> checkReply(const amqp_rpc_reply_t& reply) const;
    Result<void> checkNotClosed(const amqp_method_t& method) const;
    void close();

    const AmqpAddress m_address;
    const std::string m_purpose;
    std::unique_ptr<amqp_connection_state_t_, Destroy> m_state;
    std::optional<SocketWatchdog> m_watchdog;
    Result<void> m_lastOpen;
    std::chrono::milliseconds m_backoff{};
    SocketWatchdog::Clock::time_point m_retryAt;
};

} // namespace tekil::messages
