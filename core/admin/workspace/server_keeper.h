// Keeps the PostgreSQL of a local workspace running while a process uses it: where it was killed or stopped by a
// stranger, one of its users starts it again. A thread of its own.
#pragma once

#include "core/admin/workspace/workspace.h"
#include "core/jobs/periodic_task.h"

namespace tekil::workspace {

class ServerKeeper {
public:
    explicit ServerKeeper(Workspace& workspace); // which stays open until the keeper is destroyed

private:
    Result<void> check();

    Workspace& m_workspace;
    bool m_isDown = false;
    bool m_hasPaused = false;
    std::chrono::milliseconds m_pause;
    std::chrono::steady_clock::time_point m_startedAt;
    jobs::PeriodicTask m_task; // last: it uses all of the above
};

} // namespace tekil::workspace
