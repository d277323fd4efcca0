// The open or the resolved cases, with the columns of their export.
#pragma once

#include "ui/toolkit/db/list_declaration.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reconciliation {

ListDeclaration caseList();
void adjustCaseExport(TableExport& table);

} // namespace tekil::ui::reconciliation
