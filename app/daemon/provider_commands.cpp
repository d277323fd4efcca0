// tekild admin provider.
#include "app/daemon/change_command.h"
#include "core/base/digest.h"
#include "core/base/money.h"
#include "core/providers/adapters.h"
#include "core/providers/provider_store.h"
#include "core/reconciliation/import/profile_store.h"

#include <CLI/CLI.hpp>
#include <spdlog/fmt/fmt.h>

#include <filesystem>
#include <fstream>

namespace tekil::daemon {

namespace {

using Applied = ChangeCommand::Applied;
using Output = ChangeCommand::Output;
using Secret = ChangeCommand::Secret;

// The items of a list setting, which is an array or a text with commas.
std::vector<std::string> itemsOf(const JsonValue& list)
{
    auto items = list.isString() ? CLI::detail::split(list.text, ',') : std::vector<std::string>();
    for (const JsonValue& item : list.items)
        items.push_back(item.text);
    return items;
}

Result<JsonValue> providerSettings(db::Connection& owner, const std::string& name)
{
    const auto entries = setup::listEntries(owner, "provider");
    if (!entries)
        return entries.error();
    for (const std::string& entry : *entries)
        if (auto settings = parseJson(entry); settings && settings->textOf("name") == name)
            return settings;
    return JsonValue();
}

// A provider's list is replaced as a whole, which surprises an administrator who meant to add to it.
Output outputWithRemovedItems(const JsonValue& before, const Applied& changed)
{
    JsonWriter json;
    json.member("name", changed.name).number("providerId", changed.id);
    std::string text = "updated provider " + changed.name;
    for (const auto& [field, member, label] : {std::tuple("features", "removedFeatures", "features"),
                                               {"definiteRefusals", "removedDefiniteRefusals", "definite refusals"}}) {
        std::vector<std::string> removed = itemsOf(before.at(field));
        for (const std::string& kept : itemsOf(changed.fields.at(field)))
            std::erase(removed, kept);
        if (changed.fields.find(field) == nullptr || removed.empty())
            continue;
        json.member(member, CLI::detail::join(removed));
        text += fmt::format("; removed the {} {}", label, CLI::detail::join(removed));
    }
    return {json.take(), text};
}

// Any merchant may use a provider that nobody has yet. Payouts to the merchant end that, and grant it to the only one.
Result<std::string> grantWarning(db::Connection& owner, const setup::Change& change, const JsonValue& before)
{
    const auto fields = parseJson(change.fields);
    if (!fields)
        return fields.error();
    if (fields->textOf("payoutsTo") != "merchant" || !before.at("shared").boolean)
        return std::string();
    const auto merchants = setup::listEntries(owner, "merchant");
    if (!merchants)
        return merchants.error();
    if (merchants->size() != 1)
        return std::string(); // the change is refused
    const auto merchant = parseJson(merchants->front());
    if (!merchant)
        return merchant.error();
    return fmt::format("provider {} is now granted to merchant {}, which gets its payouts", change.name,
                       merchant->textOf("name"));
}

void addProviderAdd(const AdminNoun& provider)
{
    const auto add = provider.add("add", "add", "Adds a provider.");
    add->addFields();
    std::vector<std::string> kinds;
    for (const providers::Kind& kind : providers::kinds())
        kinds.emplace_back(kind.name);
    add->option("providerKind")->check(CLI::IsMember(kinds))->default_str("generic");
    add->setUsageProblems({"required", "not_for_kind", "choice"});
    add->onConnected(
        [](setup::Change&, db::Connection& owner, const TargetOptions&) { return providers::registerKinds(owner); });
    add->onApplied([](const Applied& added) -> Output {
        std::string text = "added provider " + added.name;
        if (added.fields.textOf("providerKind") == "iyzico")
            text += "\nnext, ask iyzico's support to enable webhook signatures; until then, /providers/" + added.name
                    + "/events refuses its events";
        return {JsonWriter().number("providerId", added.id).take(), text};
    });
    add->finish();
}

void addProviderSet(const AdminNoun& provider)
{
    const auto set = provider.add("set", "set", "Changes the named settings of a provider. Engines need no restart.");
    set->addFields({"address", "calls", "limits", "owners", "fetch", "access"});
    const auto before = std::make_shared<JsonValue>();
    set->onConnected(
        [before, &command = *set](setup::Change& change, db::Connection& owner, const TargetOptions&) -> Result<void> {
            auto settings = providerSettings(owner, change.name);
            if (!settings)
                return settings.error();
            *before = *std::move(settings);
            const auto warning = grantWarning(owner, change, *before);
            if (!warning)
                return warning.error();
            command.warnIfApplied(*warning);
            return {};
        });
    set->onApplied([before](const Applied& changed) { return outputWithRemovedItems(*before, changed); });
    set->finish();
}

// The database cannot see this host's files and time zones.
Result<void> checkSettlementHere(setup::Change& change, db::Connection& owner, const TargetOptions&)
{
    const auto fields = parseJson(change.fields);
    if (!fields)
        return fields.error();
    const auto wrong = [](const std::string& what) { return Error{ErrorCode::RequestInvalid, what}; };
    if (const std::string zone(fields->textOf("zone")); !zone.empty())
        if (const auto known = reconciliation::Zone::fromName(zone); !known)
            return wrong("--zone: " + known.error().detail);
    if (const std::string folder(fields->textOf("folder"));
        !folder.empty() && (!folder.starts_with('/') || !std::filesystem::is_directory(folder)))
        return wrong("--folder: " + folder + " must be the absolute path of an existing folder");
    const auto profile = reconciliation::findProfile(owner, std::string(fields->textOf("profile")));
    if (!profile && profile.error().code == ErrorCode::InvalidArgument)
        return wrong("--profile: " + profile.error().detail);
    return profile ? reconciliation::tellShippedProfiles(owner) : profile.error(); // no engine may have run yet
}

// --fee holds two fields: a percentage, and after a + an amount for each charge.
Result<void> addFee(setup::Change& change, const std::string& fee)
{
    const std::size_t plus = fee.find('+');
    for (const auto& [field, text] : {std::pair("feePercent", fee.substr(0, plus)),
                                      {"feeFixed", plus == std::string::npos ? "0" : fee.substr(plus + 1)}}) {
        constexpr int kDecimals = 4;
        if (!fee.empty() && !minorFromDecimal(text, kDecimals))
            return Error{ErrorCode::RequestInvalid,
                         "--fee: \"" + fee + "\" is not a fee such as 1.79 (percent) or 2.9+0.30"};
        change.addField(field, fee.empty() ? "null" : quoteJson(text));
    }
    return {};
}

void addSettlementCommand(const AdminNoun& provider)
{
    const auto set = provider.add("settlement", "set",
                                  "Sets a provider's settlement profile, cut-off time, watched folder and fee. "
                                  "Omitted options are cleared, except --grace.");
    set->addFields({"settlement"});
    set->option("profile")->required()->check(
        [](const std::string& text) { return text.empty() ? "name a profile or a TOML file" : ""; });
    set->option("cutOff")->transform([](const std::string& time) { return time.find(':') == 1 ? "0" + time : time; });
    set->option("cutOff")->needs(set->option("zone"));
    set->option("zone")->needs(set->option("cutOff"));
    set->option("folder")->type_name("DIR");
    const auto fee = std::make_shared<std::string>();
    set->command()->add_option("--fee", *fee,
                               "The agreed fee per charge, such as 1.79 (percent) or 2.9+0.30. A different fee opens a "
                               "case; without this option fees are not checked");
    set->setAuditName("provider.settlement");
    set->setUsageProblems({"time", "amount", "range"});
    set->onPrepare([fee, command = set.get()](setup::Change& change) -> Result<Secret> {
        for (const char* field : {"cutOff", "zone", "folder"})
            if (command->option(field)->as<std::string>().empty())
                change.addField(field, "null");
        const auto added = addFee(change, *fee);
        return added ? Result<Secret>(Secret()) : added.error();
    });
    set->onConnected(checkSettlementHere);
    set->onApplied([](const Applied& changed) -> Output {
        const std::string_view folder = changed.fields.textOf("folder");
        return {JsonWriter().number("providerId", changed.id).take(),
                fmt::format("settlement files of {} are read with the profile {}{}{}", changed.name,
                            changed.fields.textOf("profile"), folder.empty() ? "" : ", and imported from ", folder)};
    });
    set->finish();
}

void addEventSecretCommand(const AdminNoun& provider, const std::string& name, const std::string& help,
                           const std::string& overlap, bool needsFile)
{
    const auto command = provider.add(name, "rotate_secret", help);
    const auto file = std::make_shared<std::string>();
    command->command()
        ->add_option("--secret-file", *file, "A file whose first line is the secret, of 16 to 1024 bytes")
        ->required(needsFile)
        ->check(CLI::ExistingFile);
    command->addField("overlapMs", {}, overlap);
    command->onPrepare([file](setup::Change& change) -> Result<Secret> {
        if (file->empty()) {
            constexpr std::size_t kSecretBytes = 32;
            change.secret = randomToken(kSecretBytes);
            return Secret{"secret", change.secret, "new event secret"};
        }
        std::ifstream in(*file);
        std::getline(in, change.secret); // byte for byte, as the provider signs with it
        if (change.secret.size() < 16 || change.secret.size() > 1024)
            return Error{ErrorCode::InvalidArgument, *file + ": a secret has 16 to 1024 bytes"};
        return Secret();
    });
    command->onConnected(sealEventSecret);
    command->finish();
}

void addFetchCommands(const AdminNoun& provider)
{
    for (const auto& [name, help] :
         {std::pair("fetch", "Has an engine fetch the provider's settlement data now."),
          {"refetch", "Has an engine fetch a period again, such as one whose import was voided."}}) {
        const auto fetch = provider.add(name, name, help);
        fetch->addFields();
        fetch->onApplied([](const Applied& requested) -> Output {
            return {usualOutput("provider", requested).json,
                    "requested; tekild admin provider fetch-status shows the result"};
        });
        fetch->finish();
    }
    provider.app->add_subcommand("fetch-status", "Lists each provider's last successful fetch and last error.")
        ->callback([c = provider.context] { c.chosen = [c] { return printFetches(c.target, c.json); }; });
}

} // namespace

void addProviderCommands(const AdminNoun& provider)
{
    provider.addList();
    addProviderAdd(provider);
    addProviderSet(provider);
    addSettlementCommand(provider);
    addFetchCommands(provider);

    const auto name = std::make_shared<std::string>();
    CLI::App* test = provider.app->add_subcommand("test", "Tests the connection and the credentials. Moves no money.");
    test->add_option("--name", *name, "The provider")->required();
    test->callback(
        [name, c = provider.context] { c.chosen = [name, c] { return testProvider(c.target, *name, c.json); }; });

    provider.add("disable", "disable", "Refuses new payments with 503. Refunds and inquiries continue.")->finish();
    provider.add("enable", "enable", "Accepts new payments again.")->finish();
    addEventSecretCommand(provider, "events", "Sets the secret that the provider signs its events with.", "0", true);
    addEventSecretCommand(provider, "rotate-secret", "Replaces the event secret. A generated one is shown once.", "24h",
                          false);
}

} // namespace tekil::daemon
