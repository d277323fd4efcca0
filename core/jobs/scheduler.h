// Threads that periodic tasks share. A free thread runs the task that is due first.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace tekil::jobs {

class PeriodicTask;

class Scheduler {
public:
    // Each task that starts adds a thread, up to `threads`.
    Scheduler(std::string name, std::size_t threads, int niceness)
        : m_name(std::move(name)), m_most(threads), m_niceness(niceness)
    {
    }
    ~Scheduler();

private:
    friend class PeriodicTask;
    void serve();

    const std::string m_name;
    const std::size_t m_most;
    const int m_niceness;
    std::mutex m_mutex; // guards what follows, and the tasks' schedules
    std::condition_variable m_changed, m_finished;
    std::vector<PeriodicTask*> m_tasks;
    std::vector<std::thread> m_threads;
    bool m_isEnding = false;
};

} // namespace tekil::jobs
