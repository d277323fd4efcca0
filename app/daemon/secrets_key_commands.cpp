// tekild admin secrets-key.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"
#include "core/admin/audit/store.h"
#include "core/admin/secrets/secret_store.h"
#include "core/admin/workspace/engine_lock.h"
#include "core/base/json.h"

#include <CLI/CLI.hpp>
#include <spdlog/fmt/fmt.h>

namespace tekil::daemon {

namespace {

// Exits with 1 unless every value is under the current key.
int printKeyStatus(db::Connection& owner, const std::optional<SecretsKey>& key, bool json, const std::string& more = {})
{
    const auto counts = secrets::countSecrets(owner, key);
    if (!counts)
        return fail(counts.error());
    const std::string id = key ? key->ids().front() : "none";
    JsonWriter object;
    object.raw("keyId", key ? quoteJson(id) : "null").number("current", counts->current).number("old", counts->old);
    object.number("clear", counts->clear).number("unreadable", counts->unreadable);
    tell(json, object.take(),
         fmt::format("secrets key: {}\nstored values: {} under this key, {} under an old key, {} in clear text, {} "
                     "under a missing key{}",
                     id, counts->current, counts->old, counts->clear, counts->unreadable, more));
    return counts->old + counts->clear + counts->unreadable == 0 ? 0 : 1;
}

Result<void> moveToKey(db::Connection& owner, const SecretsKey& key)
{
    if (auto published = secrets::publishKey(owner, key); !published)
        return published;
    Result<int> count = 1;
    while (count && *count > 0)
        count = secrets::encryptOutdated(owner, key);
    if (!count)
        return count.error();
    return audit::writeAct(owner, {"owner", runBy(), "secrets.rotate_key", "secrets key " + key.ids().front(), "{}"});
}

int rotateWorkspaceKey(db::Connection& owner, const TargetOptions& target, bool json)
{
    const std::string directory = workspaceDirectory(target);
    auto lock = workspace::EngineLock::open(directory);
    if (!lock)
        return fail(lock.error());
    if (!lock->takeIfFree())
        return fail({ErrorCode::InvalidArgument, "an engine is running; close the console or stop tekild run first"});
    const auto key = workspace::rotateSecretsKey(directory);
    if (const auto moved = key ? moveToKey(owner, *key) : key.error(); !moved)
        return fail(moved.error());
    return printKeyStatus(owner, *key, json, "\nKeep a copy of the new key, " + directory + "/secrets-key.");
}

int rotateKey(db::Connection& owner, const TargetOptions& target, bool json)
{
    if (target.secretsKeyFile.empty() && target.dsn.empty())
        return rotateWorkspaceKey(owner, target, json);
    if (target.secretsKeyFile.empty() || target.oldSecretsKeyFile.empty())
        return usage("name the new key with --secrets-key-file, and the old one with --old-secrets-key-file");
    const auto key = secretsKeyOf(target);
    const auto others = key ? secrets::enginesWithOtherKey(owner, **key) : key.error();
    if (!others)
        return fail(others.error());
    if (!others->empty())
        return fail(
            {ErrorCode::InvalidArgument, "stop the engines on " + *others + ", or restart them with both keys"});
    if (const auto moved = moveToKey(owner, **key); !moved)
        return fail(moved.error());
    return printKeyStatus(owner, *key, json);
}

int showKeyStatus(db::Connection& owner, const TargetOptions& target, bool json)
{
    const auto key = secretsKeyOf(target);
    return key ? printKeyStatus(owner, *key, json) : fail(key.error());
}

} // namespace

void addSecretsKeyCommands(CLI::App& admin, const CommandContext& context)
{
    CLI::App* noun = admin.add_subcommand("secrets-key", "The key that encrypts secrets and card tokens.");
    noun->require_subcommand(1);
    const auto add = [&](const char* name, const char* help, auto run, Target::Use use) {
        noun->add_subcommand(name, help)->callback([context, run, use] {
            context.chosen = [context, run, use] {
                return withOwner(
                    context.target, [&](db::Connection& owner) { return run(owner, context.target, context.json); },
                    use);
            };
        });
    };
    add("status", "Counts the stored values by key. Fails unless all are under the current one.", showKeyStatus,
        Target::Use::Reads);
    add("rotate", "Encrypts every stored value with a new key. A workspace generates that key itself.", rotateKey,
        Target::Use::Changes);
}

} // namespace tekil::daemon
