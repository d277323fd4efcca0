#include "app/daemon/setup_support.h"

#include "app/daemon/admin_support.h"
#include "core/admin/secrets/secret_store.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <fstream>
#include <map>

namespace tekil::daemon {

namespace {

std::string cellOf(const JsonValue* value)
{
    if (!value || value->isNull())
        return "-";
    if (value->isBool())
        return value->boolean ? "yes" : "no";
    std::string text = value->text;
    for (const JsonValue& item : value->items)
        text += (text.empty() ? "" : ",") + item.text;
    std::ranges::replace_if(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; }, ' ');
    return text;
}

std::size_t widthOf(const std::string& text)
{
    return static_cast<std::size_t>(std::ranges::count_if(text, [](unsigned char c) { return (c & 0xC0U) != 0x80U; }));
}

Result<std::string> tableOf(const std::string& noun, const std::vector<std::string>& entries)
{
    static const std::map<std::string, std::vector<std::string>> columns{
        {"merchant",
         {"name", "disabled", "provider", "defaultAccountId", "limit", "rate", "refunds", "withdrawals",
          "oldKeyExpiresAt", "providers", "doubtfulAccountIds", "fallbackProvider", "apiVersion"}},
        {"provider",
         {"name", "providerKind", "disabled", "capability", "features", "apiSecret", "timeoutMs", "profile", "url",
          "paymentMethods", "protocol"}},
        {"fetch",
         {"name", "fetchStatus", "fetchFrom", "fetchedAt", "fetchFailedAt", "fetchError", "fetchErrorDetail",
          "fetchingDay", "fetchedRows"}},
        {"webhook",
         {"name", "allowPrivate", "oldSecretExpiresAt", "webhookUrl", "disabled", "failingSince", "lastError"}},
        {"channel",
         {"name", "channelKind", "channelUrl", "mailTo", "unsent", "lastSentAt", "failingSince", "lastError"}},
        {"operator", {"login", "role", "disabled", "external", "hasLogin"}},
        {"day", {"day", "status", "timeZone", "entries", "carried", "approvedBy", "closedAt", "progress"}},
        {"item", {"item", "kind", "provider", "detail", "amount", "currency", "carriedBy", "note"}},
        {"limit", {"limitId", "value", "unit"}},
        {"account", {"accountId", "kind", "purpose", "status", "currency", "available", "reserved", "owner"}}};
    const std::vector<std::string>& names = columns.at(noun);
    std::vector<std::vector<std::string>> rows{names};
    for (const std::string& entry : entries) {
        const auto object = parseJson(entry);
        if (!object)
            return object.error();
        rows.emplace_back();
        for (const std::string& name : names)
            rows.back().push_back(cellOf(object->find(name)));
    }
    std::vector<std::size_t> widths(names.size());
    for (const auto& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], widthOf(row[i]));
    std::string table;
    for (const auto& row : rows) {
        table += table.empty() ? "" : "\n";
        for (std::size_t i = 0; i < row.size(); ++i)
            table += row[i] + std::string(i + 1 < row.size() ? widths[i] - widthOf(row[i]) + 2 : 0, ' ');
    }
    return table;
}

std::string arrayOf(const std::vector<std::string>& entries)
{
    std::string array;
    for (const std::string& entry : entries)
        array += (array.empty() ? "" : ",") + entry;
    return "[" + array + "]";
}

} // namespace

Result<std::int64_t> applyChange(db::Connection& owner, const setup::Change& change)
{
    const auto outcome = setup::applyOrFail(owner, change, runBy());
    return outcome ? Result<std::int64_t>(outcome->id.value_or(0)) : outcome.error();
}

int applyChange(const TargetOptions& target, setup::Change change, const std::function<int(std::int64_t id)>& report,
                const CompleteChange& complete)
{
    return withOwner(target, [&](db::Connection& connection) {
        const auto completed = complete ? complete(change, connection, target) : Result<void>();
        const auto id = completed ? applyChange(connection, change) : completed.error();
        return id ? report(*id) : fail(id.error());
    });
}

Result<std::string> publicKeyOf(db::Connection& owner, const TargetOptions& target)
{
    const auto published = secrets::publishedKey(owner);
    if (!published)
        return published.error();
    if (target.secretsKeyFile.empty() && (published->hasEngine || !target.dsn.empty()))
        return published->publicKey;
    const auto key = secretsKeyOf(target);
    if (!key)
        return key.error();
    if (published->hasEngine && published->publicKey != (*key)->publicKey())
        spdlog::warn("the running engines have another secrets key; restart them with this one");
    return (*key)->publicKey();
}

Result<std::string> sealWithRequiredKey(const std::string& secret, db::Connection& owner, const TargetOptions& target)
{
    const auto key = publicKeyOf(owner, target);
    if (key && key->empty())
        return Error{ErrorCode::InvalidArgument,
                     "secrets are stored encrypted: add --secrets-key-file, and start the engines with it"};
    return key ? sealSecret(secret, *key) : key;
}

Result<std::string> readSecretFile(const std::string& file)
{
    constexpr std::size_t kLargestCredential = std::size_t{64} * 1'024;
    std::ifstream in(file, std::ios::binary);
    std::string text(kLargestCredential + 1, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    if (text.size() > kLargestCredential)
        return Error{ErrorCode::InvalidArgument, "the file is larger than 64 KiB"};
    text.erase(text.find_last_not_of(" \t\r\n") + 1);
    // The option may have been given the secret instead of a file, so its value is not printed.
    return text.empty() ? Result<std::string>(Error{ErrorCode::IoFailed, "the file is empty or cannot be read"}) : text;
}

Result<std::string> firstLineOf(const std::string& file)
{
    std::string line;
    if (file.empty())
        return line;
    std::ifstream in(file);
    std::getline(in, line);
    if (line.ends_with('\r'))
        line.pop_back();
    if (line.empty())
        return Error{ErrorCode::IoFailed, "the first line of " + file + " is empty or cannot be read"};
    return line;
}

int printEntries(const std::string& noun, const Result<std::vector<std::string>>& entries, bool json)
{
    const auto table = entries ? tableOf(noun, *entries) : entries.error();
    return table ? tell(json, JsonWriter().raw(noun + "s", arrayOf(*entries)).take(), *table) : fail(table.error());
}

int printList(const TargetOptions& target, const std::string& noun, bool json, std::int64_t after, std::int64_t limit)
{
    const auto print = [&](db::Connection& connection) {
        const bool isPaged = noun == "account";
        auto entries = isPaged ? setup::listAccounts(connection, after, limit + 1)
                               : setup::listEntries(connection, noun);
        if (!entries)
            return fail(entries.error());
        const bool hasMore = isPaged && std::ssize(*entries) > limit;
        if (hasMore)
            entries->pop_back();
        const auto table = tableOf(noun, *entries);
        if (!table)
            return fail(table.error());
        JsonWriter list;
        list.raw(noun + "s", arrayOf(*entries));
        if (isPaged)
            list.boolean("hasMore", hasMore);
        return tell(json, list.take(),
                    *table + (hasMore ? "\nMore accounts follow: use --after with the last ID." : ""));
    };
    return withOwner(target, print, Target::Use::Reads);
}

int printFetches(const TargetOptions& target, bool json)
{
    const auto print = [json](db::Connection& connection) {
        auto entries = setup::listEntries(connection, "provider");
        if (!entries)
            return fail(entries.error());
        std::erase_if(*entries, [](const std::string& entry) {
            const auto settings = parseJson(entry);
            return settings && !settings->find("fetchStatus");
        });
        const auto table = tableOf("fetch", *entries);
        return table ? tell(json, JsonWriter().raw("providers", arrayOf(*entries)).take(), *table)
                     : fail(table.error());
    };
    return withOwner(target, print, Target::Use::Reads);
}

} // namespace tekil::daemon
