#include "app/console/engine/local_sandbox.h"

#include "core/admin/setup/changes.h"
#include "core/http/client.h"

#include <future>

namespace tekil::console {

namespace {

http::OutRequest httpRequestOf(const ui::MerchantRequest& given)
{
    http::OutRequest request{.method = given.body.isEmpty() ? "GET" : "POST",
                             .path = given.path.toStdString(),
                             .body = given.body.toStdString()};
    request.headers.add("Authorization", "Bearer " + given.apiKey.toStdString());
    request.headers.add("Content-Type", "application/json");
    request.headers.add("Idempotency-Key", given.idempotencyKey.toStdString());
    return request;
}

ui::MerchantResponse responseOf(const http::Outcome& outcome)
{
    if (const auto* response = std::get_if<http::Answered>(&outcome))
        return {response->status, QString::fromStdString(response->body),
                response->headers.find("Idempotent-Replayed") != nullptr};
    const auto* notSent = std::get_if<http::NotSent>(&outcome);
    return {.body = QString::fromStdString(notSent ? notSent->why : std::get<http::NoAnswer>(outcome).why)};
}

} // namespace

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

QVector<ui::MerchantResponse> sendToEngine(const std::string& engineUrl, const QVector<ui::MerchantRequest>& requests)
{
    std::vector<std::promise<http::Outcome>> outcomes(static_cast<std::size_t>(requests.size()));
    http::Loop loop({.name = "test payment"});
    const auto client = http::Client::create(
        loop, {.baseUrl = engineUrl, .timeout = std::chrono::seconds(20), .maxConnections = outcomes.size()});
    if (!client)
        return QVector<ui::MerchantResponse>(requests.size(), {.body = QString::fromStdString(client.error().detail)});
    auto next = outcomes.begin();
    for (const ui::MerchantRequest& request : requests)
        (*client)->request(httpRequestOf(request),
                           [promise = &*next++](http::Outcome outcome) { promise->set_value(std::move(outcome)); });
    QVector<ui::MerchantResponse> responses;
    for (std::promise<http::Outcome>& outcome : outcomes)
        responses << responseOf(outcome.get_future().get());
    return responses;
}

} // namespace tekil::console
