// Opens the form of a setup change, from the Setup pages or from an account.
#pragma once

#include "ui/records/setup/setup_nouns.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui::setup {

// Why this operator cannot change the setup now; otherwise empty.
QString setupObstacle(const Session& session);

Query entryQuery(const QString& noun, const QString& id);
// Those that apply to it now. The first is the primary one: Enable if it is disabled.
QVector<SetupAction> actionsFor(const SetupEntry& entry);

// Shows the result in `band`, and then calls `changed`.
void openSetupForm(Session* session, const SetupAction& action, const SetupEntry& entry, MessageBand* band,
                   std::function<void()> changed);

// Gives an export the columns of a noun. Its rows are those of sql/console/setup/entries.sql or accounts.sql.
void useEntryColumns(TableExport& table, const QString& noun);

} // namespace tekil::ui::setup
