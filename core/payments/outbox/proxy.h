// The proxy of webhooks and notifications. Like a provider's, it must support CONNECT.
#pragma once

#include "core/base/result.h"

#include <string>
#include <vector>

namespace tekil::messages {

struct Proxy {
    std::string url = {}; // "http://host:port"; empty: no proxy
    std::string login = {}; // "user:password", or empty
    std::vector<std::string> exceptions = {}; // hosts that are reached directly, with their subdomains

    // Takes http://[user:password@]host:port. InvalidArgument, which never repeats the text.
    static Result<Proxy> fromUrl(const std::string& text);
    bool isUsedFor(const std::string& requestUrl) const;
};

} // namespace tekil::messages
