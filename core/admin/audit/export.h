// An export of the audit log: a file that is checked without the database, with the public key alone.
//
// Lines of JSON. The first: {"tekilAudit":1,"from":1,"to":57,"previous":"<hash before the first entry>"}. Then the
// entries, and after the last entry of each seal its seal; the last line is a seal, whose signature covers everything
// before it. "facts" is a string with the exact text that was hashed.
#pragma once

#include "core/admin/audit/seal.h"
#include "core/db/connection.h"

#include <filesystem>
#include <optional>

namespace tekil::audit {

struct ExportReport {
    std::int64_t from = 0;
    std::int64_t to = 0; // the end of the seal that covers the one that was asked for
    Head head;
    std::string sealedAt;
    std::string keyId; // of the last seal
};

// Writes a new file, 0600, there when it is whole. NotFound: no sealed entry in that range. AlreadyExists, IoFailed.
Result<ExportReport> writeExport(db::Connection& connection, std::int64_t from, std::optional<std::int64_t> to,
                                 const std::filesystem::path& file);

// Refused, naming the line, where a byte of the file is not as it was written.
Result<ExportReport> checkExport(const std::filesystem::path& file, const PublicKeys& keys);

} // namespace tekil::audit
