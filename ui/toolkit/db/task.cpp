#include "ui/toolkit/db/task.h"

#include "ui/toolkit/db/last_call.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

Result<void> open(Connection& connection)
{
    if (const std::optional<OpenError> error = connection.open())
        return Error{ErrorCode::DatabaseUnavailable, error->detail.toStdString()};
    return {};
}

Result<WalPosition> positionOf(Connection& connection)
{
    const Result<void> opened = connection.isOpen() ? Result<void>() : open(connection);
    const Result<Rows> rows = opened ? connection.run(WalPosition::query()) : opened.error();
    return rows ? Result<WalPosition>(WalPosition::of(*rows)) : rows.error();
}

// An export is dated when it starts, so the standby must have every commit up to then. It gets two seconds.
bool catchesUp(Connection& standby, Connection primary)
{
    constexpr int kLooks = 40, kPauseMs = 50;
    const Result<WalPosition> wanted = positionOf(primary);
    Result<WalPosition> found = wanted ? positionOf(standby) : wanted;
    for (int look = 0; found && found->bytes < wanted->bytes && look < kLooks; ++look) {
        QThread::msleep(kPauseMs);
        found = positionOf(standby);
    }
    const Result<WalPosition> latest = found ? positionOf(primary) : found;
    return latest && found->bytes >= wanted->bytes && found->follows(*latest);
}

} // namespace

Result<void> TaskContext::runOn(Connection& connection, const Task::Work& work)
{
    m_connection = &connection;
    Result<void> result = connection.isOpen() ? Result<void>() : open(connection);
    if (result)
        result = reportProgress(0, 0); // a cancellation while connecting found no socket to close
    if (result)
        result = connection.beginLongRead();
    return result ? work(*this) : result;
}

Result<void> TaskContext::run(const Task::Work& work, bool triesStandby)
{
    if (triesStandby) {
        Connection standby(standbyOf(m_profile), m_password, u"task"_s, m_wire);
        if (catchesUp(standby, Connection(m_profile, m_password, u"task"_s, std::make_shared<Wire>()))) {
            const Result<void> result = runOn(standby, work);
            const bool isServerError = !result
                                       && (result.error().code == ErrorCode::DatabaseUnavailable
                                           || !result.error().sqlState.empty());
            if (!isServerError)
                return result;
        }
    }
    Connection primary(m_profile, m_password, u"task"_s, m_wire);
    return runOn(primary, work);
}

Result<Rows> TaskContext::write(const Query& query) const
{
    Connection writer(m_profile, m_password, u"task"_s, std::make_shared<Wire>(), Access::Acts);
    if (const Result<void> opened = open(writer); !opened)
        return opened.error();
    return writer.run(query);
}

// Only the GUI thread cancels, so `call` is never running when a cancellation ends the wait.
Result<void> TaskContext::onGuiThread(const std::function<void()>& call)
{
    std::unique_lock lock(m_mutex);
    m_called = false;
    if (m_task)
        QMetaObject::invokeMethod(
            m_task,
            [self = shared_from_this(), &call] {
                call();
                const std::lock_guard guard(self->m_mutex);
                self->m_called = true;
                self->m_changed.notify_one();
            },
            Qt::QueuedConnection);
    m_changed.wait(lock, [this] { return m_called || !m_task; });
    if (!m_task)
        return Error{ErrorCode::StatementFailed, "cancelled"};
    return {};
}

Result<void> TaskContext::reportProgress(std::int64_t done, std::int64_t total)
{
    return onGuiThread([this, done, total] { Q_EMIT m_task->progressed(done, total); });
}

Task::Task(const Session& session, Work work)
{
    m_context->m_profile = session.profile();
    m_context->m_password = session.m_password;
    m_context->m_task = this;
    const bool triesStandby = session.standbyState().kind == StandbyState::Kind::Reading;
    auto* worker = new QObject;
    startThread(worker, u"task"_s);
    queueLastCall(worker, [context = m_context, work = std::move(work), triesStandby](QObject*) {
        const Result<void> result = context->run(work, triesStandby);
        const std::lock_guard lock(context->m_mutex);
        if (Task* task = context->m_task)
            QMetaObject::invokeMethod(task, [task, result] { Q_EMIT task->finished(result); }, Qt::QueuedConnection);
        QThread::currentThread()->quit();
    });
}

Task::~Task()
{
    m_context->m_wire->cancel();
    m_context->m_wire->breakOff();
    const std::lock_guard lock(m_context->m_mutex);
    m_context->m_task = nullptr;
    m_context->m_changed.notify_one();
}

} // namespace tekil::ui
