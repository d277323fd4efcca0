#include "core/db/rebuild_locks.h"

#include "sql_queries.h"

#include <algorithm>
#include <utility>

namespace tekil::db {

Result<void> RebuildLocks::take(Transaction& transaction, const Schema& schema)
{
    if (!std::exchange(m_isRetry, true))
        return {};
    std::vector<std::string> sources;
    for (const sql::Routine& routine : schema.routines)
        if (routine.text.find("trigger ") != std::string_view::npos)
            sources.emplace_back(routine.text);
    const auto rows = transaction.run(sql::db::rebuildLocks, Params().add(sources));
    if (!rows)
        return rows.error();
    std::vector<std::string> statements;
    for (int row = 0; row < rows->count(); ++row)
        statements.emplace_back(rows->text(row, 0));
    std::ranges::stable_sort(statements, {}, [this](const std::string& statement) {
        return std::ranges::find(m_contended, statement) - m_contended.begin();
    });
    for (const std::string& statement : statements) {
        if (const auto locked = transaction.exec(statement); !locked) {
            std::erase(m_contended, statement);
            m_contended.insert(m_contended.begin(), statement);
            return locked.error();
        }
    }
    return {};
}

} // namespace tekil::db
