#include "tests/system/payments/cache/redis_server.h"

#include <QtGlobal>

namespace tekil::test {

RedisServer::RedisServer(Texts options) : m_options(std::move(options))
{
    start();
}

void RedisServer::start()
{
    Texts command{"redis-server", "--bind", "127.0.0.1", "--port", std::to_string(m_port), "--save", ""};
    command.insert(command.end(), m_options.begin(), m_options.end());
    m_process = std::make_unique<Process>(command);
    while (const auto line = m_process->readLine())
        if (line->find("Ready to accept connections") != std::string::npos)
            return;
    qFatal("redis-server did not start; packaging/setup --check installs it");
}

Texts RedisServer::run(const cache::RedisCommand& command) const
{
    cache::RedisConnection connection({.host = "127.0.0.1", .port = m_port});
    const auto connected = connection.connect();
    const auto values = connected ? connection.run({&command, 1}, std::chrono::seconds(20)) : connected.error();
    if (!values)
        qFatal("%s: %s", command.front().c_str(), values.error().detail.c_str());
    Texts texts;
    for (const auto& value : *values)
        texts.push_back(value.value_or(""));
    return texts;
}

} // namespace tekil::test
