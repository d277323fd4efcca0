// The options of `admin provider add` and `set` that name files with a provider's credentials.
#pragma once

#include "app/daemon/target.h"
#include "core/admin/setup/changes.h"
#include "core/base/setup_field.h"

namespace CLI { // NOLINT(readability-identifier-naming): CLI11's namespace
class App;
}

namespace tekil::daemon {

// An empty value is not changed, and "none" removes the setting.
struct ProviderAccess {
    std::string secretFile, clientCertificate, clientKey, ca, proxyLoginFile;

    void addOption(CLI::App& command, const DeclaredField& credential);
    bool isEmpty() const;
    // Reads, checks and encrypts the files, and adds them to a change of this provider.
    Result<void> addTo(setup::Change& change, db::Connection& owner, const TargetOptions& target) const;
};

// Encrypts the event secret of a change. A server without a secrets key stores it as it is, with a warning.
Result<void> sealEventSecret(setup::Change& change, db::Connection& owner, const TargetOptions& target);

// Runs a connection test from this host, prints its result and returns the exit code.
int testProvider(const TargetOptions& target, const std::string& name, bool json);

// Returns user:password, which the file may also have on two lines.
Result<std::string> readProxyLogin(const std::string& file);

} // namespace tekil::daemon
