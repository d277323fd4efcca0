// The list of the audit log. Its filter: person:ayse object:"merchant shop" action:action.* from:2026-03-01
// to:2026-03-05T14:30, and any words.
#pragma once

#include "ui/toolkit/db/list_declaration.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::audit {

ListDeclaration auditList();
void adjustAuditExport(TableExport& table);

} // namespace tekil::ui::audit
