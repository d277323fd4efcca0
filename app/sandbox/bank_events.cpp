#include "app/sandbox/bank_events.h"

#include "core/base/clock.h"
#include "core/providers/event_signature.h"

#include <spdlog/spdlog.h>

namespace tekil::sandbox {

Result<std::shared_ptr<BankEvents>> BankEvents::create(http::Loop& loop, const std::string& url, std::string secret)
{
    const std::size_t path = url.find('/', std::string_view("https://").size());
    auto client = http::Client::create(loop, {.baseUrl = url.substr(0, path)});
    if (!client)
        return client.error();
    return std::make_shared<BankEvents>(loop, *std::move(client), path == std::string::npos ? "/" : url.substr(path),
                                        std::move(secret));
}

BankEvents::BankEvents(http::Loop& loop, std::unique_ptr<http::Client> client, std::string path, std::string secret)
    : m_loop(loop), m_client(std::move(client)), m_path(std::move(path)), m_secret(std::move(secret))
{
}

void BankEvents::send(const std::string& body, int attempt)
{
    constexpr int kAttempts = 5;
    const auto now = std::chrono::seconds(wallClockMs() / 1'000);
    http::OutRequest request{
        .path = m_path,
        .headers = {{"Content-Type", "application/json"},
                    {std::string(providers::kSignatureHeader), providers::signatureOf(body, m_secret, now)}},
        .body = body};
    m_client->request(std::move(request), [weak = weak_from_this(), body, attempt](const http::Outcome& outcome) {
        const auto* answered = std::get_if<http::Answered>(&outcome);
        const auto self = weak.lock();
        if (!self || (answered && answered->status / 100 == 2))
            return;
        if (attempt == kAttempts) {
            spdlog::warn("an event was not accepted after {} attempts", attempt);
            return;
        }
        self->m_loop.after(std::chrono::milliseconds(250 << attempt), [weak, body, attempt] {
            if (const auto later = weak.lock())
                later->send(body, attempt + 1);
        });
    });
}

} // namespace tekil::sandbox
