#include "core/providers/sender.h"

#include "core/base/clock.h"

#include <spdlog/spdlog.h>

namespace tekil::providers {

namespace {

Error breakerOpen()
{
    return {ErrorCode::ProviderUnavailable, "the provider's circuit breaker is open"};
}

} // namespace

Sender::Sender(std::shared_ptr<Provider> provider, std::shared_ptr<ProviderGate> gate)
    : m_provider(std::move(provider)), m_gate(std::move(gate))
{
}

void Sender::acquire(OnSlot onSlot) const
{
    const bool isProbe = m_gate->state() == BreakerState::HalfOpen;
    if (!m_gate->admit()) {
        onSlot(breakerOpen());
        return;
    }
    m_provider->acquire([self = *this, isProbe, onSlot = std::move(onSlot)](Result<std::unique_ptr<Slot>> slot) {
        if (!slot && slot.error().code == ErrorCode::NotSent)
            self.m_gate->unreached();
        else if (slot && !isProbe && self.m_gate->state() != BreakerState::Closed) // it opened during the wait
            slot = breakerOpen();
        onSlot(std::move(slot));
    });
}

void Sender::send(std::unique_ptr<Slot> slot, Charge charge, OnOutcome onOutcome) const
{
    std::move(*slot).charge(std::move(charge), [self = *this, onOutcome = std::move(onOutcome)](ChargeOutcome outcome) {
        if (outcome.proof != Proof::NotSent)
            self.record(outcome, bootTime() - outcome.sentAt);
        onOutcome(std::move(outcome));
    });
}

void Sender::inquire(Inquiry inquiry) const
{
    m_gate->ask([self = *this, inquiry = std::move(inquiry)] {
        if (!inquiry.isWanted() || !self.m_gate->admit()) {
            inquiry.onSkipped();
            return false;
        }
        self.m_provider->inquire(inquiry.call, inquiry.operationId, inquiry.amount,
                                 [self, began = bootTime(), onOutcome = inquiry.onOutcome](InquiryOutcome outcome) {
                                     self.record(outcome.charge, bootTime() - began);
                                     self.m_gate->asked();
                                     onOutcome(std::move(outcome));
                                 });
        return true;
    });
}

void Sender::record(const ChargeOutcome& outcome, std::chrono::nanoseconds duration) const
{
    if (m_gate->ended(outcome, duration))
        spdlog::warn("provider {}: circuit breaker open for {} s ({}, {})", row().name,
                     std::chrono::ceil<std::chrono::seconds>(m_gate->opensIn()).count(), nameOf(m_gate->cause()),
                     outcome.httpStatus ? "HTTP " + std::to_string(*outcome.httpStatus) : "no response");
}

} // namespace tekil::providers
