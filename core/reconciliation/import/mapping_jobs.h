// The jobs behind the console's column mapping. They store nothing and need no provider. Each returns JSON.
#pragma once

#include "core/db/connection.h"

#include <functional>
#include <optional>
#include <string>

namespace tekil::reconciliation {

struct MappingJob {
    int fd = -1;
    std::string sheet;
    std::function<bool(std::int64_t bytes)> goesOn; // false ends the job as Draining
};

// Starts from the named profile, or else from the saved or shipped one that fits best.
Result<std::string> runSurvey(db::Connection& connection, const MappingJob& job, int headerRow,
                              const std::string& profile);

// Reads and validates the file as an import would. The file's report, with "problem" if it would be quarantined.
Result<std::string> previewDraft(const MappingJob& job, const std::string& draft);

// {"sheets": [...]} of a workbook; nothing for other files.
std::optional<std::string> sheetsJson(int fd);

} // namespace tekil::reconciliation
