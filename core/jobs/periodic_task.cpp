#include "core/jobs/periodic_task.h"

#include <pthread.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

namespace tekil::jobs {

namespace {

constexpr std::chrono::milliseconds kInterruptAfter{100};
constexpr std::size_t kThreadNameLength = 15;

} // namespace

PeriodicTask::PeriodicTask(Options options, Work work) : m_options(std::move(options)), m_work(std::move(work))
{
    TEKIL_CHECK(m_options.period.count() > 0);
}

PeriodicTask::~PeriodicTask()
{
    stop();
}

void PeriodicTask::start()
{
    TEKIL_CHECK(!m_thread.joinable());
    m_thread = std::thread([this] { run(); });
}

Result<void> PeriodicTask::step()
{
    const std::lock_guard lock(m_stepMutex);
    return m_work();
}

void PeriodicTask::stop()
{
    std::unique_lock lock(m_mutex);
    m_stopping = true;
    m_changed.notify_all();
    while (!m_changed.wait_for(lock, kInterruptAfter, [this] { return !m_running; }))
        if (m_options.interrupt)
            m_options.interrupt();
    lock.unlock();
    if (m_thread.joinable())
        m_thread.join();
}

void PeriodicTask::run()
{
    pthread_setname_np(pthread_self(), m_options.name.substr(0, kThreadNameLength).c_str());
    if (m_options.niceness != 0)
        setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), m_options.niceness);
    std::string lastFailure;
    auto due = std::chrono::steady_clock::now() + m_options.period;
    std::unique_lock lock(m_mutex);
    while (!m_changed.wait_until(lock, due, [this] { return m_stopping; })) {
        m_running = true;
        lock.unlock();
        const Result<void> done = step();
        lock.lock();
        m_running = false;
        m_changed.notify_all();
        if (!done && done.error().detail != lastFailure && !m_stopping)
            spdlog::warn("{} task failed and will be retried: {}", m_options.name, done.error().detail);
        lastFailure = done ? std::string() : done.error().detail;
        due += m_options.period * ((std::chrono::steady_clock::now() - due) / m_options.period + 1);
    }
}

} // namespace tekil::jobs
