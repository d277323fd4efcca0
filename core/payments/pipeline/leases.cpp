#include "core/payments/pipeline/leases.h"

#include "core/base/fault.h"
#include "core/db/connect_failures.h"
#include "sql_queries.h"

namespace tekil::operations {

void renewLeases(Context& context, Flow& flow)
{
    const auto now = bootTime();
    Batch held = context.inFlight.leasedBefore(now - context.options.lease / 3);
    std::erase_if(held, std::not_fn(&Operation::isAccepted));
    if (held.empty())
        return;
    const auto renew = [&context, held, now](db::Connection& connection) -> Result<void> {
        if (fault::at(fault::RenewBefore))
            return fault::away();
        const auto renewed = connection.run(sql::leases::renew,
                                            idsAndEpochs(held).add(milliseconds(context.options.lease)));
        if (!renewed)
            return renewed.error();
        if (fault::at(fault::RenewAfter))
            return fault::inDoubt();
        ByOperation waiting(held);
        for (int row = 0; row < renewed->count(); ++row)
            if (const OperationPtr own = waiting.take(renewed->uuid(row, 0)); renewed->boolean(row, 1))
                context.inFlight.renewed(own->id, now);
        for (const OperationPtr& operation : waiting.rest())
            operation->isLeaseLost = true;
        return {};
    };
    flow.defer({renew, [](const Error& error) { db::logFailure("cannot renew leases", error); }});
}

void releaseLeases(const Context& context, Flow& flow, const Batch& batch)
{
    const auto release = [batch, instance = context.options.instance](db::Connection& connection) -> Result<void> {
        const auto done = connection.run(sql::leases::release, idsAndEpochs(batch).add(instance));
        return done ? Result<void>() : done.error();
    };
    flow.defer({release, [](const Error& error) { db::logFailure("cannot release leases; they will expire", error); }});
}

std::vector<Uuid> withOldLease(const Context& context)
{
    return column<Uuid>(context.inFlight.leasedBefore(bootTime() - context.options.lease * 2 / 3), &Operation::id);
}

} // namespace tekil::operations
