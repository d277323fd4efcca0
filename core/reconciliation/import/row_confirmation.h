// Reads a known file again with a profile that maps or ignores the column which kept its rows from being evidence.
#pragma once

#include "core/db/connection.h"
#include "core/reconciliation/readers/common/file_reading.h"

namespace tekil::reconciliation {

// Makes the file's stored sales and refunds evidence where this reading lists them as booked, and returns how many.
// The file is read only if it has such lines.
Result<std::int64_t> confirmRows(db::Transaction& transaction, std::int64_t fileId, int fd,
                                 const ReadingOptions& reading);

} // namespace tekil::reconciliation
