// The merchant API of docs/integration.md: requests in, answers by its table.
#pragma once

#include "core/api/merchant_directory.h"
#include "core/api/target.h"
#include "core/http/problem.h"
#include "core/http/server.h"
#include "core/refunds/refund_door.h"

#include <array>
#include <atomic>
#include <map>

namespace tekil::cache {
class ResponseCache;
}

namespace tekil::api {

class MerchantApi {
public:
    MerchantApi(payments::Pipeline& pipeline, refunds::RefundDoor& refunds)
        : m_pipeline(pipeline), m_refunds(refunds), m_directory(pipeline)
    {
    }

    // Replays payments from this cache. Call it before the first request.
    void useCache(cache::ResponseCache& cache) { m_cache = &cache; }

    // Runs on a loop thread and does not block; answers now or later.
    void handle(http::Request request, http::Responder responder);

    // From here on new requests are refused (503); those in flight go on.
    void drain() { m_draining = true; }
    std::uint64_t requests() const { return m_requests; }
    std::map<int, std::uint64_t> answers() const; // so far, by HTTP status

private:
    // A request that awaits its response.
    struct Exchange {
        http::Responder responder;
        std::optional<std::chrono::nanoseconds> paymentReceivedAt = {}; // only POST /payments is timed
        Merchant merchant = {};
        std::optional<Result<std::string>> postKey = {}; // the idempotency key of a POST to a known route
    };

    void reply(const Exchange& exchange, http::Response response);
    void respond(const Exchange& exchange, const payments::Answer& answer);
    void refuse(const Exchange& exchange, const Error& error);
    void countRefusal(const Exchange& exchange, http::ProblemType type, const payments::Answer& answer);
    void route(const Target& target, const http::Request& request, const Exchange& exchange, const Merchant& merchant);
    void postAccount(const http::Request& request, const Exchange& exchange, const Merchant& merchant);
    // Responds with the JSON that `read` returns.
    void respondWith(const Exchange& exchange, std::function<Result<std::string>(db::Connection&)> read);
    void runOnLookups(const Exchange& exchange, std::function<Result<void>(db::Connection&)> run);
    void post(const http::Request& request, const Exchange& exchange, const Merchant& merchant);
    void get(const http::Request& request, const Exchange& exchange, const Merchant& merchant);
    void postRefund(const http::Request& request, const Exchange& exchange, const Merchant& merchant,
                    std::string_view payment);
    void getRefund(const Exchange& exchange, const Merchant& merchant, std::string_view payment,
                   std::string_view refund);

    payments::Pipeline& m_pipeline;
    refunds::RefundDoor& m_refunds;
    MerchantDirectory m_directory;
    cache::ResponseCache* m_cache = nullptr;
    std::atomic<bool> m_draining = false;
    std::atomic<std::uint64_t> m_requests = 0;
    std::array<std::atomic<std::uint64_t>, 600> m_answers{};
};

} // namespace tekil::api
