// What a request would do, as tables: steps side by side, the entries with their sums. Read from the database's own
// preview.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/change_table.h"

namespace tekil::ui::actions {

struct EffectView {
    QStringList steps; // "Before", "After"; for a refund, "On approval" between them
    QVector<ChangeRow> changes;
    QVector<ChangeRow> details; // those that the summary leaves out, such as balances
    QVector<PostingLine> postings, sums;
    bool balanced = true;
    QString when; // when the entries are written
    QStringList warnings;
    QVector<Fact> summary; // the changes and the entries in short, without balances
};
EffectView viewOf(const QJsonObject& effect, const RequestHead& head);

// Whether what was asked for is still what would happen, by a preview of this moment.
bool isSameEffect(const RequestHead& head, const QJsonObject& now);

} // namespace tekil::ui::actions
