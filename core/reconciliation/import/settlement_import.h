// Brings a settlement file into the database, and applies what follows from it.
//
// importFile() reads the file to its end, proves it, then stores its lines and what each settles, which touches no
// payment and no account. The file becomes visible whole or not at all (ImportTransaction). applyConsequences() does
// the rest in small transactions, from rows alone: whoever calls it goes on where another one was killed.
#pragma once

#include "core/base/uuid.h"
#include "core/db/connection.h"
#include "core/reconciliation/import/import_report.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace tekil::reconciliation {

// How a file came. What a person brings (Hand) waits for two people; a folder's and a provider's own take effect at
// once where the provider's row says so; a command's does unless it is held.
enum class Channel : std::uint8_t { Folder, Provider, Command, Hand };
std::string_view nameOf(Channel channel);

// What an import is about; the file is read twice, so that nothing is written before its proof holds.
enum class ImportPhase : std::uint8_t { Reading, Storing, Matching };
std::string_view nameOf(ImportPhase phase); // "reading"

// How far it is. Of no total it is not known yet: a packed file tells its size at its end.
struct ImportProgress {
    ImportPhase phase = ImportPhase::Reading;
    std::int64_t doneBytes = 0;
    std::optional<std::int64_t> totalBytes;
};

struct ImportOptions {
    const Profile* profile = nullptr; // none: it is sniffed
    std::string provider = {}; // its name; empty: told from the payments that the lines name, or by its profile
    std::string name = {}; // the file's, for people; a path is cut to its last part
    Channel channel = Channel::Command;
    std::string by = {}; // who brings it
    bool hold = false; // its consequences wait for two people
    bool preview = false; // the very same, but it never becomes visible
    std::size_t firstLines = 20; // how many are kept for people
    // Called often; false ends it as Draining, and nothing of it stays.
    std::function<bool(const ImportProgress&)> goesOn = {};
    // The last thing in an import's last transaction: what it writes stays with the import, or neither does.
    std::function<Result<void>(db::Transaction&, const ImportReport&)> within = {};
    std::string sheet = {}; // of a workbook, as ReadingOptions::sheet
    bool lowersPriority = true; // of the connection's server process, for as long as it lives
    std::optional<std::size_t> stepLines = {}; // in one transaction, if not the default; a file with more is staged
    bool confirmsLayout = false; // the file's open questions, for this and the provider's later files
};

// The connection is of a login with the engine's rights, with no transaction open and no limit of time;
// connectForImport() makes such a one. The descriptor is a regular file's and stays the caller's.
// Refused: a file that cannot be read at all, with the line; a provider that has to be named; one that is held and
// tells what another one tells that waits for people, with its name. Nothing is stored then. A commit whose answer was
// lost is looked for before this returns; CommitInDoubt: even that was not possible, and importing it again tells.
Result<ImportReport> importFile(db::Connection& connection, int fd, const ImportOptions& options);

// A connection that waits for other imports of the same provider instead of failing.
Result<db::Connection> connectForImport(const std::string& dsn);
db::ConnectionSettings importSettings();

struct ConsequenceReport {
    std::map<std::string, std::int64_t> outcomes; // "charged", "late_capture", …: as ImportReport::consequences
    std::int64_t looked = 0; // how many were looked at, those that must wait included
    bool more = false; // others are due now: call again
};

// One batch of at most 500, in one transaction. fileId: only those of one file. `instance` is who does it, for
// histories. Then the payouts that are due are looked for on bank accounts, in another: "payout_arrived", or a case.
Result<ConsequenceReport> applyConsequences(db::Connection& connection, Uuid instance,
                                            std::optional<std::int64_t> fileId = std::nullopt);

// One JSON object: the file's as reportJson() tells it, and the import beside it.
std::string importJson(const ImportReport& report);
// Counts by name, as an object.
std::string countsJson(const std::map<std::string, std::int64_t>& counts);

} // namespace tekil::reconciliation
