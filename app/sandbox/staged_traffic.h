// The demo's checkouts and authorizations, sent through the merchant API.
#pragma once

#include "app/sandbox/demo_seed.h"
#include "core/http/client.h"

#include <atomic>
#include <deque>

namespace tekil::sandbox {

class StagedTraffic {
public:
    static Result<std::unique_ptr<StagedTraffic>> create(http::Loop& loop, const std::string& engineUrl,
                                                         const DemoWorld& world);
    // A paid and an abandoned checkout, a hold that is captured in part, and one that waits for a few rounds.
    // It blocks, so it must not run on the loop.
    void playRound();
    void stop() { m_stopped = true; } // the round sends nothing more

private:
    StagedTraffic(std::unique_ptr<http::Client> client, const DemoWorld& world);
    // These return the payment's id, or nothing if it has not reached the status that was asked for.
    std::optional<std::string> post(const std::string& path, std::string body, std::string_view status);
    std::optional<std::string> startPayment(bool isCheckout, std::int64_t lira);

    std::unique_ptr<http::Client> m_client;
    const DemoWorld& m_world;
    std::deque<std::string> m_holds;
    std::int64_t m_round = 0, m_nextInvoice;
    std::atomic<bool> m_stopped = false;
};

} // namespace tekil::sandbox
