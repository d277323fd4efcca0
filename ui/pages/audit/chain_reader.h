// Streams sealed audit entries in order, and reports the progress.
#pragma once

#include "core/base/audit_seal.h"
#include "ui/toolkit/db/task.h"

namespace tekil::ui::audit {

struct ChainLink {
    tekil::audit::Entry entry;
    Sha256 hash{};
    std::optional<tekil::audit::Seal> seal; // if this is its last entry
};

Result<void> readChain(TaskContext& context, std::int64_t first, std::int64_t last,
                       const std::function<void(const ChainLink&)>& each);
// All zeros where the field is null.
Sha256 hashIn(const Row& row, int field);

} // namespace tekil::ui::audit
