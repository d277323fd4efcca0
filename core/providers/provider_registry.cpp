#include "core/providers/provider_registry.h"

#include "core/providers/adapters.h"
#include "core/providers/http_provider.h"
#include "core/providers/provider_store.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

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

std::map<std::int64_t, std::string> ProviderRegistry::unusable() const
{
    const std::lock_guard lock(m_mutex);
    return m_unusable;
}

Result<Sender> ProviderRegistry::load(db::Connection& connection, std::int64_t id)
{
    auto row = readProvider(connection, id, m_key);
    if (!row && row.error().code != ErrorCode::ProviderUnavailable)
        return row.error();
    Sender replaced; // destroyed after the lock is released
    const std::lock_guard lock(m_mutex);
    if (const auto known = m_senders.find(id); known != m_senders.end()) {
        if (row && known->second.row() == *row)
            return known->second;
        replaced = known->second;
        m_senders.erase(known);
    }
    auto sender = row ? makeSender(*row, replaced && replaced.row().version == row->version) : row.error();
    if (!sender) {
        if (std::exchange(m_unusable[id], sender.error().detail) != sender.error().detail)
            spdlog::error("{}", sender.error().detail);
        return sender;
    }
    m_unusable.erase(id);
    return m_senders[id] = *std::move(sender);
}

Result<Sender> ProviderRegistry::makeSender(ProviderRow row, bool keepsGate)
{
    const auto shared = std::make_shared<const ProviderRow>(std::move(row));
    const Adapter* adapter = findAdapter(shared->adapterName);
    Result<std::shared_ptr<Provider>> provider = std::shared_ptr<Provider>();
    if (adapter)
        provider = makeHttpProvider(m_loop, *adapter, shared);
    else if (shared->kind != kInternal.name)
        provider = Error{ErrorCode::InvalidArgument, "this program has no adapter for the kind " + shared->kind};
    if (!provider)
        return Error{ErrorCode::ProviderUnavailable, "provider " + shared->name + ": " + provider.error().detail};
    BreakerRules rules = shared->breaker;
    rules.probeLimit = shared->timeout * 2 + std::chrono::seconds(2); // a probe may time out connecting, then waiting
    const std::size_t maxInquiries = std::max<std::size_t>(shared->maxConcurrency / 2, 1); // half is left for sends
    std::shared_ptr<ProviderGate>& gate = m_gates[shared->id];
    if (!keepsGate)
        gate = std::make_shared<ProviderGate>(rules, maxInquiries);
    gate->setRules(rules, maxInquiries, shared->rates);
    return Sender(m_loop, shared, *std::move(provider), gate);
}

Result<void> ProviderRegistry::refresh(db::Connection& connection)
{
    const auto rows = connection.run(sql::providers::withCredentials, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::set<std::int64_t> ids;
    for (int row = 0; row < rows->count(); ++row)
        ids.insert(rows->int64(row, 0));
    for (const auto& [id, sender] : all())
        ids.insert(id);
    for (const auto& [id, reason] : unusable())
        ids.insert(id);
    for (const std::int64_t id : ids)
        if (const auto loaded = load(connection, id); !loaded && loaded.error().code != ErrorCode::ProviderUnavailable)
            return loaded.error();
    return {};
}

} // namespace tekil::providers
