#include "core/metrics/registry.h"

#include "core/metrics/histogram.h"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <mutex>

namespace tekil::metrics {

namespace {

double seconds(std::chrono::nanoseconds duration)
{
    return std::chrono::duration<double>(duration).count();
}

prometheus::Histogram::BucketBoundaries latencyBounds()
{
    prometheus::Histogram::BucketBoundaries bounds;
    for (const std::int64_t us : kLatencyBoundsUs)
        bounds.push_back(seconds(std::chrono::microseconds(us)));
    return bounds;
}

} // namespace

struct Registry::Impl {
    prometheus::Counter& counter(const Series& series)
    {
        return prometheus::BuildCounter().Name(series.name).Help(series.help).Register(registry).Add(series.labels);
    }
    prometheus::Histogram& histogram(const Series& series)
    {
        auto& family = prometheus::BuildHistogram().Name(series.name).Help(series.help).Register(registry);
        return family.Add(series.labels, latencyBounds());
    }

    prometheus::Registry registry;
    prometheus::Counter& accepted = counter({"tekil_payments_accepted_total", "Payments accepted by this engine."});
    prometheus::Counter& claims = counter({"tekil_claims_total", "Payment requests that reached the claim."});
    prometheus::Counter& duplicates = counter(
        {"tekil_duplicate_requests_total", "Payment requests whose idempotency key already existed."});
    prometheus::Counter& conflicts = counter(
        {"tekil_unique_conflicts_total", "Claims that hit an existing idempotency key or business identity."});
    prometheus::Histogram& requests = histogram(
        {"tekil_request_duration_seconds", "Time from POST /payments to its response, replays included."});
    prometheus::Family<prometheus::Counter>& refusals
        = prometheus::BuildCounter()
              .Name("tekil_refused_requests_total")
              .Help("POST requests refused without a stored outcome, by problem type and merchant.")
              .Register(registry);
    std::mutex mutex; // guards `providers`, and setting a counter
    std::map<std::string, prometheus::Histogram*> providers;
};

Registry::Registry() : m_impl(std::make_unique<Impl>())
{
    m_impl->refusals.Add({{"cause", "unauthorized"}, {"merchant", ""}}); // so that the first scrape has the series
}

Registry::~Registry() = default;

void Registry::set(const Series& series, std::int64_t value, std::int64_t divisor)
{
    const double reading = static_cast<double>(value) / static_cast<double>(divisor);
    if (series.name.ends_with("_total")) {
        prometheus::Counter& counter = m_impl->counter(series);
        const std::lock_guard lock(m_impl->mutex);
        counter.Increment(reading - counter.Value());
        return;
    }
    auto& family = prometheus::BuildGauge().Name(series.name).Help(series.help).Register(m_impl->registry);
    family.Add(series.labels).Set(reading);
}

void Registry::countAccepted()
{
    m_impl->accepted.Increment();
}

void Registry::countClaim(bool keyExisted)
{
    m_impl->claims.Increment();
    if (keyExisted)
        m_impl->duplicates.Increment();
}

void Registry::countConflict()
{
    m_impl->conflicts.Increment();
}

void Registry::countRefusal(const std::string& cause, const std::string& merchant)
{
    m_impl->refusals.Add({{"cause", cause}, {"merchant", merchant}}).Increment();
}

void Registry::observeRequest(std::chrono::nanoseconds duration)
{
    m_impl->requests.Observe(seconds(duration));
}

void Registry::observeProvider(const std::string& provider, std::chrono::nanoseconds duration)
{
    const std::lock_guard lock(m_impl->mutex);
    prometheus::Histogram*& histogram = m_impl->providers[provider];
    if (!histogram)
        histogram = &m_impl->histogram({"tekil_provider_duration_seconds",
                                        "Time from sending a charge to the provider's response or a timeout.",
                                        {{"provider", provider}}});
    histogram->Observe(seconds(duration));
}

std::string Registry::text() const
{
    return prometheus::TextSerializer().Serialize(m_impl->registry.Collect());
}

} // namespace tekil::metrics
