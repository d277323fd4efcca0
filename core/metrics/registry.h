// Every Prometheus series of one engine. Thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace tekil::metrics {

// A name that ends in "_total" is a counter; any other is a gauge.
struct Series {
    std::string name, help;
    std::map<std::string, std::string> labels = {};
};

class Registry {
public:
    Registry();
    ~Registry();

    // Sets a series to value / divisor, creating it on first use. A counter ignores a lower value.
    void set(const Series& series, std::int64_t value, std::int64_t divisor = 1);

    void countAccepted();
    void countClaim(bool keyExisted);
    void countConflict();
    void countRefusal(const std::string& cause, const std::string& merchant);
    void observeRequest(std::chrono::nanoseconds duration);
    void observeProvider(const std::string& provider, std::chrono::nanoseconds duration);

    std::string text() const; // Prometheus text format 0.0.4

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace tekil::metrics
