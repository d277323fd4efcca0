// Detects that the server was restored or promoted, and has open operations marked as possibly sent before any of
// them is taken over. docs/restore.md lists what it can see.
#pragma once

#include "core/db/connection.h"

#include <chrono>
#include <functional>
#include <mutex>

namespace tekil::recovery {

class RestoreWatch {
public:
    // Called when the server has restarted or been replaced, with the bootTime() of the last check before that.
    // Returns whether commits were lost.
    using OnNewServer = std::function<Result<bool>(db::Connection&, std::chrono::nanoseconds)>;

    RestoreWatch(std::string dsn, Uuid instance) : m_dsn(std::move(dsn)), m_instance(instance) {}
    // Set once, when everything that it calls exists.
    void onNewServer(OnNewServer handler);

    // From any thread. Nothing may be sent until it has succeeded. One cheap statement unless the server has changed.
    Result<void> check(db::Connection& connection);
    // Lost commits prove a restore even where the server's identity is unchanged, as after a disk snapshot.
    Result<void> reportLostCommits() const { return handleRestore(true); }

private:
    Result<void> checkNewServer(db::Connection& connection) const;
    Result<void> handleRestore(bool commitsLost) const;

    const std::string m_dsn;
    const Uuid m_instance;
    std::mutex m_mutex; // guards the rest, and lets one thread handle a change while the others wait
    OnNewServer m_onNewServer;
    std::string m_incarnation;
    std::chrono::nanoseconds m_checkedAt{};
    // Checks in a row that found one standby, and that synchronous. Any other lacks the heartbeat between two of them.
    std::int64_t m_synchronousChecks = 0;
};

} // namespace tekil::recovery
