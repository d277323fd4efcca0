// Stores a provider's other ids of a charge, so that reports and events can name it by any of them.
#pragma once

#include "core/db/connection.h"

namespace tekil::providers {

class AliasBatch {
public:
    // `isLate`: they come from an inquiry or an event, so a report may have used them already.
    void add(Uuid operationId, const std::string& reference, const std::vector<std::string>& aliases, bool isLate);
    // Runs no statement if nothing was added. Safe to repeat.
    Result<void> store(db::Connection& connection) const;

private:
    std::vector<Uuid> m_operationIds;
    std::vector<std::string> m_references, m_aliases;
    std::vector<bool> m_late;
};

} // namespace tekil::providers
