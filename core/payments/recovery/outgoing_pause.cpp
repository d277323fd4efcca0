#include "core/payments/recovery/outgoing_pause.h"

#include "sql_queries.h"

namespace tekil::recovery {

Result<void> pauseOutgoing(db::Connection& owner)
{
    const auto paused = owner.run(sql::recovery::pauseOutgoing);
    return paused ? Result<void>() : paused.error();
}

Result<bool> resumeOutgoing(db::Connection& owner, const std::string& reason)
{
    const auto outcome = owner.run(sql::recovery::resumeOutgoing, db::Params().add(reason));
    if (!outcome)
        return outcome.error();
    if (outcome->text(0, 0).starts_with("text_"))
        return Error{ErrorCode::InvalidArgument, "--reason: use 1 to 2,000 characters, without control characters"};
    return outcome->text(0, 0) == "done";
}

} // namespace tekil::recovery
