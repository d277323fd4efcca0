#include "core/admin/secrets/secret_store.h"

#include "core/base/digest.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::secrets {

namespace {

using namespace std::chrono_literals;

constexpr int kBatch = 200;

std::string bytea(std::string_view bytes)
{
    return "\\x" + hex(bytes);
}

// Nothing if the value is damaged.
std::optional<std::string> encryptAgain(std::string_view stored, bool isToken, const SecretsKey& key)
{
    const auto clear = isToken ? openToken(stored, key) : openSecret(stored, key);
    if (!clear)
        return std::nullopt;
    return isToken ? key.encryptToken(*clear) : *sealSecret(*clear, key.publicKey());
}

} // namespace

Result<void> publishKey(db::Connection& connection, const SecretsKey& key)
{
    const auto done = connection.run(sql::secrets::publishKey, db::Params().add(bytea(key.publicKey())));
    return done ? Result<void>() : done.error();
}

Result<PublishedKey> publishedKey(db::Connection& connection)
{
    const auto rows = connection.run(sql::secrets::publicKey, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? PublishedKey() : PublishedKey{rows->bytes(0, 0), rows->boolean(0, 1)};
}

Result<std::string> enginesWithOtherKey(db::Connection& connection, const SecretsKey& key)
{
    const auto rows = connection.run(sql::secrets::enginesWithOtherKey, db::Params().add(key.ids().front()),
                                     db::Mode::Reads);
    if (!rows)
        return rows.error();
    return std::string(rows->optionalText(0, 0).value_or(""));
}

Result<int> encryptOutdated(db::Connection& connection, const SecretsKey& key)
{
    const auto rows = connection.run(sql::secrets::outdated, db::Params().add(key.ids()).add(kBatch), db::Mode::Reads);
    if (!rows)
        return rows.error();
    int count = 0;
    for (int row = 0; row < rows->count(); ++row) {
        const auto payment = rows->optionalUuid(row, 0);
        const std::string stored = rows->bytes(row, 1);
        const auto encrypted = encryptAgain(stored, payment.has_value(), key);
        if (!encrypted) {
            spdlog::error("a stored secret is damaged, so it cannot be encrypted with the current secrets key");
            continue;
        }
        db::Params params;
        params.add(payment).add(std::span<const std::uint8_t>(sha256(stored))).add(bytea(*encrypted));
        if (const auto done = connection.run(sql::secrets::replace, params); !done)
            return done.error();
        ++count;
    }
    return count;
}

Result<jobs::NextRun> keepEncrypted(db::Connection& connection, const SecretsKey& key)
{
    const auto others = enginesWithOtherKey(connection, key);
    if (!others)
        return others.error();
    if (!others->empty())
        return jobs::NextRun(2s);
    // An engine with another key may have started later than this one, and stopped since.
    const auto published = publishKey(connection, key);
    const auto count = published ? encryptOutdated(connection, key) : published.error();
    if (!count)
        return count.error();
    if (*count == 0)
        return jobs::NextRun();
    spdlog::info("encrypted {} stored values with the current secrets key", *count);
    return jobs::NextRun(50ms);
}

Result<SecretCounts> countSecrets(db::Connection& owner, const std::optional<SecretsKey>& key)
{
    const auto rows = owner.run(sql::secrets::count, db::Params().add(key ? key->ids() : std::vector<std::string>()),
                                db::Mode::Reads);
    if (!rows)
        return rows.error();
    return SecretCounts{rows->int64(0, 0), rows->int64(0, 1), rows->int64(0, 2), rows->int64(0, 3)};
}

} // namespace tekil::secrets
