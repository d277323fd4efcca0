// Queue dispatch: another engine sends the operation, and its client waits here. It is followed to its outcome even
// when no client waits, so that the outcome can be written again after lost commits.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

class QueueFollower {
public:
    QueueFollower(Context& context, Flow& flow) : m_context(context), m_flow(flow) {}

    void follow(const OperationPtr& operation);
    // Responds to the clients whose wait is over. Returns the database poll, if one is due; it must be run or failed.
    std::optional<jobs::Chore> tick();

private:
    Result<void> poll(db::Connection& connection, const std::vector<Uuid>& ids);
    void polled();

    Context& m_context;
    Flow& m_flow;
    std::mutex m_mutex;
    std::unordered_map<Uuid, OperationPtr> m_followed;
    std::chrono::nanoseconds m_nextPoll{}, m_nextFullPoll{};
};

} // namespace tekil::operations
