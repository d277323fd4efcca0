#include "app/daemon/setup_commands.h"

#include "app/daemon/admin_support.h"
#include "app/daemon/delivery_commands.h"
#include "app/daemon/setup_support.h"
#include "core/admin/setup/account_grants.h"
#include "core/admin/setup/operators.h"
#include "core/base/api_key.h"
#include "core/base/digest.h"
#include "core/base/duration.h"
#include "core/base/password.h"
#include "core/db/cell.h"

#include <CLI/CLI.hpp>

#include <charconv>
#include <deque>
#include <fstream>

namespace tekil::daemon {

namespace {

constexpr std::size_t kSecretBytes = 32;

// A value of "none" clears a setting that may be empty.
enum class Type : std::uint8_t { Text, TextOrNone, Number, NumberOrNone, Duration, Statuses, Flag, OnOrOff };

Result<std::string> numberOf(const std::string& text)
{
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size() || value < 0)
        return Error{ErrorCode::InvalidArgument, "\"" + text + "\" is not a whole number"};
    return std::to_string(value);
}

Result<std::string> jsonOf(Type type, const std::string& text)
{
    if (type == Type::OnOrOff)
        return std::string(text == "on" ? "true" : "false");
    if (text == "none" && type != Type::Text && type != Type::Number && type != Type::Duration)
        return std::string(type == Type::Statuses ? "[]" : "null");
    if (type == Type::Number || type == Type::NumberOrNone)
        return numberOf(text);
    if (type == Type::Duration) {
        const auto duration = text == "0" || text == "0s" ? std::chrono::milliseconds(0) : readDuration(text);
        return duration ? Result<std::string>(std::to_string(duration->count())) : duration.error();
    }
    if (type != Type::Statuses)
        return quoteJson(text == "inquiry,idempotent" ? "idempotent,inquiry" : text);
    std::string list;
    for (const std::string& part : CLI::detail::split(text, ',')) {
        auto status = numberOf(part);
        if (!status)
            return status;
        list += (list.empty() ? "" : ",") + *status;
    }
    return "[" + list + "]";
}

// The items of a list setting, which is an array or a text with commas.
std::vector<std::string> itemsOf(const JsonValue& list)
{
    auto items = list.isString() ? CLI::detail::split(list.text, ',') : std::vector<std::string>();
    for (const JsonValue& item : list.items)
        items.push_back(item.text);
    return items;
}

struct RemovedItems {
    std::string member, label;
    std::vector<std::string> items;
};

// A provider's list is replaced as a whole, which surprises an administrator who meant to add to it.
Result<std::vector<RemovedItems>> findRemovedItems(db::Connection& owner, const setup::Change& change)
{
    std::vector<RemovedItems> removed;
    const auto fields = parseJson(change.fields);
    if (change.kind != "change_provider" || !fields)
        return removed;
    const auto entries = setup::listEntries(owner, "provider");
    if (!entries)
        return entries.error();
    for (const std::string& entry : *entries) {
        const auto before = parseJson(entry);
        if (!before || before->textOf("name") != change.name)
            continue;
        for (const auto& [field, member, label] :
             {std::tuple("features", "removedFeatures", "features"),
              {"definiteRefusals", "removedDefiniteRefusals", "definite refusals"}}) {
            std::vector<std::string> items = itemsOf(before->at(field));
            for (const std::string& kept : itemsOf(fields->at(field)))
                std::erase(items, kept);
            if (fields->find(field) != nullptr && !items.empty())
                removed.push_back({member, label, items});
        }
    }
    return removed;
}

// One command: its options become the fields of a setup change.
class ChangeCommand : public std::enable_shared_from_this<ChangeCommand> {
public:
    // What the command prints beside the object's name and number.
    struct Report {
        std::string member = {}, secret = {}, text = {};
    };
    using Prepare = std::function<Result<Report>(setup::Change&)>;

    ChangeCommand(CLI::App* command, const CommandContext& context, const std::string& noun, std::string change)
        : m_command(command), m_context(context), m_noun(noun), m_change(std::move(change))
    {
        const char* option = noun == "operator" ? "--login" : noun == "account" ? "--account" : "--name";
        command->add_option(option, m_name, "The " + noun)->required();
    }

    CLI::App* command() const { return m_command; }
    void setChange(const std::string& change) { m_change = change; }

    CLI::Option* field(const std::string& option, const std::string& name, Type type, const std::string& help,
                       const std::string& initial = {})
    {
        Field& added = m_fields.emplace_back(Field{name, type, initial});
        added.option = type == Type::Flag ? m_command->add_flag(option, added.flag, help)
                                          : m_command->add_option(option, added.text, help)->capture_default_str();
        return added.option;
    }

    // Adds the options of a provider's credentials, proxy and rate limits.
    void addAccess() { m_access.addOptions(*m_command); }
    void sealsEventSecret() { m_complete = sealEventSecret; }
    void warnsOfSharedAccount(const CLI::Option* account)
    {
        m_complete = [this, account](setup::Change&, db::Connection& owner, const TargetOptions&) -> Result<void> {
            if (account->count() == 0 || account->as<std::string>() == "none")
                return {};
            // The change itself refuses another merchant's account.
            if (const auto warning = setup::checkGrant(owner, m_name, std::stoll(account->as<std::string>()), false);
                warning && !warning->empty())
                std::fprintf(stderr, "tekild: warning: %s\n", warning->c_str());
            return {};
        };
    }
    // The key names the database's cell, so it is made once the connection is open.
    void createsApiKey()
    {
        m_complete = [this](setup::Change& change, db::Connection& owner, const TargetOptions&) -> Result<void> {
            const auto cell = db::readCell(owner);
            if (!cell)
                return cell.error();
            m_report = {"apiKey", newApiKey(*cell),
                        m_change == "rotate_read_key" ? "new read-only API key" : "new API key"};
            const Sha256 hash = sha256(m_report.secret);
            change.secret.assign(hash.begin(), hash.end());
            return {};
        };
    }

    void finish(Prepare prepare = {})
    {
        m_prepare = std::move(prepare);
        m_command->callback([self = shared_from_this()] { self->m_context.chosen = [self] { return self->run(); }; });
    }

private:
    struct Field {
        std::string name;
        Type type = Type::Text;
        std::string text;
        bool flag = false;
        CLI::Option* option = nullptr;
    };

    int run()
    {
        JsonWriter fields;
        fields.member("change", m_change);
        bool hasField = false;
        for (const Field& one : m_fields) {
            if (one.option->count() == 0 && one.text.empty())
                continue;
            const auto value = one.type == Type::Flag ? std::string(one.flag ? "true" : "false")
                                                      : jsonOf(one.type, one.text);
            if (!value)
                return usage(one.option->get_name() + ": " + value.error().detail);
            fields.raw(one.name, *value);
            hasField = true;
        }
        if (m_change == "set" && !hasField && m_access.isEmpty())
            return usage("name at least one setting to change; see --help");
        if (m_change == "revoke_grant" && !hasField)
            return usage("choose --account or --provider");
        setup::Change change{"change_" + m_noun, m_name, fields.take()};
        const auto report = m_prepare ? m_prepare(change) : Report();
        if (!report)
            return fail(report.error());
        m_report = *report;
        return applyChange(m_context.target, change, std::bind_front(&ChangeCommand::print, this),
                           std::bind_front(&ChangeCommand::complete, this));
    }

    Result<void> complete(setup::Change& change, db::Connection& owner, const TargetOptions& target)
    {
        auto removed = findRemovedItems(owner, change);
        if (!removed)
            return removed.error();
        m_removed = *std::move(removed);
        if (!m_access.isEmpty())
            return m_access.addTo(change, owner, target);
        return m_complete ? m_complete(change, owner, target) : Result<void>();
    }

    int print(std::int64_t id) const
    {
        JsonWriter json;
        json.member(m_noun == "operator" ? "login" : "name", m_name);
        if (id != 0)
            json.number(m_noun + "Id", id);
        if (!m_report.member.empty())
            json.member(m_report.member, m_report.secret);
        std::string updated = m_change.ends_with("fetch")
                                  ? "requested; tekild admin provider fetch-status shows the result"
                                  : "updated " + m_noun + " " + m_name;
        for (const auto& [member, label, items] : m_removed) {
            json.member(member, CLI::detail::join(items));
            updated += "; removed the " + label + " " + CLI::detail::join(items);
        }
        return tell(m_context.json, json.take(),
                    m_report.member.empty() ? updated : m_report.text + ", shown only once: " + m_report.secret);
    }

    CLI::App* m_command;
    CommandContext m_context;
    std::string m_noun, m_change, m_name;
    std::deque<Field> m_fields; // the parser keeps their addresses
    Prepare m_prepare;
    Report m_report;
    std::vector<RemovedItems> m_removed;
    ProviderAccess m_access;
    CompleteChange m_complete;
};

using Report = ChangeCommand::Report;

// Adds commands to one noun of `tekild admin`.
struct Noun {
    CLI::App* app;
    CommandContext context;

    std::shared_ptr<ChangeCommand> add(const std::string& name, const std::string& change,
                                       const std::string& help) const
    {
        return std::make_shared<ChangeCommand>(app->add_subcommand(name, help), context, app->get_name(), change);
    }
    void addList() const
    {
        app->add_subcommand("list", "Lists the " + app->get_name() + "s.")
            ->callback([noun = app->get_name(), c = context] {
                c.chosen = [noun, c] { return printList(c.target, noun, c.json); };
            });
    }
};

void addMerchantCommands(const Noun& merchant)
{
    merchant.addList();
    const auto set = merchant.add("set", "set", "Changes the named settings of a merchant.");
    set->warnsOfSharedAccount(set->field("--default-account", "defaultAccountId", Type::NumberOrNone,
                                         "The account to debit if a request names no other, or none"));
    set->field("--allow-foreign-account", "allowForeignAccount", Type::Flag,
               "Accepts another merchant's account or wallet");
    set->field("--provider", "provider", Type::Text, "The provider to use if a request names none");
    set->field("--fallback-provider", "fallbackProvider", Type::TextOrNone,
               "Takes checkouts while the default provider's circuit breaker is open; or none");
    set->field("--limit", "limit", Type::TextOrNone, "The largest payment, in major units, or none");
    set->field("--rate", "rate", Type::NumberOrNone, "Requests per second, or none");
    set->field("--api-version", "apiVersion", Type::Number, "The version of the merchant API: 1 or 2");
    set->field("--events", "events", Type::OnOrOff, "Keeps events for GET /events even without a webhook")
        ->check(CLI::IsMember({"on", "off"}));
    set->finish();
    const auto withdrawals = merchant.add("withdrawals", "set",
                                          "Allows or forbids withdrawals, and sets their limits.");
    withdrawals->field("--on,!--off", "withdrawals", Type::Flag, "Allows or forbids them");
    withdrawals->field("--approve-above", "approveAbove", Type::TextOrNone,
                       "A larger one needs approval: major units, or none");
    withdrawals->field("--daily-limit", "dailyLimit", Type::TextOrNone,
                       "The most that leaves without approval in 24 hours; none: the same as --approve-above");
    withdrawals->field("--settled-only,!--no-settled-only", "settledOnly", Type::Flag,
                       "Card money can be withdrawn only once the provider has made it available");
    withdrawals->finish();

    merchant.add("disable", "disable", "Refuses the merchant's requests. Open payments continue.")->finish();
    merchant.add("enable", "enable", "Accepts the merchant's requests again.")->finish();
    const auto rotate = merchant.add("rotate-key", "rotate_key", "Creates a new API key and shows it once.");
    rotate->field("--overlap", "overlapMs", Type::Duration, "How long earlier keys still work; 0 revokes them now",
                  "24h");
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
    const auto revokeGrant = merchant.add("revoke-grant", "revoke_grant",
                                          "Stops a merchant from debiting an account or using a provider.");
    CLI::Option* account = revokeGrant->field("--account", "accountId", Type::Number, "The account's number");
    revokeGrant->field("--provider", "grantedProvider", Type::Text, "The provider's name")
        ->excludes(account)
        ->each([command = revokeGrant.get()](const std::string&) { command->setChange("revoke_provider"); });
    revokeGrant->finish();
}

void addEventSecretCommand(const Noun& provider, const std::string& name, const std::string& help,
                           const std::string& overlap, bool needsFile)
{
    const auto command = provider.add(name, "rotate_secret", help);
    const auto file = std::make_shared<std::string>();
    command->command()
        ->add_option("--secret-file", *file, "A file whose first line is the secret, of 16 to 1024 bytes")
        ->required(needsFile)
        ->check(CLI::ExistingFile);
    command->field("--overlap", "overlapMs", Type::Duration, "How long the previous secret is still accepted", overlap);
    command->sealsEventSecret();
    command->finish([file](setup::Change& change) -> Result<Report> {
        if (file->empty()) {
            change.secret = randomToken(kSecretBytes);
            return Report{"secret", change.secret, "new event secret"};
        }
        std::ifstream in(*file);
        std::getline(in, change.secret); // byte for byte, as the provider signs with it
        if (change.secret.size() < 16 || change.secret.size() > 1024)
            return Error{ErrorCode::InvalidArgument, *file + ": a secret has 16 to 1024 bytes"};
        return Report();
    });
}

void addFetchCommands(const Noun& provider)
{
    provider.add("fetch", "fetch", "Has an engine fetch the provider's settlement data now.")->finish();
    const auto again = provider.add("refetch", "refetch",
                                    "Has an engine fetch a period again, such as one whose import was voided.");
    again->field("--from", "from", Type::Text, "The first day, such as 2026-03-05")->required();
    again->field("--to", "to", Type::Text, "The last day")->required();
    again->finish();
    provider.app->add_subcommand("fetch-status", "Lists each provider's last successful fetch and last error.")
        ->callback([c = provider.context] { c.chosen = [c] { return printFetches(c.target, c.json); }; });
}

void addProviderCommands(const Noun& provider)
{
    provider.addList();
    const auto set = provider.add("set", "set", "Changes the named settings of a provider. Engines need no restart.");
    set->field("--url", "url", Type::Text, "The base URL");
    set->field(
        "--same-account", "sameAccount", Type::Flag,
        "The new URL or credentials lead to the same provider account. Without this, open payments are never re-sent");
    set->field("--capability", "capability", Type::Text, "idempotent,inquiry or idempotent or inquiry or none");
    set->field("--timeout", "timeoutMs", Type::Duration, "How long to wait for a response, such as 5s");
    set->field("--key-window", "keyWindowMs", Type::Duration, "How long the provider keeps an idempotency key");
    set->field("--inquiry-grace", "inquiryGraceMs", Type::Duration,
               "How long a charge may take to appear in inquiries");
    set->field("--not-found-final,!--no-not-found-final", "notFoundFinal", Type::Flag,
               "Whether \"not found\" after that time proves that nothing was charged");
    set->field("--features", "features", Type::TextOrNone,
               "Replaces a generic provider's optional calls: authorize,checkout,withdraw; or none");
    set->field("--payment-methods", "paymentMethods", Type::TextOrNone,
               "Replaces the methods of a Stripe checkout: up to 20, such as card,ideal; or none for cards only");
    set->field("--public-url", "publicUrl", Type::TextOrNone,
               "Where customers reach this engine after an iyzico checkout; or none");
    set->field("--max-concurrency", "maxConcurrency", Type::Number, "Simultaneous calls per engine");
    set->field("--definite-refusals", "definiteRefusals", Type::Statuses,
               "HTTP statuses that prove that a first attempt charged nothing, such as 400,422; or none");
    set->field("--fetch-from", "fetchFrom", Type::TextOrNone,
               "Fetches settlement data from Stripe or iyzico, starting with this day, such as 2026-03-05; or none");
    set->field("--fetch-every", "fetchEveryMs", Type::Duration, "How often to fetch, from 1m to 24h; at first 1h");
    set->field("--fees-paid-by", "feesPaidBy", Type::Text, "Who bears its fees: operator (at first) or merchant");
    set->field("--payouts-to", "payoutsTo", Type::Text, "Whose bank account it pays: operator (at first) or merchant");
    set->field("--other-traffic", "otherTraffic", Type::Text,
               "Whether other systems use its account: none (at first) or expected");
    set->addAccess();
    set->finish();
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

void addAccountCommands(const Noun& account)
{
    const auto page = std::make_shared<std::pair<std::int64_t, std::int64_t>>(0, 1'000);
    CLI::App* list = account.app->add_subcommand("list", "Lists the accounts with their balances.");
    list->add_option("--after", page->first, "Starts after this account number");
    list->add_option("--limit", page->second, "How many to list")->capture_default_str()->check(CLI::Range(1, 100'000));
    list->callback([page, c = account.context] {
        c.chosen = [page, c] { return printList(c.target, "account", c.json, page->first, page->second); };
    });
    const auto set = account.add("set", "set", "Changes the account holder's name.");
    set->field("--owner", "owner", Type::Text, "The account holder's name")->required();
    set->finish();
}

void addOperatorCommands(const Noun& people)
{
    people.addList();
    const auto reset = people.add("reset-password", "reset_password",
                                  "Replaces a password and ends the operator's connections.");
    const auto file = std::make_shared<std::string>();
    reset->command()
        ->add_option("--password-file", *file, "A file whose first line is the password; otherwise one is shown once")
        ->check(CLI::ExistingFile);
    reset->finish([file](setup::Change& change) -> Result<Report> {
        const auto password = file->empty() ? people::makePassword() : firstLineOf(*file);
        const auto verifier = password ? passwordVerifier(*password) : password;
        if (!verifier)
            return verifier.error();
        change.secret = *verifier;
        return file->empty() ? Report{"password", *password, "new password"} : Report();
    });
}

void addLimitCommands(const Noun& limit)
{
    limit.addList();
    const auto given = std::make_shared<std::pair<std::string, std::string>>();
    CLI::App* set = limit.app->add_subcommand("set", "Changes a limit or an alarm threshold.");
    set->add_option("--id", given->first, "As listed. Append .USD or the like to an amount limit for one currency")
        ->required();
    set->add_option("--value", given->second, "A whole number in the limit's unit, or none")->required();
    const auto run = [given, c = limit.context] {
        const auto value = jsonOf(Type::NumberOrNone, given->second);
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
    addMerchantCommands({admin.get_subcommand("merchant"), context});
    addProviderCommands({admin.get_subcommand("provider"), context});
    addAccountCommands({admin.get_subcommand("account"), context});
    addOperatorCommands({admin.get_subcommand("operator"), context});
    addLimitCommands(
        {admin.add_subcommand("limit", "Approval limits and alarm thresholds.")->require_subcommand(1), context});
    CLI::App* webhook = admin.add_subcommand(
        "webhook", "Lists, tests and resends webhooks. To change one, use admin merchant webhook.");
    Noun{webhook->require_subcommand(1), context}.addList();
    addDeliveryCommands(*webhook, context);
}

} // namespace tekil::daemon
