// The secrets key in the database: its published half, and the encryption of stored values with it.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/jobs/periodic_task.h"

namespace tekil::secrets {

// Consoles and admin commands encrypt new secrets with the published key.
Result<void> publishKey(db::Connection& connection, const SecretsKey& key);
struct PublishedKey {
    std::string publicKey; // empty if none has been published
    bool hasEngine = false; // one is running, so this is its key
};
Result<PublishedKey> publishedKey(db::Connection& connection);

// The hosts of the running engines that have another current key, or none. Empty if there is no such engine.
Result<std::string> enginesWithOtherKey(db::Connection& connection, const SecretsKey& key);

// Encrypts one batch of the values that are in clear text or under an old key. Returns how many.
Result<int> encryptOutdated(db::Connection& connection, const SecretsKey& key);
// The same as an engine's job. It waits until every running engine could read the result.
Result<jobs::NextRun> keepEncrypted(db::Connection& connection, const SecretsKey& key);

struct SecretCounts {
    std::int64_t current = 0, old = 0, clear = 0, unreadable = 0;
};
Result<SecretCounts> countSecrets(db::Connection& owner, const std::optional<SecretsKey>& key);

} // namespace tekil::secrets
