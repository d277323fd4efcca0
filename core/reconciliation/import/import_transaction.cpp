#include "core/reconciliation/import/import_transaction.h"

#include "core/jobs/backend_priority.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <thread>

namespace tekil::reconciliation {

namespace {

constexpr std::int64_t kStatementQueue = 0; // the other queues have their provider's id
constexpr std::chrono::milliseconds kPoll{50};
constexpr std::chrono::milliseconds kLongStep{200};

Error cancelled()
{
    return {ErrorCode::Draining, "the import was cancelled"};
}

} // namespace

ImportTransaction::ImportTransaction(db::Connection& connection, std::int64_t providerId)
    : m_connection(connection), m_providerId(providerId)
{
}

ImportTransaction::~ImportTransaction()
{
    m_transaction.reset();
    // A cancellation can hit this statement too, and a lock that stays would stop the provider's imports for good.
    if (!m_connection.run(sql::settlement::leaveQueue, {}, db::Mode::Reads) && m_connection.healthy())
        if (const auto connected = m_connection.reconnect(); !connected)
            spdlog::warn("cannot reconnect after a settlement import: {}", connected.error().detail);
}

Result<void> ImportTransaction::begin(bool isStatement, bool lowersPriority, const std::function<bool()>& goesOn)
{
    if (const auto joined = join(m_providerId, goesOn); !joined)
        return joined;
    if (const auto gone = discardAll(sql::settlement::discard, db::Params().add(m_providerId), goesOn); !gone)
        return gone;
    if (isStatement) {
        if (const auto joined = join(kStatementQueue, goesOn); !joined)
            return joined;
        if (const auto gone = discardAll(sql::settlement::discardStatement, {}, goesOn); !gone)
            return gone;
    }
    const auto backend = jobs::localBackend(m_connection);
    if (!backend)
        return backend.error();
    auto transaction = db::Transaction::begin(m_connection);
    if (!transaction)
        return transaction.error();
    m_transaction.emplace(*std::move(transaction));
    m_pace = ImportPace(*backend);
    const auto turn = current().run(sql::settlement::takeTurn, db::Params().add(m_providerId));
    if (!turn)
        return turn.error();
    if (auto lowered = lowersPriority ? jobs::lowerBackendPriority(m_connection) : Result<void>(); !lowered)
        return lowered;
    if (turn->boolean(0, 0))
        return Error{ErrorCode::SerializationFailed, "another file of this provider is being imported"};
    return {};
}

db::Transaction& ImportTransaction::current()
{
    TEKIL_CHECK(m_transaction.has_value());
    return *m_transaction;
}

// It polls, because a statement that waits for a lock holds a snapshot, like a long transaction.
Result<void> ImportTransaction::join(std::int64_t queue, const std::function<bool()>& goesOn)
{
    while (true) {
        const auto joined = m_connection.run(sql::settlement::joinQueue, db::Params().add(queue), db::Mode::Reads);
        if (!joined)
            return joined.error();
        if (joined->boolean(0, 0))
            return {};
        if (!goesOn())
            return cancelled();
        std::this_thread::sleep_for(kPoll);
    }
}

Result<void> ImportTransaction::endStep()
{
    if (!m_fileId)
        return {};
    db::Params file;
    file.add(m_providerId).add(*m_fileId);
    const auto hidden = current().run(sql::settlement::hideFile, file);
    if (!hidden)
        return hidden.error();
    if (hidden->count() == 0)
        return {};
    if (const auto committed = current().run(sql::settlement::commitAndChain); !committed)
        return committed.error();
    // The new transaction has neither an id nor a snapshot yet, so this pause holds nothing back.
    m_pace.rest(hidden->int64(0, 0));
    const auto shown = current().run(sql::settlement::showFile, file);
    if (!shown)
        return shown.error();
    if (shown->affected() == 0)
        return Error{ErrorCode::SerializationFailed, "the unfinished import was discarded"};
    return {};
}

Result<void> ImportTransaction::endLongStep()
{
    return m_pace.worked() < kLongStep ? Result<void>() : endStep();
}

void ImportTransaction::discard(const std::function<bool()>& goesOn)
{
    m_transaction.reset();
    if (!m_fileId)
        return;
    if (const auto gone = discardAll(sql::settlement::discard, db::Params().add(m_providerId), goesOn); !gone)
        spdlog::info("an engine or the next import will delete the unfinished import: {}", gone.error().detail);
}

Result<void> ImportTransaction::discardAll(const sql::Statement& statement, const db::Params& params,
                                           const std::function<bool()>& goesOn)
{
    while (true) {
        // Any part of it may be repeated, so a lost response leaves no doubt.
        const auto rows = m_connection.run(statement, params, db::Mode::Reads);
        if (!rows)
            return rows.error();
        if (rows->count() == 0)
            return {};
        if (!goesOn())
            return cancelled();
    }
}

Result<bool> discardAbandonedImport(db::Connection& connection)
{
    const auto rows = connection.run(sql::settlement::discard, db::Params().addNull());
    if (!rows)
        return rows.error();
    return rows->count() > 0;
}

} // namespace tekil::reconciliation
