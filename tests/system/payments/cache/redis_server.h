// A redis-server on a free loopback port, without persistence. It ends with the object.
#pragma once

#include "core/payments/cache/redis_connection.h"
#include "tests/support/engine_lab.h"

namespace tekil::test {

class RedisServer {
public:
    explicit RedisServer(Texts options = {});

    void start(); // again, after its process was killed
    Process& process() { return *m_process; }
    std::uint16_t port() const { return m_port; }
    std::string url() const { return "redis://127.0.0.1:" + std::to_string(m_port); }

    // The strings of the reply, with "" for nil. Aborts if the command fails.
    Texts run(const cache::RedisCommand& command) const;
    Texts keys() const { return run({"KEYS", "*"}); }

private:
    const Texts m_options;
    const std::uint16_t m_port = freePort();
    std::unique_ptr<Process> m_process;
};

} // namespace tekil::test
