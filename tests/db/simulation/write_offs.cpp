#include "tests/db/simulation/write_offs.h"

#include <algorithm>

namespace tekil::test::simulation {

std::int64_t WriteOffs::changeOf(const std::string& cause, const Amounts& causes) const
{
    return (causes.contains(cause) ? causes.at(cause) : 0) - (m_audited.contains(cause) ? m_audited.at(cause) : 0);
}

Range WriteOffs::reversal(const Amounts& causes, std::int64_t writtenOff) const
{
    if (!m_isOnTrack)
        return {0, writtenOff};
    Range range;
    for (const auto& [cause, amount] : causes) {
        const bool isNewSale = !m_audited.contains(cause) && cause.starts_with("charge");
        if (!isNewSale)
            range.most += std::max<std::int64_t>(changeOf(cause, causes), 0);
    }
    for (const auto& [cause, amount] : m_audited) // a voided line, or a failed payout
        if (!causes.contains(cause))
            range.most += std::max<std::int64_t>(-amount, 0);
    for (const auto& [cause, amount] : m_forgiven)
        range.least += std::clamp<std::int64_t>(changeOf(cause, causes), 0, amount);
    return {std::min(range.least, writtenOff), std::min(range.most, writtenOff)};
}

void WriteOffs::noteAudit(const Amounts& causes, std::int64_t funds)
{
    for (auto& [cause, amount] : m_forgiven)
        amount -= std::clamp<std::int64_t>(changeOf(cause, causes), 0, amount);
    for (const auto& [cause, amount] : causes)
        if (changeOf(cause, causes) < 0)
            m_debtCauses.insert(cause);
    if (!m_isOnTrack)
        m_debtCauses.insert({"unknown", "also unknown"});
    if (funds >= 0)
        m_debtCauses.clear();
    m_audited = causes;
    m_isOnTrack = true;
}

void WriteOffs::noteWriteOff(std::int64_t amount)
{
    if (m_isOnTrack && m_debtCauses.size() == 1)
        m_forgiven[*m_debtCauses.begin()] += amount;
}

void WriteOffs::loseTrack()
{
    m_isOnTrack = false;
    m_forgiven.clear();
}

} // namespace tekil::test::simulation
