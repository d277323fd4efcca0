// Combines the reports of an archive's members into the report of one file.
#pragma once

#include "core/reconciliation/readers/common/file_reading.h"

namespace tekil::reconciliation {

// The archive is only as proved and as complete as its weakest member, and is refused if any member is.
void addMember(FileReport& archive, const FileReport& member, const ReadingOptions& options);

// The content hash of an archive of several files. It does not depend on their names or order.
Sha256 archiveHash(std::vector<Sha256> members);

} // namespace tekil::reconciliation
