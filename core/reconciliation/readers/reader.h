// The contract of all readers: bytes in, in pieces of any size; lines out, with their physical line and their bytes.
// Each record of the file is given exactly once: as a line, as skipped or as rejected. Memory is bounded by one record.
#pragma once

#include "core/reconciliation/readers/common/layout_question.h"
#include "core/reconciliation/readers/common/profile.h"
#include "core/reconciliation/readers/common/proof.h"
#include "core/reconciliation/readers/common/settlement_line.h"

#include <memory>
#include <string_view>

namespace tekil::reconciliation {

class LineSink {
public:
    LineSink() = default;
    virtual ~LineSink() = default;
    LineSink(const LineSink&) = delete;
    LineSink& operator=(const LineSink&) = delete;

    virtual void line(SettlementLine line) = 0;
    virtual void skipped(SkippedRecord record) = 0;
    virtual void rejected(RejectedRecord record) = 0;
};

inline constexpr std::size_t kMostRecordBytes = 1'048'576;

// What only the whole of a table shows.
struct TableFacts {
    std::vector<std::string> unknownColumns; // that the profile neither maps nor ignores
    std::string unreadColumn; // the first with values that may mean a decline
    std::vector<FailedPayout> failedPayouts;
    std::vector<LayoutQuestion> questions;
    bool isMonthFirst = false; // a later date shows it, after earlier ones were read day first
};

class Reader {
public:
    virtual ~Reader() = default;
    // An error refuses the whole file; its detail names the line. Nothing may be read after it.
    virtual Result<void> read(std::string_view bytes) = 0;
    virtual Result<void> finish() = 0;
    // What was found out on the way: the charset, the version of the message.
    virtual std::string dialect() const = 0;
    virtual std::string charset() const { return {}; } // of lines of text; XML says its own
    virtual char separator() const { return '\0'; } // of a table
    virtual TableFacts tableFacts() const { return {}; }
};

// The reader of the profile's format. Profile, sink and proof outlive it.
std::unique_ptr<Reader> makeReader(const Profile& profile, LineSink& sink, Proof& proof);

std::unique_ptr<Reader> makeCsvReader(const Profile& profile, LineSink& sink, Proof& proof);
std::unique_ptr<Reader> makeCamtReader(LineSink& sink, Proof& proof);
std::unique_ptr<Reader> makeSwiftReader(const Profile& profile, LineSink& sink, Proof& proof);
std::unique_ptr<Reader> makeBai2Reader(const Profile& profile, LineSink& sink, Proof& proof);

} // namespace tekil::reconciliation
