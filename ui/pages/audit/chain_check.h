// Recomputes the audit log's hashes in the console and verifies the signatures of its seals.
#pragma once

#include "core/base/audit_seal.h"
#include "ui/pages/audit/ledger_check.h"

namespace tekil::ui::audit {

struct ChainCheck {
    std::int64_t entries = 0, unsealedEntries = 0, seals = 0, unsignedSeals = 0;
    tekil::audit::Seal lastSeal;
    Findings findings;
};

// Without `keys`, it uses the public keys in the database.
Result<void> checkChain(TaskContext& context, tekil::audit::PublicKeys keys, ChainCheck& result);

} // namespace tekil::ui::audit
