// The merchant API of docs/integration.md: finds a request's route, authenticates it and calls the handler.
#pragma once

#include "core/payments/api/context.h"

#include <map>

namespace tekil::api {

class MerchantApi {
public:
    MerchantApi(operations::Pipeline& pipeline, std::chrono::milliseconds keyCacheTime)
        : m_services{pipeline}, m_directory(pipeline, keyCacheTime)
    {
    }

    // Replays payments from this cache. Call it before the first request.
    void useCache(cache::ResponseCache& cache) { m_services.cache = &cache; }
    void setServesTls(bool servesTls) { m_services.servesTls = servesTls; } // likewise

    // Runs on a loop thread and does not block; answers now or later.
    void handle(http::Request request, http::Responder responder);

    // From here on new requests are refused (503); those in flight go on.
    void drain() { m_draining = true; }
    std::uint64_t requests() const { return m_requests; }
    std::map<int, std::uint64_t> answers() const; // so far, by HTTP status

private:
    void authenticateAndRun(const Route& route, http::Request request, Exchange exchange);

    Services m_services;
    MerchantDirectory m_directory;
    std::atomic<bool> m_draining = false;
    std::atomic<std::uint64_t> m_requests = 0;
    StatusCounts m_answers{};
};

} // namespace tekil::api
