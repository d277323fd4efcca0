// Paints the inbox's rows as cards of two lines, under the headings Overdue, Due today and Later.
#pragma once

#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui::inbox {

void showAsProblemCards(RecordTable& table);
// The heading above a row; empty unless the list is sorted by urgency and the row begins a group.
QString headingOf(const RecordTable& table, int row);

} // namespace tekil::ui::inbox
