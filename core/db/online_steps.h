// The parts of an upgrade that run beside payments: short locks, concurrent indexes and backfills.
#pragma once

#include "core/db/migrator.h"

namespace tekil::db {

// Repeats `attempt` while it fails on a lock timeout or a deadlock, and logs that `label` is waiting.
Result<bool> retryOnLocks(const std::string& label, const std::function<Result<bool>()>& attempt);

// Runs a CREATE INDEX CONCURRENTLY migration on a second connection, outside any transaction. It first drops the
// invalid index that an interrupted run has left.
Result<void> buildIndex(const Connection& owner, const sql::Migration& migration);

// Finishes the recorded backfills. Each batch commits with its position, so an interrupted one resumes there.
Result<void> runBackfills(Connection& owner, const Schema& schema);

} // namespace tekil::db
