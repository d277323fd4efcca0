// The whole alarm history as an export.
#pragma once

#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::metrics {

TableExport alarmExport();

} // namespace tekil::ui::metrics
