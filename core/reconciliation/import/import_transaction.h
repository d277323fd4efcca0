// The transactions of one file's import. A large file is staged: it commits in short steps that nobody else sees, and
// the last commit shows all of them at once. See docs/settlement-files.md and sql/routines/reconciliation/files.
#pragma once

#include "core/db/connection.h"
#include "core/reconciliation/import/import_pace.h"

#include <cstdint>
#include <functional>
#include <optional>

namespace tekil::reconciliation {

class ImportTransaction {
public:
    // The connection has no open transaction, and outlives this.
    ImportTransaction(db::Connection& connection, std::int64_t providerId);
    // Rolls back, and lets the next import begin. The committed steps of an unfinished import stay hidden.
    ~ImportTransaction();
    ImportTransaction(const ImportTransaction&) = delete;
    ImportTransaction& operator=(const ImportTransaction&) = delete;

    // Waits for the provider's other imports, and deletes what a killed one has left. A bank statement also waits for
    // all other statements, because any of them may list the same entries. Draining once `goesOn` returns false.
    Result<void> begin(bool isStatement, bool lowersPriority, const std::function<bool()>& goesOn);
    // The same object in every step.
    db::Transaction& current();
    // From now on, endStep() commits the rows of this file as hidden.
    void stage(std::int64_t fileId) { m_fileId = fileId; }
    bool isStaged() const { return m_fileId.has_value(); }
    // Commits, pauses if the database is busy, and begins the next step. It does nothing unless the file is staged, or
    // once the import has withdrawn another file. After an error, nothing more may run in current().
    Result<void> endStep();
    // The same, if this step has been open for a while.
    Result<void> endLongStep();
    // Rolls back and deletes the committed steps, as far as the connection and `goesOn` allow.
    void discard(const std::function<bool()>& goesOn);

private:
    Result<void> join(std::int64_t queue, const std::function<bool()>& goesOn);
    Result<void> discardAll(const sql::Statement& statement, const db::Params& params,
                            const std::function<bool()>& goesOn);

    db::Connection& m_connection;
    std::int64_t m_providerId;
    std::optional<db::Transaction> m_transaction;
    std::optional<std::int64_t> m_fileId;
    ImportPace m_pace;
};

// Deletes one portion of the hidden rows of a file whose importer is gone. Returns whether there was such a file.
Result<bool> discardAbandonedImport(db::Connection& connection);

} // namespace tekil::reconciliation
