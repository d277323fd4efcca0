#include "app/daemon/admin_support.h"
#include "app/daemon/setup_support.h"

#include "core/admin/audit/store.h"
#include "core/admin/setup/account_grants.h"
#include "core/admin/setup/accounts.h"
#include "core/admin/setup/merchant_store.h"
#include "core/admin/setup/operators.h"
#include "core/base/duration.h"
#include "core/base/json.h"
#include "core/base/money.h"
#include "core/providers/adapters.h"
#include "core/providers/provider_store.h"
#include "core/reconciliation/import/profile_store.h"

#include <cstdio>
#include <filesystem>
#include <fstream>

namespace tekil::daemon {

namespace {

constexpr char kIdIsAUuid[] = "--id: must be a UUID; repeating a command with the same ID changes nothing";

// What a command did: its answer, and what the audit log tells of it.
struct Done {
    std::string json, words;
    std::string facts;
    std::string warning = {};
};

// Runs the command as the owner and writes it into the audit log, both or neither. `run` gives a Result<Done>.
template <class Run>
int audited(const TargetOptions& target, std::string_view act, const std::string& subject, bool json, Run run)
{
    return withOwner(target, [&](db::Connection& connection) {
        auto transaction = db::Transaction::begin(connection);
        if (!transaction)
            return fail(transaction.error());
        const Result<Done> done = run(connection);
        if (!done)
            return fail(done.error());
        const auto written = audit::writeAct(connection, {"owner", runBy(), act, subject, done->facts});
        if (!written)
            return fail(written.error());
        if (const auto committed = transaction->commit(); !committed)
            return fail(committed.error());
        if (!done->warning.empty())
            std::fprintf(stderr, "tekild: warning: %s\n", done->warning.c_str());
        return tell(json, done->json, done->words);
    });
}

// What the owner may do alone; people at the console ask for the same, and another person decides.
int changeOperator(const TargetOptions& target, const std::string& login, people::OperatorChange change,
                   const std::optional<std::string>& role, bool json)
{
    const std::string name(people::nameOf(change));
    const auto run = [&](db::Connection& connection) -> Result<Done> {
        if (const auto done = people::changeOperator(connection, login, change, role); !done)
            return done.error();
        JsonWriter answer;
        answer.member("login", login).member("change", name);
        if (role)
            answer.member("role", *role);
        const std::string text = answer.take();
        return Done{text, role ? login + " is " + *role + " now" : login + " is " + name + "d", text};
    };
    return audited(target, "operator." + name, "operator " + login, json, run);
}

// Fills in what the provider's kind implies, and refuses what contradicts it.
Result<AdminOptions> withKindDefaults(AdminOptions options)
{
    const providers::Adapter* adapter = providers::findAdapter(options.providerKind);
    const providers::Kind& kind = adapter ? adapter->kind() : providers::kInternal;
    const auto wrong = [&options](const std::string& what) {
        return Error{ErrorCode::InvalidArgument, what + " with --kind " + options.providerKind};
    };
    if (!adapter && !options.url.empty())
        return wrong("--url cannot be used");
    if (!kind.capability.empty()) {
        if (!options.capability.empty() && options.capability.size() != kind.capability.size())
            return wrong("--capability is " + std::string(kind.capability));
        if (options.notFoundFinal)
            return wrong("--not-found-final cannot be used");
        options.capability = kind.capability;
    }
    if (options.url.empty())
        options.url = kind.defaultUrl;
    if (options.timeout.empty())
        options.timeout = std::to_string(kind.timeout / std::chrono::seconds(1)) + "s";
    if (adapter && options.url.empty())
        return wrong("--url is required");
    if (options.capability.empty())
        return wrong("--capability is required");
    if (kind.needsSecret && options.access.secretFile.empty())
        return wrong("--secret-file is required");
    return options;
}

std::string nextStepOf(const AdminOptions& provider)
{
    if (provider.providerKind != "iyzico")
        return {};
    return "\nnext, ask iyzico's support to enable webhook signatures; until then, /providers/" + provider.name
           + "/events refuses its events";
}

Result<void> setFurtherSettings(db::Connection& owner, const TargetOptions& target, const AdminOptions& options)
{
    if (options.access.isEmpty() && options.features.empty() && options.paymentMethods.empty()
        && options.publicUrl.empty())
        return {};
    JsonWriter fields;
    fields.member("change", "set").boolean("sameAccount", true);
    if (!options.features.empty())
        fields.member("features", options.features);
    if (!options.paymentMethods.empty() && options.paymentMethods != "none")
        fields.member("paymentMethods", options.paymentMethods);
    if (!options.publicUrl.empty())
        fields.member("publicUrl", options.publicUrl);
    setup::Change change{"change_provider", options.name, fields.take()};
    if (auto added = options.access.addTo(change, owner, target); !added)
        return added;
    const auto applied = applyChange(owner, change);
    return applied ? Result<void>() : applied.error();
}

} // namespace

int fail(const Error& error)
{
    const bool lacksRights = error.sqlState == "42501"
                             && error.detail.find("permission denied for ") != std::string::npos;
    const char* advice = lacksRights ? "; connect as tekil_owner" : "";
    if (error.sqlState.empty() && error.detail.find("permission denied for database") != std::string::npos)
        advice = "; connect as tekil_engine to run an engine and as tekil_owner otherwise, or with the names that "
                 "server init printed for this database";
    std::fprintf(stderr, "tekild: %s%s\n", error.detail.c_str(), advice);
    return 1;
}

int usage(const std::string& what)
{
    std::fprintf(stderr, "tekild: %s\n", what.c_str());
    return 2;
}

int openAccount(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto currency = Currency::fromCode(options.currency);
    if (!currency)
        return usage("--currency: " + currency.error().detail);
    if (options.kind == "system")
        return usage("--kind: system accounts are opened automatically; use customer or merchant");
    if (options.kind != "customer" && options.kind != "merchant")
        return usage("--kind: must be customer or merchant");
    JsonWriter fields;
    fields.member("change", "open").member("currency", options.currency).member("accountKind", options.kind);
    if (!options.owner.empty())
        fields.member("owner", options.owner);
    return applyChange(target, {"change_account", "new", fields.take()}, [json](std::int64_t id) {
        return tell(json, JsonWriter().number("accountId", id).take(), "opened account " + std::to_string(id));
    });
}

int creditAccount(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto id = Uuid::fromText(options.id);
    if (!id)
        return usage(kIdIsAUuid);
    return withOwner(target, [&](db::Connection& connection) {
        const auto currency = ledger::currencyOf(connection, options.account);
        if (!currency)
            return fail(currency.error());
        const auto minor = minorFromDecimal(options.amount, currency->exponent());
        if (!minor)
            return usage("--amount: " + minor.error().detail);
        const auto done = ledger::fundAccount(connection, *id, options.account, *minor, runBy());
        if (!done)
            return fail(done.error());
        return tell(json, JsonWriter().member("transactionId", id->text()).take(),
                    "credited " + decimalFromMinor(*minor, currency->exponent()) + " " + std::string(currency->code())
                        + " to account " + std::to_string(options.account));
    });
}

int moveMoney(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto id = Uuid::fromText(options.id);
    if (!id)
        return usage(kIdIsAUuid);
    return withOwner(target, [&](db::Connection& connection) {
        const auto currency = ledger::currencyOf(connection, options.fromAccount);
        if (!currency)
            return fail(currency.error());
        const auto minor = minorFromDecimal(options.amount, currency->exponent());
        if (!minor)
            return usage("--amount: " + minor.error().detail);
        const auto done = ledger::moveMoney(connection, *id, options.fromAccount, options.toAccount, *minor, runBy());
        if (!done)
            return fail(done.error());
        return tell(json, JsonWriter().member("transactionId", id->text()).take(),
                    "moved " + decimalFromMinor(*minor, currency->exponent()) + " " + std::string(currency->code())
                        + " from account " + std::to_string(options.fromAccount) + " to account "
                        + std::to_string(options.toAccount));
    });
}

int setPostingMode(const TargetOptions& target, const AdminOptions& options, bool json)
{
    constexpr int kUsualShards = 8;
    const auto id = Uuid::fromText(options.id);
    if (!id)
        return usage(kIdIsAUuid);
    const auto mode = ledger::postingModeFrom(options.mode);
    if (!mode)
        return usage("--mode: " + mode.error().detail);
    const bool sharded = *mode == ledger::PostingMode::Sharded;
    if (options.shards && !sharded)
        return usage("--shards: only a sharded account has any");
    const auto shards = sharded ? std::optional(options.shards.value_or(kUsualShards)) : std::nullopt;
    return withOwner(target, [&](db::Connection& connection) {
        const auto done = ledger::setPostingMode(connection, *id, options.account, *mode, shards, runBy());
        if (!done)
            return fail(done.error());
        return tell(json, JsonWriter().number("accountId", options.account).member("mode", options.mode).take(),
                    "account " + std::to_string(options.account) + " is " + options.mode);
    });
}

int closeAccount(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto id = Uuid::fromText(options.id);
    if (!id)
        return usage(kIdIsAUuid);
    return withOwner(target, [&](db::Connection& connection) {
        const auto done = ledger::closeAccount(connection, *id, options.account, runBy());
        if (!done)
            return fail(done.error());
        return tell(json, JsonWriter().number("accountId", options.account).member("status", "closed").take(),
                    "closed account " + std::to_string(options.account));
    });
}

int addProvider(const TargetOptions& target, const AdminOptions& given, bool json)
{
    const auto complete = withKindDefaults(given);
    if (!complete)
        return usage(complete.error().detail);
    const AdminOptions& options = *complete;
    providers::NewProvider provider{.name = options.name, .url = options.url, .kind = options.providerKind};
    provider.canIdempotent = options.capability.find("idempotent") != std::string::npos;
    provider.canInquiry = options.capability.find("inquiry") != std::string::npos;
    provider.notFoundFinal = options.notFoundFinal;
    struct Time {
        const char* name;
        const std::string& text;
        std::chrono::milliseconds& target;
    };
    for (const Time& time : {Time{"--timeout", options.timeout, provider.timeout},
                             Time{"--key-window", options.keyWindow, provider.keyWindow},
                             Time{"--inquiry-grace", options.inquiryGrace, provider.inquiryGrace}}) {
        const auto read = readDuration(time.text);
        if (!read)
            return usage(std::string(time.name) + ": " + read.error().detail);
        time.target = *read;
    }
    return audited(target, "provider.add", "provider " + options.name, json,
                   [&](db::Connection& connection) -> Result<Done> {
                       const auto registered = providers::registerKinds(connection);
                       const auto id = registered ? providers::addProvider(connection, provider) : registered.error();
                       if (!id)
                           return id.error();
                       if (const auto set = setFurtherSettings(connection, target, options); !set)
                           return set.error();
                       JsonWriter facts;
                       facts.number("providerId", *id).member("url", options.url);
                       facts.member("capability", options.capability).member("timeout", options.timeout);
                       facts.member("keyWindow", options.keyWindow).member("inquiryGrace", options.inquiryGrace);
                       facts.boolean("notFoundFinal", options.notFoundFinal).member("kind", options.providerKind);
                       return Done{JsonWriter().number("providerId", *id).take(),
                                   "added provider " + options.name + nextStepOf(options), facts.take()};
                   });
}

int addMerchant(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto add = [&](db::Connection& connection) -> Result<Done> {
        const auto warning = setup::checkGrant(connection, options.name, options.account, options.allowForeignAccount);
        if (!warning)
            return warning.error();
        const auto added = payments::addMerchant(connection, {.name = options.name,
                                                              .defaultAccountId = options.account,
                                                              .provider = options.provider,
                                                              .limit = options.limit,
                                                              .ratePerSecond = options.rate});
        if (!added)
            return added.error();
        JsonWriter facts;
        facts.number("merchantId", added->id);
        if (options.account != 0)
            facts.number("defaultAccountId", options.account);
        if (options.allowForeignAccount)
            facts.boolean("allowForeignAccount", true);
        facts.member("provider", options.provider);
        if (options.limit)
            facts.member("limit", *options.limit);
        if (options.rate)
            facts.number("rate", *options.rate);
        return Done{JsonWriter().number("merchantId", added->id).member("apiKey", added->apiKey).take(),
                    "added merchant " + options.name + "\nAPI key, shown only once: " + added->apiKey, facts.take(),
                    *warning};
    };
    return audited(target, "merchant.add", "merchant " + options.name, json, add);
}

int grant(const TargetOptions& target, const AdminOptions& options, bool json)
{
    if (!options.provider.empty()) {
        JsonWriter fields;
        fields.member("change", "grant_provider").member("grantedProvider", options.provider);
        return applyChange(target, {"change_merchant", options.name, fields.take()}, [&](std::int64_t) {
            return tell(json, JsonWriter().member("name", options.name).member("provider", options.provider).take(),
                        options.name + " may use provider " + options.provider);
        });
    }
    if (options.account == 0)
        return usage("choose --account or --provider");
    const auto grantAccount = [&](db::Connection& connection) -> Result<Done> {
        const auto warning = setup::checkGrant(connection, options.name, options.account, options.allowForeignAccount);
        if (!warning)
            return warning.error();
        const auto id = payments::grantAccount(connection, options.name, options.account);
        if (!id)
            return id.error();
        JsonWriter facts;
        facts.number("merchantId", *id).number("accountId", options.account);
        if (options.allowForeignAccount)
            facts.boolean("allowForeignAccount", true);
        return Done{JsonWriter().number("merchantId", *id).number("accountId", options.account).take(),
                    options.name + " may debit account " + std::to_string(options.account), facts.take(), *warning};
    };
    return audited(target, "merchant.grant", "merchant " + options.name, json, grantAccount);
}

int allowRefunds(const TargetOptions& target, const AdminOptions& options, bool json)
{
    return withOwner(target, [&](db::Connection& connection) {
        const auto id = payments::allowRefunds(connection, options.name, options.on, runBy());
        if (!id)
            return fail(id.error());
        return tell(json, JsonWriter().number("merchantId", *id).boolean("refunds", options.on).take(),
                    options.name
                        + (options.on ? " may refund through the API" : " may no longer refund through the API"));
    });
}

int setSettlement(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const auto given = [](const std::string& text) { return text.empty() ? std::nullopt : std::optional(text); };
    providers::SettlementSettings settings{.profile = options.profile,
                                           .cutOff = given(options.cutOff),
                                           .zone = given(options.zone),
                                           .folder = given(options.folder),
                                           .grace = {},
                                           .feePercent = {},
                                           .feeFixed = {}};
    if (settings.cutOff && !reconciliation::readCutOff(*settings.cutOff))
        return usage("--cut-off: \"" + *settings.cutOff + "\" is not a time of day such as 23:00");
    if (settings.zone)
        if (const auto zone = reconciliation::Zone::fromName(*settings.zone); !zone)
            return usage("--zone: " + zone.error().detail);
    if (settings.folder && (!settings.folder->starts_with('/') || !std::filesystem::is_directory(*settings.folder)))
        return usage("--folder: " + *settings.folder + " must be the absolute path of an existing folder");
    if (!options.grace.empty()) {
        const auto grace = readDuration(options.grace);
        if (!grace)
            return usage("--grace: " + grace.error().detail);
        settings.grace = *grace;
    }
    if (!options.fee.empty()) {
        const std::size_t plus = options.fee.find('+');
        settings.feePercent = options.fee.substr(0, plus);
        settings.feeFixed = plus == std::string::npos ? "0" : options.fee.substr(plus + 1);
        constexpr int kDecimals = 4;
        constexpr std::int64_t kWhole = 1'000'000; // 100 %
        const auto percent = minorFromDecimal(*settings.feePercent, kDecimals);
        const auto fixed = minorFromDecimal(*settings.feeFixed, kDecimals);
        if (!percent || !fixed || *percent < 0 || *percent > kWhole || *fixed < 0 || *fixed > 100 * kWhole)
            return usage("--fee: \"" + options.fee + "\" is not a fee such as 1.79 (percent) or 2.9+0.30");
    }
    return withOwner(target, [&](db::Connection& connection) {
        if (const auto known = reconciliation::findProfile(connection, options.profile); !known)
            return known.error().code == ErrorCode::InvalidArgument ? usage("--profile: " + known.error().detail)
                                                                    : fail(known.error());
        const auto id = providers::setSettlement(connection, options.name, settings, runBy());
        if (!id)
            return fail(id.error());
        return tell(json, JsonWriter().number("providerId", *id).take(),
                    "settlement files of " + options.name + " are read with the profile " + options.profile
                        + (settings.folder ? ", and imported from " + *settings.folder : ""));
    });
}

int addOperator(const TargetOptions& target, const AdminOptions& options, bool json)
{
    if (options.existing)
        return applyChange(target,
                           {"change_operator", options.login,
                            JsonWriter().member("change", "adopt").member("role", options.role).take()},
                           [&](std::int64_t) {
                               return tell(json, JsonWriter().member("login", options.login).take(),
                                           "added the existing login " + options.login + " as an operator");
                           });
    auto read = firstLineOf(options.passwordFile);
    if (!read)
        return fail(read.error());
    std::string password = *std::move(read);
    const bool made = password.empty();
    if (made)
        password = people::makePassword();
    const auto add = [&](db::Connection& connection) -> Result<Done> {
        if (const auto added = people::addOperator(connection, options.login, options.role, password); !added)
            return added.error();
        JsonWriter answer;
        answer.member("login", options.login);
        if (made)
            answer.member("password", password);
        return Done{answer.take(),
                    "added operator " + options.login + (made ? "\npassword, shown only once: " + password : ""),
                    JsonWriter().member("role", options.role).take()};
    };
    return audited(target, "operator.add", "operator " + options.login, json, add);
}

int disableOperator(const TargetOptions& target, const AdminOptions& options, bool json)
{
    return changeOperator(target, options.login, people::OperatorChange::Disable, {}, json);
}

int enableOperator(const TargetOptions& target, const AdminOptions& options, bool json)
{
    return changeOperator(target, options.login, people::OperatorChange::Enable, {}, json);
}

int setOperatorRole(const TargetOptions& target, const AdminOptions& options, bool json)
{
    return changeOperator(target, options.login, people::OperatorChange::Role, options.role, json);
}

} // namespace tekil::daemon
