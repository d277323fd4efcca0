#include "core/providers/sender.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/base/log.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/backoff_rules.h"

#include <spdlog/spdlog.h>

namespace tekil::providers {

namespace {

Error breakerOpen()
{
    return {ErrorCode::ProviderUnavailable, "the provider's circuit breaker is open, or its rate limit is used up"};
}

http::Outcome lost()
{
    return http::NoAnswer{"injected fault: no answer"};
}

std::pair<std::string, std::string> testResultOf(const http::Outcome& outcome, const InquiryOutcome& inquiry,
                                                 const ProviderRow& row)
{
    if (const auto* unsent = std::get_if<http::NotSent>(&outcome))
        return {"unreachable", unsent->why};
    if (const auto* silence = std::get_if<http::NoAnswer>(&outcome))
        return {"unreachable", silence->why};
    const int status = std::get<http::Answered>(outcome).status;
    const std::string detail = "HTTP " + std::to_string(status);
    if (status == 403 || backoffCause(inquiry.charge) == BreakerCause::Unauthorized)
        return {"unauthorized", detail};
    if (inquiry.notFound)
        return {"passed", ""};
    return {row.canInquiry ? "unexpected" : "reachable", detail};
}

} // namespace

Sender::Sender(http::Loop& loop, std::shared_ptr<const ProviderRow> row, std::shared_ptr<Provider> provider,
               std::shared_ptr<ProviderGate> gate)
    : m_loop(&loop), m_row(std::move(row)), m_adapter(findAdapter(m_row->adapterName)), m_provider(std::move(provider)),
      m_gate(std::move(gate))
{
}

std::optional<std::string> Sender::bodyOf(const Subject& subject) const
{
    const Flow* flow = m_adapter->findFlow(subject.kind);
    auto request = flow ? flow->request(subject, {}) : std::nullopt;
    return request ? std::optional(flow->mask(subject, std::move(request->body))) : std::nullopt;
}

bool Sender::needsPreparation(const Subject& subject) const
{
    const Flow* flow = isInternal() ? nullptr : m_adapter->findFlow(subject.kind);
    return flow != nullptr && flow->prepare(subject).has_value();
}

bool Sender::inTurn(std::function<void()> work) const
{
    const auto wait = m_gate->admit() ? m_gate->takeTurn() : std::nullopt;
    if (!wait)
        return false;
    if (wait->count() > 0)
        m_loop->after(*wait, std::move(work));
    else
        work();
    return true;
}

void Sender::prepare(const Subject& subject, OnOutcome onOutcome) const
{
    const auto call = [self = *this, subject, onOutcome] {
        const auto read = [self, subject, onOutcome, began = bootTime()](const http::Outcome& outcome) {
            ChargeOutcome result = classifyPreparation(self.adapter(),
                                                       fault::at(fault::PrepareAfter) ? lost() : outcome, subject);
            self.record({.operation = subject.operationId}, result, bootTime() - began);
            onOutcome(std::move(result));
        };
        self.m_provider->call(*self.adapter().flowOf(subject).prepare(subject), read);
    };
    if (!inTurn(call))
        onOutcome({});
}

void Sender::acquire(Uuid operation, OnSlot onSlot) const
{
    const bool isProbe = m_gate->state() == BreakerState::HalfOpen;
    const auto check = [self = *this, operation, isProbe, onSlot](Result<std::unique_ptr<Slot>> slot) {
        if (!slot && slot.error().code == ErrorCode::NotSent && self.m_gate->unreached(operation))
            self.logOpenedBreaker(slot.error().detail);
        else if (slot && !isProbe && self.m_gate->state() != BreakerState::Closed) // it opened during the wait
            slot = breakerOpen();
        onSlot(std::move(slot));
    };
    if (!inTurn([provider = m_provider, check] { provider->acquire(check); }))
        onSlot(breakerOpen());
}

std::unique_ptr<Slot> Sender::takeReady() const
{
    return m_gate->state() == BreakerState::Closed && m_row->rates == Rates() ? m_provider->takeReady() : nullptr;
}

void Sender::send(std::unique_ptr<Slot> slot, Charge charge, OnOutcome onOutcome) const
{
    const OperationKind kind = charge.subject.kind;
    const CallPurpose purpose{.operation = charge.subject.operationId};
    std::move(*slot).charge(std::move(charge),
                            [self = *this, kind, purpose, onOutcome = std::move(onOutcome)](ChargeOutcome outcome) {
                                if (outcome.reachedProvider())
                                    self.record(purpose, outcome, bootTime() - outcome.sentAt, nameOf(kind));
                                onOutcome(std::move(outcome));
                            });
}

void Sender::inquire(Inquiry inquiry) const
{
    const Flow& flow = m_adapter->flowOf(inquiry.subject);
    const auto cancellation = inquiry.cancels ? flow.cancellation(inquiry.subject) : std::nullopt;
    const http::OutRequest request = cancellation ? *cancellation : flow.inquiry(inquiry.subject);
    const std::string endpoint = request.path.substr(0, request.path.find('?'));
    const auto call = [self = *this, inquiry, request, endpoint] {
        const auto read = [self, inquiry, endpoint, began = bootTime()](const http::Outcome& outcome) {
            const bool isLost = fault::at(inquiry.cancels ? fault::CancelAfter : fault::InquiryAfter);
            InquiryOutcome result = classifyInquiry(self.adapter(), isLost ? lost() : outcome, inquiry.subject,
                                                    self.row().credentials.apiSecret);
            self.record({.operation = inquiry.subject.operationId, .isInquiry = true}, result.charge,
                        bootTime() - began, endpoint);
            self.m_gate->asked();
            inquiry.onOutcome(std::move(result));
        };
        if (fault::at(fault::InquiryBefore))
            return read(lost());
        self.m_provider->call(request, read);
    };
    m_gate->ask([self = *this, call, endpoint, inquiry = std::move(inquiry)] {
        if (inquiry.isWanted() && !self.m_gate->pauses().contains(endpoint) && self.inTurn(call))
            return true;
        inquiry.onSkipped();
        return false;
    });
}

void Sender::retrieve(http::OutRequest request, std::function<void(std::optional<JsonValue>)> onObject) const
{
    const auto call = [self = *this, request = std::move(request), onObject] {
        self.m_provider->call(request, [self, onObject, began = bootTime()](const http::Outcome& outcome) {
            const Subject any{.operationId = {}, .amount = Money(1, allCurrencies().front())};
            self.record({.isInquiry = true}, classifyInquiry(self.adapter(), outcome, any).charge, bootTime() - began);
            const auto* answered = std::get_if<http::Answered>(&outcome);
            auto object = parseJson(answered && answered->status == 200 ? answered->body : "");
            onObject(object ? std::optional(*std::move(object)) : std::nullopt);
        });
    };
    if (!inTurn(call))
        onObject(std::nullopt);
}

bool Sender::read(http::OutRequest request, http::OnOutcome onOutcome) const
{
    const auto wait = m_gate->state() == BreakerState::Open ? std::nullopt : m_gate->takeTurn();
    if (wait)
        m_loop->after(*wait, [provider = m_provider, request = std::move(request), onOutcome = std::move(onOutcome)] {
            provider->call(request, onOutcome);
        });
    return wait.has_value();
}

void Sender::testConnection(std::function<void(std::string, std::string)> onResult) const
{
    // With a reference, the inquiry is a plain lookup by id. Digits are a valid id for every provider.
    const Subject subject{.operationId = Uuid::next(), .amount = Money(1, allCurrencies().front()), .reference = "0"};
    const http::OutRequest inquiry = m_adapter->flowOf(subject).inquiry(subject);
    m_provider->call(inquiry, [self = *this, subject, onResult](const http::Outcome& outcome) {
        auto [result, detail] = testResultOf(outcome, classifyInquiry(self.adapter(), outcome, subject), self.row());
        onResult(std::move(result), std::move(detail));
    });
}

void Sender::record(const CallPurpose& purpose, const ChargeOutcome& outcome, std::chrono::nanoseconds duration,
                    std::string_view endpoint) const
{
    if (!m_adapter->kind().limitsEachEndpoint)
        endpoint = {};
    if (!endpoint.empty() && outcome.backoff == BreakerCause::RateLimited && !m_gate->pauses().contains(endpoint))
        logging::write(logging::Level::Warning,
                       fmt::format("provider {}: rate limit exceeded, pausing {}", row().name, endpoint),
                       {.provider = row().name});
    if (m_gate->ended(purpose, outcome, duration, endpoint))
        logOpenedBreaker(outcome.httpStatus ? "HTTP " + std::to_string(*outcome.httpStatus) : "no response");
}

void Sender::logOpenedBreaker(std::string_view error) const
{
    logging::write(logging::Level::Warning,
                   fmt::format("provider {}: circuit breaker open for {} s ({}, {})", row().name,
                               std::chrono::ceil<std::chrono::seconds>(m_gate->opensIn()).count(),
                               nameOf(m_gate->cause()), error),
                   {.provider = row().name});
}

} // namespace tekil::providers
