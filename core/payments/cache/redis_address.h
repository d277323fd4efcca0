// The address and credentials of a Redis server.
#pragma once

#include "core/base/result.h"

#include <cstdint>
#include <string>

namespace tekil::cache {

struct RedisAddress {
    std::string host;
    std::uint16_t port = 6379;
    std::string user = {};
    std::string password = {};
    std::uint16_t database = 0;

    // redis://[[user]:password@]host[:port][/database]. InvalidArgument; the message never repeats the URL.
    static Result<RedisAddress> fromUrl(const std::string& url);
};

} // namespace tekil::cache
