#include "core/payments/cache/redis_connection.h"

#include <hiredis/hiredis.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

namespace tekil::cache {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kConnectTimeout{500};

Error failed(const std::string& why)
{
    return {ErrorCode::IoFailed, "Redis: " + why};
}

// Checks the socket even after the deadline, because it may be this thread that was late and not Redis.
bool isReady(int socket, short events, Clock::time_point deadline)
{
    pollfd waiting{.fd = socket, .events = events, .revents = 0};
    int ready = 0;
    do {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - Clock::now());
        ready = poll(&waiting, 1, static_cast<int>(std::max<std::int64_t>(left.count(), 0)));
    } while (ready < 0 && errno == EINTR);
    return ready > 0;
}

std::string format(std::span<const RedisCommand> commands)
{
    std::string bytes;
    for (const RedisCommand& command : commands) {
        std::vector<const char*> words;
        std::vector<std::size_t> sizes;
        for (const std::string& word : command) {
            words.push_back(word.data());
            sizes.push_back(word.size());
        }
        char* text = nullptr;
        const int size = redisFormatCommandArgv(&text, static_cast<int>(words.size()), words.data(), sizes.data());
        TEKIL_CHECK(size > 0);
        bytes.append(text, static_cast<std::size_t>(size));
        redisFreeCommand(text);
    }
    return bytes;
}

// hiredis writes without MSG_NOSIGNAL, which would raise SIGPIPE on a closed connection.
Result<void> sendAll(int socket, std::string_view bytes, Clock::time_point deadline)
{
    while (!bytes.empty()) {
        const ssize_t sent = send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
        if (sent >= 0)
            bytes.remove_prefix(static_cast<std::size_t>(sent));
        else if (errno != EAGAIN && errno != EINTR)
            return failed(std::generic_category().message(errno));
        else if (!isReady(socket, POLLOUT, deadline))
            return failed("timed out");
    }
    return {};
}

Result<void> collect(const redisReply& reply, RedisValues& values)
{
    if (reply.type == REDIS_REPLY_ERROR) {
        // Redis quotes the arguments of a command that it does not know, which may be AUTH.
        const std::string_view text(reply.str, reply.len);
        return failed(std::string(text.substr(0, text.find_first_of("'`"))));
    }
    if (reply.type == REDIS_REPLY_STRING)
        values.emplace_back(std::in_place, reply.str, reply.len);
    else if (reply.type == REDIS_REPLY_NIL)
        values.emplace_back();
    for (const redisReply* element : std::span(reply.element, reply.elements))
        if (auto collected = collect(*element, values); !collected)
            return collected;
    return {};
}

Result<RedisValues> readReplies(redisContext& context, std::size_t count, Clock::time_point deadline)
{
    constexpr int kLateReads = 64; // of 16 KiB each: enough for a batch that has arrived, but not for an endless reply
    RedisValues values;
    int lateReads = 0;
    while (count > 0) {
        void* next = nullptr;
        if (redisGetReplyFromReader(&context, &next) != REDIS_OK)
            return failed(context.errstr);
        if (const std::unique_ptr<void, decltype(&freeReplyObject)> reply(next, freeReplyObject); reply) {
            if (const auto collected = collect(*static_cast<redisReply*>(next), values); !collected)
                return collected.error();
            --count;
        } else if (!isReady(context.fd, POLLIN, deadline) || (Clock::now() > deadline && ++lateReads > kLateReads)) {
            return failed("timed out");
        } else if (redisBufferRead(&context) != REDIS_OK) {
            return failed(context.errstr);
        }
    }
    return values;
}

} // namespace

void RedisConnection::Free::operator()(redisContext* context) const
{
    redisFree(context);
}

Result<void> RedisConnection::connect()
{
    // No reply is outstanding, so a readable socket was closed by the server.
    if (m_context && !isReady(m_context->fd, POLLIN, Clock::now()))
        return {};
    // The blocking form tries each address of the host, and reports a refused connection.
    const timeval timeout{.tv_sec = 0, .tv_usec = std::chrono::microseconds(kConnectTimeout).count()};
    m_context.reset(redisConnectWithTimeout(m_address.host.c_str(), m_address.port, timeout));
    TEKIL_CHECK(m_context != nullptr);
    if (m_context->err != 0) {
        Error error = failed(m_context->errstr);
        m_context.reset();
        return error;
    }
    std::vector<RedisCommand> greeting;
    if (!m_address.user.empty())
        greeting.push_back({"AUTH", m_address.user, m_address.password});
    else if (!m_address.password.empty())
        greeting.push_back({"AUTH", m_address.password});
    if (m_address.database != 0)
        greeting.push_back({"SELECT", std::to_string(m_address.database)});
    const auto greeted = run(greeting, kConnectTimeout);
    return greeted ? Result<void>() : greeted.error();
}

Result<RedisValues> RedisConnection::run(std::span<const RedisCommand> commands, std::chrono::milliseconds timeout)
{
    if (!m_context)
        return failed("not connected");
    const std::string bytes = format(commands);
    const auto deadline = Clock::now() + timeout;
    const auto sent = sendAll(m_context->fd, bytes, deadline);
    auto values = sent ? readReplies(*m_context, commands.size(), deadline) : sent.error();
    if (!values)
        m_context.reset();
    return values;
}

} // namespace tekil::cache
