// Runs the connection tests that operators request in the console, which has no key for the providers' credentials.
#pragma once

#include "core/jobs/chore_task.h"
#include "core/providers/provider_registry.h"

namespace tekil::engine {

class ConnectionTests : public jobs::ChoreTask {
public:
    ConnectionTests(providers::ProviderRegistry& providers, jobs::ChoreLane& lane);

private:
    Result<jobs::NextRun> takeRequested(db::Connection& connection);

    providers::ProviderRegistry& m_providers;
    jobs::ChoreLane& m_results;
};

} // namespace tekil::engine
