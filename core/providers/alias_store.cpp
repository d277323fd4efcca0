#include "core/providers/alias_store.h"

#include "sql_queries.h"

namespace tekil::providers {

void AliasBatch::add(Uuid operationId, const std::string& reference, const std::vector<std::string>& aliases,
                     bool isLate)
{
    for (const std::string& alias : aliases) {
        m_operationIds.push_back(operationId);
        m_references.push_back(reference);
        m_aliases.push_back(alias);
        m_late.push_back(isLate);
    }
}

Result<void> AliasBatch::store(db::Connection& connection) const
{
    if (m_aliases.empty())
        return {};
    const auto stored = connection.run(sql::providers::keepAliases,
                                       db::Params().add(m_operationIds).add(m_references).add(m_aliases).add(m_late));
    return stored ? Result<void>() : stored.error();
}

} // namespace tekil::providers
