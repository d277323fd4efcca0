// The providers that one engine uses, loaded on first use. Usable from any thread.
#pragma once

#include "core/db/connection.h"
#include "core/http/loop.h"
#include "core/providers/sender.h"

#include <map>
#include <mutex>

namespace tekil::providers {

class ProviderRegistry {
public:
    explicit ProviderRegistry(http::Loop& loop) : m_loop(loop) {}

    Sender find(std::int64_t id) const; // empty if it is not loaded
    std::map<std::int64_t, Sender> all() const;
    // Reads the provider's row. A changed row gets a new connection pool and keeps its circuit breaker.
    Result<Sender> load(db::Connection& connection, std::int64_t id);
    // Reads the rows of all loaded providers again.
    Result<void> refresh(db::Connection& connection);

private:
    http::Loop& m_loop;
    mutable std::mutex m_mutex;
    std::map<std::int64_t, Sender> m_senders;
    std::map<std::int64_t, std::shared_ptr<ProviderGate>> m_gates;
};

} // namespace tekil::providers
