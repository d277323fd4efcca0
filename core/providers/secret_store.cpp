#include "core/providers/secret_store.h"

#include "sql_queries.h"

namespace tekil::providers {

namespace {

std::string bytea(std::string_view bytes)
{
    return "\\x" + hex(bytes);
}

} // namespace

Result<void> adoptSecretsKey(db::Connection& connection, const SecretsKey& key)
{
    if (const auto done = connection.run(sql::providers::publishKey, db::Params().add(bytea(key.publicKey()))); !done)
        return done.error();
    const auto rows = connection.run(sql::providers::clearEventSecrets, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const std::string secret = rows->bytes(row, 1);
        const auto sealed = sealSecret(secret, key.publicKey());
        if (!sealed)
            return sealed.error();
        // The hash names the secret, because the server may log a statement's parameters.
        db::Params params;
        params.add(rows->int64(row, 0)).add(std::span<const std::uint8_t>(sha256(secret))).add(bytea(*sealed));
        if (const auto done = connection.run(sql::providers::sealEventSecret, params); !done)
            return done.error();
    }
    return {};
}

Result<PublishedKey> publishedKey(db::Connection& connection)
{
    const auto rows = connection.run(sql::providers::publicKey, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? PublishedKey() : PublishedKey{rows->bytes(0, 0), rows->boolean(0, 1)};
}

} // namespace tekil::providers
