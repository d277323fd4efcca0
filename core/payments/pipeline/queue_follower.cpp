#include "core/payments/pipeline/queue_follower.h"

#include "sql_queries.h"

namespace tekil::operations {

namespace {

constexpr std::chrono::milliseconds kPollInterval{20}; // from the end of one poll to the first tick after this
constexpr std::chrono::seconds kFullPollInterval{1}; // for operations whose clients no longer wait
constexpr std::chrono::minutes kFollowFor{1}; // longer than any client waits
constexpr std::size_t kMaxFollowed = 10'000;

// Of operations.queued_outcomes.
enum Column : std::uint8_t { Id, Status, Body, OutcomeName, Reference, Code };

} // namespace

void QueueFollower::follow(const OperationPtr& operation)
{
    if (!operation->isCharge())
        m_context.options.wakeRecovery();
    const bool isWaitOver = operation->isWaitOver;
    if (isWaitOver)
        m_flow.respondWithStatus(operation);
    const std::lock_guard lock(m_mutex);
    if (!isWaitOver || m_followed.size() < kMaxFollowed)
        m_followed.emplace(operation->id, operation);
}

std::optional<jobs::Chore> QueueFollower::tick()
{
    Batch due;
    std::vector<Uuid> ids;
    {
        const auto now = bootTime();
        const std::lock_guard lock(m_mutex);
        const bool polls = now >= m_nextPoll, pollsAll = polls && now >= m_nextFullPoll;
        std::erase_if(m_followed, [&](const auto& entry) {
            const OperationPtr& operation = entry.second;
            const auto age = now - operation->started;
            if ((m_context.isDraining || age >= operation->submission().wait) && !operation->isWaitOver.exchange(true))
                due.push_back(operation);
            if (operation->isWaitOver ? pollsAll : polls)
                ids.push_back(operation->id);
            return age > kFollowFor;
        });
        if (pollsAll)
            m_nextFullPoll = now + kFullPollInterval;
        if (!ids.empty())
            m_nextPoll = std::chrono::nanoseconds::max();
    }
    for (const OperationPtr& operation : due)
        m_flow.respondWithStatus(operation);
    if (ids.empty())
        return std::nullopt;
    return jobs::Chore{[this, ids = std::move(ids)](db::Connection& connection) { return poll(connection, ids); },
                       [this](const Error&) { polled(); }};
}

Result<void> QueueFollower::poll(db::Connection& connection, const std::vector<Uuid>& ids)
{
    const auto rows = connection.run(sql::operations::queuedOutcomes, db::Params().add(ids), db::Mode::Reads);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        std::unique_lock lock(m_mutex);
        const auto entry = m_followed.extract(rows->uuid(row, Id));
        lock.unlock();
        if (!entry)
            continue;
        const OperationPtr& operation = entry.mapped();
        for (const auto kind : {Outcome::Kind::Captured, Outcome::Kind::Declined, Outcome::Kind::Refused})
            if (rows->optionalText(row, OutcomeName) == nameOf(kind))
                m_context.watch.rememberOutcome(
                    *operation, {kind,
                                 {.reference = std::optional<std::string>(rows->optionalText(row, Reference)),
                                  .code = std::optional<std::string>(rows->optionalText(row, Code))}});
        if (rows->isNull(row, Body))
            m_flow.respondWithStatus(operation);
        else
            operation->respond({.kind = Response::Kind::Final,
                                .status = static_cast<int>(rows->int64(row, Status)),
                                .body = std::string(rows->text(row, Body)),
                                .operationId = operation->id});
    }
    polled();
    return {};
}

void QueueFollower::polled()
{
    const std::lock_guard lock(m_mutex);
    m_nextPoll = bootTime() + kPollInterval;
}

} // namespace tekil::operations
