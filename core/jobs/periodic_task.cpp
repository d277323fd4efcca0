#include "core/jobs/periodic_task.h"

#include "core/db/connect_failures.h"

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

#include <utility>

namespace tekil::jobs {

namespace {

constexpr std::chrono::milliseconds kInterruptAfter{100};
constexpr std::size_t kThreadNameLength = 15;

} // namespace

PeriodicTask::PeriodicTask(Options options, Work work)
    : m_options(std::move(options)), m_work(std::move(work)),
      m_scheduler(m_options.scheduler ? m_options.scheduler
                                      : std::make_shared<Scheduler>(m_options.name, 1, m_options.niceness))
{
    TEKIL_CHECK(m_options.period.count() > 0);
}

PeriodicTask::~PeriodicTask()
{
    stop();
}

void PeriodicTask::start()
{
    runIn(m_options.startsAtOnce ? std::chrono::milliseconds(0) : m_options.period);
    const std::lock_guard lock(m_scheduler->m_mutex);
    if (!m_stopping)
        m_scheduler->m_tasks.push_back(this);
    if (m_scheduler->m_threads.size() < m_scheduler->m_most)
        m_scheduler->m_threads.emplace_back(&Scheduler::serve, m_scheduler.get());
    m_scheduler->m_changed.notify_all();
}

void PeriodicTask::runIn(std::chrono::nanoseconds delay)
{
    const std::lock_guard lock(m_scheduler->m_mutex);
    m_due = std::chrono::steady_clock::now() + delay;
    m_scheduler->m_changed.notify_all();
}

Result<void> PeriodicTask::reschedule(const Result<NextRun>& next)
{
    if (next && *next)
        runIn(**next);
    return next ? Result<void>() : next.error();
}

void PeriodicTask::logOutcome(const Result<void>& outcome, std::string& lastFailure)
{
    const std::lock_guard lock(m_scheduler->m_mutex);
    if (!outcome && outcome.error().detail != lastFailure && !m_stopping)
        db::logFailure("the task \"" + m_options.name + "\" failed and will be retried", outcome.error());
    lastFailure = outcome ? std::string() : outcome.error().detail;
}

Result<void> PeriodicTask::step()
{
    const std::lock_guard lock(m_stepMutex);
    return m_work();
}

void PeriodicTask::hold()
{
    std::unique_lock lock(m_scheduler->m_mutex);
    const bool abandons = !std::exchange(m_stopping, true) && m_running;
    std::erase(m_scheduler->m_tasks, this);
    lock.unlock();
    if (abandons && m_options.onHold)
        m_options.onHold();
}

bool PeriodicTask::isHeld() const
{
    const std::lock_guard lock(m_scheduler->m_mutex);
    return m_stopping;
}

void PeriodicTask::stop()
{
    hold();
    std::unique_lock lock(m_scheduler->m_mutex);
    while (!m_scheduler->m_finished.wait_for(lock, kInterruptAfter, [this] { return !m_running; }))
        if (m_options.interrupt) {
            lock.unlock();
            m_options.interrupt();
            lock.lock();
        }
}

std::shared_ptr<Scheduler> timers()
{
    static const auto shared = std::make_shared<Scheduler>("timers", 1, 0);
    return shared;
}

Scheduler::~Scheduler()
{
    std::unique_lock lock(m_mutex);
    m_isEnding = true;
    m_changed.notify_all();
    lock.unlock();
    for (std::thread& thread : m_threads)
        thread.join();
}

void Scheduler::serve()
{
    pthread_setname_np(pthread_self(), m_name.substr(0, kThreadNameLength).c_str());
    if (m_niceness != 0)
        setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), m_niceness);
    for (std::unique_lock lock(m_mutex); !m_isEnding;) {
        PeriodicTask* task = nullptr;
        for (PeriodicTask* each : m_tasks)
            if (!each->m_running && (task == nullptr || each->m_due < task->m_due))
                task = each;
        const auto now = std::chrono::steady_clock::now();
        const auto due = task != nullptr ? task->m_due : now + std::chrono::hours(1);
        if (task == nullptr || due > now) {
            m_changed.wait_until(lock, due);
            continue;
        }
        task->m_running = true;
        lock.unlock();
        task->stepAndLog();
        lock.lock();
        task->m_running = false;
        if (const auto period = task->m_options.period; task->m_due == due)
            task->m_due += period * ((std::chrono::steady_clock::now() - due) / period + 1);
        m_finished.notify_all();
        m_changed.notify_all();
    }
}

} // namespace tekil::jobs
