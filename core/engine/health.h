// Finds the problems that only an engine can see, before they stop payments. Each is logged and becomes an alarm.
#pragma once

#include "core/admin/audit/sealer.h"
#include "core/metrics/registry.h"

#include <atomic>
#include <filesystem>
#include <map>
#include <mutex>

namespace tekil::engine {

struct HealthProblem {
    std::string cause = {}; // empty: there is none
    int priority = 2;
    std::string detail = {};
};
HealthProblem certificateProblem(std::chrono::seconds timeLeft);
HealthProblem diskProblem(const std::filesystem::space_info& space);

class Health {
public:
    // `disk` is a path on the database's disk, or empty.
    Health(Uuid instance, metrics::Registry& registry, std::filesystem::path disk);

    // These three from any thread.
    void setCertificateExpiry(std::chrono::sys_seconds expiry)
    {
        m_certificateExpiry = expiry.time_since_epoch().count();
    }
    void noteSealer(const audit::Sealer& sealer);
    void checkHost(); // needs no database, so it still logs when the disk is full

    // After each heartbeat. Stores the problems if they have changed, and every few seconds.
    Result<void> report(db::Connection& connection);

private:
    Result<void> checkConnections(db::Connection& connection);
    void set(const std::string& kind, HealthProblem problem);

    const Uuid m_instance;
    metrics::Registry& m_registry;
    const std::filesystem::path m_disk;
    std::atomic<std::int64_t> m_certificateExpiry = 0; // Unix time; 0 without TLS

    std::mutex m_mutex;
    std::map<std::string, HealthProblem> m_problems; // by alarm kind
    std::atomic<bool> m_hasChanged = false;

    // Of the heartbeat's thread.
    int m_backend = 0;
    std::chrono::nanoseconds m_connectedAt{}, m_reportedAt{};
};

} // namespace tekil::engine
