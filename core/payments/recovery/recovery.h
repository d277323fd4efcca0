// The role "recovery": takes over what is due and hands it to the pipeline, and asks for what has failed once more.
#pragma once

#include "core/jobs/chore_task.h"
#include "core/payments/pipeline/pipeline.h"
#include "core/payments/recovery/takeover_size.h"

#include <chrono>
#include <map>

namespace tekil::recovery {

class Recovery : public jobs::ChoreTask {
public:
    explicit Recovery(operations::Pipeline& pipeline);

private:
    Result<jobs::NextRun> takeOver(db::Connection& connection);
    // Failed payments that may have been captured all the same.
    Result<void> askFailed(db::Connection& connection, const std::vector<std::int64_t>& shut);
    void goOn(const db::Rows& rows, int row);

    operations::Pipeline& m_pipeline;
    operations::Context& m_context;
    struct Seen {
        TakeoverSize size;
        std::int64_t left = 0; // when it was measured
        std::int64_t leftLast = 0; // at the last look
    };
    std::map<std::int64_t, Seen> m_seen; // by provider; of the chores' thread
    std::chrono::nanoseconds m_lookedAt{};
};

} // namespace tekil::recovery
