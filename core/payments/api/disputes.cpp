#include "core/payments/api/handlers.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> getDispute(const Context& context)
{
    return context.sendById(sql::disputes::lookUp, "{disputeId}", "dispute");
}

} // namespace tekil::api
