#include "core/providers/http_provider.h"

#include "core/base/digest.h"
#include "core/base/fault.h"
#include "core/providers/answer_rules.h"

#include <algorithm>

namespace tekil::providers {

namespace {

using namespace std::chrono_literals;
using RowPtr = std::shared_ptr<const ProviderRow>;

http::OutRequest authorized(http::OutRequest request, const Adapter& adapter, const ProviderRow& row)
{
    if (!row.credentials.apiSecret.empty())
        adapter.authorize(request, row.credentials.apiSecret, hex(randomToken(6)));
    return request;
}

// An error may quote the credential that it rejects. A short secret could equal a part of an id, so it is removed only
// from errors.
http::Outcome withoutSecret(http::Outcome outcome, const ProviderRow& row)
{
    constexpr std::size_t kUnmistakable = 16;
    constexpr std::string_view kMask = "***";
    const std::string& secret = row.credentials.apiSecret;
    auto* answered = std::get_if<http::Answered>(&outcome);
    if (!answered || secret.empty() || (answered->status < 400 && secret.size() < kUnmistakable))
        return outcome;
    std::string& body = answered->body;
    for (std::size_t at = body.find(secret); at != std::string::npos; at = body.find(secret, at + kMask.size()))
        body.replace(at, secret.size(), kMask);
    return outcome;
}

class HttpSlot : public Slot {
public:
    HttpSlot(http::Lease lease, const Adapter& adapter, RowPtr row)
        : m_lease(std::move(lease)), m_adapter(adapter), m_row(std::move(row))
    {
    }

    void charge(Charge charge, OnOutcome onOutcome) && override
    {
        const Flow& flow = m_adapter.authorOf(charge.body).flowOf(charge.subject);
        auto request = flow.request(charge.subject, charge.sendBefore);
        TEKIL_CHECK(request.has_value()); // its body was stored with the attempt
        if (flow.mask(charge.subject, request->body) == request->body)
            request->body = charge.body;
        const auto sendBefore = fault::at(fault::SendBefore) ? 0ns : charge.sendBeforeBoot;
        std::move(m_lease).send(authorized(*std::move(request), m_adapter, *m_row), sendBefore,
                                [charge = std::move(charge), adapter = &m_adapter, row = m_row,
                                 onOutcome = std::move(onOutcome)](http::Outcome outcome) {
                                    if (fault::at(fault::AnswerReceived))
                                        outcome = http::NoAnswer{"injected fault: no answer"};
                                    onOutcome(
                                        classify(*adapter, withoutSecret(std::move(outcome), *row), charge, *row));
                                });
    }

private:
    http::Lease m_lease;
    const Adapter& m_adapter;
    RowPtr m_row;
};

class HttpProvider : public Provider {
public:
    HttpProvider(const Adapter& adapter, RowPtr row, std::unique_ptr<http::Client> client)
        : m_adapter(adapter), m_row(std::move(row)), m_client(std::move(client))
    {
    }

    void acquire(OnSlot onSlot) override
    {
        m_client->acquire([adapter = &m_adapter, row = m_row, onSlot = std::move(onSlot)](Result<http::Lease> lease) {
            if (lease.ok() && fault::at(fault::SlotAcquired))
                lease = Error{ErrorCode::NotSent, "injected fault: no connection"};
            if (lease)
                onSlot(std::unique_ptr<Slot>(std::make_unique<HttpSlot>(*std::move(lease), *adapter, row)));
            else
                onSlot(lease.error());
        });
    }

    std::unique_ptr<Slot> takeReady() override
    {
        auto lease = m_client->takeReady();
        if (!lease || fault::at(fault::SlotAcquired))
            return nullptr;
        return std::make_unique<HttpSlot>(*std::move(lease), m_adapter, m_row);
    }

    void call(http::OutRequest request, http::OnOutcome onOutcome) override
    {
        m_client->request(authorized(std::move(request), m_adapter, *m_row),
                          [row = m_row, onOutcome = std::move(onOutcome)](http::Outcome outcome) {
                              onOutcome(withoutSecret(std::move(outcome), *row));
                          });
    }

private:
    const Adapter& m_adapter;
    RowPtr m_row;
    std::unique_ptr<http::Client> m_client;
};

} // namespace

Result<std::shared_ptr<Provider>> makeHttpProvider(http::Loop& loop, const Adapter& adapter, RowPtr row)
{
    const Credentials& credentials = row->credentials;
    if (!credentials.apiSecret.empty() || adapter.kind().needsSecret)
        if (const auto valid = adapter.checkSecret(credentials.apiSecret); !valid)
            return valid.error();
    constexpr std::chrono::milliseconds kShortestConnect = 2s;
    constexpr std::size_t kLargestPage = 16 << 20; // of settlement data; only the Tekil protocol's bodies are stored
    auto client = http::Client::create(
        loop, {.baseUrl = row->baseUrl,
               .timeout = row->timeout,
               .connectTimeout = std::min(row->timeout, std::max(kShortestConnect, row->timeout / 6)),
               .maxConnections = row->maxConcurrency,
               .maxAnswerBytes = adapter.speaksTekilProtocol() ? http::ClientOptions().maxAnswerBytes : kLargestPage,
               .ca = credentials.ca,
               .clientCertificate = credentials.clientCertificate,
               .proxy = row->proxyUrl,
               .proxyLogin = credentials.proxyLogin});
    if (!client)
        return client.error();
    return std::shared_ptr<Provider>(std::make_shared<HttpProvider>(adapter, std::move(row), *std::move(client)));
}

} // namespace tekil::providers
