#include "core/admin/notifications/chat_body.h"

#include "core/base/json.h"

#include <sstream>

namespace tekil::notifications {

namespace {

constexpr std::size_t kDiscordContent = 2'000, kDiscordEmbed = 4'096;

// Each line is a block of its own, because Teams ignores a single line break inside one.
std::string teamsBody(const std::string& text)
{
    std::string blocks;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        JsonWriter block;
        block.member("type", "TextBlock").member("text", line).boolean("wrap", true).member("spacing", "None");
        if (blocks.empty())
            block.member("weight", "Bolder");
        blocks += (blocks.empty() ? "" : ",") + block.take();
    }
    JsonWriter card, attachment;
    card.member("$schema", "http://adaptivecards.io/schemas/adaptive-card.json").member("type", "AdaptiveCard");
    card.member("version", "1.2").raw("msteams", R"({"width":"Full"})").raw("body", "[" + blocks + "]");
    attachment.member("contentType", "application/vnd.microsoft.card.adaptive").null("contentUrl");
    attachment.raw("content", card.take());
    return JsonWriter().member("type", "message").raw("attachments", "[" + attachment.take() + "]").take();
}

// Removes and returns at most `limit` bytes: whole lines if possible, and always whole UTF-8 characters.
std::string_view takeLines(std::string_view& text, std::size_t limit)
{
    std::size_t end = text.size() <= limit ? text.size() : std::min(text.rfind('\n', limit), limit);
    while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U)
        --end;
    const std::string_view taken = text.substr(0, end);
    text.remove_prefix(text.substr(end).starts_with('\n') ? end + 1 : end);
    return taken;
}

// A long summary continues in an embed, so it stays one message.
std::string discordBody(std::string_view text)
{
    JsonWriter body;
    body.member("content", takeLines(text, kDiscordContent)).raw("allowed_mentions", R"({"parse":[]})");
    if (!text.empty())
        body.raw("embeds", "[" + JsonWriter().member("description", takeLines(text, kDiscordEmbed)).take() + "]");
    return body.take();
}

} // namespace

std::string chatBody(std::string_view kind, const Message& message)
{
    const std::string text = "[Tekil] " + message.title + '\n' + message.body;
    if (kind == "teams")
        return teamsBody(text);
    return kind == "discord" ? discordBody(text) : JsonWriter().member("text", text).take();
}

} // namespace tekil::notifications
