#include "core/payments/outbox/brokers.h"

#include "core/payments/outbox/amqp_broker.h"
#include "core/payments/outbox/postgres_broker.h"

namespace tekil::messages {

Result<std::unique_ptr<Broker>> openBroker(const std::string& setting)
{
    if (setting == kPostgresBroker)
        return makePostgresBroker();
    if (setting.starts_with("amqp://") || setting.starts_with("amqps://"))
        return makeAmqpBroker(setting);
    return Error{ErrorCode::InvalidArgument, "broker: use postgres, or an amqp:// or amqps:// URL"};
}

} // namespace tekil::messages
