// Guards against giving one merchant another's money.
#pragma once

#include "core/db/connection.h"

namespace tekil::setup {

// Refuses another merchant's account unless it is allowed. Returns the warning for a customer's account that becomes
// shared, or an empty text.
Result<std::string> checkGrant(db::Connection& owner, const std::string& merchant, std::int64_t account,
                               bool allowsForeign);

// Logs the grants of other merchants' accounts that an upgrade found, and that nobody has confirmed or revoked.
Result<void> logDoubtfulGrants(db::Connection& owner);

} // namespace tekil::setup
