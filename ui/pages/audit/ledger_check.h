// The checks of `tekild verify` that run in the database.
#pragma once

#include "ui/toolkit/db/task.h"

#include <QStringList>

namespace tekil::ui::audit {

struct Findings {
    static constexpr int kMostListed = 50;

    std::int64_t count = 0;
    QStringList listed; // the first ones
    void add(const QString& problem);
};

struct LedgerCheck {
    QStringList checks;
    Findings findings;
};

Result<void> runCheck(TaskContext& context, const QString& name, Findings& findings);
Result<void> checkLedger(TaskContext& context, LedgerCheck& result);

} // namespace tekil::ui::audit
