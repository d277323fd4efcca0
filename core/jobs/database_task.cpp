#include "core/jobs/database_task.h"

namespace tekil::jobs {

DatabaseTask::DatabaseTask(const Options& options, DatabaseWork work)
    : PeriodicTask({.name = options.name,
                    .period = options.period,
                    .niceness = options.niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { cancel(); },
                    .interrupt = [this] { cancel(); },
                    .scheduler = options.shared != nullptr ? options.shared->scheduler : nullptr},
                   [this, shared = options.shared, work = std::move(work)] {
                       return (shared != nullptr ? *shared : m_own)
                           .use([&](db::Connection& connection) { return reschedule(work(connection)); },
                                [this] { return isHeld(); });
                   }),
      m_cancels(options.cancelsAtShutdown),
      m_own(options.dsn, options.settings.value_or(batchSettings(options.name)), 1)
{
}

void DatabaseTask::cancel()
{
    if (m_cancels)
        m_own.shutDown();
}

} // namespace tekil::jobs
