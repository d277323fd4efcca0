// Every call to one provider goes through its Sender, so charges, refunds and inquiries share one connection pool and
// one circuit breaker. Cheap to copy; usable from any thread.
#pragma once

#include "core/http/loop.h"
#include "core/providers/provider_gate.h"

namespace tekil::providers {

// Between an attempt's last allowed byte and the end of its lease, as an SQL interval.
inline constexpr const char* kSendMargin = "500 ms";

class Sender {
public:
    Sender() = default;
    // An internal provider has neither an adapter nor connections.
    Sender(http::Loop& loop, std::shared_ptr<const ProviderRow> row, std::shared_ptr<Provider> provider,
           std::shared_ptr<ProviderGate> gate);

    explicit operator bool() const { return m_row != nullptr; }
    bool isInternal() const { return m_adapter == nullptr; }
    const Adapter& adapter() const { return *m_adapter; }
    const ProviderRow& row() const { return *m_row; }
    const ProviderGate& gate() const { return *m_gate; }

    // Whether the provider has throttled this kind of operation alone.
    bool isPaused(OperationKind kind) const { return m_gate->pauses().contains(nameOf(kind)); }

    // The body to store with the attempt. Nothing if the provider cannot be asked to do this.
    std::optional<std::string> bodyOf(const Subject& subject) const;
    // Whether the operation has two steps at this provider, even if the first one is done.
    bool needsPreparation(const Subject& subject) const;
    // Sends the first step; see classifyPreparation.
    void prepare(const Subject& subject, OnOutcome onOutcome) const;
    // Takes a slot with a ready connection. Errors: ProviderUnavailable (the breaker is open, or the rate
    // limit is used up), NotSent, Overloaded.
    void acquire(Uuid operation, OnSlot onSlot) const;
    // The same without any wait. Null if no connection is ready, the breaker is not closed or there is a rate limit.
    std::unique_ptr<Slot> takeReady() const;
    // Sends an attempt that was committed while holding the slot.
    void send(std::unique_ptr<Slot> slot, Charge charge, OnOutcome onOutcome) const;

    struct Inquiry {
        Subject subject;
        bool cancels = false; // an unconfirmed charge is cancelled instead of asked for
        std::function<bool()> isWanted; // checked when its turn comes
        std::function<void()> onSkipped; // no longer wanted, or the provider may not be called now
        std::function<void(InquiryOutcome)> onOutcome;
    };
    void inquire(Inquiry inquiry) const;
    // Sends an adapter's retrieval(). The callback gets nothing if that fails.
    void retrieve(http::OutRequest request, std::function<void(std::optional<JsonValue>)> onObject) const;
    // Sends a background read under the rate limit. Its outcome does not count for the breaker. False, and nothing is
    // sent, if the breaker is open or the rate limit is used up.
    bool read(http::OutRequest request, http::OnOutcome onOutcome) const;

    // Inquires about an operation that cannot exist, even while the breaker is open. The result is a code of
    // tekil.provider_test.
    void testConnection(std::function<void(std::string result, std::string detail)> onResult) const;

private:
    // Runs `work` when the rate limit allows. False if the breaker or the rate limit refuses.
    bool inTurn(std::function<void()> work) const;
    // The endpoint is an operation's kind, or an inquiry's path.
    void record(const CallPurpose& purpose, const ChargeOutcome& outcome, std::chrono::nanoseconds duration,
                std::string_view endpoint = {}) const;
    void logOpenedBreaker(std::string_view error) const;

    http::Loop* m_loop = nullptr;
    std::shared_ptr<const ProviderRow> m_row;
    const Adapter* m_adapter = nullptr;
    std::shared_ptr<Provider> m_provider;
    std::shared_ptr<ProviderGate> m_gate;
};

} // namespace tekil::providers
