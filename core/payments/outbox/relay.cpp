#include "core/payments/outbox/relay.h"

#include "core/base/fault.h"
#include "core/payments/outbox/envelope.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto kBusyPause = 50ms; // lets the next batch fill
constexpr int kFullScanShare = 20;
constexpr auto kLongestBetweenFullScans = 10s;
constexpr std::string_view kBeginning = "-infinity";

enum Column : std::uint8_t { OperationId, Sequence, Id, Body, Merchant, DueAt }; // of messages.take_outbox

struct Batch {
    std::vector<Message> valid;
    std::vector<Uuid> failedPayments;
    std::vector<std::int32_t> failedSequences;
    std::vector<std::string> errors;
};

Batch validate(const db::Rows& rows)
{
    Batch batch;
    for (int row = 0; row < rows.count(); ++row) {
        const Uuid payment = rows.uuid(row, OperationId);
        const auto sequence = static_cast<std::int32_t>(rows.int64(row, Sequence));
        auto envelope = rows.isNull(row, Body) ? messageTooLarge() : readEnvelope(rows.text(row, Body));
        if (envelope && envelope->operationId == payment) {
            batch.valid.push_back({.id = std::string(rows.text(row, Id)),
                                   .type = std::move(envelope->type),
                                   .operationId = payment,
                                   .sequence = sequence,
                                   .merchant = std::string(rows.optionalText(row, Merchant).value_or("")),
                                   .body = std::string(rows.text(row, Body))});
            continue;
        }
        batch.failedPayments.push_back(payment);
        batch.failedSequences.push_back(sequence);
        batch.errors.push_back(envelope ? "the message's data belongs to another payment" : envelope.error().detail);
    }
    return batch;
}

Result<void> recordFailures(db::Connection& connection, const Batch& batch)
{
    if (batch.errors.empty())
        return {};
    const auto parked = connection.run(
        sql::messages::failOutbox, db::Params().add(batch.failedPayments).add(batch.failedSequences).add(batch.errors));
    if (!parked)
        return parked.error();
    for (int row = 0; row < parked->count(); ++row)
        spdlog::error("outbox message {} is parked: {}", parked->text(row, 0), parked->text(row, 1));
    return {};
}

} // namespace

Relay::Relay(std::unique_ptr<Publisher> publisher, std::function<void()> onWebhooks)
    : m_publisher(std::move(publisher)), m_onWebhooks(std::move(onWebhooks)), m_scanFrom(kBeginning)
{
}

Result<jobs::NextRun> Relay::step(db::Connection& connection)
{
    if (const auto connected = m_publisher->connect(); !connected)
        return connected.error();
    auto transaction = db::Transaction::begin(connection);
    if (!transaction)
        return transaction.error();
    const auto rows = take(connection);
    if (!rows)
        return rows.error();
    const Batch batch = validate(*rows);
    const auto webhooks = publish(connection, batch.valid);
    if (!webhooks)
        return webhooks.error();
    if (const auto recorded = recordFailures(connection, batch); !recorded)
        return recorded.error();
    if (const auto committed = transaction->commit(); !committed)
        return committed.error();
    if (rows->count() == 0)
        return jobs::NextRun();
    if (fault::at(fault::RelayCommitAfter))
        return fault::inDoubt();
    if (*webhooks > 0)
        m_onWebhooks();
    return jobs::NextRun(rows->count() == kBatch ? 0ms : kBusyPause);
}

// While an old snapshot stops vacuum, a scan from the beginning walks over every deleted row. So most scans start where
// the last batch did. That position is only a hint: full scans, which find late commits and retried messages, get a
// twentieth of the time.
Result<db::Rows> Relay::take(db::Connection& connection)
{
    const auto began = Clock::now();
    const bool isFull = began >= m_nextFullScan;
    db::Params params;
    params.add(kBatch).add(isFull ? kBeginning : std::string_view(m_scanFrom));
    params.add(kMaxMessageBytes).add(m_publisher->needsMerchant());
    auto rows = connection.run(sql::messages::takeOutbox, params);
    if (isFull) {
        const auto ended = Clock::now();
        m_nextFullScan = ended + std::min<Clock::duration>(kFullScanShare * (ended - began), kLongestBetweenFullScans);
    }
    if (rows && rows->count() > 0)
        m_scanFrom = rows->text(0, DueAt);
    return rows;
}

Result<std::int64_t> Relay::publish(db::Connection& connection, std::span<const Message> messages)
{
    if (messages.empty())
        return std::int64_t{0};
    if (fault::at(fault::RelayPublishBefore))
        return fault::away();
    if (const auto published = m_publisher->publish(connection, messages); !published)
        return published.error();
    if (fault::at(fault::RelayPublishAfter))
        return fault::away();
    std::vector<Uuid> payments;
    std::vector<std::int32_t> sequences;
    for (const Message& message : messages) {
        payments.push_back(message.operationId);
        sequences.push_back(message.sequence);
    }
    const auto completed = connection.run(sql::messages::completeOutbox, db::Params().add(payments).add(sequences));
    if (!completed)
        return completed.error();
    return completed->affected();
}

} // namespace tekil::messages
