// The audit log's filter: person:ayse object:"merchant shop" action:action.* from:2026-03-01 to:2026-03-05T14:30 word
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/filter_bar.h"

namespace tekil::ui::audit {

struct AuditFilter {
    QString person, object, action, text; // in the first three, * matches anything
    std::int64_t fromUs = 0, untilUs = 0; // 0: no bound
    QString error;

    static AuditFilter parse(const QString& typed, std::int64_t nowUs);
    void applyTo(ListQuery& list) const;
};

FilterSyntax auditSyntax();
QString filterTerm(const QString& key, const QString& value);

} // namespace tekil::ui::audit
