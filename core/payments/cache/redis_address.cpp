#include "core/payments/cache/redis_address.h"

#include "core/http/url/url.h"

#include <charconv>

namespace tekil::cache {

namespace {

Error invalid(const std::string& why)
{
    return {ErrorCode::InvalidArgument, "the cache URL " + why + "; expected redis://[user:password@]host:port[/db]"};
}

// An empty text keeps the default.
bool readNumber(std::string_view text, std::uint16_t& number)
{
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    return text.empty() || (error == std::errc() && end == text.end());
}

} // namespace

Result<RedisAddress> RedisAddress::fromUrl(const std::string& url)
{
    if (url.starts_with("rediss://"))
        return Error{ErrorCode::InvalidArgument,
                     "the cache does not support TLS (rediss://); use redis:// on a private "
                     "network or through a local TLS tunnel"};
    if (!url.starts_with("redis://"))
        return invalid("has another scheme");
    if (url.find_first_of("?#") != std::string::npos)
        return invalid("has a query or fragment (percent-encode ? and # in a password)");
    const auto parts = tekil::url::parse(url, tekil::url::Mode::Settings);
    if (!parts)
        return invalid("is malformed");
    const auto& [host, zone, port, user, password, path, query, hasCredentials] = *parts;
    if (!user.empty() && password.empty())
        return invalid("has a user without a password (write a password alone as :password@)");
    RedisAddress address{.host = host, .user = user, .password = password};
    if (!readNumber(port, address.port) || address.port == 0)
        return invalid("has an invalid port");
    if (!readNumber(std::string_view(path).substr(1), address.database))
        return invalid("has an invalid database number");
    return address;
}

} // namespace tekil::cache
