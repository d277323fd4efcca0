// Takes providers' settlement files from the folders that they are put into (role reconcile), on a thread of its
// own. Any number of engines may: one at a time looks into a folder.
#pragma once

#include "core/jobs/connection_pool.h"
#include "core/jobs/periodic_task.h"
#include "core/reconciliation/import/watched_folder.h"

#include <map>

namespace tekil::engine {

// hold() rolls back a running import; its file stays for the next engine.
class SettlementFolders : public jobs::PeriodicTask {
public:
    SettlementFolders(jobs::ConnectionPool& pool, const std::string& dsn, int niceness,
                      std::chrono::milliseconds quietTime);
    ~SettlementFolders() override { stop(); }

private:
    struct Source {
        std::string provider, folder, profile;
        std::optional<std::string> cutOff, zone;
    };

    Result<void> look();
    void lookInto(const Source& source);
    reconciliation::WatchedFolder::Outcome take(const Source& source, int fd, const std::string& name);
    void tell(const std::string& folder, const std::string& problem);

    const std::chrono::milliseconds m_quietTime;
    jobs::ConnectionPool& m_pool; // only for the list of folders, because an import may take minutes
    jobs::JobConnection m_importer; // open only while there are files
    std::map<std::string, reconciliation::WatchedFolder> m_folders; // by path
    std::map<std::string, std::string> m_told;                      // the last problem of each
};

} // namespace tekil::engine
