// Commits each attempt under its lease, before the first byte is sent.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

class AttemptStep : public Step {
public:
    using Step::Step;
    Result<void> run(db::Connection& connection, Batch& batch) override;
    void fail(const Batch& batch, const Error& error) override;

private:
    void notOpened(const OperationPtr& operation, Stage next);
};

} // namespace tekil::operations
