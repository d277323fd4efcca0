#include "app/sandbox/staged_traffic.h"

#include "core/base/clock.h"
#include "core/base/json.h"

#include <algorithm>
#include <future>

namespace tekil::sandbox {

namespace {

constexpr std::string_view kMerchant = "bilet"; // it has a webhook
constexpr std::size_t kWaitingHolds = 6;

} // namespace

Result<std::unique_ptr<StagedTraffic>> StagedTraffic::create(http::Loop& loop, const std::string& engineUrl,
                                                             const DemoWorld& world)
{
    auto client = http::Client::create(loop, {.baseUrl = engineUrl, .timeout = std::chrono::seconds(4)});
    if (!client)
        return client.error();
    return std::unique_ptr<StagedTraffic>(new StagedTraffic(*std::move(client), world));
}

StagedTraffic::StagedTraffic(std::unique_ptr<http::Client> client, const DemoWorld& world)
    : m_client(std::move(client)), m_world(world), m_nextInvoice(wallClockMs() % 100'000'000)
{
}

std::optional<std::string> StagedTraffic::post(const std::string& path, std::string body, std::string_view status)
{
    const auto merchant = std::ranges::find(m_world.merchants, kMerchant, &DemoMerchant::name);
    if (m_stopped || merchant == m_world.merchants.end())
        return std::nullopt;
    http::OutRequest request{.method = "POST", .path = path, .body = std::move(body)};
    request.headers.add("Content-Type", "application/json");
    request.headers.add("Authorization", "Bearer " + merchant->apiKey);
    request.headers.add("Idempotency-Key", merchant->name + "-" + Uuid::random().text().substr(0, 13));
    request.headers.add("Prefer", "wait=2");
    const auto promise = std::make_shared<std::promise<http::Outcome>>();
    m_client->request(std::move(request), [promise](http::Outcome outcome) { promise->set_value(std::move(outcome)); });
    const http::Outcome outcome = promise->get_future().get();
    const auto* response = std::get_if<http::Answered>(&outcome);
    if (!response)
        return std::nullopt;
    const auto payment = parseJson(response->body);
    if (!payment || payment->at("status").text != status)
        return std::nullopt;
    return payment->at("operationId").text;
}

std::optional<std::string> StagedTraffic::startPayment(bool isCheckout, std::int64_t lira)
{
    const std::int64_t invoice = m_nextInvoice++;
    auto payer = m_world.customers.begin() + invoice % std::ssize(m_world.customers);
    while (payer != m_world.customers.begin() && payer->currency.code() != "TRY")
        --payer;
    JsonWriter body;
    body.member("invoiceId", (isCheckout ? "WEB-" : "ORD-") + std::to_string(invoice));
    body.member("amount", std::to_string(lira))
        .member("currency", payer->currency.code())
        .member("customerId", payer->id)
        .member("provider", simulatedBankOf(kMerchant));
    if (isCheckout)
        body.raw("checkout", R"({"returnUrl":"https://shop.example/orders"})");
    else
        body.number("accountId", payer->accountId).member("capture", "manual");
    return post("/payments", body.take(), isCheckout ? "AwaitingCustomer" : "Authorized");
}

void StagedTraffic::playRound()
{
    const std::int64_t lira = 5 + 7 * ++m_round % 15;
    if (const auto page = startPayment(true, lira))
        m_world.banks.at(kModernBank)->actAsCustomer(*page, CustomerAction::Approve);
    startPayment(true, lira + 5);
    if (const auto hold = startPayment(false, lira + 9))
        post("/payments/" + *hold + "/capture", JsonWriter().member("amount", std::to_string(lira)).take(),
             "Completed");
    if (const auto hold = startPayment(false, lira + 2))
        m_holds.push_back(*hold);
    if (m_holds.size() > kWaitingHolds) {
        const bool cancels = m_round % 2 == 0;
        post("/payments/" + m_holds.front() + (cancels ? "/cancel" : "/capture"), "{}",
             cancels ? "Canceled" : "Completed");
        m_holds.pop_front();
    }
}

} // namespace tekil::sandbox
