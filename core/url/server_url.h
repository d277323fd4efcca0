// The parts of a server's URL, of any scheme.
#pragma once

#include <optional>
#include <string>

namespace tekil::url {

// Percent-decoded; an absent part is empty. The host has no brackets, and the path starts with a slash.
struct ServerUrl {
    std::string host, port, user, password, path, query;
};

// Nothing if the URL is malformed, has no host or has a fragment.
std::optional<ServerUrl> parse(const std::string& text);

} // namespace tekil::url
