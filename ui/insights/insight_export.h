// The export of a tab: every figure and its counts, for both periods, with a row for each currency.
#pragma once

#include "ui/exports/table_export.h"
#include "ui/insights/reading.h"

namespace tekil::ui::insights {

TableExport insightExport(const Reading& reading);

} // namespace tekil::ui::insights
