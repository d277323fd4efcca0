// The public half of the secrets key in the database, which consoles and admin commands encrypt secrets with.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"

namespace tekil::providers {

// Publishes the key, and encrypts the event secrets that were stored before there was one.
Result<void> adoptSecretsKey(db::Connection& connection, const SecretsKey& key);
struct PublishedKey {
    std::string publicKey; // empty if none has been published
    bool hasEngine = false; // one is running, so this is its key
};
Result<PublishedKey> publishedKey(db::Connection& connection);

} // namespace tekil::providers
