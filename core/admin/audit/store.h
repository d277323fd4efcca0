// The audit log's rows: writing an act, reading entries and seals, and the check of what the database alone cannot
// tell.
#pragma once

#include "core/admin/audit/seal.h"
#include "core/db/connection.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::audit {

// What the owner or an engine did; people's acts are written by the functions that they call.
struct Act {
    std::string_view actorKind; // owner or engine
    std::string actor;          // who or what, in words: "tekild admin, uid 0"
    std::string_view act;       // "merchant.add"
    std::string subject;        // "merchant shop"
    std::string facts;          // a JSON object; never a secret
};
// In the transaction that does it.
Result<void> writeAct(db::Connection& connection, const Act& act);

Seal readSeal(const db::Rows& rows, int row);
// Seals one batch of new entries. Nothing if there are none, or if another sealer is at work.
Result<std::optional<Seal>> writeSeal(db::Transaction& transaction, const std::optional<SigningKey>& key);
// The seals that end after a number, in their order, a page at a time. `each` tells whether to go on.
Result<void> readSeals(db::Connection& connection, std::int64_t after, const std::function<bool(const Seal&)>& each);
struct ChainedEntry {
    Entry entry;
    Sha256 hash;
};
Result<std::vector<ChainedEntry>> readEntries(db::Connection& connection, std::int64_t from, std::int64_t to);
// The last sealed entry; nothing where none is.
Result<std::optional<Head>> readLastHead(db::Connection& connection);

// The public keys that the database tells: not to be trusted for that.
struct ToldKey {
    std::string id, pem;
};
Result<std::vector<ToldKey>> readKeys(db::Connection& connection);

struct SealCheck {
    std::vector<SealProblem> problems; // `last` is 0 where no seal is meant
    std::string note;                  // what was looked at, for people
};
// Signatures and the remembered head. Chain and gaps are tekil.verify_audit's.
Result<SealCheck> checkSeals(db::Connection& connection, const PublicKeys& keys, const std::optional<Head>& remembered);

} // namespace tekil::audit
