#include "core/admin/notifications/outcome.h"

#include "core/base/channel_secret.h"
#include "core/base/digest.h"
#include "core/payments/outbox/envelope.h"

#include <sstream>

namespace tekil::notifications {

namespace {

constexpr std::size_t kLongestQuote = 240;
constexpr std::size_t kShortestToken = 6; // shorter parts of a URL, such as "api", also occur in ordinary text

// Error pages often repeat the URL, with its punctuation escaped in some way, so each part is a secret too.
std::vector<std::string> secretsOf(const messages::WebhookRequest& request)
{
    if (const auto& mail = request.mail)
        return {base64('\0' + mail->user + '\0' + mail->password), base64(mail->password), mail->password};
    std::string path = splitChannelUrl(request.url).value_or(ChannelUrl{.origin = {}, .path = request.url}).path;
    std::vector<std::string> secrets{path == "/" ? "" : path};
    std::ranges::replace_if(path, [](char c) { return c == '/' || c == '?' || c == '&' || c == '='; }, ' ');
    std::istringstream parts(path);
    for (std::string part; parts >> part;)
        if (part.size() >= kShortestToken)
            secrets.push_back(part);
    return secrets;
}

std::string quote(std::string text, const std::vector<std::string>& secrets)
{
    for (const std::string& secret : secrets)
        for (std::size_t at = text.find(secret); !secret.empty() && at != std::string::npos;
             at = text.find(secret, at + 3))
            text.replace(at, secret.size(), "***");
    std::string line;
    std::istringstream words(text);
    for (std::string word; words >> word;)
        line += (line.empty() ? "" : " ") + word;
    return messages::printable(line, kLongestQuote);
}

} // namespace

Outcome outcomeOf(const messages::WebhookRequest& request, const messages::WebhookResult& result)
{
    if (!result.error && result.refusedRecipients.empty())
        return {.isDelivered = true};
    const std::vector<std::string> secrets = secretsOf(request);
    std::string error = result.error.value_or("delivered to only some recipients");
    if (const std::string text = quote(result.refusalText, secrets); !text.empty())
        error += ": " + text;
    for (const auto& [address, reply] : result.refusedRecipients)
        error += "; " + address + " was refused (" + quote(reply, secrets) + ")";
    return {.isDelivered = !result.error, .error = error, .retryAfter = result.retryAfter};
}

} // namespace tekil::notifications
