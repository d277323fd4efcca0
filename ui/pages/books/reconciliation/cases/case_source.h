// Gives the keyset model its pages of cases: open, overdue, one's own, resolved.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reconciliation {

// The filter begins with one of these, by its fragment's name; "critical" and "warning" are open ones of that severity.
enum class CaseScope : std::uint8_t { Open, Overdue, Mine, Resolved, Critical, Warning };
QString filterOf(CaseScope scope);
std::optional<CaseScope> caseScopeOf(const QString& filter);

QVector<Column> caseColumns();
void adjustCaseExport(TableExport& table);

class CaseSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::reconciliation
