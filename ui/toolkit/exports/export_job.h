// The work of an export: count the rows, audit the export, then stream the rows of the same snapshot into a file.
#pragma once

#include "ui/toolkit/db/task.h"
#include "ui/toolkit/exports/table_export.h"

#include <QJsonObject>

class QSaveFile;

namespace tekil::ui {

enum class ExportFormat : std::uint8_t { Csv, SemicolonCsv, Pdf };

// Call on the GUI thread. The file appears only when it is complete. The work fails with IoFailed, with Refused (too
// many rows for a PDF), or with a database error.
Task::Work exportWork(const Session& session, TableExport table, ExportFormat format, const QString& path);

// Commits the audit entry. PermissionDenied if the operator is disabled.
Result<void> auditExport(const TaskContext& context, const QString& subject, const QString& format,
                         const QJsonObject& filter, std::int64_t rows);
Error fileError(const QSaveFile& file);

} // namespace tekil::ui
