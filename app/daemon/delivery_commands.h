// tekild admin webhook test and resend.
#pragma once

#include "app/daemon/setup_commands.h"

namespace tekil::daemon {

void addDeliveryCommands(CLI::App& webhook, const CommandContext& context);

} // namespace tekil::daemon
