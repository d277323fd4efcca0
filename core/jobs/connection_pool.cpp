#include "core/jobs/connection_pool.h"

#include "sql_queries.h"

#include <bit>

namespace tekil::jobs {

ConnectionPool::ConnectionPool(const std::string& dsn, const db::ConnectionSettings& settings, std::size_t size,
                               int niceness)
    : scheduler(std::make_shared<Scheduler>("background", size, niceness))
{
    while (m_slots.size() < size)
        m_free.push_back(&m_slots.emplace_back(dsn, settings));
    // A shared connection is used dozens of times a second, so it would plan every job eight times as the engine
    // starts.
    constexpr std::uint64_t kSkippedUses = 257;
    if (size > 1)
        for (Slot& slot : m_slots)
            slot.uses = kSkippedUses;
}

Result<void> ConnectionPool::Slot::run(const Work& work)
{
    const auto opened = connection.get();
    if (!opened)
        return opened.error();
    // As a lane does: plans made while the tables were almost empty must not last until the next ANALYZE.
    if (std::has_single_bit(uses++))
        if (const auto dropped = (*opened)->run(sql::db::forgetPlans, {}, db::Mode::Reads); !dropped)
            return dropped.error();
    return work(**opened);
}

ConnectionPool::Slot* ConnectionPool::take(const std::function<bool()>& givesUp)
{
    std::unique_lock lock(m_mutex);
    const auto place = m_waiting.emplace(m_waiting.end());
    const auto isServed = [&] { return place == m_waiting.begin() && !m_free.empty(); };
    bool served = isServed();
    while (!served && !givesUp())
        served = m_changed.wait_for(lock, std::chrono::milliseconds(50), isServed);
    Slot* slot = nullptr;
    if (served) {
        slot = m_free.back();
        m_free.pop_back();
    }
    m_waiting.erase(place);
    m_changed.notify_all();
    return slot;
}

Result<void> ConnectionPool::use(const Work& work, const std::function<bool()>& givesUp)
{
    Slot* slot = take(givesUp);
    if (slot == nullptr)
        return Error{ErrorCode::Draining, "the job is shutting down"};
    auto done = slot->run(work);
    const std::lock_guard lock(m_mutex);
    m_free.push_back(slot);
    m_changed.notify_all();
    return done;
}

void ConnectionPool::shutDown()
{
    for (Slot& slot : m_slots)
        slot.connection.shutDown();
}

} // namespace tekil::jobs
