// A periodic task that works on the database, over a shared connection or its own. Most background jobs are one of
// these.
#pragma once

#include "core/jobs/connection_pool.h"
#include "core/jobs/periodic_task.h"

namespace tekil::jobs {

using DatabaseWork = std::function<Result<NextRun>(db::Connection&)>;

class DatabaseTask : public PeriodicTask {
public:
    struct Options {
        std::string name;
        std::chrono::milliseconds period{1'000};
        std::string dsn = {}; // of its own connection
        int niceness = 0;
        std::optional<db::ConnectionSettings> settings = {}; // of its own connection; batchSettings() by default
        bool cancelsAtShutdown = false; // for statements on its own connection that are too long to wait for
        ConnectionPool* shared = nullptr; // instead of its own connection and thread; it must outlive the task
    };

    // The first run is at start().
    DatabaseTask(const Options& options, DatabaseWork work);
    ~DatabaseTask() override { stop(); }

private:
    void cancel();

    const bool m_cancels;
    ConnectionPool m_own;
};

} // namespace tekil::jobs
