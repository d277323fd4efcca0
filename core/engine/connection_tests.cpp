#include "core/engine/connection_tests.h"

#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

ConnectionTests::ConnectionTests(providers::ProviderRegistry& providers, jobs::ChoreLane& lane)
    : ChoreTask("connection tests", std::chrono::seconds(1), lane,
                std::bind_front(&ConnectionTests::takeRequested, this)),
      m_providers(providers), m_results(lane)
{
}

Result<jobs::NextRun> ConnectionTests::takeRequested(db::Connection& connection)
{
    const auto rows = connection.run(sql::providers::takeTests);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const std::int64_t id = rows->int64(row, 0);
        const auto store = [lane = &m_results, id, startedAt = std::string(rows->text(row, 1))](
                               const std::string& result, const std::string& detail) {
            const auto write = [id, startedAt, result, detail](db::Connection& own) -> Result<void> {
                auto done = own.run(sql::providers::endTest,
                                    db::Params().add(id).add(startedAt).add(result).add(detail));
                if (done)
                    done = own.run(sql::engine::doorbell, {}, db::Mode::Reads);
                return done ? Result<void>() : done.error();
            };
            if (!lane->push({write}))
                spdlog::warn("cannot store the connection test of provider {}: the task queue is full", id);
        };
        const auto sender = m_providers.load(connection, id);
        if (!sender)
            store("unusable", sender.error().detail);
        else if (!sender->isInternal())
            sender->testConnection(store);
    }
    return jobs::NextRun();
}

} // namespace tekil::engine
