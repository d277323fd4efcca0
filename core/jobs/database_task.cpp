#include "core/jobs/database_task.h"

namespace tekil::jobs {

DatabaseTask::DatabaseTask(const Options& options, DatabaseWork work)
    : PeriodicTask({.name = options.name,
                    .period = options.period,
                    .niceness = options.niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { cancel(); },
                    .interrupt = [this] { cancel(); }},
                   [this, work = std::move(work)] {
                       const auto connection = m_connection.get();
                       return connection ? reschedule(work(**connection)) : connection.error();
                   }),
      m_cancels(options.cancelsAtShutdown),
      m_connection(options.dsn, options.settings.value_or(batchSettings(options.name)))
{
}

void DatabaseTask::cancel()
{
    if (m_cancels)
        m_connection.shutDown();
}

} // namespace tekil::jobs
