#include "app/daemon/target.h"

#include "core/admin/workspace/workspace_files.h"
#include "core/db/preflight.h"

#include <spdlog/spdlog.h>

#include <cstdlib>

namespace tekil::daemon {

std::string workspaceDirectory(const TargetOptions& options)
{
    return options.workspace.empty() ? workspace::Workspace::defaultDirectory().string() : options.workspace;
}

Result<void> checkNoServerIsMeant(const TargetOptions& options)
{
    if (!options.dsn.empty() || !options.workspace.empty())
        return {};
    for (const std::string name : {"PGHOST", "PGHOSTADDR", "PGPORT", "PGSERVICE", "PGSERVICEFILE", "PGDATABASE",
                                   "PGUSER", "PGPASSWORD", "PGPASSFILE", "DATABASE_URL"}) {
        if (std::getenv(name.c_str()) == nullptr)
            continue;
        const auto existing = workspace::Workspace::status(workspaceDirectory(options));
        if (!existing && existing.error().code == ErrorCode::NotFound)
            return Error{ErrorCode::InvalidArgument,
                         name
                             + " is set, so no workspace is created: name the server with --dsn or TEKIL_DSN "
                               "(postgresql:// alone uses the PG variables), or a directory with --workspace"};
        spdlog::warn("{} is set, but without --dsn or TEKIL_DSN the default workspace is used", name);
        break;
    }
    return {};
}

Result<std::optional<SecretsKey>> secretsKeyOf(const TargetOptions& options)
{
    if (options.secretsKeyFile.empty() && !options.dsn.empty()) {
        if (!options.oldSecretsKeyFile.empty())
            return Error{ErrorCode::InvalidArgument, "--old-secrets-key-file needs --secrets-key-file"};
        return std::optional<SecretsKey>();
    }
    auto key = options.secretsKeyFile.empty() ? workspace::openSecretsKey(workspaceDirectory(options))
                                              : workspace::readSecretsKey(options.secretsKeyFile);
    if (key && !options.oldSecretsKeyFile.empty()) {
        const auto old = workspace::readSecretsKey(options.oldSecretsKeyFile);
        if (!old)
            return old.error();
        key->addOld(*old);
    }
    return key ? Result<std::optional<SecretsKey>>(*key) : key.error();
}

Result<Target> Target::open(const TargetOptions& options, Missing missing)
{
    Target target;
    if (!options.dsn.empty()) {
        target.m_dsn = options.dsn;
        return target;
    }
    // The status explains what is there instead. For a workspace, it would measure every file.
    const auto kind = workspace::kindOf(workspaceDirectory(options));
    if (missing == Missing::IsRefused && (!kind || *kind != workspace::DirectoryKind::Ours))
        if (const auto there = workspace::Workspace::status(workspaceDirectory(options)); !there)
            return there.error();
    auto workspace = workspace::Workspace::open(workspaceDirectory(options));
    if (!workspace)
        return workspace.error();
    target.m_workspace.emplace(*std::move(workspace));
    if (target.m_workspace->report().uncleanEnd)
        spdlog::warn("this workspace had an unclean shutdown: {}; its data is recovered",
                     target.m_workspace->report().uncleanWhat);
    if (!target.m_workspace->report().backupFile.empty())
        spdlog::info("saved a backup before the upgrade: {}", target.m_workspace->report().backupFile);
    return target;
}

std::string Target::dsn(std::string_view user) const
{
    return m_workspace ? m_workspace->dsn(user) : m_dsn;
}

std::string Target::description() const
{
    if (m_workspace)
        return "workspace " + m_workspace->directory().string();
    const bool isBareName = m_dsn.find_first_of("=:") == std::string::npos;
    const std::string given = isBareName ? "dbname=" + m_dsn : db::withoutPassword(m_dsn).text;
    std::string text = given.empty() ? "database" : "database " + given;
    for (const auto& [keyword, variable] : {std::pair(" service=", "PGSERVICE"),
                                            {" host=", "PGHOST"},
                                            {" hostaddr=", "PGHOSTADDR"},
                                            {" port=", "PGPORT"},
                                            {" dbname=", "PGDATABASE"},
                                            {" user=", "PGUSER"}}) {
        const char* const value = std::getenv(variable);
        // A service's settings override the variables.
        if (value != nullptr && text.find(keyword) == std::string::npos && text.find(" service=") == std::string::npos)
            text += keyword + std::string(value);
    }
    return text;
}

Result<db::Connection> Target::connectAsOwner(Use use) const
{
    db::ConnectionSettings settings{.applicationName = "tekild admin"};
    if (use != Use::Reads)
        settings.preflight = [use](db::Connection& connection) {
            return db::checkBeforeChange(connection,
                                         use == Use::Migrates ? db::Preflight::Database : db::Preflight::Schema);
        };
    return db::Connection::open(dsn("tekil_owner"), std::move(settings));
}

Result<void> Target::close()
{
    return m_workspace ? m_workspace->close() : Result<void>();
}

} // namespace tekil::daemon
