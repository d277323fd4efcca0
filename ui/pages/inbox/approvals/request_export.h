// The list of requests shows cards; its export has one column per fact.
#pragma once

#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::actions {

void adjustRequestExport(TableExport& table, const QString& tab);

} // namespace tekil::ui::actions
