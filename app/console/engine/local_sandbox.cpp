#include "app/console/engine/local_sandbox.h"

#include "core/http/client.h"
#include "core/setup/changes.h"

#include <future>

namespace tekil::console {

Result<std::unique_ptr<SimulatedBank>> SimulatedBank::start(db::Connection& owner,
                                                            const std::filesystem::path& workspace)
{
    auto self = std::make_unique<SimulatedBank>();
    auto bank = sandbox::Bank::start(self->m_loop, {.books = workspace / "simulated-bank"});
    if (!bank)
        return bank.error();
    self->m_bank = std::move(bank).value();
    if (const auto pointed = setup::pointSimulatedProviders(owner, self->m_bank->url()); !pointed)
        return pointed.error();
    return self;
}

std::pair<int, std::string> sendTestPayment(const TestPayment& payment)
{
    std::promise<http::Outcome> promise;
    http::Loop loop({.name = "test payment"});
    const auto client = http::Client::create(loop, {.baseUrl = payment.engineUrl, .timeout = std::chrono::seconds(20)});
    if (!client)
        return {0, client.error().detail};
    http::OutRequest request{
        .method = payment.body.empty() ? "GET" : "POST", .path = payment.path, .body = payment.body};
    request.headers.add("Authorization", "Bearer " + payment.apiKey);
    request.headers.add("Content-Type", "application/json");
    request.headers.add("Idempotency-Key", payment.idempotencyKey);
    (*client)->request(std::move(request),
                       [&promise](http::Outcome outcome) { promise.set_value(std::move(outcome)); });
    const http::Outcome outcome = promise.get_future().get();
    if (const auto* response = std::get_if<http::Answered>(&outcome))
        return {response->status, response->body};
    const auto* notSent = std::get_if<http::NotSent>(&outcome);
    return {0, notSent ? notSent->why : std::get<http::NoAnswer>(outcome).why};
}

} // namespace tekil::console
