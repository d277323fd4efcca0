#include "core/payments/pipeline/pace.h"

namespace tekil::operations {

namespace {

using namespace std::chrono_literals;
using std::chrono::microseconds;

constexpr std::int64_t kOne = 1'000; // counts are kept in thousandths
constexpr std::int64_t kSharePercent = 45; // of the operations in flight
constexpr microseconds kMemory = 200ms, kShortestWait = 3ms, kWaitPerItem = 100us, kLongestWait = 15ms;

} // namespace

jobs::Gathering Pace::next(std::size_t inFlight, std::uint64_t taken, std::chrono::nanoseconds now)
{
    const auto elapsed = std::chrono::duration_cast<microseconds>(now - std::exchange(m_askedAt, now));
    const auto faded = [elapsed](std::int64_t count) { return count * kMemory / (kMemory + elapsed); };
    m_recentlyTaken = faded(m_recentlyTaken + kOne * static_cast<std::int64_t>(taken - std::exchange(m_taken, taken)));
    m_recentPeak = std::max(kOne * static_cast<std::int64_t>(inFlight), faded(m_recentPeak));
    const std::int64_t wanted = m_recentPeak * kSharePercent / 100 / kOne;
    const microseconds wait = std::min(kShortestWait + kWaitPerItem * wanted, kLongestWait);
    const std::int64_t possible = 2 * m_recentlyTaken * wait / kMemory / kOne; // arrivals come in bursts
    return {.items = static_cast<std::size_t>(std::min(wanted, possible)), .longest = wait};
}

} // namespace tekil::operations
