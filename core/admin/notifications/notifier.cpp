#include "core/admin/notifications/notifier.h"

#include "sql_queries.h"

#include <pthread.h>
#include <spdlog/spdlog.h>

namespace tekil::notifications {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kLease = 3 * kTimeout;

// Of notifications.take.
enum Column : std::uint8_t {
    ChannelId,
    Name,
    Kind,
    Origin,
    AllowPrivate,
    Sender,
    Recipients,
    Secret,
    Epoch,
    LastId,
    Title,
    Body,
    MessageId,
    IsFailing
};

Channel channelAt(const db::Rows& rows, int row)
{
    return {.name = std::string(rows.text(row, Name)),
            .kind = std::string(rows.text(row, Kind)),
            .origin = std::string(rows.text(row, Origin)),
            .allowPrivate = rows.boolean(row, AllowPrivate),
            .sender = std::string(rows.optionalText(row, Sender).value_or("")),
            .recipients = std::string(rows.optionalText(row, Recipients).value_or("")),
            .secret = rows.isNull(row, Secret) ? std::string() : rows.bytes(row, Secret)};
}

Result<void> record(db::Connection& connection, std::int64_t channelId, std::optional<std::int64_t> epoch,
                    std::optional<std::int64_t> lastId, const Outcome& result)
{
    db::Params params;
    params.add(channelId)
        .add(epoch)
        .add(lastId)
        .add(result.isDelivered)
        .add(result.error)
        .add(result.retryAfter.count());
    const auto done = connection.run(sql::notifications::record, params);
    return done ? Result<void>() : done.error();
}

} // namespace

Result<jobs::NextRun> Notifier::step(db::Connection& connection)
{
    if (const auto recorded = recordFinished(connection); !recorded)
        return recorded.error();
    if (m_deliveries.empty() || std::chrono::steady_clock::now() >= m_nextPoll) {
        m_nextPoll = std::chrono::steady_clock::now() + 1s;
        if (const auto started = startDue(connection); !started)
            return started.error();
    }
    return m_deliveries.empty() ? std::nullopt : jobs::NextRun(20ms);
}

Result<void> Notifier::recordFinished(db::Connection& connection)
{
    for (auto delivery = m_deliveries.begin(); delivery != m_deliveries.end();) {
        if (delivery->result.wait_for(0s) != std::future_status::ready) {
            ++delivery;
            continue;
        }
        const Outcome& result = delivery->result.get();
        if (auto done = record(connection, delivery->channelId, delivery->epoch, delivery->lastId, result); !done)
            return done;
        if (result.error && !delivery->wasFailing)
            spdlog::warn("cannot notify the channel {}: {}", delivery->channel, *result.error);
        else if (!result.error && delivery->wasFailing)
            spdlog::info("notifications reach the channel {} again", delivery->channel);
        delivery = m_deliveries.erase(delivery);
        m_nextPoll = {};
    }
    return {};
}

Result<void> Notifier::startDue(db::Connection& connection)
{
    const auto rows = connection.run(
        sql::notifications::take,
        db::Params().add(m_key ? m_key->ids() : std::vector<std::string>()).add(kLease.count()));
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const Channel channel = channelAt(*rows, row);
        const auto lastId = rows->optionalInt64(row, LastId);
        const Message message = lastId
                                    ? Message{std::string(rows->text(row, MessageId)),
                                              std::string(rows->text(row, Title)), std::string(rows->text(row, Body))}
                                    : testMessage(channel);
        std::packaged_task<Outcome(std::stop_token)> task([this, channel, message](const std::stop_token& stop) {
            pthread_setname_np(pthread_self(), "notification");
            return deliver(channel, message, m_key, m_proxy, stop);
        });
        auto result = task.get_future().share();
        m_deliveries.push_back({.channelId = rows->int64(row, ChannelId),
                                .epoch = rows->int64(row, Epoch),
                                .lastId = lastId,
                                .channel = channel.name,
                                .wasFailing = rows->boolean(row, IsFailing),
                                .result = std::move(result),
                                .thread = std::jthread(std::move(task))});
    }
    return {};
}

Result<std::optional<std::string>> testChannel(db::Connection& owner, const std::string& name,
                                               const std::optional<SecretsKey>& key, const messages::Proxy& proxy)
{
    const auto rows = owner.run(sql::notifications::channel, db::Params().add(name), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return Error{ErrorCode::NotFound, "there is no channel " + name};
    const Channel channel = channelAt(*rows, 0);
    const Outcome result = deliver(channel, testMessage(channel), key, proxy);
    if (const auto done = record(owner, rows->int64(0, ChannelId), {}, {}, result); !done)
        return done.error();
    return result.error;
}

} // namespace tekil::notifications
