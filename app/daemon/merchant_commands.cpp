// tekild admin merchant.
#include "app/daemon/change_command.h"
#include "core/admin/setup/account_grants.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

using Applied = ChangeCommand::Applied;
using Output = ChangeCommand::Output;

// Refuses another merchant's account with its owner's name, and warns of one that another merchant can debit too.
void checkGrantedAccount(ChangeCommand& command)
{
    command.onConnected([&command](setup::Change& change, db::Connection& owner, const TargetOptions&) -> Result<void> {
        const auto fields = parseJson(change.fields);
        if (!fields)
            return fields.error();
        const JsonValue& account = fields->at(fields->find("accountId") ? "accountId" : "defaultAccountId");
        if (!account.isNumber())
            return {};
        const auto warning = setup::checkGrant(owner, change.name, std::stoll(account.text),
                                               fields->at("allowForeignAccount").boolean);
        if (!warning)
            return warning.error();
        command.warnIfApplied(*warning);
        return {};
    });
}

// For the options where 0 is a usage error, rather than a value that the database refuses.
std::string refuseZero(const std::string& text)
{
    return text == "0" ? "\"0\" is not a positive number" : "";
}

void addMerchantSettings(const AdminNoun& merchant)
{
    const auto add = merchant.add("add", "add", "Adds a merchant and shows its API key once.");
    add->addFields();
    add->option("defaultAccountId")->check(refuseZero);
    add->option("rate")->check(refuseZero);
    add->createsApiKey();
    checkGrantedAccount(*add);
    add->onApplied([](const Applied& added) -> Output {
        return {JsonWriter().number("merchantId", added.id).member("apiKey", added.secret.value).take(),
                "added merchant " + added.name + "\nAPI key, shown only once: " + added.secret.value};
    });
    add->finish();

    const auto set = merchant.add("set", "set", "Changes the named settings of a merchant.");
    set->addFields();
    checkGrantedAccount(*set);
    set->finish();

    const auto refunds = merchant.add("refunds", "set", "Allows or forbids refunds through the API.");
    refunds->addField("refunds", "--on,!--off")->required();
    refunds->setAuditName("merchant.refunds");
    refunds->onApplied([](const Applied& changed) -> Output {
        const bool isAllowed = changed.fields.at("refunds").boolean;
        return {JsonWriter().number("merchantId", changed.id).boolean("refunds", isAllowed).take(),
                changed.name + (isAllowed ? " may" : " may no longer") + " refund through the API"};
    });
    refunds->finish();

    const auto withdrawals = merchant.add("withdrawals", "set",
                                          "Allows or forbids withdrawals, and sets their limits.");
    withdrawals->addField("withdrawals", "--on,!--off");
    for (const char* field : {"approveAbove", "dailyLimit", "settledOnly"})
        withdrawals->addField(field);
    withdrawals->finish();

    merchant.add("disable", "disable", "Refuses the merchant's requests. Open payments continue.")->finish();
    merchant.add("enable", "enable", "Accepts the merchant's requests again.")->finish();
}

void addKeyCommands(const AdminNoun& merchant)
{
    const auto rotate = merchant.add("rotate-key", "rotate_key", "Creates a new API key and shows it once.");
    rotate->addField("overlapMs", {}, "24h");
    rotate->command()->add_flag_callback(
        "--read-only", [command = rotate.get()] { command->setChange("rotate_read_key"); },
        "Creates or replaces the read-only key instead");
    rotate->createsApiKey();
    rotate->finish();

    const auto revoke = merchant.add("revoke-key", "revoke_old_keys", "Ends the overlap of earlier API keys now.");
    revoke->command()->add_flag_callback(
        "--all", [command = revoke.get()] { command->setChange("revoke_all_keys"); },
        "Also revokes the current keys; rotate-key then creates a new one");
    revoke->command()
        ->add_flag_callback(
            "--read-only", [command = revoke.get()] { command->setChange("revoke_read_keys"); },
            "Revokes the read-only keys instead")
        ->excludes("--all");
    revoke->finish();
}

// --account keeps the command's change, and --provider chooses another.
void addAccountOrProvider(ChangeCommand& command, const std::string& providerChange)
{
    CLI::Option* account = command.addField("accountId");
    command.addField("grantedProvider")->excludes(account)->each([&command, providerChange](const std::string&) {
        command.setChange(providerChange);
        command.setAuditName({});
    });
}

void addGrantCommands(const AdminNoun& merchant)
{
    const auto grant = merchant.add("grant", "grant", "Lets a merchant debit an account or use a provider.");
    addAccountOrProvider(*grant, "grant_provider");
    grant->addField("allowForeignAccount");
    grant->option("accountId")->check(refuseZero);
    grant->setAuditName("merchant.grant");
    checkGrantedAccount(*grant);
    grant->onApplied([](const Applied& granted) -> Output {
        const std::string provider(granted.fields.textOf("grantedProvider"));
        const std::string account(granted.fields.textOf("accountId"));
        if (!provider.empty())
            return {JsonWriter().member("name", granted.name).member("provider", provider).take(),
                    granted.name + " may use provider " + provider};
        return {JsonWriter().number("merchantId", granted.id).raw("accountId", account).take(),
                granted.name + " may debit account " + account};
    });
    grant->finish();

    const auto revoke = merchant.add("revoke-grant", "revoke_grant",
                                     "Stops a merchant from debiting an account or using a provider.");
    addAccountOrProvider(*revoke, "revoke_provider");
    revoke->finish();
}

} // namespace

void addMerchantCommands(const AdminNoun& merchant)
{
    merchant.addList();
    addMerchantSettings(merchant);
    addKeyCommands(merchant);
    addGrantCommands(merchant);
    addWebhookCommand(merchant);
}

} // namespace tekil::daemon
