// Chooses the broker that a configuration names.
#pragma once

#include "core/payments/outbox/broker.h"

namespace tekil::messages {

inline constexpr std::string_view kPostgresBroker = "postgres";

// Connects to nothing. InvalidArgument; the message never repeats the setting, which may hold a password.
Result<std::unique_ptr<Broker>> openBroker(const std::string& setting);

} // namespace tekil::messages
