#include "core/metrics/refusals.h"

#include <algorithm>
#include <utility>

namespace tekil::metrics {

namespace {

// A detail may quote the request, and no byte of that may fail the batch.
std::string printable(std::string_view detail)
{
    std::string text(detail.substr(0, Refusals::kMaxDetail));
    std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
    return text;
}

} // namespace

void Refusals::add(const Refusal& refusal, std::int64_t nowUs)
{
    const std::int64_t second = nowUs / 1'000'000;
    const std::lock_guard lock(m_mutex);
    m_batch.counts[{second, std::string(refusal.cause), refusal.merchantId}] += 1;
    if (m_batch.counts.size() > kMaxRows)
        m_batch.counts.erase(m_batch.counts.begin());
    if (refusal.providerId != 0)
        addOfProvider(refusal.providerId, refusal.providerCause, nowUs);
    if (refusal.key.empty())
        return;
    if (std::exchange(m_second, second) != second)
        m_keysThisSecond.clear();
    RefusalBatch::Keyed name{refusal.merchantId, refusal.key, refusal.cause};
    if (const auto known = m_batch.requests.find(name); known != m_batch.requests.end())
        ++known->second.times;
    else if (m_batch.requests.size() < kMaxRows && m_keysThisSecond[refusal.merchantId]++ < kKeysPerSecond)
        m_batch.requests.emplace(std::move(name),
                                 RefusalBatch::Request{refusal.httpStatus, printable(refusal.detail), nowUs, 1});
}

void Refusals::addVerdict(std::int64_t providerId, ProviderVerdict verdict, std::int64_t nowUs)
{
    const std::lock_guard lock(m_mutex);
    if (verdict == ProviderVerdict::Processed)
        m_rejectionsInARow.erase(providerId);
    else if (verdict == ProviderVerdict::Forbidden)
        addOfProvider(providerId, "forbidden", nowUs);
    else if (++m_rejectionsInARow[providerId] >= kRejectionsInARow)
        addOfProvider(providerId, "rejected", nowUs);
}

void Refusals::addOfProvider(std::int64_t providerId, std::string_view cause, std::int64_t nowUs)
{
    RefusalBatch::OfProvider& provider = m_batch.providers[providerId];
    provider = {std::string(cause), nowUs, provider.requests + 1};
}

RefusalBatch Refusals::take()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_batch, {});
}

} // namespace tekil::metrics
