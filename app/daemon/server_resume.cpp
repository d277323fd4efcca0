// tekild server resume: ends the pause of withdrawals and refunds that follows a restore.
#include "app/daemon/admin_support.h"

#include "core/admin/audit/store.h"
#include "core/base/json.h"
#include "core/payments/recovery/outgoing_pause.h"

namespace tekil::daemon {

namespace {

Result<bool> resumeAudited(db::Connection& owner, const std::string& reason)
{
    auto transaction = db::Transaction::begin(owner);
    auto resumed = transaction ? recovery::resumeOutgoing(owner, reason) : transaction.error();
    if (!resumed || !*resumed)
        return resumed;
    auto done = audit::writeAct(
        owner, {"owner", runBy(), "server.resume", "server", JsonWriter().member("reason", reason).take()});
    if (done)
        done = transaction->commit();
    return done ? resumed : done.error();
}

} // namespace

int serverResume(const TargetOptions& target, const std::string& reason, bool json)
{
    return withOwner(target, [&](db::Connection& owner) {
        const auto resumed = resumeAudited(owner, reason);
        if (!resumed)
            return fail(resumed.error());
        return tell(json, JsonWriter().boolean("resumed", *resumed).take(),
                    *resumed ? "withdrawals and refunds are resumed" : "nothing is paused");
    });
}

} // namespace tekil::daemon
