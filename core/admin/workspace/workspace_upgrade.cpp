// Moves a workspace to a newer PostgreSQL. As in a restore, the new cluster is built in DIR/restoring and then takes
// the old one's place at once.
#include "core/admin/workspace/workspace_state.h"

namespace tekil::workspace {

namespace fs = std::filesystem;

Result<void> Workspace::State::upgradeFrom(const State& old, const BeforeUpgradedUse& beforeUse)
{
    const Result<fs::path> place = makeSocketDirectory(directory, account, options.runtimeDirectory);
    Result<void> done = place ? prepareBeside() : place.error();
    if (done)
        done = server->create();
    if (done)
        done = server->upgradeFrom(*old.server, *place);
    if (done)
        done = startServer();
    if (done)
        done = runRoles();
    if (done)
        done = makeCurrent();
    if (done)
        done = beforeUse(conninfo("tekil", "postgres"));
    if (done)
        done = server->analyze("tekil");
    if (server->isAlive())
        if (Result<void> stopped = server->stop(kStopLimit); done && !stopped)
            done = stopped;
    std::error_code ignored;
    if (place)
        fs::remove(*place, ignored);
    const process::FilesAs as(account);
    return done ? completeMarker(directory) : done;
}

Result<UpgradeReport> Workspace::upgrade(const fs::path& directory, const BeforeUpgradedUse& beforeUse)
{
    State old, next;
    old.directory = fullPath(directory);
    next.directory = old.directory / kRestoringDirectory;
    const Result<DirectoryKind> kind = kindOf(old.directory);
    if (!kind || *kind != DirectoryKind::Ours)
        return kind ? notThere(old.directory, *kind) : kind.error();
    const Result<process::Account> account = ownerOf(old.directory, *kind);
    if (!account)
        return account.error();
    old.account = next.account = *account;
    const Result<FileLock> lock = takeLock(old.directory, *account, kWaitForOther, {});
    if (!lock)
        return lock.error();

    // Starting and stopping it recovers from a crash, which pg_upgrade requires.
    Result<void> done = old.enter(*kind);
    if (done)
        done = emptyOfUsers(old.users, old.directory);
    if (const Result<void> left = old.leave(kStopLimit); done)
        done = left;
    if (done)
        done = discardRestoring(old.directory, *account);
    if (!done)
        return done.error();
    Result<PostgresServer> newest = PostgresServer::find(next.data(), *account);
    if (!newest)
        return newest.error();
    next.server = *std::move(newest);
    UpgradeReport report{old.server->major(), std::max(old.server->major(), next.server->major()), {}};
    if (report.to == report.from)
        return report;

    if (done = next.upgradeFrom(old, beforeUse); !done) {
        [[maybe_unused]] const Result<void> discarded = discardRestoring(old.directory, *account);
        return Error{done.error().code, done.error().detail + ". Nothing was changed"};
    }
    if (done = old.swapWith(next, "before-upgrade-", report.setAside); !done)
        return done.error();
    return report;
}

} // namespace tekil::workspace
