// Runs a function at a fixed rate on its own thread. Runs never overlap, and missed runs are not made up.
#pragma once

#include "core/base/result.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

namespace tekil::jobs {

class PeriodicTask {
public:
    struct Options {
        std::string name; // of the thread and in the log
        std::chrono::milliseconds period{1'000};
        int niceness = 0;
        std::function<void()> interrupt = {}; // called by stop(), repeatedly, until a running step returns
    };
    using Work = std::function<Result<void>()>;

    PeriodicTask(Options options, Work work);
    ~PeriodicTask();
    PeriodicTask(const PeriodicTask&) = delete;
    PeriodicTask& operator=(const PeriodicTask&) = delete;

    // The first run is one period later. A failure is logged once, and the task continues.
    void start();
    // Runs the work once on the calling thread, whether or not the task was started.
    Result<void> step();
    // Waits for the thread. Idempotent.
    void stop();

private:
    void run();

    const Options m_options;
    const Work m_work;
    std::mutex m_stepMutex;
    std::mutex m_mutex; // guards the two flags
    std::condition_variable m_changed;
    bool m_stopping = false;
    bool m_running = false;
    std::thread m_thread;
};

} // namespace tekil::jobs
