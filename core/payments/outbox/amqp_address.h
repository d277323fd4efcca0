// The address and credentials of a RabbitMQ virtual host.
#pragma once

#include "core/base/result.h"

#include <cstdint>
#include <string>

namespace tekil::messages {

struct AmqpAddress {
    bool usesTls = false;
    std::string host;
    std::uint16_t port = 0;
    std::string user;
    std::string password;
    std::string virtualHost;
    std::string caFile; // empty: the system's trust store

    // amqp[s]://user:password@host[:port][/vhost][?cacertfile=FILE]. InvalidArgument, without repeating the URL.
    static Result<AmqpAddress> fromUrl(const std::string& url);
};

} // namespace tekil::messages
