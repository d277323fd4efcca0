#include "core/recovery/lost_commits.h"

#include "core/base/json.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::recovery {

Result<void> LostCommits::raiseAlarm(db::Connection& connection)
{
    const std::string what = m_pipeline.watch().whatWasLost();
    db::Params params;
    params.add("commits_lost").addNull().add(what);
    params.add(JsonWriter()
                   .member("what", what)
                   .number("remembered", static_cast<std::int64_t>(m_pipeline.watch().remembered().size()))
                   .boolean("remembersAll", m_pipeline.watch().remembersAll())
                   .take());
    const auto opened = connection.run(sql::cases::open, params.add(m_instance));
    return opened ? Result<void>() : opened.error();
}

Result<void> LostCommits::findMissing(db::Connection& connection, std::chrono::nanoseconds intactAt)
{
    std::vector<Uuid> ids = m_refunds.remembered();
    for (const payments::OperationPtr& operation : m_pipeline.watch().remembered())
        if (operation->accepted)
            ids.push_back(operation->id);
    const auto missing = connection.run(sql::recovery::countMissing, db::Params().add(ids), db::Mode::Reads);
    if (!missing)
        return missing.error();
    if (missing->int64(0, 0) > 0)
        m_pipeline.watch().rowsAreGone(missing->int64(0, 0), intactAt);
    return {};
}

Result<void> LostCommits::step(db::Connection& connection)
{
    if (!m_pipeline.halted())
        return {};
    if (!m_isTold) {
        if (auto marked = m_restores.reportLostCommits(); !marked)
            return marked;
        if (const auto told = raiseAlarm(connection); !told)
            return told;
        m_isTold = true;
    }
    if (!m_isRestored) {
        auto restored = m_pipeline.restoreLost(connection);
        if (!restored)
            return restored.error();
        m_toAsk = *std::move(restored);
        m_isRestored = true;
        if (!m_pipeline.watch().remembersAll())
            spdlog::critical("more commits were lost than this engine remembers, so it has stopped sending; reconcile "
                             "the providers' settlement files, then restart it");
    }
    const auto unasked = connection.run(sql::recovery::countUnasked, db::Params().add(m_toAsk), db::Mode::Reads);
    if (!unasked)
        return unasked.error();
    if (unasked->int64(0, 0) > 0)
        return {};
    if (!m_refundsRestored) { // only now, because a refund needs its Completed payment
        if (auto restored = m_refunds.restore(connection); !restored)
            return restored;
        m_refundsRestored = true;
    }
    if (!m_pipeline.watch().remembersAll())
        return {};
    spdlog::critical("all {} recent payments have had a status inquiry; resuming", m_toAsk.size());
    m_isTold = m_isRestored = m_refundsRestored = false;
    m_toAsk.clear();
    m_pipeline.watch().recovered();
    return {};
}

} // namespace tekil::recovery
