#include "core/payments/outbox/postgres_broker.h"

#include "sql_queries.h"

namespace tekil::messages {

namespace {

class PostgresPublisher final : public Publisher {
public:
    bool needsMerchant() const override { return false; }
    Result<void> connect() override { return {}; }

    Result<void> publish(db::Connection& database, std::span<const Message> messages) override
    {
        std::vector<std::string_view> ids, bodies;
        std::vector<Uuid> payments;
        for (const Message& message : messages) {
            if (message.type != kPaymentRequested)
                continue;
            ids.emplace_back(message.id);
            payments.push_back(message.operationId);
            bodies.emplace_back(message.body);
        }
        if (ids.empty())
            return {};
        const auto queued = database.run(sql::messages::enqueue, db::Params().add(ids).add(payments).add(bodies));
        return queued ? Result<void>() : queued.error();
    }
};

class PostgresConsumer final : public Consumer {
public:
    Result<std::vector<Delivery>> receive(db::Connection& database, std::size_t limit) override
    {
        const auto rows = database.run(sql::messages::receive, db::Params().add(limit));
        if (!rows)
            return rows.error();
        std::vector<Delivery> deliveries;
        deliveries.reserve(static_cast<std::size_t>(rows->count()));
        for (int row = 0; row < rows->count(); ++row)
            deliveries.push_back({.queueId = std::string(rows->text(row, 0)), .body = std::string(rows->text(row, 1))});
        return deliveries;
    }

    Result<void> acknowledge(db::Connection& database, std::span<const Delivery> deliveries) override
    {
        std::vector<std::string_view> ids;
        for (const Delivery& delivery : deliveries)
            ids.emplace_back(delivery.queueId);
        const auto removed = database.run(sql::messages::acknowledge, db::Params().add(ids));
        return removed ? Result<void>() : removed.error();
    }

    // The parked row is this broker's dead letter.
    Result<void> reject(db::Connection&, std::span<const Delivery>) override { return {}; }
};

class PostgresBroker final : public Broker {
public:
    std::unique_ptr<Publisher> publisher() const override { return std::make_unique<PostgresPublisher>(); }
    std::unique_ptr<Consumer> consumer() const override { return std::make_unique<PostgresConsumer>(); }
};

} // namespace

std::unique_ptr<Broker> makePostgresBroker()
{
    return std::make_unique<PostgresBroker>();
}

} // namespace tekil::messages
