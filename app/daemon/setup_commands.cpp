#include "app/daemon/setup_commands.h"

#include "app/daemon/admin_support.h"
#include "app/daemon/change_command.h"
#include "app/daemon/delivery_commands.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

void addAccountCommands(const AdminNoun& account)
{
    const auto page = std::make_shared<std::pair<std::int64_t, std::int64_t>>(0, 1'000);
    CLI::App* list = account.app->add_subcommand("list", "Lists the accounts with their balances.");
    list->add_option("--after", page->first, "Starts after this account number");
    list->add_option("--limit", page->second, "How many to list")->capture_default_str()->check(CLI::Range(1, 100'000));
    list->callback([page, c = account.context] {
        c.chosen = [page, c] { return printList(c.target, "account", c.json, page->first, page->second); };
    });
    const auto set = account.add("set", "set", "Changes the account holder's name.");
    set->addField("owner")->required();
    set->finish();
}

constexpr DeclaredField kLimitValue{"limit", "value", "whole", true, {}, {}, {}, {}, {}};

void addLimitCommands(const AdminNoun& limit)
{
    limit.addList();
    const auto given = std::make_shared<std::pair<std::string, std::string>>();
    CLI::App* set = limit.app->add_subcommand("set", "Changes a limit or an alarm threshold.");
    set->add_option("--id", given->first, "As listed. Append .USD or the like to an amount limit for one currency")
        ->required();
    set->add_option("--value", given->second, "A whole number in the limit's unit, or none")->required();
    const auto run = [given, c = limit.context] {
        const auto value = fieldJson(kLimitValue, given->second);
        if (!value)
            return usage("--value: " + value.error().detail);
        const auto amount = *value == "null" ? std::nullopt : std::optional<std::int64_t>(std::stoll(*value));
        return applyChange(
            c.target, {"change_limit", given->first, R"({"change":"set"})", {}, amount}, [&](std::int64_t) {
                return tell(c.json, JsonWriter().member("limitId", given->first).raw("value", *value).take(),
                            "updated limit " + given->first);
            });
    };
    set->callback([run, c = limit.context] { c.chosen = run; });
}

} // namespace

void addSetupCommands(CLI::App& admin, const CommandContext& context)
{
    const auto noun = [&](const std::string& name, const std::string& help) {
        return AdminNoun{admin.add_subcommand(name, help)->require_subcommand(1), context};
    };
    addAccountCommands({admin.get_subcommand("account"), context});
    addProviderCommands(noun("provider", "Payment providers."));
    addMerchantCommands(noun("merchant", "Merchants, their API keys and their accounts."));
    addOperatorCommands(noun("operator", "Console operators."));
    addLimitCommands(noun("limit", "Approval limits and alarm thresholds."));
    CLI::App* webhook = admin.add_subcommand(
        "webhook", "Lists, tests and resends webhooks. To change one, use admin merchant webhook.");
    AdminNoun{webhook->require_subcommand(1), context}.addList();
    addDeliveryCommands(*webhook, context);
}

} // namespace tekil::daemon
