// Takes a provider's test account through every kind of call (docs/certification.md).
#pragma once

#include "core/admin/certification/finding.h"
#include "core/db/connection.h"
#include "core/providers/sender.h"

namespace tekil::certify {

struct Options {
    Money amount; // of each test payment; about a quarter of it is refunded or captured
    std::chrono::milliseconds wait; // for each result that may lag: a search, an event or a report
    std::string token, declinedToken, customer; // empty: the provider's test cards
    std::function<void(const std::string& url)> onPage; // if set, a person pays this page
    std::function<void(const Finding&)> onFinding;
    std::function<bool()> isStopping; // skips the remaining checks, but not the cleanup
};

// Blocks until every check has its finding. The caller must have passed checkSandbox().
Result<void> runChecks(db::Connection& owner, const providers::Sender& sender, const Options& options);

} // namespace tekil::certify
