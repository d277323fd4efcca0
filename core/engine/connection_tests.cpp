#include "core/engine/connection_tests.h"

#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

Result<jobs::NextRun> testConnections(providers::ProviderRegistry* providers, jobs::ChoreLane* lane,
                                      db::Connection& connection)
{
    const auto rows = connection.run(sql::providers::takeTests);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const std::int64_t id = rows->int64(row, 0);
        const auto store = [lane, id, startedAt = std::string(rows->text(row, 1))](const std::string& result,
                                                                                   const std::string& detail) {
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
        const auto sender = providers->load(connection, id);
        if (!sender)
            store("unusable", sender.error().detail);
        else if (!sender->isInternal())
            sender->testConnection(store);
    }
    return jobs::NextRun();
}

} // namespace tekil::engine
