// Reads one file from its bytes to its proof, and tells what was found. The same for a preview and for an import.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/container.h"
#include "core/reconciliation/readers/reader.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace tekil::reconciliation {

inline constexpr std::size_t kMostShown = 4'096; // bytes of a record

// One file of a zip archive of several.
struct MemberReport {
    std::string name, dialect;
    std::int64_t firstRecord = 1; // records are numbered through the whole archive
    std::int64_t read = 0, lines = 0;
    ProofState proof = ProofState::Unproved;
};

struct FileReport {
    ContainerKind container = ContainerKind::Plain;
    std::string member; // of a zip archive of one file
    std::vector<MemberReport> members; // of a zip archive of several
    std::string sheet; // of a workbook: the one that was read
    std::vector<std::string> sheets; // the visible ones
    std::int64_t fileBytes = 0, contentBytes = 0;
    Sha256 fileSha256{}, contentSha256{};
    std::string profile, title;
    int profileVersion = 0; // as Profile::version
    std::string charset; // empty: XML says its own
    char separator = '\0'; // of CSV
    FileFormat format = FileFormat::Csv;
    ReportKind kind = ReportKind::Settlement;
    std::string dialect;
    std::int64_t read = 0, lines = 0, skipped = 0, rejected = 0; // read = lines + skipped + rejected
    std::map<std::string, std::int64_t> kinds, skips;            // lines by kind, skipped records by reason
    std::int64_t failed = 0; // skipped rows whose status says that no money moved
    std::int64_t provisional = 0;                                // lines whose money has not moved yet
    ProofState proof = ProofState::Unproved;
    Completeness completeness = Completeness::Unknown;
    std::optional<Interval> period; // that the file says it covers
    std::vector<Finding> findings;
    Reason refusal; // why the lines cannot be trusted as read, such as an ambiguous date format
    std::vector<LayoutQuestion> questions; // that make a table ambiguous, until its layout is confirmed
    std::vector<std::string> unknownColumns; // that the profile neither maps nor ignores
    std::string unreadColumn; // while there is one, no row is evidence of a charge or a refund
    std::vector<FailedPayout> failedPayouts; // among the skipped rows
    std::set<std::size_t> monthFirst; // members, from 0, in which a later date put the month first
    std::map<std::string, CurrencySums> sums;
    std::vector<SettlementLine> firstLines;
    std::vector<RejectedRecord> firstRejects;
};

struct ReadingOptions {
    const Profile* profile = nullptr; // none: it is sniffed
    ContainerLimits limits;
    std::size_t firstLines = 20, firstRejects = 100; // how many are kept for people
    // Asked, where it is sniffed, when no shipped profile reads it: so a new one changes nothing for files that were
    // read.
    std::span<const Profile> written = {};
    // Called often with how much of the content was read, and of how much where that is known before its end; false
    // ends the reading as Draining.
    std::function<bool(std::int64_t bytes, std::optional<std::int64_t> total)> goesOn = {};
    std::string sheet = {}; // of a workbook; empty: the profile's, else the only one with a recognized header
    // Called before each member of an archive of several files, with its index from 0.
    std::function<void(std::size_t)> onMember = {};
    // From an earlier reading's report. A reading without a sink finds them itself, and starts again.
    std::set<std::size_t> monthFirst = {};
};

// Lines go to `sink` too, where there is one. Refused: the whole file, and why; RequestInvalid never stands here.
Result<FileReport> readFile(int fd, const ReadingOptions& options, LineSink* sink = nullptr);

// Refuses a file whose proof fails, that may have lost a row, or that has a question about a column. A question about
// gross less net alone does not refuse it: its import is held instead.
Result<void> acceptable(const FileReport& report);

// One JSON object, raw bytes as text.
std::string reportJson(const FileReport& report);
// Its parts: the array of what was declared and found, and the sums by currency.
std::string findingsJson(const FileReport& report);
std::string sumsJson(const FileReport& report);
std::string membersJson(const FileReport& report);

} // namespace tekil::reconciliation
