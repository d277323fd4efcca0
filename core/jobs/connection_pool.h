// Database connections that background jobs take turns with, in order of arrival. Each is opened on first use.
#pragma once

#include "core/jobs/job_connection.h"
#include "core/jobs/scheduler.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <list>

namespace tekil::jobs {

class ConnectionPool {
public:
    using Work = std::function<Result<void>(db::Connection&)>;

    ConnectionPool(const std::string& dsn, const db::ConnectionSettings& settings, std::size_t size, int niceness = 0);

    const std::shared_ptr<Scheduler> scheduler; // for its tasks: a thread for each connection

    // Waits for a free connection and runs the work, which must leave no session state behind. The wait ends with
    // Draining when `givesUp` returns true. From any thread.
    Result<void> use(const Work& work, const std::function<bool()>& givesUp);
    // Cancels the running statements; later uses fail with Draining.
    void shutDown();

private:
    struct Slot {
        Slot(const std::string& dsn, const db::ConnectionSettings& settings) : connection(dsn, settings) {}
        Result<void> run(const Work& work);

        JobConnection connection;
        std::uint64_t uses = 0;
    };

    Slot* take(const std::function<bool()>& givesUp);

    std::deque<Slot> m_slots;
    std::mutex m_mutex; // guards what follows
    std::condition_variable m_changed;
    std::vector<Slot*> m_free; // the last one is taken first, so that few are opened
    std::list<bool> m_waiting; // a place for each waiting thread
};

} // namespace tekil::jobs
