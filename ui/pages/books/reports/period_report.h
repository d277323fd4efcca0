// The period report's tables: its figures, and what lies behind each of them.
#pragma once

#include "ui/pages/books/reports/report.h"

#include <optional>

namespace tekil::ui::reports {

TableExport periodTable(const Parameters& parameters);
// The entries or payouts behind a row of periodTable(). The opening balance has none in the period.
std::optional<TableExport> figureTable(const Parameters& parameters, const Row& figure);

} // namespace tekil::ui::reports
