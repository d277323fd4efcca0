// Asks for a file and runs an export. The export ends with `owner`, which must own whatever its cells function uses.
#pragma once

#include "ui/toolkit/db/task.h"
#include "ui/toolkit/exports/table_export.h"

class QWidget;

namespace tekil::ui {

class Session;

void exportCsv(QWidget* owner, const Session& session, const TableExport& table);
void exportPdf(QWidget* owner, const Session& session, const TableExport& table);

// Opens a save dialog that suggests "tekil-<name>-<date>.<suffix>". `chosen` gets the path and the index of the type.
void chooseExportFile(QWidget* owner, const QString& name, const QString& suffix, const QStringList& types,
                      std::function<void(const QString&, qsizetype)> chosen, QDate date = QDate::currentDate());
// Runs the work of an export in a dialog that shows its progress and result.
void runExport(QWidget* owner, const Session& session, const QString& title, const QString& path, Task::Work work);

} // namespace tekil::ui
