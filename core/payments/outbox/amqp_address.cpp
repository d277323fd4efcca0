// amqp_parse_url() of librabbitmq 0.11 knows no query and refuses percent-encoded UTF-8, so libcurl parses the URL.
#include "core/payments/outbox/amqp_address.h"

#include "core/http/url/url.h"

#include <unistd.h>

#include <charconv>

namespace tekil::messages {

namespace {

constexpr std::string_view kCaOption = "cacertfile=";

Error invalid(const std::string& why)
{
    return {ErrorCode::InvalidArgument,
            "the broker URL " + why + "; expected amqp[s]://user:password@host:port/vhost[?cacertfile=FILE]"};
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
    const auto parts = tekil::url::parse(url, tekil::url::Mode::Settings);
    if (!parts)
        return invalid("is malformed");
    const auto& [host, zone, port, user, password, path, query, hasCredentials] = *parts;
    if (user.empty() || password.empty())
        return invalid("has no user or no password");
    std::uint16_t portNumber = usesTls ? 5671 : 5672;
    std::from_chars(port.data(), port.data() + port.size(), portNumber); // libcurl has checked its range
    if (portNumber == 0)
        return invalid("has an invalid port");
    auto caFile = caFileOf(query, usesTls);
    if (!caFile)
        return caFile.error();
    return AmqpAddress{.usesTls = usesTls,
                       .host = host,
                       .port = portNumber,
                       .user = user,
                       .password = password,
                       .virtualHost = path.size() > 1 ? path.substr(1) : "/",
                       .caFile = *std::move(caFile)};
}

} // namespace tekil::messages
