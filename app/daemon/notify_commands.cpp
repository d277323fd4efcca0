// tekild admin notify.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"
#include "app/daemon/setup_support.h"
#include "core/admin/notifications/notifier.h"
#include "core/base/channel_secret.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

struct NotifyOptions {
    std::string name, kind, url, from, secretFile;
    std::vector<std::string> to;
    bool allowPrivate = false;
    const messages::Proxy* proxy = nullptr;
};

// The user and the password on two lines, user:password, or the sender's password alone.
Result<MailLogin> readMailLogin(const NotifyOptions& options)
{
    auto text = readSecretFile(options.secretFile);
    if (!text)
        return text.error();
    std::erase(*text, '\r');
    const std::size_t end = text->find(text->find('\n') != std::string::npos ? '\n' : ':');
    const MailLogin login = end == std::string::npos ? MailLogin{options.from, *text}
                                                     : MailLogin{text->substr(0, end), text->substr(end + 1)};
    if (!login.isValid())
        return Error{ErrorCode::InvalidArgument,
                     "write the user name and the password on two lines, with at most 1,000 characters in all"};
    return login;
}

Result<void> sealChannelSecret(setup::Change& change, db::Connection& owner, const TargetOptions& target)
{
    if (change.secret.empty())
        return {};
    const auto sealed = sealWithRequiredKey(change.secret, owner, target);
    if (!sealed)
        return sealed.error();
    change.secret = *sealed;
    return {};
}

int addChannel(const CommandContext& context, const NotifyOptions& options)
{
    const bool isChat = options.kind != "email";
    const auto url = splitChannelUrl(options.url);
    if (!url)
        return usage("--url: use at most 2,000 ASCII characters, without spaces or #");
    if (!isChat && url->path != "/")
        return usage("--url: use smtp://host:port or smtps://host:port, without credentials or a path");
    if (isChat && !options.secretFile.empty())
        return usage("--secret-file: a chat channel has no login; its URL is its secret");
    if (!isChat && (options.from.empty() || options.to.empty()))
        return usage("an e-mail channel needs --from and --to");
    if (const auto checked = notifications::checkPublic(url->origin); !checked && !options.allowPrivate)
        return usage("--url: " + checked.error().detail);
    std::string secret = isChat ? url->path : std::string();
    if (!options.secretFile.empty()) {
        const auto login = readMailLogin(options);
        if (!login)
            return usage("--secret-file: " + login.error().detail);
        secret = login->stored();
    }
    JsonWriter fields;
    fields.member("change", "add").member("channelKind", options.kind).member("channelUrl", url->origin);
    fields.boolean("allowPrivate", options.allowPrivate);
    if (!options.from.empty())
        fields.member("mailFrom", options.from);
    if (!options.to.empty())
        fields.member("mailTo", CLI::detail::join(options.to, ","));
    const auto report = [&](std::int64_t) {
        return tell(context.json, JsonWriter().member("name", options.name).take(),
                    "added the channel " + options.name + "; try it with: tekild admin notify test --name "
                        + options.name);
    };
    return applyChange(context.target, {"change_channel", options.name, fields.take(), secret}, report,
                       sealChannelSecret);
}

int listChannels(const CommandContext& context, const NotifyOptions& /*options*/)
{
    return printList(context.target, "channel", context.json);
}

int sendTest(const CommandContext& context, const NotifyOptions& options)
{
    return withOwner(context.target, [&](db::Connection& owner) {
        const auto key = secretsKeyOf(context.target);
        const auto failure = key ? notifications::testChannel(owner, options.name, *key, *options.proxy) : key.error();
        if (!failure)
            return fail(failure.error());
        const std::optional<std::string>& cause = *failure;
        JsonWriter result;
        result.member("name", options.name).member("result", cause ? "failed" : "passed");
        tell(context.json, result.member("detail", cause.value_or("")).take(),
             options.name + (cause ? ": the test failed: " + *cause : ": the test message was accepted"));
        return cause ? 1 : 0;
    });
}

int removeChannel(const CommandContext& context, const NotifyOptions& options)
{
    return applyChange(context.target, {"change_channel", options.name, R"({"change":"remove"})"}, [&](std::int64_t) {
        return tell(context.json, JsonWriter().member("name", options.name).take(),
                    "removed the channel " + options.name);
    });
}

} // namespace

void addNotifyCommands(CLI::App& admin, const CommandContext& context, const messages::Proxy& proxy)
{
    const auto options = std::make_shared<NotifyOptions>();
    options->proxy = &proxy;
    CLI::App* notify = admin.add_subcommand("notify", "Channels for notifications of alarms and waiting approvals.")
                           ->require_subcommand(1);
    const auto command = [&](const char* name, const char* help,
                             int (*run)(const CommandContext&, const NotifyOptions&)) {
        return notify->add_subcommand(name, help)->callback([context, options, run] {
            context.chosen = [context, options, run] { return run(context, *options); };
        });
    };
    CLI::App* add = command("add", "Adds a chat webhook or a mail server.", addChannel);
    add->add_option("--name", options->name, "A name of a-z, 0-9, _ and -")->required();
    add->add_option(
           "--kind", options->kind,
           "chat is for Slack and Mattermost, teams for a Teams workflow, discord for Discord, and email for SMTP")
        ->required()
        ->check(CLI::IsMember({"chat", "teams", "discord", "email"}));
    add->add_option("--url", options->url,
                    "The webhook's https:// URL; or smtp://HOST:PORT (STARTTLS) or smtps://HOST:PORT")
        ->required();
    add->add_option("--from", options->from, "The sender's e-mail address");
    add->add_option("--to", options->to, "The recipients' addresses, separated by commas")->delimiter(',');
    add->add_option("--secret-file", options->secretFile,
                    "A file with the SMTP user and password on two lines, or with only the sender's password");
    add->add_flag("--allow-private", options->allowPrivate, "Allows private addresses, and plain text on loopback");
    command("list", "Lists the channels and their delivery status.", listChannels);
    command("test", "Sends a test message from this computer. Exits with 1 and the cause if that fails.", sendTest)
        ->add_option("--name", options->name, "The channel")
        ->required();
    command("remove", "Removes a channel and discards its unsent notifications.", removeChannel)
        ->add_option("--name", options->name, "The channel")
        ->required();
}

} // namespace tekil::daemon
