#include "core/providers/provider_registry.h"

#include "core/providers/http_provider.h"
#include "core/providers/provider_store.h"

#include <algorithm>

namespace tekil::providers {

Sender ProviderRegistry::find(std::int64_t id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_senders.find(id);
    return found == m_senders.end() ? Sender() : found->second;
}

std::map<std::int64_t, Sender> ProviderRegistry::all() const
{
    const std::lock_guard lock(m_mutex);
    return m_senders;
}

Result<Sender> ProviderRegistry::load(db::Connection& connection, std::int64_t id)
{
    auto row = readProvider(connection, id);
    if (!row)
        return row.error();
    Sender replaced; // destroyed after the lock is released
    const std::lock_guard lock(m_mutex);
    if (const auto known = m_senders.find(id); known != m_senders.end()) {
        if (known->second.row() == *row)
            return known->second;
        replaced = known->second;
    }
    BreakerRules rules = row->breaker;
    rules.probeLimit = row->timeout * 2 + std::chrono::seconds(2); // a probe may time out connecting, then waiting
    const std::size_t maxInquiries = std::max<std::size_t>(row->maxConcurrency / 2, 1); // half is left for sends
    auto provider = HttpProvider::create(m_loop, *std::move(row));
    if (!provider)
        return provider.error();
    std::shared_ptr<ProviderGate>& gate = m_gates[id];
    if (gate)
        gate->setRules(rules, maxInquiries);
    else
        gate = std::make_shared<ProviderGate>(rules, maxInquiries);
    return m_senders[id] = Sender(*std::move(provider), gate);
}

Result<void> ProviderRegistry::refresh(db::Connection& connection)
{
    for (const auto& [id, sender] : all())
        if (const auto loaded = load(connection, id); !loaded)
            return loaded.error();
    return {};
}

} // namespace tekil::providers
