// The IP address of this host, for providers that ask where a request comes from.
#pragma once

#include <string>

namespace tekil::providers {

// The first IPv4 address of an active interface, or else the loopback address. It is read once.
const std::string& engineAddress();

} // namespace tekil::providers
