// Periodic tasks that start and stop together.
#pragma once

#include "core/jobs/periodic_task.h"

#include <algorithm>
#include <memory>
#include <vector>

namespace tekil::jobs {

class TaskGroup {
public:
    void add(PeriodicTask& task) { m_tasks.push_back(&task); } // not owned
    void add(std::unique_ptr<PeriodicTask> task) { add(*m_owned.emplace_back(std::move(task))); }

    void start() { std::ranges::for_each(m_tasks, &PeriodicTask::start); }
    void hold() { std::ranges::for_each(m_tasks, &PeriodicTask::hold); }
    void stop()
    {
        hold();
        std::ranges::for_each(m_tasks, &PeriodicTask::stop);
    }

private:
    std::vector<PeriodicTask*> m_tasks;
    std::vector<std::unique_ptr<PeriodicTask>> m_owned;
};

} // namespace tekil::jobs
