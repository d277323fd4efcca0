// Writes sealed audit entries in the format of `tekild audit export`, which `tekild audit check` verifies.
#pragma once

#include "ui/toolkit/db/task.h"

namespace tekil::ui::audit {

struct SignedExport {
    QString path;
    std::int64_t fromUs = 0, untilUs = 0; // 0: no bound
    std::int64_t first = 0, last = 0; // the entries that were written
    QString keyId = {}; // of the last seal; empty if it is not signed
};

// Refused if the period has no sealed entry.
Result<void> writeSignedExport(TaskContext& context, SignedExport& file);

} // namespace tekil::ui::audit
