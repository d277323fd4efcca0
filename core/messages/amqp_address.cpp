// amqp_parse_url() of librabbitmq 0.11 knows no query and refuses percent-encoded UTF-8, so libcurl parses the URL.
#include "core/messages/amqp_address.h"

#include <curl/curl.h>
#include <unistd.h>

#include <charconv>
#include <memory>

namespace tekil::messages {

namespace {

constexpr std::string_view kCaOption = "cacertfile=";

Error invalid(const std::string& why)
{
    return {ErrorCode::InvalidArgument,
            "the broker URL " + why + "; expected amqp[s]://user:password@host:port/vhost[?cacertfile=FILE]"};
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

Result<std::string> caFileOf(const std::string& query, bool usesTls)
{
    if (query.empty())
        return std::string();
    if (!query.starts_with(kCaOption) || query.find('&') != std::string::npos)
        return invalid("has an option other than cacertfile");
    if (!usesTls)
        return invalid("has cacertfile but does not use amqps");
    std::string file = query.substr(kCaOption.size());
    if (access(file.c_str(), R_OK) != 0)
        return invalid("names a cacertfile that cannot be read");
    return file;
}

} // namespace

Result<AmqpAddress> AmqpAddress::fromUrl(const std::string& url)
{
    const bool usesTls = url.starts_with("amqps://");
    if (!usesTls && !url.starts_with("amqp://"))
        return invalid("has another scheme");
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
    if (url.find(":///") != std::string::npos || url.find('#') != std::string::npos
        || url.find('\0') != std::string::npos
        || curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), CURLU_NON_SUPPORT_SCHEME) != CURLUE_OK)
        return invalid("is malformed");
    const auto host = partOf(parsed.get(), CURLUPART_HOST, CURLUE_NO_HOST);
    const auto port = partOf(parsed.get(), CURLUPART_PORT, CURLUE_NO_PORT);
    const auto user = partOf(parsed.get(), CURLUPART_USER, CURLUE_NO_USER);
    const auto password = partOf(parsed.get(), CURLUPART_PASSWORD, CURLUE_NO_PASSWORD);
    const auto path = partOf(parsed.get(), CURLUPART_PATH, CURLUE_UNKNOWN_PART);
    const auto query = partOf(parsed.get(), CURLUPART_QUERY, CURLUE_NO_QUERY);
    if (!host || host->empty() || !port || !user || !password || !path || !query)
        return invalid("is malformed");
    if (user->empty() || password->empty())
        return invalid("has no user or no password");
    std::uint16_t portNumber = usesTls ? 5671 : 5672;
    std::from_chars(port->data(), port->data() + port->size(), portNumber); // libcurl has checked its range
    if (portNumber == 0)
        return invalid("has an invalid port");
    auto caFile = caFileOf(*query, usesTls);
    if (!caFile)
        return caFile.error();
    return AmqpAddress{.usesTls = usesTls,
                       .host = host->starts_with('[') ? host->substr(1, host->size() - 2) : *host,
                       .port = portNumber,
                       .user = *user,
                       .password = *password,
                       .virtualHost = path->size() > 1 ? path->substr(1) : "/",
                       .caFile = *std::move(caFile)};
}

} // namespace tekil::messages
