// The second step: tekil.accept_claims checks and reserves. If a provider connection is ready, a charge's first
// attempt commits with it.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

class AcceptStep : public Step {
public:
    using Step::Step;
    Result<void> run(db::Connection& connection, Batch& batch) override;
    void fail(const Batch& batch, const Error& error) override;

private:
    bool isQueued(const Operation& operation) const;
    void takeReadySlot(Operation& operation) const;
    Result<db::Rows> accept(db::Connection& connection, const Batch& batch) const;
    void accepted(const OperationPtr& operation, const db::Rows& rows, int row, std::chrono::nanoseconds began);
    void notAccepted(const OperationPtr& operation, const db::Rows& rows, int row);
    void dropClaim(const OperationPtr& operation, std::string_view why, Response response);
};

} // namespace tekil::operations
