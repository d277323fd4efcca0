// The open or the resolved cases, with the columns of their export.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reconciliation {

// The filter begins with "open" or "resolved". Nothing if the rest is not valid.
std::optional<ListQuery> caseList(const QString& filter, std::int64_t nowUs);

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
