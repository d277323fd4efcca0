// The providers that one engine uses, loaded on first use. Usable from any thread.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/http/loop.h"
#include "core/providers/sender.h"

#include <map>
#include <mutex>

namespace tekil::providers {

class ProviderRegistry {
public:
    explicit ProviderRegistry(http::Loop& loop, std::optional<SecretsKey> key = {})
        : m_loop(loop), m_key(std::move(key))
    {
    }

    Sender find(std::int64_t id) const; // empty if it is not loaded
    std::map<std::int64_t, Sender> all() const;
    // Reads the provider's row. A changed row gets a new connection pool, and a new version a new circuit
    // breaker too. ProviderUnavailable: this engine cannot use its credentials or its kind.
    Result<Sender> load(db::Connection& connection, std::int64_t id);
    // Loads the providers that were loaded before, and those with credentials.
    Result<void> refresh(db::Connection& connection);
    // Those that could not be loaded, with the reason. They get no new payments.
    std::map<std::int64_t, std::string> unusable() const;

private:
    Result<Sender> makeSender(ProviderRow row, bool keepsGate);

    http::Loop& m_loop;
    const std::optional<SecretsKey> m_key;
    mutable std::mutex m_mutex;
    std::map<std::int64_t, Sender> m_senders;
    std::map<std::int64_t, std::shared_ptr<ProviderGate>> m_gates;
    std::map<std::int64_t, std::string> m_unusable;
};

} // namespace tekil::providers
