#include "app/sandbox/bank_core.h"

#include "app/sandbox/dialects/iyzico_dialect.h"

#include <spdlog/spdlog.h>

#include <utility>

namespace tekil::sandbox {

using http::Responder;
using http::Response;

void BankCore::operate(BankCall call, const Responder& responder)
{
    BankRule rule;
    std::uint64_t epoch = 0;
    {
        const std::lock_guard lock(mutex);
        epoch = m_holdEpoch;
        const BankOperation& operation = call.operation;
        ++(operation.kind == BankKind::Charge   ? books.counts.requests
           : operation.kind == BankKind::Refund ? books.counts.refundRequests
                                                : books.counts.stepRequests);
        const std::int64_t attempt = ++m_attempts[indexOf(operation.kind)][operation.operationId];
        // These cards bypass the script, or the demo's random faults would change their outcome.
        if (operation.card.losesResponse || operation.card.isDisputed)
            rule.act = operation.card.losesResponse && attempt == 1 ? BankAct::Drop : BankAct::Capture;
        else if (const BankRule* found = rules.decide(operation, attempt))
            rule = *found;
    }
    later(rule.delayBeforeBooking ? rule.delayMs : 0,
          [self = shared_from_this(), call = std::move(call), rule, epoch, responder] {
              if (rule.hold != BankHeldStep::Before)
                  return self->proceed(call, rule, epoch, responder);
              self->hold(epoch, [self, call, rule, epoch, responder] { self->proceed(call, rule, epoch, responder); });
          });
}

void BankCore::proceed(const BankCall& call, const BankRule& rule, std::uint64_t epoch, const Responder& responder)
{
    later(rule.delayBeforeBooking ? 0 : rule.delayMs,
          [self = shared_from_this(), rule, epoch, response = book(call, rule, epoch), responder] {
              if (rule.hold != BankHeldStep::After)
                  return self->conclude(rule, response, responder);
              self->hold(epoch, [self, rule, response, responder] { self->conclude(rule, response, responder); });
          });
}

// The instant of booking: the key and the entry are read and written under one lock.
Response BankCore::book(const BankCall& call, const BankRule& rule, std::uint64_t epoch)
{
    const std::lock_guard lock(mutex);
    std::optional<Response> response = rule.takesUp() ? call.intercept() : Response();
    const bool isRefused = response && response->status >= 400;
    if (!response) {
        BankEntry& entry = books.take(call.operation, rule);
        record(entry);
        scheduleEffects(entry, rule, epoch);
        response = call.respond(entry);
    }
    if (rule.act == BankAct::Error)
        return call.fail(rule.status, rule.errorCode);
    if (rule.act == BankAct::Malformed && !isRefused)
        response->body.resize(response->body.size() / 2);
    return *std::move(response);
}

void BankCore::scheduleEffects(BankEntry& entry, const BankRule& rule, std::uint64_t epoch)
{
    const bool isReleased = epoch != m_holdEpoch;
    if (rule.hold == BankHeldStep::Inquiry && !isReleased) {
        const auto hiddenUntil = std::exchange(entry.hiddenUntil, std::chrono::nanoseconds::max());
        addHold([self = shared_from_this(), &entry, hiddenUntil] {
            const std::lock_guard lock(self->mutex);
            entry.hiddenUntil = hiddenUntil;
        });
    }
    if (rule.act != BankAct::LateCapture || entry.status != BankStatus::Pending)
        return;
    Step capture = [self = shared_from_this(), &entry] {
        const std::lock_guard lock(self->mutex);
        self->books.execute(entry);
        self->record(entry);
        self->announce(entry);
    };
    if (rule.hold == BankHeldStep::Capture && !isReleased)
        addHold(std::move(capture));
    else
        m_loop.after(std::chrono::milliseconds(rule.captureAfterMs), std::move(capture));
}

bool BankCore::actAsCustomer(BankEntry& checkout, CustomerAction action, std::int64_t instalments)
{
    return publishIf(books.actAsCustomer(checkout, action, instalments), checkout);
}

bool BankCore::startDebit(BankEntry& checkout)
{
    return publishIf(books.startDebit(checkout), checkout);
}

bool BankCore::endDebit(BankEntry& checkout, bool isPaid)
{
    return publishIf(books.endDebit(checkout, isPaid), checkout);
}

bool BankCore::cancelInPanel(const BankEntry& payment)
{
    if (payment.statusAt(wallClockUs()) != BankStatus::Authorized)
        return false;
    const std::string id = "panel-" + std::to_string(payment.number());
    record(books.take({.kind = BankKind::Cancellation,
                       .idempotencyKey = id,
                       .operationId = id,
                       .originalOperationId = payment.operation.operationId,
                       .merchantReference = {},
                       .amountMinor = payment.shownMinor(),
                       .currency = payment.operation.currency},
                      {}));
    announce(payment);
    return true;
}

bool BankCore::publishIf(bool hasChanged, const BankEntry& entry)
{
    if (hasChanged) {
        record(entry);
        announce(entry);
    }
    return hasChanged;
}

bool BankCore::expire(BankEntry& payment)
{
    const std::int64_t now = wallClockUs();
    if (!payment.isOpen() || payment.untilUs <= now)
        return false;
    payment.untilUs = now;
    record(payment);
    return true;
}

bool BankCore::returnWithdrawal(const std::string& operationId, std::int64_t atUs)
{
    const BankEntry* entry = books.returnWithdrawal(operationId, atUs);
    return entry != nullptr && publishIf(true, *entry);
}

void BankCore::record(const BankEntry& entry)
{
    if (journal)
        journal->write(entry);
    if (events && entry.isOpen())
        announceExpiry(entry);
    const bool hasCaptured = entry.operation.kind == BankKind::Capture && entry.status == BankStatus::Booked;
    if (const BankEntry& payment = hasCaptured && entry.payment ? *entry.payment : entry; payment.isDisputed())
        announceDispute(payment);
}

void BankCore::announce(const BankEntry& entry)
{
    if (events && entry.operation.page.dialect == BankDialect::Generic)
        events->send(entryJson(entry));
}

void BankCore::announceExpiry(const BankEntry& payment)
{
    constexpr std::int64_t kMarginUs = 2'000; // the timer runs on another clock
    m_loop.after(std::chrono::microseconds(payment.untilUs - wallClockUs() + kMarginUs),
                 [weak = weak_from_this(), &payment, untilUs = payment.untilUs] {
                     const auto self = weak.lock();
                     if (!self)
                         return;
                     const std::lock_guard lock(self->mutex);
                     if (payment.isOpen() && payment.untilUs == untilUs)
                         self->announce(payment);
                 });
}

void BankCore::announceDispute(const BankEntry& payment)
{
    constexpr std::chrono::seconds kDelay{2}; // the merchant should see the payment complete first
    const bool isGeneric = !payment.merchantReference.starts_with("pi_") && payment.merchantReference != kIyzicoMark;
    if (!events || !isGeneric) {
        spdlog::info("payment {} is disputed; no event is sent, so the dispute is only in the settlement report",
                     payment.operation.operationId);
        return;
    }
    m_loop.after(kDelay, [weak = std::weak_ptr(events), body = disputeJson(payment)] {
        if (const auto sender = weak.lock())
            sender->send(body);
    });
}

void BankCore::hold(std::uint64_t epoch, Step step)
{
    {
        const std::lock_guard lock(mutex);
        if (epoch == m_holdEpoch)
            return addHold(std::move(step));
    }
    step();
}

void BankCore::addHold(Step step)
{
    m_held.push_back(std::move(step));
    books.counts.held = m_held.size();
}

std::vector<BankCore::Step> BankCore::takeHolds()
{
    const std::lock_guard lock(mutex);
    ++m_holdEpoch;
    books.counts.held = 0;
    return std::exchange(m_held, {});
}

std::size_t BankCore::release()
{
    const std::vector<Step> steps = takeHolds();
    for (const Step& step : steps)
        step();
    return steps.size();
}

void BankCore::discardHolds()
{
    takeHolds();
}

void BankCore::conclude(const BankRule& rule, const Response& response, const Responder& responder)
{
    if (rule.act != BankAct::Drop && rule.act != BankAct::Close && !rule.unanswered) {
        responder.answer(response);
        return;
    }
    const std::lock_guard lock(mutex);
    ++books.counts.unanswered;
    responder.cut(rule.reset ? Responder::Cut::Reset : Responder::Cut::Fin);
}

void BankCore::later(std::int64_t ms, std::function<void()> work)
{
    if (ms > 0)
        m_loop.after(std::chrono::milliseconds(ms), std::move(work));
    else
        work();
}

} // namespace tekil::sandbox
