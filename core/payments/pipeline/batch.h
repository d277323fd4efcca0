// What the steps of the pipeline share: putting rows back to their operations, and arrays of a batch.
#pragma once

#include "core/db/arguments.h"
#include "core/db/connection.h"
#include "core/payments/pipeline/operation.h"

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

namespace tekil::operations {

using Batch = std::vector<OperationPtr>;

inline constexpr int kMaxTries = 8; // of a step that must be done again because somebody else was in the way

inline std::string milliseconds(std::chrono::milliseconds time) // an interval's text
{
    return std::to_string(time.count()) + " ms";
}

// Puts each row to its operation by the operation id in the given column.
class ByOperation {
public:
    explicit ByOperation(const Batch& batch)
    {
        for (const OperationPtr& operation : batch)
            m_operations.emplace(operation->id, operation);
    }
    OperationPtr take(Uuid id) // null if it is not in the batch
    {
        const auto found = m_operations.find(id);
        if (found == m_operations.end())
            return nullptr;
        OperationPtr operation = std::move(found->second);
        m_operations.erase(found);
        return operation;
    }
    Batch rest() const
    {
        Batch left;
        for (const auto& [id, operation] : m_operations)
            left.push_back(operation);
        return left;
    }

private:
    std::unordered_map<Uuid, OperationPtr> m_operations;
};

// One array parameter of a statement over the batch.
template <class Value, class Get>
std::vector<Value> column(const Batch& batch, Get get)
{
    std::vector<Value> values;
    values.reserve(batch.size());
    for (const OperationPtr& operation : batch)
        values.emplace_back(std::invoke(get, *operation));
    return values;
}

// The first two parameters of every fenced statement.
inline db::Params idsAndEpochs(const Batch& batch)
{
    db::Params params;
    params.add(column<Uuid>(batch, &Operation::id)).add(column<std::int64_t>(batch, &Operation::epoch));
    return params;
}

} // namespace tekil::operations
