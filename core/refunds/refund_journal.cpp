#include "core/refunds/refund_journal.h"

#include "sql_queries.h"

namespace tekil::refunds {

std::string proofOf(providers::Proof proof)
{
    return proof == providers::Proof::Captured ? "refunded" : std::string(nameOf(proof));
}

void RefundJournal::remember(Uuid id, std::string_view snapshot)
{
    const std::lock_guard lock(m_mutex);
    if (!m_entries.try_emplace(id, Entry{.snapshot = std::string(snapshot)}).second)
        return;
    m_order.push_back(id);
    if (m_order.size() > kMaxEntries) {
        m_entries.erase(m_order.front());
        m_order.pop_front();
    }
}

void RefundJournal::recordOutcome(Uuid id, const providers::ChargeOutcome& outcome)
{
    if (outcome.proof == providers::Proof::Unknown || outcome.proof == providers::Proof::NotSent)
        return;
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_entries.find(id); found != m_entries.end()) {
        found->second.outcome = outcome;
        found->second.outcome.answer.reset();
    }
}

std::vector<Uuid> RefundJournal::ids() const
{
    const std::lock_guard lock(m_mutex);
    return {m_order.begin(), m_order.end()};
}

Result<void> RefundJournal::restore(db::Connection& connection, Uuid instance) const
{
    for (const Uuid id : ids()) {
        db::Params params;
        {
            const std::lock_guard lock(m_mutex);
            const auto found = m_entries.find(id);
            if (found == m_entries.end())
                continue;
            const auto& [snapshot, outcome] = found->second;
            params.add(snapshot).add(proofOf(outcome.proof)).add(outcome.reference).add(outcome.code).add(instance);
        }
        if (const auto written = connection.run(sql::refunds::rewrite, params); !written)
            return written.error();
    }
    return {};
}

} // namespace tekil::refunds
