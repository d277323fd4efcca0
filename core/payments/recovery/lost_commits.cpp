#include "core/payments/recovery/lost_commits.h"

#include "core/base/json.h"
#include "core/payments/pipeline/rewrite.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <unordered_set>

namespace tekil::recovery {

namespace {

Result<db::Rows> unfinished(db::Connection& connection, const operations::Batch& batch)
{
    return connection.run(sql::recovery::unfinished,
                          db::Params().add(operations::column<Uuid>(batch, &operations::Operation::id)),
                          db::Mode::Reads);
}

} // namespace

Result<void> LostCommits::raiseAlarm(db::Connection& connection)
{
    const std::string what = m_context.watch.whatWasLost();
    db::Params params;
    params.add("commits_lost").addNull().add(what);
    params.add(JsonWriter()
                   .member("what", what)
                   .number("remembered", static_cast<std::int64_t>(m_context.watch.remembered().size()))
                   .boolean("remembersAll", m_context.watch.remembersAll())
                   .take());
    const auto opened = connection.run(sql::cases::open, params.add(m_context.options.instance));
    return opened ? Result<void>() : opened.error();
}

Result<bool> LostCommits::findMissing(db::Connection& connection, std::chrono::nanoseconds intactAt)
{
    const auto rows = unfinished(connection, m_context.watch.remembered());
    if (!rows)
        return rows.error();
    std::int64_t missing = 0;
    for (int row = 0; row < rows->count(); ++row)
        missing += rows->boolean(row, 1) ? 1 : 0;
    // An older one is covered by the heartbeats after it, and its record may have expired.
    if (const auto request = m_context.watch.immediateAfter(intactAt - std::chrono::minutes(1))) {
        const auto stored = connection.run(sql::recovery::hasRecord, db::Params().add(*request), db::Mode::Reads);
        if (!stored)
            return stored.error();
        missing += stored->boolean(0, 0) ? 0 : 1;
    }
    if (missing > 0)
        m_context.watch.rowsAreGone(missing, intactAt);
    return m_context.watch.lost();
}

Result<void> LostCommits::rewrite(db::Connection& connection, bool dependents)
{
    operations::Batch batch = m_context.watch.remembered();
    const auto rows = unfinished(connection, batch);
    if (!rows)
        return rows.error();
    std::unordered_set<Uuid>
        open; // a final one must not be claimed again, although retention may have deleted its record
    for (int row = 0; row < rows->count(); ++row)
        open.insert(rows->uuid(row, 0));
    std::erase_if(batch, [&](const auto& operation) {
        return operation->isNewPayment() == dependents || !open.contains(operation->id);
    });
    if (auto done = operations::rewrite(m_context, m_flow, connection, batch); !done)
        return done;
    for (const operations::OperationPtr& operation : batch)
        m_toAsk.push_back(operation->id);
    m_phase = dependents ? Phase::Resume : Phase::Dependents;
    return {};
}

Result<void> LostCommits::step(db::Connection& connection)
{
    if (!m_context.halted())
        return {};
    if (m_phase == Phase::Report) {
        if (auto marked = m_restores.reportLostCommits(); !marked)
            return marked;
        if (auto raised = raiseAlarm(connection); !raised)
            return raised;
        if (!m_context.watch.remembersAll())
            spdlog::critical("more commits were lost than this engine remembers, so it has stopped sending; reconcile "
                             "the providers' settlement files, then restart it");
        m_phase = Phase::Payments;
    }
    while (true) {
        const auto unasked = connection.run(sql::recovery::countUnasked, db::Params().add(m_toAsk), db::Mode::Reads);
        if (!unasked || unasked->int64(0, 0) > 0)
            return unasked ? Result<void>() : unasked.error();
        if (m_phase == Phase::Resume)
            break;
        if (auto done = rewrite(connection, m_phase == Phase::Dependents); !done)
            return done;
    }
    if (!m_context.watch.remembersAll())
        return {};
    spdlog::critical("all {} recent payments have had a status inquiry; resuming", m_toAsk.size());
    m_phase = Phase::Report;
    m_toAsk.clear();
    m_context.watch.recovered();
    return {};
}

} // namespace tekil::recovery
