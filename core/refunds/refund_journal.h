// The refunds that this engine last worked on, kept in memory so that they can be written again after lost commits.
#pragma once

#include "core/db/connection.h"
#include "core/providers/provider.h"

#include <deque>
#include <map>
#include <mutex>

namespace tekil::refunds {

// The proof's name in tekil.finish_refund.
std::string proofOf(providers::Proof proof);

class RefundJournal {
public:
    // All from any thread. The snapshot is tekil.refund_snapshot's.
    void remember(Uuid id, std::string_view snapshot);
    void recordOutcome(Uuid id, const providers::ChargeOutcome& outcome);
    std::vector<Uuid> ids() const;
    // Writes missing refunds again, as possibly sent, and books remembered outcomes. Safe to repeat.
    Result<void> restore(db::Connection& connection, Uuid instance) const;

private:
    static constexpr std::size_t kMaxEntries = 20'000;
    struct Entry {
        std::string snapshot;
        providers::ChargeOutcome outcome = {};
    };

    mutable std::mutex m_mutex;
    std::deque<Uuid> m_order;
    std::map<Uuid, Entry> m_entries;
};

} // namespace tekil::refunds
