// What a command works on: a local workspace, or a database named by its conninfo.
#pragma once

#include "core/admin/workspace/secrets_key.h"
#include "core/admin/workspace/workspace.h"

#include <cstdint>
#include <optional>
#include <string>

namespace tekil::daemon {

struct TargetOptions {
    std::string workspace; // a directory; empty: the default one
    std::string dsn;       // a conninfo; wins over no workspace
    std::string secretsKeyFile = {}, oldSecretsKeyFile = {};
};

class Target {
public:
    // Only what is asked to serve makes a workspace: a mistyped path must not become one.
    enum class Missing : std::uint8_t { IsRefused, IsCreated };
    static Result<Target> open(const TargetOptions& options, Missing missing = Missing::IsRefused);

    // The conninfo for a service's login; a --dsn is used as it was given.
    std::string dsn(std::string_view user) const;
    std::string description() const; // for the log, without a password
    // Reading needs no preflight, so it works on a standby too.
    enum class Use : std::uint8_t { Reads, Changes, Migrates };
    Result<db::Connection> connectAsOwner(Use use) const;
    const std::optional<workspace::Workspace>& workspace() const { return m_workspace; }
    std::optional<workspace::Workspace>& workspace() { return m_workspace; }
    // Leaves a workspace; the last user stops its server.
    Result<void> close();

private:
    std::optional<workspace::Workspace> m_workspace;
    std::string m_dsn;
};

std::string workspaceDirectory(const TargetOptions& options);
// InvalidArgument if the default workspace would be created although the environment describes a server.
Result<void> checkNoServerIsMeant(const TargetOptions& options);
// The named key, else the open workspace's own, with the old one. Nothing for a server without one.
Result<std::optional<SecretsKey>> secretsKeyOf(const TargetOptions& options);

} // namespace tekil::daemon
