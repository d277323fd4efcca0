// The engine of one process: its HTTP doors, its database threads and the life of payments between them.
#pragma once

#include "core/admin/audit/files.h"
#include "core/base/result.h"
#include "core/base/sealed_box.h"
#include "core/base/uuid.h"
#include "core/engine/intervals.h"
#include "core/http/tls.h"
#include "core/payments/cache/redis_address.h"
#include "core/payments/outbox/proxy.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tekil::engine {

struct EngineOptions {
    std::string dsn;                             // conninfo of a login with the engine's rights
    std::string listen = "127.0.0.1:8080";       // merchants; port 0 takes any free one
    std::string adminListen = "127.0.0.1:9090";  // health and metrics
    std::string program = "tekild";              // as engine_instance shows it
    std::vector<std::string> roles; // see roles.cpp; empty: all. Without "api" no merchant is served
    int niceness = 0; // added to the engine's threads; the console's uses 5
    std::chrono::milliseconds lease{30'000}; // how long a payment is ours before another engine may go on
    std::optional<http::TlsFiles> tls;    // merchants are served over HTTPS only
    std::size_t connections = 12'000;     // of merchants at once
    std::size_t connectionsPerAddress = 0;          // of one address; 0: no limit
    std::size_t maxInFlight = 16'000;               // payments between their claim and their end; more are refused
    std::optional<audit::Files> audit = {}; // what signs the audit log's seals; without it they are not signed
    std::chrono::milliseconds queueTarget{200};     // work that waits longer for a while is refused before its claim
    std::string broker = "postgres";                // or RabbitMQ's URL
    std::string databaseDisk = {}; // a path whose free space is watched; empty: none
    bool queuesPayments = false;                    // a worker sends the payments that this engine accepts
    std::size_t stepWorkers = 1;                    // connections for each of the four payment steps
    std::optional<cache::RedisAddress> cache = {};  // of final responses; only the api role uses it
    std::optional<SecretsKey> secretsKey = {}; // without it, a provider with credentials gets no payments
    messages::Proxy proxy = {}; // of webhooks and notifications
    Intervals intervals = {};
};

struct EngineCounts {
    std::uint64_t requests = 0; // answered by the merchant API
    std::uint64_t ended = 0; // payments Completed or Failed here
    std::uint64_t inFlight = 0; // operations between their claim and their end
    bool databaseUp = false;
};

class Engine {
public:
    // DatabaseUnavailable, SchemaMismatch, Refused (an unsafe server), IoFailed (a taken port, named with its holder;
    // the audit log's key cannot be read).
    static Result<std::unique_ptr<Engine>> start(EngineOptions options);
    ~Engine(); // as drain() with no time left

    std::string httpUrl() const; // empty without the role api
    std::string adminUrl() const;
    Uuid instance() const;
    EngineCounts counts() const; // from any thread

    // For the demo: this engine's relay publishes nothing for so long. From any thread.
    void pauseRelay(std::chrono::milliseconds duration);

    // Reads the TLS files again, for connections to come; where one is not good, the last good ones stay.
    Result<void> reloadTls();

    // Stops taking work and ends what is in flight; what the time does not suffice for keeps its lease, so that another
    // engine goes on with it. True: nothing was left. Idempotent.
    bool drain(std::chrono::milliseconds within);

private:
    struct Impl;
    explicit Engine(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

} // namespace tekil::engine
