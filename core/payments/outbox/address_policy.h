// Which addresses a webhook may reach unless private ones are allowed.
#pragma once

#include <cstdint>
#include <string>

namespace tekil::messages {

enum class AddressKind : std::uint8_t {
    Public,
    Private,      // also loopback, link-local, multicast and every other range that is not globally reachable
    NotAnAddress, // a host name
};

// Takes IPv4 or IPv6 text, without brackets or a zone.
AddressKind classifyAddress(const std::string& text);
bool isLoopback(const std::string& text);
// Whether the host is localhost or a loopback address.
bool isLoopbackUrl(const std::string& text);

} // namespace tekil::messages
