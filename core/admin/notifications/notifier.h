// Delivers the queued notifications. Any number of engines may do so: a lease gives a channel to one at a time.
#pragma once

#include "core/admin/notifications/channel.h"
#include "core/db/connection.h"
#include "core/jobs/periodic_task.h"

#include <future>
#include <list>
#include <thread>

namespace tekil::notifications {

class Notifier {
public:
    // The messages of a channel whose secret the key cannot decrypt stay queued.
    explicit Notifier(std::optional<SecretsKey> key, messages::Proxy proxy = {})
        : m_key(std::move(key)), m_proxy(std::move(proxy))
    {
    }

    // Records the finished deliveries and starts the due ones. It never waits for the network.
    Result<jobs::NextRun> step(db::Connection& connection);

private:
    // libcurl blocks while a mail server accepts a message, so each delivery has its own thread.
    struct Delivery {
        std::int64_t channelId = 0;
        std::int64_t epoch = 0;
        std::optional<std::int64_t> lastId; // nothing for a test
        std::string channel;
        bool wasFailing = false;
        std::shared_future<Outcome> result;
        std::jthread thread;
    };

    Result<void> recordFinished(db::Connection& connection);
    Result<void> startDue(db::Connection& connection);

    const std::optional<SecretsKey> m_key;
    const messages::Proxy m_proxy;
    std::list<Delivery> m_deliveries;
    std::chrono::steady_clock::time_point m_nextPoll;
};

// Sends a test message from this process and stores the result. Returns why it failed, or nothing. NotFound.
Result<std::optional<std::string>> testChannel(db::Connection& owner, const std::string& name,
                                               const std::optional<SecretsKey>& key, const messages::Proxy& proxy = {});

} // namespace tekil::notifications
