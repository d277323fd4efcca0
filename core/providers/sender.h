// Every call to one provider goes through its Sender, so charges, refunds and inquiries share one connection pool and
// one circuit breaker. Cheap to copy; usable from any thread.
#pragma once

#include "core/providers/provider_gate.h"

namespace tekil::providers {

// Between an attempt's last allowed byte and the end of its lease, as an SQL interval.
inline constexpr const char* kSendMargin = "500 ms";

class Sender {
public:
    Sender() = default;
    Sender(std::shared_ptr<Provider> provider, std::shared_ptr<ProviderGate> gate);

    explicit operator bool() const { return m_provider != nullptr; }
    const Provider& provider() const { return *m_provider; }
    const ProviderRow& row() const { return m_provider->row(); }
    const ProviderGate& gate() const { return *m_gate; }

    // Takes a slot with a ready connection. Errors: ProviderUnavailable (the breaker is open), NotSent, Overloaded.
    void acquire(OnSlot onSlot) const;
    // Sends an attempt that was committed while holding the slot.
    void send(std::unique_ptr<Slot> slot, Charge charge, OnOutcome onOutcome) const;

    struct Inquiry {
        Call call = Call::Charge;
        Uuid operationId;
        Money amount;
        std::function<bool()> isWanted; // checked when its turn comes
        std::function<void()> onSkipped; // no longer wanted, or the breaker is open
        Provider::OnInquiry onOutcome;
    };
    void inquire(Inquiry inquiry) const;

private:
    void record(const ChargeOutcome& outcome, std::chrono::nanoseconds duration) const;

    std::shared_ptr<Provider> m_provider;
    std::shared_ptr<ProviderGate> m_gate;
};

} // namespace tekil::providers
