// Reads providers' rows, and lists their kinds in the database.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/providers/provider.h"

namespace tekil::providers {

// How it is spoken to. NotFound; ProviderUnavailable: the key cannot decrypt its credentials.
Result<ProviderRow> readProvider(db::Connection& connection, std::int64_t id, const std::optional<SecretsKey>& key);

struct FoundProvider {
    std::int64_t id = 0;
    std::string kind;
};
Result<FoundProvider> findProvider(db::Connection& connection, const std::string& name); // NotFound

// Adds the kinds of this program's adapters that the database does not list yet.
Result<void> registerKinds(db::Connection& connection);

} // namespace tekil::providers
