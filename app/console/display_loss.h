// Qt ends the process when its display server goes away. This runs a shutdown first.
#pragma once

#include <functional>

namespace tekil::console {

// While it exists, losing the display calls `shutDown` on the GUI thread and exits with code 0. No event loop can run
// then, so `shutDown` must block until it is done. Create one, on the GUI thread.
class DisplayLossGuard {
public:
    explicit DisplayLossGuard(std::function<void()> shutDown);
    ~DisplayLossGuard();
    DisplayLossGuard(const DisplayLossGuard&) = delete;
    DisplayLossGuard& operator=(const DisplayLossGuard&) = delete;
};

} // namespace tekil::console
