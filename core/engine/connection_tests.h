// Runs the connection tests that operators request in the console, which has no key for the providers' credentials.
#pragma once

#include "core/jobs/chore_task.h"
#include "core/providers/provider_registry.h"

namespace tekil::engine {

Result<jobs::NextRun> testConnections(providers::ProviderRegistry* providers, jobs::ChoreLane* lane,
                                      db::Connection& connection);

} // namespace tekil::engine
