// The one URL parser, for any scheme. libcurl does the work.
#pragma once

#include "core/base/result.h"

#include <cstdint>
#include <string>

namespace tekil::url {

// An absent part is empty. A numeric IPv4 host is in dotted decimal, and the path starts with a slash.
struct Url {
    std::string host, zone, port, user, password, path, query; // "[fe80::1%25eth0]" is host "fe80::1", zone "eth0"
    bool hasCredentials = false;
};

enum class Mode : std::uint8_t {
    Request,  // as libcurl reads a URL that it connects to; the path and query stay as written
    Settings, // every part is percent-decoded; a fragment or a missing host is refused
};

// InvalidArgument, with a reason that never repeats the URL.
Result<Url> parse(const std::string& text, Mode mode);

} // namespace tekil::url
