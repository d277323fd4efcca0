// The last step: records and posts each outcome, and responds to the client.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

// An outcome as tekil.finish_operations takes it.
struct Report {
    Uuid operationId;
    std::int64_t epoch = 0;
    const Outcome& outcome;
    const Attempt& attempt;
    const providers::TextFields& method; // its token is masked in the stored response
};
// For operations.finish.
db::Arguments argumentsOf(const Report& report, Uuid instance, const std::optional<SecretsKey>& key);
// For providers.keep_bank_references, which must run before the finish.
std::vector<db::Arguments> bankReferenceArguments(Uuid id, const providers::ChargeOutcome& outcome);

class FinishStep : public Step {
public:
    using Step::Step;
    Result<void> run(db::Connection& connection, Batch& batch) override;
    void fail(const Batch& batch, const Error& error) override;

    // Fails a checkout unless its page has arrived. It needs no lease, so another step may own the operation.
    Result<void> failWithoutPage(db::Connection& connection, Uuid checkout) const;

private:
    // Takes those that it has completed out of the batch.
    Result<void> completeOrdinary(db::Connection& connection, Batch& batch);
    void recorded(const OperationPtr& operation, const db::Rows& rows, int row);
};

} // namespace tekil::operations
