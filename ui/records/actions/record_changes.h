// The result of a dry run as rows: statuses, amounts, held money, invoices, cases and the merchant's events.
#pragma once

#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/change_table.h"

#include <QJsonObject>

namespace tekil::ui::actions {

struct RecordChanges {
    QVector<ChangeRow> rows; // before and after
    QVector<Fact> notices; // what has no earlier value: new cases and events
    bool hasCases = false;
    QString problem; // why they are not listed
};

// `effect` has the members of console.preview_changes. Amounts in `currency` are shown without its code.
RecordChanges recordChangesOf(const QJsonObject& effect, const QString& currency);

} // namespace tekil::ui::actions
