// Exports the list of payments to CSV and measures the memory that the process needs for it.
#pragma once

#include "ui/toolkit/db/profile.h"

namespace tekil::ui::bench {

struct ExportRun {
    std::int64_t rows = 0, fileBytes = 0, peakKib = 0, ms = 0;
};

// Needs a QApplication. `peakKib` is the process's highest resident size so far, so run the smaller export first.
// `rows` is 0 for all payments.
Result<ExportRun> exportPayments(const Profile& profile, const QString& password, std::int64_t rows,
                                 const QString& path);

} // namespace tekil::ui::bench
