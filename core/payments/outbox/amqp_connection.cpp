#include "core/payments/outbox/amqp_connection.h"

#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/time.h>

#include <algorithm>
#include <array>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;
using Clock = SocketWatchdog::Clock;

constexpr auto kConnectLimit = 2s; // TCP and TLS
constexpr auto kSetupLimit = 5s;   // login and topology; creating a quorum queue includes an election
constexpr auto kCloseLimit = 300ms;
constexpr auto kFirstBackoff = 100ms;
constexpr auto kLongestBackoff = 3'000ms;
constexpr int kHeartbeatSeconds = 10;

timeval timevalOf(std::chrono::nanoseconds time)
{
    const auto us = std::max(std::chrono::duration_cast<std::chrono::microseconds>(time), 0us).count();
    return {.tv_sec = us / 1'000'000, .tv_usec = us % 1'000'000};
}

// OpenSSL checks the host as part of the chain, because librabbitmq's own check knows no IP addresses.
bool requireTrustedPeer(amqp_socket_t* socket, const AmqpAddress& address)
{
    auto* context = static_cast<SSL_CTX*>(amqp_ssl_socket_get_context(socket));
    amqp_ssl_socket_set_verify_peer(socket, 1);
    amqp_ssl_socket_set_verify_hostname(socket, 0);
    X509_VERIFY_PARAM* peer = SSL_CTX_get0_param(context);
    X509_VERIFY_PARAM_set_hostflags(peer, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    const bool named = X509_VERIFY_PARAM_set1_ip_asc(peer, address.host.c_str()) == 1
                       || X509_VERIFY_PARAM_set1_host(peer, address.host.c_str(), 0) == 1;
    const bool trusts = address.caFile.empty()
                            ? SSL_CTX_set_default_verify_paths(context) == 1
                            : amqp_ssl_socket_set_cacert(socket, address.caFile.c_str()) == AMQP_STATUS_OK;
    return named && trusts && SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) == 1;
}

amqp_table_entry_t capability(std::string_view name)
{
    return {amqpBytes(name), {.kind = AMQP_FIELD_KIND_BOOLEAN, .value = {.boolean = 1}}};
}

} // namespace

amqp_bytes_t amqpBytes(std::string_view text)
{
    return {text.size(), const_cast<char*>(text.data())};
}

std::string_view amqpText(amqp_bytes_t bytes)
{
    return {static_cast<const char*>(bytes.bytes), bytes.len};
}

amqp_table_entry_t amqpField(std::string_view name, std::string_view text)
{
    return {amqpBytes(name), {.kind = AMQP_FIELD_KIND_UTF8, .value = {.bytes = amqpBytes(text)}}};
}

amqp_table_t amqpTable(std::span<amqp_table_entry_t> fields)
{
    return {static_cast<int>(fields.size()), fields.data()};
}

AmqpConnection::AmqpConnection(AmqpAddress address, std::string purpose)
    : m_address(std::move(address)), m_purpose(std::move(purpose))
{
}

AmqpConnection::~AmqpConnection()
{
    if (isOpen())
        m_watchdog->within(kCloseLimit, [this] { return amqp_connection_close(state(), AMQP_REPLY_SUCCESS); });
    close();
}

Result<void> AmqpConnection::open(const Work& prepare)
{
    if (!m_lastOpen && Clock::now() < m_retryAt)
        return m_lastOpen;
    m_lastOpen = openSocket();
    if (m_lastOpen)
        m_lastOpen = use(kSetupLimit, [&] {
            const auto loggedIn = logIn();
            return loggedIn ? prepare() : loggedIn;
        });
    if (!m_lastOpen)
        close();
    m_backoff = m_lastOpen ? 0ms : std::clamp(2 * m_backoff, kFirstBackoff, kLongestBackoff);
    m_retryAt = Clock::now() + m_backoff;
    return m_lastOpen;
}

Result<void> AmqpConnection::use(std::chrono::milliseconds limit, const Work& work)
{
    if (!isOpen())
        return error("not connected");
    Result<void> done = m_watchdog->within(limit, work);
    if (!done && m_watchdog->hasFired())
        done = error("no response in time");
    if (!done)
        close();
    return done;
}

Result<void> AmqpConnection::openSocket()
{
    close();
    m_state.reset(amqp_new_connection());
    TEKIL_CHECK(isOpen());
    amqp_socket_t* socket = m_address.usesTls ? amqp_ssl_socket_new(state()) : amqp_tcp_socket_new(state());
    if (socket == nullptr)
        return error("cannot create a socket");
    if (m_address.usesTls && !requireTrustedPeer(socket, m_address))
        return error("cannot load the trusted CA certificates");
    const timeval limit = timevalOf(kConnectLimit);
    const int status = amqp_socket_open_noblock(socket, m_address.host.c_str(), m_address.port, &limit);
    if (status == AMQP_STATUS_SSL_PEER_VERIFY_FAILED)
        return error("its certificate is not trusted, or is not valid for this host name");
    if (status != AMQP_STATUS_OK)
        return error(std::string("cannot connect: ") + amqp_error_string2(status));
    m_watchdog.emplace(amqp_get_sockfd(state()));
    return m_watchdog->isWatching() ? Result<void>() : error("too many open files");
}

Result<void> AmqpConnection::logIn()
{
    // Without these, RabbitMQ reports neither a resource alarm nor a deleted queue.
    std::array capabilities{capability("connection.blocked"), capability("consumer_cancel_notify")};
    std::array properties{
        amqpField("connection_name", m_purpose),
        amqp_table_entry_t{amqpBytes("capabilities"),
                           {.kind = AMQP_FIELD_KIND_TABLE, .value = {.table = amqpTable(capabilities)}}}};
    const amqp_table_t table = amqpTable(properties);
    if (auto loggedIn = checkReply(amqp_login_with_properties(
            state(), m_address.virtualHost.c_str(), kAmqpChannel, AMQP_DEFAULT_FRAME_SIZE, kHeartbeatSeconds, &table,
            AMQP_SASL_METHOD_PLAIN, m_address.user.c_str(), m_address.password.c_str()));
        !loggedIn)
        return loggedIn;
    amqp_channel_open(state(), kAmqpChannel);
    return checkLastCall();
}

Result<std::optional<amqp_frame_t>> AmqpConnection::nextFrame(std::chrono::nanoseconds wait)
{
    amqp_maybe_release_buffers(state());
    amqp_frame_t frame{};
    const timeval limit = timevalOf(wait);
    const int status = amqp_simple_wait_frame_noblock(state(), &frame, &limit);
    if (status == AMQP_STATUS_TIMEOUT)
        return std::optional<amqp_frame_t>();
    if (const auto received = check(status); !received)
        return received.error();
    if (frame.frame_type == AMQP_FRAME_METHOD)
        if (const auto open = checkNotClosed(frame.payload.method); !open)
            return open.error();
    return std::optional(frame);
}

Result<void> AmqpConnection::check(int status) const
{
    return status == AMQP_STATUS_OK ? Result<void>() : error(amqp_error_string2(status));
}

Result<void> AmqpConnection::checkReply(const amqp_rpc_reply_t& reply) const
{
    if (reply.reply_type == AMQP_RESPONSE_NORMAL)
        return {};
    if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION)
        return error(amqp_error_string2(reply.library_error));
    const auto open = checkNotClosed(reply.reply);
    return open ? error("unexpected reply") : open;
}

Result<void> AmqpConnection::checkNotClosed(const amqp_method_t& method) const
{
    if (method.id == AMQP_CONNECTION_CLOSE_METHOD)
        return error(amqpText(static_cast<const amqp_connection_close_t*>(method.decoded)->reply_text));
    if (method.id == AMQP_CHANNEL_CLOSE_METHOD)
        return error(amqpText(static_cast<const amqp_channel_close_t*>(method.decoded)->reply_text));
    return {};
}

Error AmqpConnection::error(std::string_view why) const
{
    return {ErrorCode::IoFailed,
            "RabbitMQ at " + m_address.host + ":" + std::to_string(m_address.port) + ": " + std::string(why)};
}

void AmqpConnection::close()
{
    m_watchdog.reset();
    m_state.reset();
}

} // namespace tekil::messages
