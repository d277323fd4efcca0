// A seeded database, payments in every state, and settlement files as tekil-bank writes them, imported and applied as
// the engine does it.
#pragma once

#include "core/base/clock.h"
#include "core/jobs/job_connection.h"
#include "core/reconciliation/import/settlement_import.h"
#include "tests/db/payments/refunds/refund_books.h"

#include <future>
#include <sys/mman.h>
#include <unistd.h>

namespace tekil::test {

// A file in memory; its descriptor is a regular file's.
class MemoryFile {
public:
    explicit MemoryFile(const std::string& content);
    ~MemoryFile();
    MemoryFile(const MemoryFile&) = delete;
    MemoryFile& operator=(const MemoryFile&) = delete;
    int fd() const { return m_fd; }

private:
    int m_fd;
};

struct BankLine {
    std::string reference;
    std::string operation; // a payment's or a refund's id
    std::int64_t amountMinor = 0; // of a refund below zero
    std::string currency = "TRY";
    std::string invoice = {};
};

// The file of one day long ago, or of this time.
std::string bankFile(const std::vector<BankLine>& lines, std::optional<reconciliation::Interval> period = std::nullopt);

class SettlementBooks : public RefundBooks {
public:
    using Counts = std::map<std::string, std::int64_t>;

    SettlementBooks();

    ~SettlementBooks();

    // A payment whose answer nobody saw, and that nothing is under way for any more.
    Wanted unknown(const std::string& invoice, std::int64_t amountMinor);
    static BankLine lineOf(const Wanted& wanted, const std::string& reference);

    Result<reconciliation::ImportReport> tryImport(const std::string& content,
                                                   reconciliation::ImportOptions options = {});
    static Result<reconciliation::ImportReport> importWith(db::Connection& connection, const std::string& content,
                                                           reconciliation::ImportOptions options = {});
    reconciliation::ImportReport import(const std::string& content, reconciliation::ImportOptions options = {});
    reconciliation::ImportReport importLines(const std::vector<BankLine>& lines,
                                             reconciliation::ImportOptions options = {});
    // Everything that is due: "1 charged, 1 late_capture".
    // A retry is due only after letTimePass(), however slowly the test runs.
    std::string apply();
    std::string applyWith(db::Connection& connection) const;
    // With an engine's planner settings, but no timeouts: one waits for the other's locks, however busy the machine is.
    void applyInTwoEngines() const;
    static std::string told(const Counts& counts);
    // What has to wait is due now.
    void letTimePass() const;

    std::string count(const std::string& table) const;
    // The open cases: "amount_mismatch, late_capture".
    std::string cases() const;

    KeptSession importerSession{database, "tekil_engine", reconciliation::importSettings()};
    db::Connection importer;
};

// The same for books without an importer of their own.
Result<reconciliation::ImportReport> importInto(const Books& books, const std::string& content,
                                                reconciliation::ImportOptions options = {});

void import(RefundBooks& books, const std::string& content);

} // namespace tekil::test
