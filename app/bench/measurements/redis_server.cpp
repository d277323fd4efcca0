#include "app/bench/measurements/redis_server.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tekil::bench {

namespace {

// Redis cannot choose a port itself: port 0 turns TCP off.
std::uint16_t freePort()
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    const int probe = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool bound = bind(probe, reinterpret_cast<sockaddr*>(&address), size) == 0
                       && getsockname(probe, reinterpret_cast<sockaddr*>(&address), &size) == 0;
    close(probe);
    return bound ? ntohs(address.sin_port) : 0;
}

} // namespace

Result<RedisServer> RedisServer::start(const std::filesystem::path& scratch)
{
    const std::string port = std::to_string(freePort());
    auto process = std::make_unique<Child>(std::vector<std::string>{"redis-server", "--bind", "127.0.0.1", "--port",
                                                                    port, "--save", "", "--dir", scratch.string()},
                                           std::vector<std::string>(), scratch / "redis.log");
    while (true) {
        const auto line = process->readLine(std::chrono::seconds(30));
        if (!line && line.error().code == ErrorCode::Draining)
            return line.error();
        if (!line)
            return Error{ErrorCode::IoFailed, "redis-server did not start; packaging/setup --check installs it"};
        if (line->find("Ready to accept connections") != std::string::npos)
            return RedisServer{std::move(process), "redis://127.0.0.1:" + port};
    }
}

} // namespace tekil::bench
