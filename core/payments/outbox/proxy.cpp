#include "core/payments/outbox/proxy.h"

#include "core/http/url/url.h"
#include "core/payments/outbox/address_policy.h"

#include <strings.h>

#include <algorithm>

namespace tekil::messages {

Result<Proxy> Proxy::fromUrl(const std::string& text)
{
    if (text.empty())
        return Proxy();
    const auto parts = tekil::url::parse(text, tekil::url::Mode::Settings);
    if (!text.starts_with("http://") || !parts || parts->port.empty() || parts->port == "0" || parts->path != "/"
        || !parts->query.empty())
        return Error{ErrorCode::InvalidArgument,
                     "use http://[user:password@]host:port, and percent-encode special characters in the password"};
    if (!parts->hasCredentials)
        return Proxy{.url = text};
    return Proxy{.url = "http://" + text.substr(text.find('@') + 1), .login = parts->user + ':' + parts->password};
}

bool Proxy::isUsedFor(const std::string& requestUrl) const
{
    if (url.empty())
        return false;
    // A proxy on another host would reach its own loopback, and plain text would cross the network.
    if (isLoopbackUrl(requestUrl) && !isLoopbackUrl(url))
        return false;
    const auto parts = tekil::url::parse(requestUrl, tekil::url::Mode::Request);
    const std::string host = parts ? '.' + parts->host : "";
    return std::ranges::none_of(exceptions, [&host](const std::string& name) {
        const std::string suffix = name.starts_with('.') ? name : '.' + name;
        return host.size() >= suffix.size() && strcasecmp(&host[host.size() - suffix.size()], suffix.c_str()) == 0;
    });
}

} // namespace tekil::messages
