// A periodic task with its own database connection. Most background jobs are one of these.
#pragma once

#include "core/jobs/job_connection.h"
#include "core/jobs/periodic_task.h"

namespace tekil::jobs {

using DatabaseWork = std::function<Result<NextRun>(db::Connection&)>;

class DatabaseTask : public PeriodicTask {
public:
    struct Options {
        std::string name;
        std::chrono::milliseconds period{1'000};
        std::string dsn;
        int niceness = 0;
        std::optional<db::ConnectionSettings> settings = {}; // batchSettings() by default
        bool cancelsAtShutdown = false; // for statements too long to wait for
    };

    // The first run is at start().
    DatabaseTask(const Options& options, DatabaseWork work);
    ~DatabaseTask() override { stop(); }

private:
    Result<void> runOnce(const DatabaseWork& work);
    void cancel();

    std::uint64_t m_runs = 0;
    const bool m_cancels;
    JobConnection m_connection;
};

} // namespace tekil::jobs
