#include "core/payments/outbox/amqp_broker.h"

#include "core/payments/outbox/amqp_consumer.h"
#include "core/payments/outbox/amqp_publisher.h"

namespace tekil::messages {

namespace {

class AmqpBroker final : public Broker {
public:
    explicit AmqpBroker(AmqpAddress address) : m_address(std::move(address)) {}

    std::unique_ptr<Publisher> publisher() const override { return std::make_unique<AmqpPublisher>(m_address); }
    std::unique_ptr<Consumer> consumer() const override { return std::make_unique<AmqpConsumer>(m_address); }

private:
    const AmqpAddress m_address;
};

} // namespace

Result<std::unique_ptr<Broker>> makeAmqpBroker(const std::string& url)
{
    auto address = AmqpAddress::fromUrl(url);
    if (!address)
        return address.error();
    return std::unique_ptr<Broker>(std::make_unique<AmqpBroker>(*std::move(address)));
}

} // namespace tekil::messages
