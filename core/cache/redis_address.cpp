#include "core/cache/redis_address.h"

#include <curl/curl.h>

#include <charconv>
#include <memory>

namespace tekil::cache {

namespace {

Error invalid(const std::string& why)
{
    return {ErrorCode::InvalidArgument, "the cache URL " + why + "; expected redis://[user:password@]host:port[/db]"};
}

// Percent-decoded. Empty if it is absent, and nothing if it cannot be decoded.
std::optional<std::string> partOf(CURLU* url, CURLUPart part, CURLUcode absent)
{
    char* text = nullptr;
    const CURLUcode code = curl_url_get(url, part, &text, CURLU_URLDECODE);
    const std::unique_ptr<char, decltype(&curl_free)> owner(text, curl_free);
    if (code == absent)
        return "";
    return code == CURLUE_OK ? std::optional<std::string>(text) : std::nullopt;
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
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
    if (url.starts_with("redis:///") || url.find('\0') != std::string::npos
        || curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), CURLU_NON_SUPPORT_SCHEME) != CURLUE_OK)
        return invalid("is malformed");
    const auto host = partOf(parsed.get(), CURLUPART_HOST, CURLUE_NO_HOST);
    const auto port = partOf(parsed.get(), CURLUPART_PORT, CURLUE_NO_PORT);
    const auto user = partOf(parsed.get(), CURLUPART_USER, CURLUE_NO_USER);
    const auto password = partOf(parsed.get(), CURLUPART_PASSWORD, CURLUE_NO_PASSWORD);
    const auto path = partOf(parsed.get(), CURLUPART_PATH, CURLUE_UNKNOWN_PART);
    if (!host || host->empty() || !port || !user || !password || !path || path->empty())
        return invalid("is malformed");
    if (!user->empty() && password->empty())
        return invalid("has a user without a password (write a password alone as :password@)");
    RedisAddress address{.host = host->starts_with('[') ? host->substr(1, host->size() - 2) : *host,
                         .user = *user,
                         .password = *password};
    if (!readNumber(*port, address.port) || address.port == 0)
        return invalid("has an invalid port");
    if (!readNumber(std::string_view(*path).substr(1), address.database))
        return invalid("has an invalid database number");
    return address;
}

} // namespace tekil::cache
