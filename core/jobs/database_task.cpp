#include "core/jobs/database_task.h"

#include "sql_queries.h"

#include <bit>

namespace tekil::jobs {

DatabaseTask::DatabaseTask(const Options& options, DatabaseWork work)
    : PeriodicTask({.name = options.name,
                    .period = options.period,
                    .niceness = options.niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { cancel(); },
                    .interrupt = [this] { cancel(); }},
                   [this, work = std::move(work)] { return runOnce(work); }),
      m_cancels(options.cancelsAtShutdown),
      m_connection(options.dsn, options.settings.value_or(batchSettings(options.name)))
{
}

Result<void> DatabaseTask::runOnce(const DatabaseWork& work)
{
    const auto connection = m_connection.get();
    if (!connection)
        return connection.error();
    // As a lane does: plans made while the tables were almost empty must not last until the next ANALYZE.
    if (std::has_single_bit(m_runs++))
        if (const auto dropped = (*connection)->run(sql::db::forgetPlans, {}, db::Mode::Reads); !dropped)
            return dropped.error();
    return reschedule(work(**connection));
}

void DatabaseTask::cancel()
{
    if (m_cancels)
        m_connection.shutDown();
}

} // namespace tekil::jobs
