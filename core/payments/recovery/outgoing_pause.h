// After a restore, a merchant's retry of a forgotten withdrawal or refund would be paid again, so both are paused.
#pragma once

#include "core/db/connection.h"

namespace tekil::recovery {

inline constexpr const char* kPauseAdvice = "withdrawals and merchants' refunds are paused: compare them with the "
                                            "providers' records, then run tekild server resume";

// Also skips the account numbers that the restore may have forgotten.
Result<void> pauseOutgoing(db::Connection& owner);
// False if nothing was paused. The caller writes the audit entry.
Result<bool> resumeOutgoing(db::Connection& owner, const std::string& reason);

} // namespace tekil::recovery
