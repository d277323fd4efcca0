#include "app/daemon/admin_support.h"
#include "app/daemon/setup_support.h"

#include "core/admin/setup/accounts.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <cstdio>

namespace tekil::daemon {

namespace {

constexpr char kIdIsAUuid[] = "--id: must be a UUID; repeating a command with the same ID changes nothing";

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

} // namespace tekil::daemon
