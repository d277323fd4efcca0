// What is in one settlement file, page by page: its lines, what it leaves open, and the records that could not be read.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::reconciliation {

enum class FileRows : std::uint8_t { Lines, Open, Rejects };

// The filter is the file's number. A row's id is its own, and after a stroke the payment that it is about, if any.
ListDeclaration fileRowList(FileRows what);

QString paymentOfRow(const QString& recordId); // empty where the row is about none

// Bytes of a record as people read them: UTF-8, else as Turkish banks write.
QString rawText(const QByteArray& bytes);

} // namespace tekil::ui::reconciliation
