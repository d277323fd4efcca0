// The operations that this engine holds, and their counts by provider. Thread-safe.
#pragma once

#include "core/payments/pipeline/batch.h"

#include <map>
#include <mutex>

namespace tekil::operations {

struct ProviderCounts {
    std::size_t inFlight = 0;
    std::int64_t recovered = 0; // of those
    std::int64_t recoveredDone = 0; // taken over and gone again
};

class InFlight {
public:
    // False if it is held already.
    bool add(const OperationPtr& operation);
    // Counts it for its provider, which is known once it is claimed.
    void assign(const OperationPtr& operation, std::int64_t providerId);
    void remove(const Operation& operation);

    std::size_t size() const { return m_size; }
    std::size_t followUps() const { return m_followUps; }
    bool contains(Uuid id) const;
    Batch all() const;
    std::map<std::int64_t, ProviderCounts> byProvider() const;
    // Marks and returns those whose client has waited long enough.
    Batch endWaits(std::chrono::nanoseconds now);

    // Those whose lease was taken or renewed before this bootTime().
    Batch leasedBefore(std::chrono::nanoseconds time) const;
    void renewed(Uuid id, std::chrono::nanoseconds time);

private:
    struct Entry {
        OperationPtr operation;
        std::chrono::nanoseconds leasedAt;
        ProviderCounts* counts = nullptr;
    };

    mutable std::mutex m_mutex;
    std::unordered_map<Uuid, Entry> m_entries;
    std::map<std::int64_t, ProviderCounts> m_providers;
    std::atomic<std::size_t> m_size = 0, m_followUps = 0;
};

} // namespace tekil::operations
