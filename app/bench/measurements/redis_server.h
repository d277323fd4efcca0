// A redis-server for one measurement: on a free loopback port, without persistence.
#pragma once

#include "app/bench/measurements/child.h"

#include <memory>

namespace tekil::bench {

struct RedisServer {
    std::unique_ptr<Child> process;
    std::string url;

    // IoFailed if redis-server is not installed or does not start.
    static Result<RedisServer> start(const std::filesystem::path& scratch);
};

} // namespace tekil::bench
