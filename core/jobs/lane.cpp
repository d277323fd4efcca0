#include "core/jobs/lane.h"

#include "core/db/connect_failures.h"
#include "core/jobs/job_connection.h"
#include "sql_queries.h"

#include <pthread.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <random>

namespace tekil::jobs {

namespace {

constexpr std::chrono::milliseconds kFirstPause{5};
constexpr std::chrono::milliseconds kLongestPause{500};
// Tries in a row where somebody else is in the way: about two seconds of pauses for a row alone. A batch is halved
// sooner, so that a row that stays locked does not hold back the others.
constexpr int kMaxConflicts = 12;
constexpr int kMaxConflictsTogether = 3;
constexpr int kMaxLockTimeouts = 40; // of an item that is set aside: about 15 seconds
// For fewer rows, planning again costs more than a poor plan.
constexpr std::uint64_t kRowsBeforeReplanning = 64;

std::chrono::milliseconds jittered(std::chrono::milliseconds time)
{
    thread_local std::minstd_rand random(std::random_device{}());
    return std::chrono::milliseconds(time.count() / 2 + static_cast<std::int64_t>(random() % (time.count() / 2 + 1)));
}

} // namespace

void LaneCore::enterThread() const
{
    pthread_setname_np(pthread_self(), m_options.name.substr(0, 15).c_str());
    // A SCHED_BATCH worker does not preempt the thread that is still filling its queue. A failure costs only speed.
    const sched_param priority{};
    pthread_setschedparam(pthread_self(), SCHED_BATCH, &priority);
    if (m_options.niceness != 0) // on Linux a thread's own
        setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), m_options.niceness);
}

Result<void> LaneCore::connect()
{
    if (m_connection && m_connection->healthy())
        return {};
    m_unsettled = true;
    m_lockWait.reset();
    if (m_connection) {
        if (const auto again = m_connection->reconnect(); !again)
            return again.error();
        return {};
    }
    auto opened = db::Connection::open(m_options.dsn, batchSettings(m_options.name, m_options.statementTimeout));
    if (!opened)
        return opened.error();
    m_connection.emplace(*std::move(opened));
    return {};
}

void LaneCore::noteConnection(const Result<void>& outcome)
{
    if (!outcome) {
        const std::lock_guard lock(m_problemMutex);
        m_problem = outcome.error().detail;
    }
    m_connected = outcome.ok();
}

std::optional<std::string> LaneCore::connectionProblem() const
{
    if (m_connected)
        return std::nullopt;
    const std::lock_guard lock(m_problemMutex);
    return m_problem;
}

void LaneCore::refreshConnection()
{
    // The first read takes the server's last message, and the second finds the socket closed. Neither is a round trip.
    for (int read = 0; read < 2 && m_connection; ++read)
        if (!m_connection->consumeInput())
            break;
    noteConnection(connect());
    if (m_connected)
        m_awaySince.reset();
}

void LaneCore::pause(std::chrono::milliseconds time)
{
    const auto end = std::chrono::steady_clock::now() + jittered(time);
    while (!m_stopping && std::chrono::steady_clock::now() < end)
        std::this_thread::sleep_for(std::min<std::chrono::steady_clock::duration>(
            end - std::chrono::steady_clock::now(), std::chrono::milliseconds(20)));
}

void LaneCore::countCarried(std::size_t rows)
{
    m_carried += rows;
    if (m_carried < std::max(2 * m_carriedAtPlan, kRowsBeforeReplanning) || !m_connection || !m_connection->healthy())
        return;
    m_carriedAtPlan = m_carried;
    if (const auto done = m_connection->run(sql::db::forgetPlans, {}, db::Mode::Reads); !done)
        spdlog::debug("{}: cannot discard cached plans: {}", m_options.name, done.error().detail);
}

std::chrono::milliseconds LaneCore::usualLockWait() const
{
    auto wait = m_options.lockWait; // doubled, so that the session's setting seldom changes
    while (wait < kLongestPause && (wait < 4 * m_batchTime || m_stopping))
        wait *= 2;
    return wait;
}

std::optional<std::chrono::milliseconds> LaneCore::pauseAfter(int conflicts, const Error& error)
{
    if (conflicts > (error.sqlState == "55P03" ? kMaxLockTimeouts : kMaxConflicts))
        return std::nullopt;
    return jittered(std::min(kFirstPause * (1 << std::min(conflicts, 7)), kLongestPause));
}

Result<void> LaneCore::persist(const Attempt& attempt, std::size_t rows,
                               std::optional<std::chrono::milliseconds> lockWait)
{
    const int maxConflicts = lockWait ? 0 : rows > 1 ? kMaxConflictsTogether : kMaxConflicts;
    std::chrono::milliseconds wait = kFirstPause;
    int conflicts = 0;
    while (true) {
        auto done = connect();
        if (!done)
            noteConnection(done);
        if (done && m_unsettled && m_options.settle)
            done = m_options.settle(*m_connection);
        if (done && lockWait && lockWait != m_lockWait) {
            const auto set = m_connection->run(sql::db::lockTimeout, db::Params().add(lockWait->count()),
                                               db::Mode::Reads);
            done = set ? Result<void>() : set.error();
            m_lockWait = set ? lockWait : std::nullopt;
        }
        const auto began = bootTime();
        if (done) {
            m_connected = true;
            m_unsettled = false;
            done = attempt(*m_connection);
        }
        if (done) {
            m_batchTime += (bootTime() - began - m_batchTime) / 8;
            m_awaySince.reset();
            return done;
        }
        const ErrorCode code = done.error().code;
        const bool away = code == ErrorCode::DatabaseUnavailable || code == ErrorCode::CommitInDoubt;
        const auto now = std::chrono::steady_clock::now();
        if (away) {
            noteConnection(done);
            m_unsettled = true;
            m_awaySince = m_awaySince.value_or(now);
        }
        const bool conflict = code == ErrorCode::SerializationFailed && ++conflicts <= maxConflicts;
        m_conflicts += code == ErrorCode::SerializationFailed ? 1 : 0;
        const bool patient = m_options.patience.count() == 0 || now - m_awaySince.value_or(now) < m_options.patience;
        if (m_stopping || !(conflict || (away && patient)))
            return done;
        if (away && wait == kFirstPause)
            db::logFailure("the worker \"" + m_options.name + "\" failed and is retrying", done.error());
        pause(wait);
        wait = std::min(wait * 2, kLongestPause);
    }
}

} // namespace tekil::jobs
