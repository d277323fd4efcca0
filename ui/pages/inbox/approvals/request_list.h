// Requests as cards of three lines: what and how much, about what, by whom and how long it is open.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui::actions {

inline constexpr int kHeadCell = 1, kAssigneeCell = 2; // after the only column, which is for screen readers
QVector<Column> requestColumns();
RecordRow requestRow(const RequestHead& head, const QString& assignee, std::int64_t nowUs);
void showAsRequestCards(RecordTable& table);

} // namespace tekil::ui::actions
