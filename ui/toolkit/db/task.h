// Long work with its own thread and connection, such as an export. It reads one snapshot without a time limit.
// With a standby it starts there, and runs again from the beginning on the primary if the standby fails it.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QObject>

#include <condition_variable>

namespace tekil::ui {

class Session;
class Task;

// The work's view of its task. Used on the task's thread.
class TaskContext : public std::enable_shared_from_this<TaskContext> {
public:
    Connection& connection() { return *m_connection; }
    // Runs one statement on a separate, writable connection and commits it.
    Result<Rows> write(const Query& query) const;
    // Runs `call` on the GUI thread and waits for it. Once the task is cancelled, it fails and `call` does not run.
    Result<void> onGuiThread(const std::function<void()>& call);
    Result<void> reportProgress(std::int64_t done, std::int64_t total); // fails likewise

private:
    friend class Task;

    Result<void> run(const std::function<Result<void>(TaskContext&)>& work, bool triesStandby);
    Result<void> runOn(Connection& connection, const std::function<Result<void>(TaskContext&)>& work);

    Profile m_profile;
    QString m_password;
    std::shared_ptr<Wire> m_wire = std::make_shared<Wire>();
    Connection* m_connection = nullptr;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    Task* m_task = nullptr; // null once cancelled; written only on the GUI thread
    bool m_called = false;
};

// Deleting a task cancels it, stops its statement on the server and does not wait.
class Task : public QObject {
    Q_OBJECT
public:
    using Work = std::function<Result<void>(TaskContext&)>;

    Task(const Session& session, Work work);
    ~Task() override;

Q_SIGNALS:
    void progressed(qint64 done, qint64 total);
    void finished(const tekil::Result<void>& result);

private:
    std::shared_ptr<TaskContext> m_context = std::make_shared<TaskContext>();
};

} // namespace tekil::ui
