#include "core/payments/outbox/worker.h"

#include "core/base/fault.h"
#include "core/payments/outbox/envelope.h"
#include "core/payments/pipeline/batch.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t kBatch = 256;
constexpr auto kBusyPause = 20ms;
constexpr std::int64_t kPurgeBatch = 2'000;
constexpr auto kPurgePause = 50ms;

// Of messages.consume.
enum Column : std::uint8_t {
    Id,
    Epoch,
    Merchant,
    Key,
    Provider,
    Invoice,
    IsNumber,
    Amount,
    CurrencyCode,
    IsLate,
    Method,
    Buyer,
    Account,
    CreditAccount,
    Customer,
    PaymentType,
    Description,
    Metadata,
    MerchantName
};

} // namespace

Worker::Worker(std::unique_ptr<Consumer> consumer, Options options)
    : m_consumer(std::move(consumer)), m_options(std::move(options))
{
}

Result<jobs::NextRun> Worker::step(db::Connection& connection)
{
    if (m_batch.empty())
        if (const auto received = receive(connection); !received)
            return received.error();
    if (m_batch.empty())
        return jobs::NextRun();
    const bool isFull = m_batch.size() == kBatch;
    if (const auto consumed = consume(connection); !consumed)
        return consumed.error();
    for (const Received& received : m_batch)
        if (const auto parked = received.error.empty() ? Result<void>() : park(connection, received); !parked)
            return parked.error();
    if (const auto settled = settle(connection); !settled)
        return settled.error();
    return jobs::NextRun(isFull ? 0ms : kBusyPause);
}

Result<void> Worker::receive(db::Connection& connection)
{
    const std::size_t room = std::min(m_options.room(), kBatch);
    if (room == 0)
        return {};
    auto deliveries = m_consumer->receive(connection, room);
    if (!deliveries)
        return deliveries.error();
    for (Delivery& delivery : *deliveries) {
        const auto envelope = readEnvelope(delivery.body);
        Received& received = m_batch.emplace_back(Received{.delivery = std::move(delivery)});
        if (!envelope)
            received.error = envelope.error().detail;
        else if (envelope->type != kPaymentRequested)
            received.error = "the worker does not handle the type " + printable(envelope->type, 64);
        if (envelope)
            received.payment = envelope->operationId;
    }
    return {};
}

Result<void> Worker::consume(db::Connection& connection)
{
    std::vector<Uuid> requested;
    for (const Received& received : m_batch)
        if (received.payment && received.error.empty())
            requested.push_back(*received.payment);
    if (fault::at(fault::ConsumeBefore))
        return fault::away();
    db::Params params;
    params.add(requested).add(m_options.instance).add(operations::milliseconds(m_options.lease));
    const auto rows = connection.run(sql::messages::consume, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::ConsumeAfter))
        return fault::inDoubt();
    for (int row = 0; row < rows->count(); ++row) {
        if (!rows->isNull(row, Epoch)) {
            start(*rows, row);
            continue;
        }
        for (Received& received : m_batch)
            if (received.payment == rows->uuid(row, Id))
                received.error = "this database has no such payment";
    }
    return {};
}

void Worker::start(const db::Rows& rows, int row) const
{
    const auto currency = Currency::fromCode(rows.text(row, CurrencyCode));
    TEKIL_CHECK(currency.ok());
    const bool isLate = rows.boolean(row, IsLate);
    const auto text = [&](Column column) { return std::optional<std::string>(rows.optionalText(row, column)); };
    m_options.start({.operationId = rows.uuid(row, Id),
                     .epoch = rows.int64(row, Epoch),
                     .merchantId = rows.int64(row, Merchant),
                     .key = std::string(rows.text(row, Key)),
                     .providerId = rows.int64(row, Provider),
                     .request = {.invoiceId = std::string(rows.text(row, Invoice)),
                                 .invoiceIsNumber = rows.boolean(row, IsNumber),
                                 .amount = Money(rows.int64(row, Amount), *currency),
                                 .customerId = text(Customer),
                                 .paymentType = text(PaymentType),
                                 .description = text(Description),
                                 .creditAccountId = rows.optionalInt64(row, CreditAccount),
                                 .metadata = text(Metadata)},
                     .parties = {std::string(rows.text(row, MerchantName)), rows.optionalInt64(row, Account)},
                     .method = text(Method).value_or(""),
                     .buyer = text(Buyer).value_or(""),
                     .ifNotFound = isLate ? operations::IfNotFound::Send : operations::IfNotFound::StayUnknown,
                     .origin = isLate ? operations::Origin::Takeover : operations::Origin::Queue});
}

Result<void> Worker::park(db::Connection& connection, const Received& received)
{
    const Delivery& delivery = received.delivery;
    const std::string id = delivery.queueId.empty() ? "rejected_" + hex(sha256(delivery.body)).substr(0, 32)
                                                    : delivery.queueId;
    // A body that could be read is valid UTF-8, and is kept exactly.
    const std::string body = received.payment ? delivery.body : printable(delivery.body, kMaxMessageBytes);
    const auto parked = connection.run(sql::messages::park,
                                       db::Params().add(id).add(received.payment).add(body).add(received.error));
    if (!parked)
        return parked.error();
    spdlog::error("the worker parked message {}: {}", id, received.error);
    return {};
}

// The batch is finished either way: if the broker misses the result, it delivers the messages again.
Result<void> Worker::settle(db::Connection& connection)
{
    std::vector<Delivery> processed, rejected;
    for (Received& received : std::exchange(m_batch, {}))
        (received.error.empty() ? processed : rejected).push_back(std::move(received.delivery));
    if (!rejected.empty())
        if (auto done = m_consumer->reject(connection, rejected); !done)
            return done;
    return processed.empty() ? Result<void>() : m_consumer->acknowledge(connection, processed);
}

Result<jobs::NextRun> purgeInbox(db::Connection& connection)
{
    const auto purged = connection.run(sql::messages::purgeInbox, db::Params().add(kPurgeBatch));
    if (!purged)
        return purged.error();
    return purged->affected() == kPurgeBatch ? jobs::NextRun(kPurgePause) : std::nullopt;
}

} // namespace tekil::messages
