#include "core/payments/pipeline/in_flight.h"

namespace tekil::operations {

bool InFlight::add(const OperationPtr& operation)
{
    const std::lock_guard lock(m_mutex);
    const bool isNew = m_entries.try_emplace(operation->id, Entry{operation, operation->started}).second;
    m_size = m_entries.size();
    m_followUps += isNew && !operation->isNewPayment() ? 1 : 0;
    return isNew;
}

void InFlight::assign(const OperationPtr& operation, std::int64_t providerId)
{
    const std::lock_guard lock(m_mutex);
    operation->call.providerId = providerId;
    const auto entry = m_entries.find(operation->id);
    if (entry == m_entries.end() || entry->second.counts)
        return;
    ProviderCounts& counts = *(entry->second.counts = &m_providers[providerId]);
    ++counts.inFlight;
    counts.recovered += operation->isRecovered() ? 1 : 0;
}

void InFlight::remove(const Operation& operation)
{
    const std::lock_guard lock(m_mutex);
    const auto entry = m_entries.extract(operation.id);
    m_size = m_entries.size();
    m_followUps -= entry && !operation.isNewPayment() ? 1 : 0;
    ProviderCounts* counts = entry ? entry.mapped().counts : nullptr;
    if (!counts)
        return;
    --counts->inFlight;
    if (operation.isRecovered()) {
        --counts->recovered;
        ++counts->recoveredDone;
    }
}

bool InFlight::contains(Uuid id) const
{
    const std::lock_guard lock(m_mutex);
    return m_entries.contains(id);
}

Batch InFlight::all() const
{
    return leasedBefore(std::chrono::nanoseconds::max());
}

std::map<std::int64_t, ProviderCounts> InFlight::byProvider() const
{
    const std::lock_guard lock(m_mutex);
    return m_providers;
}

Batch InFlight::endWaits(std::chrono::nanoseconds now)
{
    Batch due;
    const std::lock_guard lock(m_mutex);
    for (const auto& [id, entry] : m_entries) {
        Operation& operation = *entry.operation;
        if (now - operation.started >= operation.submission().wait && !operation.isWaitOver.exchange(true))
            due.push_back(entry.operation);
    }
    return due;
}

Batch InFlight::leasedBefore(std::chrono::nanoseconds time) const
{
    Batch old;
    const std::lock_guard lock(m_mutex);
    for (const auto& [id, entry] : m_entries)
        if (entry.leasedAt < time)
            old.push_back(entry.operation);
    return old;
}

void InFlight::renewed(Uuid id, std::chrono::nanoseconds time)
{
    const std::lock_guard lock(m_mutex);
    if (const auto entry = m_entries.find(id); entry != m_entries.end())
        entry->second.leasedAt = time;
}

} // namespace tekil::operations
