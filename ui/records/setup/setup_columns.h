// The columns of the lists and exports of setup entries.
#pragma once

#include "ui/records/setup/setup_nouns.h"
#include "ui/toolkit/db/list_declaration.h"

namespace tekil::ui::setup {

// Of a noun, or of "settings": the list of operators, limits, channels and webhooks.
QVector<Column> entryColumns(const QString& list);
Cells entryCells(const SetupEntry& entry, const QVector<Column>& columns);

} // namespace tekil::ui::setup
