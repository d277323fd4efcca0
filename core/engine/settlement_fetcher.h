// Fetches providers' settlement data when it is due (role reconcile). A lease gives each step to one engine.
#pragma once

#include "core/jobs/connection_pool.h"
#include "core/jobs/periodic_task.h"
#include "core/providers/provider_registry.h"
#include "core/reconciliation/fetch/fetch_step.h"

namespace tekil::engine {

// hold() abandons a running step and releases its lease.
class SettlementFetcher : public jobs::PeriodicTask {
public:
    SettlementFetcher(jobs::ConnectionPool& pool, providers::ProviderRegistry& providers, const std::string& dsn,
                      Uuid instance, int niceness, std::function<bool()> mayWork);
    ~SettlementFetcher() override { stop(); }

private:
    Result<void> fetchDue();
    Result<void> runStep(const fetch::Step& step, std::optional<fetch::Failure>& failure);

    jobs::ConnectionPool& m_pool; // only for leases, because a step may take minutes
    providers::ProviderRegistry& m_providers;
    const Uuid m_instance;
    jobs::JobConnection m_importer; // open only while steps are due
};

} // namespace tekil::engine
