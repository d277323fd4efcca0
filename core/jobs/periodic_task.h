// Runs a function at a fixed rate. Runs never overlap, and missed runs are not made up.
#pragma once

#include "core/base/result.h"
#include "core/jobs/scheduler.h"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

namespace tekil::jobs {

// The result of one run of a polling job: the delay before its next run, or nothing for the usual period.
using NextRun = std::optional<std::chrono::nanoseconds>;

// The one thread for tasks that never block.
std::shared_ptr<Scheduler> timers();

// A subclass whose work uses its own members calls stop() in its destructor.
class PeriodicTask {
public:
    struct Options {
        std::string name; // of the thread and in the log
        std::chrono::milliseconds period{1'000};
        int niceness = 0;
        bool startsAtOnce = false; // otherwise the first run is one period after start()
        std::function<void()> onHold = {}; // called once if a run is under way, to abandon long work
        std::function<void()> interrupt = {}; // called by stop(), repeatedly, until a running step returns
        std::shared_ptr<Scheduler> scheduler = {}; // without one, it gets its own thread
    };
    using Work = std::function<Result<void>()>;

    PeriodicTask(Options options, Work work);
    virtual ~PeriodicTask();
    PeriodicTask(const PeriodicTask&) = delete;
    PeriodicTask& operator=(const PeriodicTask&) = delete;

    // A failure is logged once, and the task continues.
    virtual void start();
    // Moves the next run. From any thread; it has no effect on a task that is not started.
    void runIn(std::chrono::nanoseconds delay);
    void wake() { runIn({}); }
    // Runs the work once on the calling thread, whether or not the task was started.
    Result<void> step();
    // Starts no further run, and returns at once.
    void hold();
    bool isHeld() const;
    // Holds the task and waits for a running step. Idempotent.
    void stop();

protected:
    Result<void> reschedule(const Result<NextRun>& next);
    void stepAndLog() { logOutcome(step(), m_lastFailure); }
    // Logs a failure unless it repeats `lastFailure`, which it updates.
    void logOutcome(const Result<void>& outcome, std::string& lastFailure);

private:
    friend class Scheduler;

    const Options m_options;
    const Work m_work;
    std::mutex m_stepMutex;
    const std::shared_ptr<Scheduler> m_scheduler; // its mutex guards what follows
    std::chrono::steady_clock::time_point m_due;
    std::string m_lastFailure;
    bool m_stopping = false;
    bool m_running = false;
};

} // namespace tekil::jobs
