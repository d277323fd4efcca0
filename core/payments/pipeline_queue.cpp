// Queue dispatch: a worker sends the payment, and its client waits here for the outcome.
#include "core/payments/pipeline.h"

#include "core/base/clock.h"
#include "core/payments/batch.h"
#include "sql_queries.h"

namespace tekil::payments {

namespace {

constexpr std::chrono::milliseconds kPollInterval{20}; // from the end of one poll to the first tick after this
// For payments whose clients no longer wait.
constexpr std::chrono::seconds kFullPollInterval{1};
constexpr std::chrono::minutes kFollowFor{1}; // longer than any client waits
constexpr std::size_t kMaxFollowed = 10'000;

} // namespace

// This engine cannot see the worker's attempt, so after lost commits the payment counts as possibly sent. It is
// followed to its outcome even when no client waits, so that the outcome can be written again too.
void Pipeline::leaveToWorker(const OperationPtr& operation)
{
    operation->wasSent = true;
    operation->accepted = true;
    leave(operation);
    const bool isDue = operation->due;
    if (isDue)
        answerPending(operation);
    const std::lock_guard lock(m_mutex);
    if (!isDue || m_queued.size() < kMaxFollowed)
        m_queued.emplace(operation->id, operation);
}

void Pipeline::pollQueued()
{
    Batch due;
    std::vector<Uuid> waiting;
    {
        const auto now = bootTime();
        const std::lock_guard lock(m_mutex);
        const bool polls = now >= m_nextQueuePoll;
        const bool pollsAll = polls && now >= m_nextFullQueuePoll;
        std::erase_if(m_queued, [&](const auto& entry) {
            const OperationPtr& operation = entry.second;
            const auto age = now - operation->started;
            if ((m_draining || age >= operation->submission().wait) && !operation->due.exchange(true))
                due.push_back(operation);
            if (operation->due ? pollsAll : polls)
                waiting.push_back(operation->id);
            return age > kFollowFor;
        });
        if (pollsAll)
            m_nextFullQueuePoll = now + kFullPollInterval;
        if (!waiting.empty())
            m_nextQueuePoll = std::chrono::nanoseconds::max();
    }
    for (const OperationPtr& operation : due)
        answerPending(operation);
    if (waiting.empty())
        return;
    const auto polled = [this] {
        const std::lock_guard lock(m_mutex);
        m_nextQueuePoll = bootTime() + kPollInterval;
    };
    const auto poll = [this, polled, ids = std::move(waiting)](db::Connection& connection) -> Result<void> {
        const auto rows = connection.run(sql::payments::queuedOutcomes, db::Params().add(ids), db::Mode::Reads);
        if (!rows)
            return rows.error();
        for (int row = 0; row < rows->count(); ++row)
            answerQueued(*rows, row);
        polled();
        return {};
    };
    if (!m_doors.push(jobs::Chore{poll, [polled](const Error&) { polled(); }}))
        polled();
}

void Pipeline::answerQueued(const db::Rows& rows, int row)
{
    std::unique_lock lock(m_mutex);
    const auto waiter = m_queued.extract(rows.uuid(row, 0));
    if (waiter.empty())
        return;
    if (!rows.isNull(row, 3) && !halted()) {
        Operation& operation = *waiter.mapped();
        operation.proof = rows.text(row, 3);
        operation.outcome.reference = rows.optionalText(row, 4);
        operation.outcome.code = rows.optionalText(row, 5);
    }
    lock.unlock();
    if (rows.isNull(row, 2))
        answerPending(waiter.mapped());
    else
        waiter.mapped()->answer({.kind = Answer::Kind::Ended,
                                 .status = static_cast<int>(rows.int64(row, 1)),
                                 .body = std::string(rows.text(row, 2)),
                                 .operationId = waiter.key()});
}

} // namespace tekil::payments
