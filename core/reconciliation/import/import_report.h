// The result of importing one settlement file.
#pragma once

#include "core/reconciliation/readers/common/file_reading.h"

#include <map>

namespace tekil::reconciliation {

enum class ImportState : std::uint8_t {
    Imported,
    KnownContent, // imported before, under whatever name: nothing changed, and fileId is that import's
    Quarantined, // its proof fails: no line of it counts
};
std::string_view nameOf(ImportState state); // "imported"

struct ImportReport {
    FileReport file; // what was read, its proof and its first lines
    ImportState state = ImportState::Imported;
    std::string why; // of a quarantined one; of one that is held whatever way it came
    std::optional<std::string> whyJson; // of a quarantined one, as reasonJson()
    std::int64_t fileId = 0; // of a preview, of no row that stays
    std::string provider;
    std::string known; // of KnownContent: the name it had, and when it came
    // read = inserted + alreadyKnown + skipped + rejected; of a quarantined file the lines are in neither.
    std::int64_t inserted = 0, alreadyKnown = 0;
    std::map<std::string, std::int64_t> knownFrom; // of alreadyKnown: how many by which file, with when it came
    std::map<std::string, std::int64_t> matches; // by rule: "R3"
    // How many payments, refunds and strange lines something follows for, by what it is as they stand now: "charged"
    // (an Unknown payment will be completed), "late_capture", "unexpected_charge", … Held ones are counted too.
    std::map<std::string, std::int64_t> consequences;
    bool held = false; // they wait for two people
    bool released = false; // of KnownContent: what was held takes effect now, since it came by a trusted way
    std::int64_t confirmed = 0; // of KnownContent: waiting lines that are evidence now that every column is read
    bool confirmedLayout = false; // it had open questions, and this import has confirmed them
    // Above zero: it says that it is complete, and lacks so many completed payments that it is not believed.
    std::int64_t lacking = 0;
    std::optional<Interval> covers; // set only where absence from the file means something
};

// Whether an import's error is the file's own: then it is no use to try it again.
bool isTheFiles(ErrorCode code);

} // namespace tekil::reconciliation
