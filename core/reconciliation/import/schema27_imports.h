// Recognizes files and lines that were imported before the shipped profiles were corrected (release 0.1.0, schema 27).
// The corrections changed line identities, so a row's earlier identity is computed with the profile of that time.
#pragma once

#include "core/db/connection.h"
#include "core/reconciliation/import/import_report.h"
#include "core/reconciliation/import/line_identity.h"

#include <set>

namespace tekil::reconciliation {

// The frozen profile from resources/settlement/schema27.
std::optional<Profile> schema27Profile(std::string_view name);

// A KnownContent report, if the file's content was imported then. `read` is today's reading, or null if it failed; the
// counts are then the stored ones. `provider` may be empty if only one provider has the content.
Result<std::optional<ImportReport>> findSchema27File(db::Connection& connection, int fd, const FileReport* read,
                                                     const std::string& provider);

// The rows of a file that are stored under their earlier identity.
struct Schema27Lines {
    using Place = std::pair<std::size_t, std::int64_t>; // archive member from 0, and physical line
    std::map<Place, LineIdentity> stored;
    std::set<std::int64_t> heldFiles; // held files with such rows, which are not in `stored`
};

// Reads the file once for each table profile that read this provider's files then; usually there is none.
// `reading.profile` is today's profile, which stands in for itself if it came from a TOML file.
Result<Schema27Lines> findSchema27Lines(db::Transaction& transaction, std::int64_t providerId, int fd,
                                        ReadingOptions reading);

} // namespace tekil::reconciliation
