// The first step: claims the key, or responds from the key's record.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

// Returns the id and provider of each operation whose key was free and that may be executed.
// Without `closedProviders`, they are being written again after lost commits, and a pause does not stop them.
Result<db::Rows> claimKeys(db::Connection& connection, const Batch& batch, const Options& options,
                           const std::optional<std::vector<std::int64_t>>& closedProviders,
                           const std::multimap<std::string, std::int64_t, std::less<>>& pausedEndpoints = {});

class ClaimStep : public Step {
public:
    using Step::Step;
    Result<void> run(db::Connection& connection, Batch& batch) override;
    void fail(const Batch& batch, const Error& error) override;

    // For an overloaded engine: responds to repeats, claims nothing, and gives new requests the refusal.
    Result<void> replayOnly(db::Connection& connection, const Batch& batch, const Response& refusal);

private:
    void claimed(const OperationPtr& operation, std::int64_t providerId, Parties parties);
    void notClaimed(const OperationPtr& operation, const db::Rows& rows, int row);
    Response responseToRepeat(const Operation& operation, const db::Rows& rows, int row);
    std::optional<Response> refusalOf(const Operation& operation, const db::Rows& rows, int row) const;
};

} // namespace tekil::operations
