// The roles that an engine can have, and the background tasks of each. A role is one row in roles.cpp.
#pragma once

#include "core/engine/engine.h"
#include "core/jobs/connection_pool.h"
#include "core/jobs/task_group.h"

#include <atomic>

namespace tekil::messages {
class Broker;
} // namespace tekil::messages

namespace tekil::operations {
class Pipeline;
} // namespace tekil::operations

namespace tekil::providers {
class ProviderRegistry;
} // namespace tekil::providers

namespace tekil::engine {

inline constexpr std::size_t kSharedConnections = 3; // two jobs may be waiting for the network while they hold one
inline constexpr int kBackgroundNiceness = 5; // added for work that must yield to payments

// What a role's tasks may use. Everything it refers to outlives them.
struct RoleContext {
    const EngineOptions& options;
    Uuid instance;
    operations::Pipeline& pipeline;
    jobs::PeriodicTask& takeovers;
    jobs::PeriodicTask& eventPoll;
    const messages::Broker& broker;
    const std::atomic<std::chrono::nanoseconds>& relayPausedUntil; // bootTime()
    providers::ProviderRegistry& providers;
    jobs::ConnectionPool& background;
};

std::vector<std::string> roleNames(); // all that --roles accepts
bool hasRole(const EngineOptions& options, std::string_view role);
std::vector<std::string> activeRoles(const EngineOptions& options);
jobs::TaskGroup makeRoleTasks(const RoleContext& context);

} // namespace tekil::engine
