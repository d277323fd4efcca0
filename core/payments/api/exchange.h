// A request that awaits its response. Copy it into a callback to respond later, from any thread.
#pragma once

#include "core/base/json.h"
#include "core/http/server.h"
#include "core/payments/api/merchant_directory.h"

#include <array>
#include <atomic>

namespace tekil::api {

using StatusCounts = std::array<std::atomic<std::uint64_t>, 600>;

struct Exchange {
    http::Responder responder;
    operations::Pipeline& pipeline; // its recorder counts refusals and latency
    StatusCounts& statusCounts;
    std::optional<std::chrono::nanoseconds> paymentReceivedAt = {}; // only POST /payments is timed
    Merchant merchant = {};
    std::optional<Result<std::string>> postKey = {}; // the idempotency key of a POST to a known route

    void reply(http::Response response, Uuid operation = {}) const; // the log names the operation of an error
    // By the response table of docs/integration.md.
    void respond(const operations::Response& result, const std::string& location = {}) const;
    void refuse(const Error& error) const;
// 409 duplicate-operation, with these further members.
    void refuseDuplicate(const std::string& location, const std::string& detail, JsonWriter members) const;
    // Queue a read. The chore responds, or returns the error to send.
    void read(jobs::Chore chore) const;
    void list(jobs::Chore chore) const; // for work that no payment may wait for
    jobs::Chore own(jobs::Chore chore) const; // its failure is this request's response
};

Error queueIsFull();

} // namespace tekil::api
