// The way forward for a log that was sealed without its key, or whose key is lost.
#pragma once

#include "core/admin/audit/seal.h"
#include "core/db/connection.h"

namespace tekil::audit {

// Vouches for the sealed log with this key, and makes it the log's key. No earlier entry or seal changes. Returns the
// head that it signed. Refused if the chain is broken, a signature is false or the remembered head is missing.
Result<Head> countersign(db::Connection& owner, const Files& files, const std::string& actor, std::string_view reason);

} // namespace tekil::audit
