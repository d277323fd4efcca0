#include "core/sandbox/bank_core.h"

namespace tekil::sandbox {

using http::Responder;
using http::Response;

void BankCore::operate(BankCall call, const Responder& responder)
{
    BankRule rule;
    {
        const std::lock_guard lock(mutex);
        const BankOperation& operation = call.operation;
        ++(operation.kind == BankKind::Charge ? books.counts.requests : books.counts.refundRequests);
        if (const BankRule* found = rules.decide(operation,
                                                 ++m_attempts[indexOf(operation.kind)][operation.operationId]))
            rule = *found;
    }
    later(rule.delayBeforeBooking ? rule.delayMs : 0,
          [self = shared_from_this(), call = std::move(call), rule, responder] {
              self->later(rule.delayBeforeBooking ? 0 : rule.delayMs,
                          [self, rule, response = self->book(call, rule), responder] {
                              self->conclude(rule, response, responder);
                          });
          });
}

// The instant of booking: the key and the entry are read and written under one lock.
Response BankCore::book(const BankCall& call, const BankRule& rule)
{
    const std::lock_guard lock(mutex);
    std::optional<Response> response = rule.takesUp() ? call.intercept() : Response();
    const bool isRefused = response && response->status >= 400;
    if (!response) {
        BankEntry& entry = books.take(call.operation, rule);
        if (journal)
            journal->write(entry);
        if (rule.act == BankAct::LateCapture && entry.status == BankStatus::Pending)
            m_loop.after(std::chrono::milliseconds(rule.captureAfterMs), [self = shared_from_this(), &entry] {
                const std::lock_guard locked(self->mutex);
                self->books.book(entry);
                if (self->journal)
                    self->journal->write(entry);
            });
        response = call.respond(entry);
    }
    if (rule.act == BankAct::Error)
        return call.fail(rule.status);
    if (rule.act == BankAct::Malformed && !isRefused)
        response->body.resize(response->body.size() / 2);
    return *std::move(response);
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
