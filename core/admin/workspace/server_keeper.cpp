#include "core/admin/workspace/server_keeper.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace tekil::workspace {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds kLook = 250ms;
constexpr std::chrono::milliseconds kFirstPause = 500ms;
constexpr std::chrono::milliseconds kLongestPause = 30s;
constexpr auto kSound = 60s; // a server that ran for this long is no longer one that falls over at once

} // namespace

ServerKeeper::ServerKeeper(Workspace& workspace)
    : m_workspace(workspace), m_pause(kFirstPause), m_startedAt(std::chrono::steady_clock::now() - kSound),
      m_task({.name = "server keeper", .period = kLook}, [this] { return check(); })
{
    m_task.start();
}

Result<void> ServerKeeper::check()
{
    const std::string directory = m_workspace.directory().string();
    const bool hasPaused = std::exchange(m_hasPaused, false);
    if (m_workspace.isServerReachable()) {
        if (std::exchange(m_isDown, false))
            spdlog::info("PostgreSQL of {} is running again", directory);
        return {};
    }
    if (!std::exchange(m_isDown, true))
        spdlog::warn("PostgreSQL of {} stopped or lost its socket while in use; restarting it", directory);
    if (std::chrono::steady_clock::now() - m_startedAt >= kSound) {
        m_pause = kFirstPause;
    } else if (!hasPaused) {
        m_hasPaused = true;
        m_task.runIn(std::exchange(m_pause, std::min(m_pause * 2, kLongestPause)));
        return {};
    }
    const Result<bool> revived = m_workspace.revive();
    if (!revived)
        spdlog::error("PostgreSQL of {} could not be started, trying again: {}", directory, revived.error().detail);
    if (!revived || *revived)
        m_startedAt = std::chrono::steady_clock::now();
    return {};
}

} // namespace tekil::workspace
