// The admin commands that list and change what has been set up.
#pragma once

#include "app/daemon/target.h"
#include "core/payments/outbox/proxy.h"

#include <functional>

namespace CLI { // NOLINT(readability-identifier-naming)
class App;
}

namespace tekil::daemon {

// The program's common options, which are filled while it parses, and where the parser puts the chosen command.
struct CommandContext {
    const TargetOptions& target;
    const bool& json;
    std::function<int()>& chosen;
};

// `admin` must already have its subcommand account.
void addSetupCommands(CLI::App& admin, const CommandContext& context);
void addCertifyCommand(CLI::App& admin, const CommandContext& context);
void addStorageCommand(CLI::App& admin, const CommandContext& context);
void addCustomerCommands(CLI::App& admin, const CommandContext& context);
void addNotifyCommands(CLI::App& admin, const CommandContext& context, const messages::Proxy& proxy);
void addDayCommands(CLI::App& app, const CommandContext& context);
void addSecretsKeyCommands(CLI::App& admin, const CommandContext& context);

} // namespace tekil::daemon
