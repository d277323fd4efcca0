// Gives the keyset model its pages of settlement files: all, or those that wait for a person.
#pragma once

#include "ui/db/list_query.h"
#include "ui/db/list_source.h"
#include "ui/exports/table_export.h"

namespace tekil::ui::reconciliation {

inline const QString kAllFiles = QStringLiteral("all"), kOpenFiles = QStringLiteral("open");

QVector<Column> fileColumns();
void adjustFileExport(TableExport& table);

class FileSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::reconciliation
