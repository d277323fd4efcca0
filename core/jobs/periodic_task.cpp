#include "core/jobs/periodic_task.h"

#include <pthread.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

#include <utility>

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
    runIn(m_options.startsAtOnce ? std::chrono::milliseconds(0) : m_options.period);
    m_thread = std::thread([this] { run(); });
}

void PeriodicTask::runIn(std::chrono::nanoseconds delay)
{
    const std::lock_guard lock(m_mutex);
    m_due = std::chrono::steady_clock::now() + delay;
    m_changed.notify_all();
}

Result<void> PeriodicTask::reschedule(const Result<NextRun>& next)
{
    if (next && *next)
        runIn(**next);
    return next ? Result<void>() : next.error();
}

void PeriodicTask::logOutcome(const Result<void>& outcome, std::string& lastFailure)
{
    const std::lock_guard lock(m_mutex);
    if (!outcome && outcome.error().detail != lastFailure && !m_stopping)
        spdlog::warn("{} task failed and will be retried: {}", m_options.name, outcome.error().detail);
    lastFailure = outcome ? std::string() : outcome.error().detail;
}

Result<void> PeriodicTask::step()
{
    const std::lock_guard lock(m_stepMutex);
    return m_work();
}

void PeriodicTask::hold()
{
    std::unique_lock lock(m_mutex);
    const bool abandons = !std::exchange(m_stopping, true) && m_running;
    m_changed.notify_all();
    lock.unlock();
    if (abandons && m_options.onHold)
        m_options.onHold();
}

bool PeriodicTask::isHeld() const
{
    const std::lock_guard lock(m_mutex);
    return m_stopping;
}

void PeriodicTask::stop()
{
    hold();
    std::unique_lock lock(m_mutex);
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
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        const auto due = m_due;
        if (m_changed.wait_until(lock, due, [&] { return m_stopping || m_due != due; }))
            continue;
        m_running = true;
        lock.unlock();
        stepAndLog();
        lock.lock();
        m_running = false;
        m_changed.notify_all();
        if (m_due == due)
            m_due += m_options.period * ((std::chrono::steady_clock::now() - due) / m_options.period + 1);
    }
}

} // namespace tekil::jobs
