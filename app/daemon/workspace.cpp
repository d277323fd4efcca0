// tekild workspace …: looks after a local workspace.
#include "app/daemon/commands.h"

#include "core/admin/audit/store.h"
#include "core/admin/setup/accounts.h"
#include "core/admin/setup/operators.h"
#include "core/base/json.h"
#include "core/payments/recovery/left_behind.h"
#include "core/payments/recovery/outgoing_pause.h"
#include "tekil_version.h"

#include <unistd.h>

#include <cstdio>

namespace tekil::daemon {

namespace {

int onlyLocal()
{
    return usage("tekild workspace manages a local workspace: use --workspace instead of --dsn");
}

// One word for a script.
const char* stateOf(const workspace::WorkspaceStatus& status)
{
    if (status.running)
        return "running";
    if (!status.users.empty())
        return "server-lost"; // its users start it again
    return status.stoppedInOrder ? "stopped" : "ended-uncleanly";
}

std::string statusJson(const std::string& directory, const workspace::WorkspaceStatus& status)
{
    std::string users;
    for (const workspace::WorkspaceUser& user : status.users)
        users += (users.empty() ? "" : ",")
                 + JsonWriter().number("pid", user.pid).member("program", user.program).take();
    JsonWriter out;
    out.member("workspace", directory).member("state", stateOf(status)).boolean("running", status.running);
    out.member("version", TEKIL_VERSION).number("postgresMajor", status.postgresMajor);
    if (status.schemaVersion)
        out.number("schema", *status.schemaVersion);
    else
        out.null("schema");
    out.number("bytes", status.sizeBytes).number("serverPid", status.serverPid);
    out.member("socketDirectory", status.socketDirectory).raw("users", "[" + users + "]");
    if (status.lastUncleanEnd)
        out.raw("lastUncleanEnd", JsonWriter()
                                      .member("foundAt", status.lastUncleanEnd->foundAt)
                                      .member("what", status.lastUncleanEnd->what)
                                      .take());
    else
        out.null("lastUncleanEnd");
    return out.take();
}

void printStatus(const std::string& directory, const workspace::WorkspaceStatus& status)
{
    std::printf("%s: ", directory.c_str());
    if (status.running)
        std::printf("running, server pid %d, socket in %s\n", status.serverPid, status.socketDirectory.c_str());
    else if (!status.users.empty())
        std::printf("PostgreSQL has stopped; the programs that use it will restart it\n");
    else
        std::printf(status.stoppedInOrder ? "stopped\n" : "unclean shutdown; the next start recovers it\n");
    std::printf("  tekil %s, PostgreSQL %d, schema %s, %llu MB\n", TEKIL_VERSION, status.postgresMajor,
                status.schemaVersion ? std::to_string(*status.schemaVersion).c_str() : "not known",
                static_cast<unsigned long long>(status.sizeBytes / 1'000'000));
    if (status.lastUncleanEnd)
        std::printf("  last unclean shutdown, detected %s: %s\n", status.lastUncleanEnd->foundAt.c_str(),
                    status.lastUncleanEnd->what.c_str());
    for (const workspace::WorkspaceUser& user : status.users)
        std::printf("  used by %s, pid %d\n", user.program.c_str(), user.pid);
}

struct Restored {
    recovery::AfterRestore treated;
    std::vector<people::RemadeLogin> logins;
    std::optional<audit::Head> headBefore; // remembered of the data that was there
    std::optional<audit::Head> head;       // of what was restored
    std::vector<audit::ToldKey> keys;      // that it was sealed with
    std::vector<std::string> trusted;      // those of them that were not trusted here
};

// The head of the data that is there now; nothing where there is none.
Result<std::optional<audit::Head>> rememberedIn(const std::string& directory)
{
    if (!workspace::Workspace::status(directory))
        return std::optional<audit::Head>();
    const auto files = audit::filesIn(directory);
    return files ? audit::readHead(*files) : Result<std::optional<audit::Head>>(files.error());
}

// The audit log goes on where the backup ended, and says so: the remembered head is another one from here on.
Result<void> noteRestore(db::Connection& connection, const std::string& file, Restored& restored)
{
    const auto head = audit::readLastHead(connection);
    auto keys = audit::readKeys(connection);
    if (!head || !keys)
        return head ? keys.error() : head.error();
    restored.head = *head;
    restored.keys = *std::move(keys);
    JsonWriter facts;
    facts.member("file", file);
    for (const auto& [name, each] : {std::pair("restoredHead", restored.head), {"headBefore", restored.headBefore}}) {
        if (each)
            facts.member(name, audit::textOf(*each));
        else
            facts.null(name);
    }
    return audit::writeAct(connection, {"owner", "tekild workspace restore, uid " + std::to_string(getuid()),
                                        "workspace.restore", "workspace", facts.take()});
}

// What lies beside the database, once the restored data is in place.
Result<void> moveAuditOn(const std::string& directory, const std::string& aside, Restored& restored)
{
    const auto files = audit::filesIn(directory);
    if (!files)
        return files.error();
    if (const auto moved = audit::moveOn(*files, aside, restored.head); !moved)
        return moved;
    const auto trusted = audit::trustedKeys(*files);
    if (!trusted)
        return trusted.error();
    audit::PublicKeys more;
    for (const audit::ToldKey& key : restored.keys) {
        if (trusted->has(key.id))
            continue;
        if (const auto added = more.add(key.pem); !added)
            return Error{added.error().code, "the backup's key " + key.id + " " + added.error().detail};
        restored.trusted.push_back(key.id);
    }
    return more.isEmpty() ? Result<void>() : audit::trust(*files, more);
}

// What makes a restored database safe, before it takes its place.
Result<void> prepare(const std::string& ownerDsn, const std::string& file, Restored& restored)
{
    auto connection = db::Connection::open(ownerDsn, {.applicationName = "tekild restore", .statementTimeoutMs = 0});
    if (!connection)
        return connection.error();
    const auto paused = recovery::pauseOutgoing(*connection);
    auto treated = paused ? recovery::treatAfterRestore(*connection) : paused.error();
    if (!treated)
        return treated.error();
    restored.treated = *treated;
    auto logins = people::remakeLogins(*connection);
    if (!logins)
        return logins.error();
    restored.logins = *std::move(logins);
    if (const auto noted = noteRestore(*connection, file, restored); !noted)
        return noted;
    const auto checks = ledger::verify(*connection);
    if (!checks)
        return checks.error();
    for (const ledger::VerifiedCheck& check : *checks)
        if (!check.problems.empty())
            return Error{ErrorCode::Refused, "the backup fails the ledger integrity check (" + check.name + ": "
                                                 + check.problems.front().subject + " " + check.problems.front().what
                                                 + "): choose another file. Nothing was changed"};
    return {};
}

std::string restoredJson(const std::string& file, const workspace::RestoreReport& report, const Restored& restored)
{
    std::string logins;
    for (const people::RemadeLogin& login : restored.logins)
        logins += (logins.empty() ? "" : ",")
                  + JsonWriter().member("login", login.login).member("password", login.password).take();
    std::string keys;
    for (const std::string& key : restored.trusted)
        keys += (keys.empty() ? "" : ",") + quoteJson(key);
    JsonWriter out;
    out.member("file", file).number("schema", report.migration.to);
    if (report.setAside.empty())
        out.null("setAside");
    else
        out.member("setAside", report.setAside);
    return out.number("processing", restored.treated.processing)
        .number("unknown", restored.treated.unknown)
        .number("claimed", restored.treated.claimed)
        .number("keptForPeople", restored.treated.kept)
        .raw("operators", "[" + logins + "]")
        .raw("auditKeysTrusted", "[" + keys + "]")
        .take();
}

void printRestored(const std::string& file, const workspace::RestoreReport& report, const Restored& restored)
{
    std::printf("restored %s, schema %d\n", file.c_str(), report.migration.to);
    if (!report.setAside.empty())
        std::printf("the previous data is kept, as a separate workspace, in %s\n", report.setAside.c_str());
    std::printf("%lld payments were in flight and %lld Unknown: each gets a status inquiry before anything is sent\n",
                static_cast<long long>(restored.treated.processing), static_cast<long long>(restored.treated.unknown));
    if (restored.treated.kept > 0)
        std::printf("%lld requests could not be accepted and are kept for operators\n",
                    static_cast<long long>(restored.treated.kept));
    std::printf("charges made after the backup are missing: reconcile with your providers before merchants retry\n");
    std::printf("%s\n", recovery::kPauseAdvice);
    for (const std::string& key : restored.trusted)
        std::printf("its audit log was sealed with the key %s, which is trusted here from now on: compare it with what "
                    "tekild audit key prints where the backup was made\n",
                    key.c_str());
    for (const people::RemadeLogin& login : restored.logins)
        std::printf("new password of %s, shown only once: %s\n", login.login.c_str(), login.password.c_str());
}

} // namespace

int workspaceStatus(const TargetOptions& options, bool json)
{
    if (!options.dsn.empty())
        return onlyLocal();
    const std::string directory = workspaceDirectory(options);
    const auto status = workspace::Workspace::status(directory);
    if (!status)
        return fail(status.error());
    if (json)
        std::printf("%s\n", statusJson(directory, *status).c_str());
    else
        printStatus(directory, *status);
    return 0;
}

int workspaceStop(const TargetOptions& options, bool json)
{
    if (!options.dsn.empty())
        return onlyLocal();
    const std::string directory = workspaceDirectory(options);
    if (const auto stopped = workspace::Workspace::stop(directory); !stopped)
        return fail(stopped.error());
    std::printf("%s\n", json ? "{\"stopped\":true}" : (directory + ": stopped").c_str());
    return 0;
}

int workspaceBackup(const TargetOptions& options, const std::string& file, bool json)
{
    if (!options.dsn.empty())
        return usage("tekild workspace backup is for a local workspace: omit --dsn, or use pg_dump for a server");
    auto target = Target::open(options);
    if (!target)
        return fail(target.error());
    if (const auto saved = target->workspace()->backup(file); !saved)
        return fail(saved.error());
    std::printf("%s\n", json ? JsonWriter().member("file", file).take().c_str() : ("saved to " + file).c_str());
    const auto closed = target->close();
    return closed ? 0 : fail(closed.error());
}

int workspaceRestore(const TargetOptions& options, const std::string& file, bool replace, bool json)
{
    if (!options.dsn.empty())
        return usage("tekild workspace restore is for a local workspace: omit --dsn, or use pg_restore for a server");
    const std::string directory = workspaceDirectory(options);
    Restored restored;
    const auto before = rememberedIn(directory);
    if (!before)
        return fail(before.error());
    restored.headBefore = *before;
    const auto report = workspace::Workspace::restore(
        directory, file, {.replace = replace, .beforeUse = [&](const std::string& ownerDsn) {
                              return prepare(ownerDsn, file, restored);
                          }});
    if (!report)
        return fail(report.error());
    if (const auto moved = moveAuditOn(directory, report->setAside, restored); !moved)
        return fail(Error{moved.error().code,
                          "the data is restored, but the audit log's keys and head are not: " + moved.error().detail});
    if (json)
        std::printf("%s\n", restoredJson(file, *report, restored).c_str());
    else
        printRestored(file, *report, restored);
    return 0;
}

} // namespace tekil::daemon
