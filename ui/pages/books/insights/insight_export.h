// The export of a tab: every figure and its counts, for both periods, with a row for each currency.
#pragma once

#include "ui/pages/books/insights/reading.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::insights {

TableExport insightExport(const Reading& reading);

} // namespace tekil::ui::insights
