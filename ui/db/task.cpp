#include "ui/db/task.h"

#include "ui/db/session.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

Result<void> open(Connection& connection)
{
    if (const std::optional<OpenError> error = connection.open())
        return Error{ErrorCode::DatabaseUnavailable, error->detail.toStdString()};
    return {};
}

} // namespace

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
    const auto run = [context = m_context, work = std::move(work)]() -> Result<void> {
        Connection connection(context->m_profile, context->m_password, u"task"_s, context->m_wire);
        context->m_connection = &connection;
        Result<void> result = open(connection);
        if (result)
            result = context->reportProgress(0, 0); // a cancellation while connecting found no socket to close
        if (result)
            result = connection.beginLongRead();
        return result ? work(*context) : result;
    };
    auto* worker = new QObject;
    startThread(worker, u"task"_s);
    QMetaObject::invokeMethod(
        worker,
        [context = m_context, run] {
            const Result<void> result = run();
            const std::lock_guard lock(context->m_mutex);
            if (Task* task = context->m_task)
                QMetaObject::invokeMethod(
                    task, [task, result] { Q_EMIT task->finished(result); }, Qt::QueuedConnection);
            QThread::currentThread()->quit();
        },
        Qt::QueuedConnection);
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
