// Limits how many operations of one provider are being sent, so that a mass refund does not fill the connections that
// charges need. The others wait in arrival order. Thread-safe.
#pragma once

#include "core/payments/pipeline/context.h"

#include <deque>
#include <map>
#include <mutex>
#include <unordered_set>

namespace tekil::operations {

class Turns {
public:
    // They get half of the connections, and at least 32 turns. False: it waits until release() returns it.
    bool take(const OperationPtr& operation, const providers::Sender& sender)
    {
        const std::size_t most = std::max<std::size_t>(32, sender ? sender.row().maxConcurrency / 2 : 0);
        const std::lock_guard lock(m_mutex);
        Provider& provider = m_providers[operation->call.providerId];
        if (provider.sending.size() >= most && !provider.sending.contains(operation->id)) {
            provider.waiting.push_back(operation);
            return false;
        }
        provider.sending.insert(operation->id);
        return true;
    }

    // The operation that gets this one's turn, if any.
    OperationPtr release(const Operation& operation)
    {
        const std::lock_guard lock(m_mutex);
        Provider& provider = m_providers[operation.call.providerId];
        if (provider.sending.erase(operation.id) == 0 || provider.waiting.empty())
            return nullptr;
        OperationPtr next = std::move(provider.waiting.front());
        provider.waiting.pop_front();
        provider.sending.insert(next->id);
        return next;
    }

private:
    struct Provider {
        std::unordered_set<Uuid> sending;
        std::deque<OperationPtr> waiting;
    };

    std::mutex m_mutex;
    std::map<std::int64_t, Provider> m_providers;
};

} // namespace tekil::operations
