#include "core/admin/notifications/channel.h"

#include "core/admin/notifications/chat_body.h"
#include "core/base/channel_secret.h"
#include "core/base/uuid.h"
#include "core/http/url/url.h"
#include "core/payments/outbox/address_policy.h"
#include "core/payments/outbox/envelope.h"

#include <spdlog/fmt/fmt.h>

#include <array>
#include <ctime>
#include <sstream>

namespace tekil::notifications {

namespace {

constexpr std::size_t kLongestLine = 900; // SMTP allows 998

std::vector<std::string> split(const std::string& text, char separator)
{
    std::vector<std::string> parts;
    std::istringstream in(text);
    for (std::string part; std::getline(in, part, separator);)
        parts.push_back(part);
    return parts;
}

// strftime would use the names of the console's locale.
std::string mailDate()
{
    constexpr std::array kMonths{"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    const std::time_t now = std::time(nullptr);
    std::tm utc{};
    gmtime_r(&now, &utc);
    return fmt::format("{} {} {} {:02}:{:02}:{:02} +0000", utc.tm_mday,
                       kMonths.at(static_cast<std::size_t>(utc.tm_mon)), utc.tm_year + 1900, utc.tm_hour, utc.tm_min,
                       utc.tm_sec);
}

std::string mailText(const Channel& channel, const Message& message)
{
    std::string text;
    const auto addLine = [&text](const std::string& line) { text += messages::printable(line, kLongestLine) + "\r\n"; };
    addLine("Date: " + mailDate());
    addLine("From: " + channel.sender);
    const std::vector<std::string> recipients = split(channel.recipients, ',');
    for (std::size_t i = 0; i < recipients.size(); ++i)
        addLine((i == 0 ? "To: " : " ") + recipients[i] + (i + 1 < recipients.size() ? "," : ""));
    addLine("Subject: [Tekil] " + message.title);
    addLine("Message-ID: <tekil." + message.id + channel.sender.substr(channel.sender.find('@')) + ">");
    text += "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=us-ascii\r\n\r\n";
    for (const std::string& line : split(message.body, '\n'))
        addLine(line);
    return text;
}

} // namespace

Message testMessage(const Channel& channel)
{
    return {Uuid::next().text(), "Test of the channel " + channel.name,
            "Alarms and waiting approvals will arrive here.\nSent: " + mailDate()};
}

Result<void> checkPublic(const std::string& origin)
{
    const auto parts = url::parse(origin, url::Mode::Request);
    if (parts && messages::classifyAddress(parts->host) == messages::AddressKind::Private)
        return Error{ErrorCode::InvalidArgument,
                     parts->host + " is a private address; use --allow-private if that is intended"};
    return {};
}

Result<messages::WebhookRequest> requestFor(const Channel& channel, const Message& message,
                                            const std::optional<SecretsKey>& key)
{
    const auto secret = openSecret(channel.secret, key);
    if (!secret)
        return Error{ErrorCode::InvalidArgument,
                     "cannot decrypt the channel's secret; check --secrets-key-file, or add the channel again"};
    const bool allowsPlainText = channel.allowPrivate && messages::isLoopbackUrl(channel.origin);
    messages::WebhookRequest request{.url = channel.origin, .allowPrivate = channel.allowPrivate};
    if (channel.kind == "email") {
        const MailLogin login = MailLogin::fromStored(*secret);
        request.url += '/' + channel.sender.substr(channel.sender.find('@') + 1); // libcurl's name for EHLO
        request.body = mailText(channel, message);
        request.mail = {.sender = channel.sender,
                        .recipients = split(channel.recipients, ','),
                        .user = login.user,
                        .password = login.password,
                        .requiresTls = !allowsPlainText};
        return request;
    }
    if (!channel.origin.starts_with("https://") && !allowsPlainText)
        return Error{ErrorCode::InvalidArgument, "plain HTTP is allowed only on loopback, with private addresses"};
    // The slash keeps the secret from changing the host that was approved.
    request.url += secret->starts_with('/') ? *secret : '/' + *secret;
    // Otherwise Discord responds before it has stored the message.
    if (channel.kind == "discord" && secret->find("wait=") == std::string::npos)
        request.url += secret->find('?') == std::string::npos ? "?wait=true" : "&wait=true";
    request.headers = {"Content-Type: application/json", "User-Agent: Tekil"};
    request.body = chatBody(channel.kind, message);
    return request;
}

Outcome deliver(const Channel& channel, const Message& message, const std::optional<SecretsKey>& key,
                const messages::Proxy& proxy, const std::stop_token& stop)
{
    auto request = requestFor(channel, message, key);
    if (!request)
        return {.error = request.error().detail};
    messages::WebhookClient client(kTimeout, proxy);
    client.post(*request);
    while (!stop.stop_requested())
        if (auto results = client.run(std::chrono::milliseconds(100)); !results.empty())
            return outcomeOf(*request, results.front());
    return {.error = "the engine is stopping"};
}

} // namespace tekil::notifications
