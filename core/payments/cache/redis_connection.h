// A pipelined Redis connection with one deadline for each batch. Used by one thread.
#pragma once

#include "core/payments/cache/redis_address.h"

#include <chrono>
#include <memory>
#include <span>
#include <vector>

struct redisContext; // NOLINT(readability-identifier-naming): hiredis names it

namespace tekil::cache {

using RedisCommand = std::vector<std::string>;
using RedisValues = std::vector<std::optional<std::string>>;

class RedisConnection {
public:
    explicit RedisConnection(RedisAddress address) : m_address(std::move(address)) {}

    // Connects, authenticates and selects the database, unless the connection is still open.
    Result<void> connect();
    // Returns the strings and nils of all replies in order, with arrays flattened. Any failure, including an error
    // reply, closes the connection, so a late reply is never taken for that of another command.
    Result<RedisValues> run(std::span<const RedisCommand> commands, std::chrono::milliseconds timeout);

private:
    struct Free {
        void operator()(redisContext* context) const;
    };

    const RedisAddress m_address;
    std::unique_ptr<redisContext, Free> m_context;
};

} // namespace tekil::cache
