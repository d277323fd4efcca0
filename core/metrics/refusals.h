// Refused requests that wait to be stored: every one is counted, and a bounded number keep their key. Thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <tuple>

namespace tekil::metrics {

struct Refusal {
    std::int64_t merchantId = 0; // 0: not authenticated
    std::string_view merchant;
    std::string_view cause; // the name of the response's problem type
    int httpStatus = 0;
    std::string_view key; // empty if the request had no valid one
    std::string_view detail;
    std::int64_t providerId = 0; // set if the provider's condition caused it
    std::string_view providerCause = {}; // as in tekil.provider_refusal
};

struct RefusalBatch {
    struct Request {
        int httpStatus = 0;
        std::string detail;
        std::int64_t firstUs = 0, times = 0;
    };
    struct OfProvider {
        std::string cause; // of the latest
        std::int64_t lastUs = 0, requests = 0;
    };
    using Counted = std::tuple<std::int64_t, std::string, std::int64_t>; // Unix second, cause, merchant
    using Keyed = std::tuple<std::int64_t, std::string, std::string>;    // merchant, key, cause

    std::map<Counted, std::int64_t> counts;
    std::map<Keyed, Request> requests;
    std::map<std::int64_t, OfProvider> providers; // by id
};

// What a provider's response says about the account's access.
enum class ProviderVerdict : std::uint8_t { Processed, Rejected, Forbidden };

class Refusals {
public:
    static constexpr std::int64_t kKeysPerSecond = 100; // of one merchant
    static constexpr std::size_t kMaxRows = 5'000;      // of each kind in a batch
    static constexpr std::size_t kMaxDetail = 200;
    static constexpr std::int64_t kRejectionsInARow = 5; // fewer may be the merchant's own mistakes

    void add(const Refusal& refusal, std::int64_t nowUs);
    void addVerdict(std::int64_t providerId, ProviderVerdict verdict, std::int64_t nowUs);
    RefusalBatch take();

private:
    void addOfProvider(std::int64_t providerId, std::string_view cause, std::int64_t nowUs);

    std::mutex m_mutex;
    RefusalBatch m_batch;
    std::int64_t m_second = 0;
    std::map<std::int64_t, std::int64_t> m_keysThisSecond; // by merchant
    std::map<std::int64_t, std::int64_t> m_rejectionsInARow; // by provider
};

} // namespace tekil::metrics
