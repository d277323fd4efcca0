#include "core/payments/outbox/webhook_sender.h"

#include "core/base/fault.h"
#include "core/base/log.h"
#include "core/db/arguments.h"
#include "core/payments/outbox/webhook_signature.h"
#include "core/payments/pipeline/batch.h"
#include "core/payments/pipeline/saved_method.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <charconv>
#include <map>

namespace tekil::messages {

namespace {

using namespace std::chrono_literals;

constexpr int kPlacesPerEndpoint = 32;
// A busy endpoint earns one of these with each delivery, and loses them at its first failure.
constexpr int kExtraPlaces = 192;
// With this many requests in flight, every endpoint still keeps a few places.
constexpr std::size_t kCrowded = 256;
constexpr int kPlacesWhenCrowded = 4;
constexpr auto kSlice = 20ms;
constexpr auto kPoll = 200ms;
constexpr std::int64_t kGone = 410;

// Of messages.take_webhooks.
enum Column : std::uint8_t {
    Payment,
    Sequence,
    Number,
    Merchant,
    Revision,
    Id,
    Body,
    Url,
    AllowPrivate,
    Secrets,
    IsFailing
};

// Hexadecimal, separated by spaces. Those that the key cannot decrypt are left out.
std::vector<std::string> readSecrets(std::string_view text, const std::optional<SecretsKey>& key)
{
    std::vector<std::string> secrets(1);
    for (std::size_t at = 0; at + 1 < text.size(); at += 2) {
        if (text[at] == ' ') {
            secrets.emplace_back();
            ++at;
        }
        std::uint8_t byte = 0;
        std::from_chars(&text[at], &text[at] + 2, byte, 16);
        secrets.back() += static_cast<char>(byte);
    }
    std::vector<std::string> usable;
    for (const std::string& stored : secrets)
        if (auto secret = openSecret(stored, key))
            usable.push_back(*std::move(secret));
    return usable;
}

WebhookRequest requestOf(const db::Rows& rows, int row, const std::optional<SecretsKey>& key)
{
    const std::string id(rows.text(row, Id));
    const std::string body = operations::withSavedMethod(std::string(rows.text(row, Body)), key);
    const std::int64_t now = std::chrono::system_clock::now().time_since_epoch() / 1s;
    return {.url = std::string(rows.text(row, Url)),
            .allowPrivate = rows.boolean(row, AllowPrivate),
            .headers = {"Content-Type: application/json", "User-Agent: Tekil", "webhook-id: " + id,
                        "webhook-timestamp: " + std::to_string(now),
                        "webhook-signature: " + signWebhook(id, now, body, readSecrets(rows.text(row, Secrets), key))},
            .body = body};
}

} // namespace

WebhookSender::WebhookSender(Uuid instance, std::chrono::milliseconds timeout, std::optional<SecretsKey> key,
                             Proxy proxy)
    : m_instance(instance), m_lease(2 * timeout), m_key(std::move(key)), m_client(timeout, std::move(proxy))
{
}

Result<jobs::NextRun> WebhookSender::step(db::Connection& connection)
{
    Result<void> started;
    if (m_attempts.empty() || std::chrono::steady_clock::now() >= m_nextPoll) {
        started = startDue(connection);
        m_nextPoll = std::chrono::steady_clock::now() + kPoll;
    }
    for (WebhookResult& result : m_client.run(kSlice))
        m_finished.push_back(std::move(result));
    const bool isBusy = !m_attempts.empty();
    if (const auto recorded = record(connection); !recorded)
        return recorded.error();
    if (!started)
        return started.error();
    return isBusy ? jobs::NextRun(0ms) : std::nullopt;
}

Result<void> WebhookSender::startDue(db::Connection& connection)
{
    std::map<std::int64_t, std::int32_t> inFlight;
    for (const auto& [ticket, attempt] : m_attempts)
        ++inFlight[attempt.merchantId];
    for (const auto& [merchant, places] : m_extraPlaces)
        inFlight[merchant] -= std::min(places, kExtraPlaces / static_cast<int>(m_extraPlaces.size()));
    std::vector<std::int64_t> merchants;
    std::vector<std::int32_t> counts;
    for (const auto& [merchant, count] : inFlight) {
        merchants.push_back(merchant);
        counts.push_back(count);
    }
    db::Params params;
    params.add(merchants).add(counts).add(m_attempts.size() < kCrowded ? kPlacesPerEndpoint : kPlacesWhenCrowded);
    params.add(operations::milliseconds(m_lease)).add(m_key ? m_key->ids() : std::vector<std::string>());
    const auto rows = connection.run(sql::messages::takeWebhooks, params);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row)
        m_attempts[m_client.post(requestOf(*rows, row, m_key))] = {
            .payment = rows->uuid(row, Payment),
            .sequence = static_cast<std::int32_t>(rows->int64(row, Sequence)),
            .number = static_cast<std::int32_t>(rows->int64(row, Number)),
            .merchantId = rows->int64(row, Merchant),
            .endpointRevision = rows->int64(row, Revision),
            .wasEndpointFailing = rows->boolean(row, IsFailing)};
    const auto earned = std::exchange(m_extraPlaces, {}); // an idle endpoint keeps none
    for (const auto& [ticket, attempt] : m_attempts)
        if (const auto found = earned.find(attempt.merchantId); found != earned.end())
            m_extraPlaces.insert(*found);
    return {};
}

// Apart from the attempts' transaction, because operators lock an endpoint before its deliveries.
Result<void> WebhookSender::disableGoneEndpoints(db::Connection& connection) const
{
    for (const WebhookResult& result : m_finished) {
        if (result.httpStatus != kGone)
            continue;
        const Attempt& attempt = m_attempts.at(result.ticket);
        const auto disabled = connection.run(sql::messages::disableWebhook,
                                             db::Params().add(attempt.merchantId).add(attempt.endpointRevision));
        if (!disabled)
            return disabled.error();
        if (disabled->count() > 0)
            logging::write(logging::Level::Error,
                           "the webhook endpoint returned 410 and is disabled; its events are kept",
                           {.merchant = disabled->text(0, 0)});
    }
    return {};
}

// Stores each endpoint's latest error, or its recovery. A healthy endpoint costs no statement.
Result<void> WebhookSender::noteErrors(db::Connection& connection) const
{
    std::map<std::int64_t, const WebhookResult*> latest;
    for (const WebhookResult& result : m_finished)
        if (const Attempt& attempt = m_attempts.at(result.ticket); result.error)
            latest[attempt.merchantId] = &result;
        else if (attempt.wasEndpointFailing)
            latest.emplace(attempt.merchantId, &result);
    for (const auto& [merchant, result] : latest) {
        const Attempt& attempt = m_attempts.at(result->ticket);
        const auto changed = connection.run(
            sql::messages::noteWebhookError,
            db::Params().add(merchant).add(attempt.endpointRevision).add(result->error));
        if (!changed)
            return changed.error();
        if (const auto& error = result->error; error && changed->count() > 0 && !attempt.wasEndpointFailing)
            logging::write(logging::Level::Warning, "webhooks are failing: " + *error,
                           {.merchant = changed->text(0, 0)});
    }
    return {};
}

Result<void> WebhookSender::record(db::Connection& connection)
{
    if (m_finished.empty())
        return {};
    std::vector<db::Arguments> items;
    for (const WebhookResult& result : m_finished) {
        const Attempt& attempt = m_attempts.at(result.ticket);
        db::Arguments& item = items.emplace_back().set("payment", attempt.payment).set("sequence", attempt.sequence);
        item.set("attempt", attempt.number).set("http_status", result.httpStatus).set("error", result.error);
        item.set("retry_after", result.retryAfter.count()).set("instance", m_instance);
    }
    if (fault::at(fault::WebhookRecordBefore))
        return fault::away();
    if (auto noted = noteErrors(connection); !noted)
        return noted;
    if (auto disabled = disableGoneEndpoints(connection); !disabled)
        return disabled;
    const auto parked = db::runBatch(connection, sql::messages::recordWebhooks, items);
    if (!parked)
        return parked.error();
    for (int row = 0; row < parked->count(); ++row)
        spdlog::error("webhook {} is parked: {}", parked->text(row, 0), parked->text(row, 1));
    for (const WebhookResult& result : m_finished) {
        int& places = m_extraPlaces[m_attempts.extract(result.ticket).mapped().merchantId];
        places = result.error ? 0 : std::min(places + 1, kExtraPlaces);
    }
    m_finished.clear();
    m_nextPoll = {}; // places are free
    return {};
}

} // namespace tekil::messages
