// The interface between the outbox and a broker. Delivery is at least once.
#pragma once

#include "core/db/connection.h"

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace tekil::messages {

inline constexpr std::string_view kPaymentRequested = "payment.requested"; // the only type that workers receive
inline constexpr std::size_t kMaxMessageBytes = std::size_t{64} * 1024;

struct Message {
    std::string id;
    std::string type; // "payment.completed"
    Uuid operationId;
    std::int32_t sequence = 0;
    std::string merchant; // empty unless the publisher needs it
    std::string body;     // JSON: type, timestamp, sequence and data
};

// Used by one thread. After an error, the next connect() starts afresh.
class Publisher {
public:
    virtual ~Publisher() = default;

    virtual bool needsMerchant() const = 0;
    // Connects unless it is connected. Called before every batch, and while idle, outside a transaction.
    virtual Result<void> connect() = 0;
    // Succeeds only once every message is durable, or will be when the relay's open transaction on `database` commits.
    // Returns within 10 s.
    virtual Result<void> publish(db::Connection& database, std::span<const Message> messages) = 0;
};

struct Delivery {
    std::string queueId = {}; // its row in tekil.queue_message; empty if it has none
    std::uint64_t tag = 0; // the consumer's own handle
    std::string body = {}; // untrusted bytes
};

// Used by one thread. A delivery that is neither acknowledged nor rejected is delivered again after a crash.
class Consumer {
public:
    virtual ~Consumer() = default;

    // Connects if necessary, and returns up to `limit` deliveries. Waits at most 20 ms for them.
    virtual Result<std::vector<Delivery>> receive(db::Connection& database, std::size_t limit) = 0;
    // These two follow the commit of the work, and precede the next receive(). After an error the deliveries return.
    virtual Result<void> acknowledge(db::Connection& database, std::span<const Delivery> deliveries) = 0;
    // For messages that can never be processed. The worker has already parked a copy in the database.
    virtual Result<void> reject(db::Connection& database, std::span<const Delivery> deliveries) = 0;
};

class Broker {
public:
    virtual ~Broker() = default;

    // Neither connects yet.
    virtual std::unique_ptr<Publisher> publisher() const = 0;
    virtual std::unique_ptr<Consumer> consumer() const = 0;
};

} // namespace tekil::messages
