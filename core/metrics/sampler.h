// Stores an engine's metrics once a second and evaluates alarms, on its own thread and connection.
#pragma once

#include "core/jobs/job_connection.h"
#include "core/jobs/periodic_task.h"
#include "core/metrics/recorder.h"

namespace tekil::metrics {

class Sampler {
public:
    struct Options {
        std::string dsn;
        Uuid instance = {};
        int niceness = 0;
        // Also samples and exports the database-wide gauges and evaluates alarms. Any number of engines may.
        bool monitorsDatabase = true;
        // Keeps the recorder on the database's clock, so that engines agree on the second.
        bool followsDatabaseClock = true;
    };

    Sampler(Recorder& recorder, Options options);

    // Takes the first sample before it returns, so that the first scrape has every series.
    void start();
    Result<void> step() { return m_task.step(); }
    // With `flush`, it also stores the unfinished second.
    void stop(bool flush);

private:
    Result<void> sample();
    Result<void> synchronizeClock();
    Result<void> storeClockOffset();
    Result<void> storeTraffic(std::int64_t untilSecond);
    Result<void> storeRefusals();
    Result<void> runTask(const sql::Statement& statement);
    Result<void> evaluateAlarms(const sql::Statement& statement);
    Result<void> exportDatabaseSeries();
    db::Params moment() const;

    Recorder& m_recorder;
    const Options m_options;
    TrafficSeconds m_unstored;
    RefusalBatch m_unstoredRefusals;
    std::int64_t m_storedOffsetSeconds = 0;
    jobs::JobConnection m_connection;
    jobs::PeriodicTask m_task;
};

} // namespace tekil::metrics
