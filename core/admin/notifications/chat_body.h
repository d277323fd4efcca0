// The JSON that each kind of chat webhook takes.
#pragma once

#include "core/admin/notifications/channel.h"

namespace tekil::notifications {

// The kind is chat, teams or discord.
std::string chatBody(std::string_view kind, const Message& message);

} // namespace tekil::notifications
