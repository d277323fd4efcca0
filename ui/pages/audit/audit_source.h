// Pages of the audit log.
#pragma once

#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::audit {

// Of sql/console/audit/list.sql.
enum AuditField : std::uint8_t { EntryId, AtUs, Number, ActorKind, Actor, Action, Subject, Facts, ActionId, About };

QVector<Column> auditColumns();
void adjustAuditExport(TableExport& table);

class AuditSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::audit
