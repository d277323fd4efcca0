// Queue dispatch: a worker sends the payment, and its client waits here for the outcome.
#include "core/payments/pipeline.h"

#include "core/base/clock.h"
#include "core/payments/batch.h"
#include "sql_queries.h"

namespace tekil::payments {

namespace {

constexpr std::chrono::milliseconds kPollInterval{20}; // from the end of one poll to the first tick after this

} // namespace

// Recovered payments are not queued, because their provider must be asked before they are sent.
Result<db::Rows> Pipeline::runAccept(db::Connection& connection, const Batch& batch) const
{
    db::Params params;
    params.add(idsOf(batch)).add(epochsOf(batch)).add(m_options.instance);
    if (!m_options.queuesPayments)
        return connection.run(sql::payments::accept, params);
    std::vector<Uuid> queued;
    for (const OperationPtr& operation : batch)
        if (!operation->recovered)
            queued.push_back(operation->id);
    return connection.run(sql::payments::acceptQueued, params.add(queued).add(milliseconds(m_options.lease)));
}

void Pipeline::leaveToWorker(const OperationPtr& operation)
{
    // This engine cannot see the worker's attempt. If commits are lost, the payment must count as possibly sent.
    operation->wasSent = true;
    operation->accepted = true;
    leave(operation);
    if (operation->due) {
        answerPending(operation);
        return;
    }
    const std::lock_guard lock(m_mutex);
    m_queued.emplace(operation->id, operation);
}

void Pipeline::pollQueued()
{
    Batch due;
    std::vector<Uuid> waiting;
    {
        const auto now = bootTime();
        const std::lock_guard lock(m_mutex);
        std::erase_if(m_queued, [&](const auto& entry) {
            const OperationPtr& operation = entry.second;
            const bool isDue = m_draining || now - operation->started >= operation->submission().wait;
            if (isDue)
                due.push_back(operation);
            else if (now >= m_nextQueuePoll)
                waiting.push_back(operation->id);
            return isDue;
        });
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
    lock.unlock();
    if (waiter.empty())
        return;
    if (rows.isNull(row, 2))
        answerPending(waiter.mapped());
    else
        waiter.mapped()->answer({.kind = Answer::Kind::Ended,
                                 .status = static_cast<int>(rows.int64(row, 1)),
                                 .body = std::string(rows.text(row, 2)),
                                 .operationId = waiter.key()});
}

} // namespace tekil::payments
