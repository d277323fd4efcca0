// Follows one account's write-offs from audit to audit. Money that comes back for the cause of a written-off debt must
// reverse that write-off, and no other money may.
#pragma once

#include "tests/db/simulation/limits.h"

#include <set>

namespace tekil::test::simulation {

class WriteOffs {
public:
    // By how much the account's write-offs may have been reversed since the last audit.
    Range reversal(const Amounts& causes, std::int64_t writtenOff) const;
    void noteAudit(const Amounts& causes, std::int64_t funds);
    void noteWriteOff(std::int64_t amount);
    // Money may come and go before the next audit, which then cannot tell what caused a debt or a reversal.
    void loseTrack();

private:
    std::int64_t changeOf(const std::string& cause, const Amounts& causes) const;

    bool m_isOnTrack = false;
    Amounts m_audited; // by cause
    std::set<std::string> m_debtCauses;
    Amounts m_forgiven; // write-offs of debts that had a single cause
};

} // namespace tekil::test::simulation
