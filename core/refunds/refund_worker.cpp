#include "core/refunds/refund_worker.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/payments/batch.h"
#include "core/providers/adapters.h"
#include "core/recovery/recovery_rules.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <thread>

namespace tekil::refunds {

namespace {

using namespace std::chrono_literals;
using recovery::NextStep;

constexpr auto kLook = 500ms;
constexpr auto kLookSoon = 20ms;
constexpr std::size_t kMostHeld = 32;
constexpr auto kFinishPause = 1s;

// Columns of refunds.take.
enum Column {
    Id,
    Epoch,
    Status,
    Payment,
    Provider,
    Amount,
    CurrencyCode,
    Idempotent,
    Inquiry,
    OpenAttempt,
    RequestBody,
    Sent,
    WindowOver,
    GraceOver,
    Inherited,
    Snapshot,
    Reference,
    PaymentReference
};

} // namespace

RefundWorker::RefundWorker(http::Loop& loop, payments::Pipeline& pipeline, providers::ProviderRegistry& providers,
                           RefundJournal& journal, RefundWorkerOptions options)
    : m_loop(loop), m_pipeline(pipeline), m_providers(providers), m_journal(journal), m_options(std::move(options)),
      m_lane({.name = "refunds",
              .dsn = m_options.dsn,
              .niceness = m_options.niceness,
              .maxBatch = 8,
              .settle = [&pipeline](db::Connection& connection) { return pipeline.settle(connection); },
              .runsRestOnStop = true}), // a provider's answer is not thrown away
      m_task("refund poll", kLook, m_lane, std::bind_front(&RefundWorker::take, this))
{
}

bool RefundWorker::drain(std::chrono::milliseconds within)
{
    m_stopped = true;
    const auto end = std::chrono::steady_clock::now() + within;
    while (!inHand().empty() && std::chrono::steady_clock::now() < end)
        std::this_thread::sleep_for(10ms);
    return inHand().empty();
}

void RefundWorker::stop()
{
    m_stopped = true;
    m_lane.stop();
}

std::vector<Uuid> RefundWorker::inHand() const
{
    const std::lock_guard lock(m_mutex);
    return {m_held.begin(), m_held.end()};
}

void RefundWorker::leave(const HeldPtr& held)
{
    const std::lock_guard lock(m_mutex);
    m_held.erase(held->id);
}

Result<jobs::NextRun> RefundWorker::take(db::Connection& connection)
{
    const std::vector<Uuid> mine = inHand();
    if (m_stopped || m_pipeline.halted() || mine.size() >= kMostHeld)
        return jobs::NextRun();
    db::Params params;
    params.add(m_options.instance).add(payments::milliseconds(m_options.lease)).add(mine).add(kMostHeld - mine.size());
    if (fault::at(fault::RefundTakeBefore))
        return fault::away();
    const auto rows = connection.run(sql::refunds::take, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::RefundTakeAfter))
        return fault::inDoubt(); // what was taken comes back when its lease ends
    for (int row = 0; row < rows->count(); ++row)
        goOn(connection, *rows, row);
    return inHand().size() > mine.size() ? jobs::NextRun(kLookSoon) : std::nullopt;
}

void RefundWorker::goOn(db::Connection& connection, const db::Rows& rows, int row)
{
    const auto state = paymentStateFromName(rows.text(row, Status));
    const auto currency = Currency::fromCode(rows.text(row, CurrencyCode));
    TEKIL_CHECK(state.has_value() && currency.ok());
    const auto sender = m_providers.load(connection, rows.int64(row, Provider));
    if (!sender) { // due again when its lease ends
        spdlog::error("refund {} cannot be sent: {}", rows.text(row, Id), sender.error().detail);
        return;
    }
    m_journal.remember(rows.uuid(row, Id), rows.text(row, Snapshot));
    providers::Subject subject{.kind = OperationKind::Refund,
                               .operationId = rows.uuid(row, Id),
                               .amount = Money(rows.int64(row, Amount), *currency),
                               .reference = std::string(rows.optionalText(row, Reference).value_or("")),
                               .paymentId = rows.uuid(row, Payment),
                               .paymentReference = std::string(rows.optionalText(row, PaymentReference).value_or(""))};
    const auto held = std::make_shared<Held>(Held{.id = rows.uuid(row, Id),
                                                  .epoch = rows.int64(row, Epoch),
                                                  .subject = std::move(subject),
                                                  .sender = *sender,
                                                  .body = std::string(rows.optionalText(row, RequestBody).value_or("")),
                                                  .sent = rows.int64(row, Sent),
                                                  .graceOver = rows.boolean(row, GraceOver)});
    const auto openAttempt = static_cast<int>(rows.optionalInt64(row, OpenAttempt).value_or(0));
    recovery::Situation situation{.state = *state,
                                  .isAccepted = true,
                                  .hasOpenAttempt = openAttempt > 0,
                                  .sent = held->sent,
                                  .canIdempotent = rows.boolean(row, Idempotent),
                                  .canInquiry = rows.boolean(row, Inquiry),
                                  .mayNotBeSent = rows.boolean(row, WindowOver)};
    const NextStep step = nextStep(situation);
    situation.wasAsked = true;
    held->asksFirst = step == NextStep::Send && situation.canInquiry && rows.boolean(row, Inherited);
    held->sendIfNotFound = held->asksFirst || nextStep(situation) == NextStep::SendAgain;
    {
        const std::lock_guard lock(m_mutex);
        m_held.insert(held->id);
    }
    if (held->sender.isInternal()) {
        Ending ending{.proof = "refunded"};
        ending.outcome.proof = providers::Proof::Captured;
        toFinish(held, std::move(ending));
        return;
    }
    if (held->sent == 0
        && !(providers::checkSubject(sender->row().kind, held->subject) && sender->bodyOf(held->subject))) {
        Ending ending{.proof = "refused"};
        ending.outcome.code = held->subject.paymentReference.empty() ? "no_provider_reference" : "amount_not_supported";
        toFinish(held, std::move(ending));
        return;
    }
    switch (held->asksFirst ? NextStep::Ask : step) {
    case NextStep::Accept:
    case NextStep::Send:
    case NextStep::SendAgain: send(held); return;
    case NextStep::CloseAttempt: {
        Ending ending{.proof = "unknown", .attempt = openAttempt};
        ending.outcome.code = "sender_lost";
        toFinish(held, std::move(ending));
        return;
    }
    case NextStep::Ask: ask(held); return;
    case NextStep::Leave: toFinish(held, {.proof = "left"}); return;
    }
}

void RefundWorker::push(const HeldPtr& held, std::function<Result<void>(db::Connection&)> run,
                        std::function<void(const Error&)> failed)
{
    if (!m_lane.push(jobs::Chore{std::move(run), std::move(failed)}))
        leave(held); // this engine ends; its lease does too
}

void RefundWorker::send(const HeldPtr& held)
{
    auto body = held->sender.bodyOf(held->subject);
    if (!body) {
        toFinish(held, {.proof = "left"});
        return;
    }
    if (held->body.empty())
        held->body = *std::move(body);
    held->sender.acquire([this, held](Result<std::unique_ptr<providers::Slot>> slot) {
        if (!slot) {
            spdlog::warn("refund {} cannot be sent yet: {}", held->id.text(), slot.error().detail);
            // An end only where nothing was ever sent and the deadline is over: the rows say so.
            toFinish(held, {.proof = "expired"});
            return;
        }
        const auto shared = std::make_shared<std::unique_ptr<providers::Slot>>(*std::move(slot));
        push(
            held, [this, held, shared](db::Connection& own) { return openAttempt(own, held, *shared); },
            [this, held](const Error& error) {
                spdlog::error("refund {} could not be sent: {}", held->id.text(), error.detail);
                leave(held);
            });
    });
}

Result<void> RefundWorker::openAttempt(db::Connection& connection, const HeldPtr& held,
                                       std::unique_ptr<providers::Slot>& slot)
{
    if (m_pipeline.halted()) {
        slot.reset();
        leave(held);
        return {};
    }
    const auto lease = std::max<std::chrono::milliseconds>(m_options.lease, held->sender.row().timeout + 2s);
    db::Params params;
    params.add(held->id).add(held->epoch).add(held->body).add(m_options.instance);
    params.add(payments::milliseconds(lease)).add(providers::kSendMargin).add(held->sender.row().version);
    // Read before the server counts what remains, so that our end is never later than the row's.
    const auto before = bootTime();
    if (fault::at(fault::RefundAttemptBefore))
        return fault::away();
    const auto rows = connection.run(sql::refunds::openAttempt, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::RefundAttemptAfter))
        return fault::inDoubt();
    auto ready = std::move(slot);
    if (rows->count() == 0) {
        leave(held); // another engine has gone on with it, or it has ended
        return {};
    }
    if (!rows->isNull(0, 3)) {
        toFinish(held, {.proof = held->sent == 0 || rows->text(0, 3) == "provider_changed" ? "expired" : "left"});
        return {};
    }
    const auto attempt = static_cast<int>(rows->int64(0, 0));
    const auto sendBefore = before + std::chrono::microseconds(rows->int64(0, 2));
    providers::Charge refund{.subject = held->subject,
                             .body = held->body,
                             .sendBefore = std::string(rows->text(0, 1)),
                             .sendBeforeBoot = sendBefore,
                             .firstAttempt = held->sent == 0};
    const auto responded = [this, held, attempt, before, sendBefore](const providers::ChargeOutcome& outcome) {
        if (outcome.isForbidden())
            m_pipeline.recorder().providerVerdict(held->sender.row().id, metrics::ProviderVerdict::Forbidden);
        Ending ending{.proof = proofOf(outcome.proof), .outcome = outcome, .attempt = attempt};
        if (outcome.sentAt.count() > 0) {
            ending.sentAfterUs = (outcome.sentAt - before) / 1us;
            ending.sentLate = outcome.sentAt >= sendBefore;
        }
        toFinish(held, std::move(ending));
    };
    held->sender.send(std::move(ready), std::move(refund), responded);
    return {};
}

void RefundWorker::ask(const HeldPtr& held)
{
    held->sender.inquire(
        {.subject = held->subject,
         .isWanted = [this] { return !m_stopped; },
         .onSkipped = [this, held] { toFinish(held, {.proof = "not_sent"}); },
         .onOutcome = [this, held](providers::InquiryOutcome outcome) { answered(held, std::move(outcome)); }});
}

void RefundWorker::answered(const HeldPtr& held, providers::InquiryOutcome outcome)
{
    if (outcome.notFound && held->sendIfNotFound && !m_stopped) {
        send(held);
        return;
    }
    if (held->asksFirst && (outcome.failed() || outcome.notFound)) {
        toFinish(held,
                 {.proof = "expired", .outcome = std::move(outcome.charge)}); // tried again until the send deadline
        return;
    }
    // By the time of asking: a refund may arrive between that and the booking of the answer.
    const bool never = outcome.notFound && held->graceOver;
    std::string proof = never ? "not_found" : proofOf(outcome.charge.proof);
    toFinish(held, {.proof = std::move(proof), .outcome = std::move(outcome.charge), .asked = true});
}

void RefundWorker::toFinish(const HeldPtr& held, Ending ending)
{
    m_journal.recordOutcome(held->id, ending.outcome);
    const auto shared = std::make_shared<Ending>(std::move(ending));
    push(
        held, [this, held, shared](db::Connection& connection) { return finish(connection, held, *shared); },
        [this, held, shared](const Error& error) {
            spdlog::error("cannot record the outcome of refund {}: {}", held->id.text(), error.detail);
            // The provider has answered; what cannot be booked is not known to the books, and people must see it.
            if (error.code == ErrorCode::ConstraintViolated && shared->proof != "unknown") {
                shared->proof = "unknown";
                shared->outcome.code = "posting_failed";
                toFinish(held, *shared);
            } else if (error.code == ErrorCode::SerializationFailed && !m_stopped) {
                m_loop.after(kFinishPause, [this, held, shared] { toFinish(held, *shared); });
            } else {
                leave(held);
            }
        });
}

Result<void> RefundWorker::finish(db::Connection& connection, const HeldPtr& held, const Ending& ending)
{
    db::Params params;
    params.add(held->id).add(held->epoch);
    params.add(ending.attempt > 0 ? std::optional<std::int64_t>(ending.attempt) : std::nullopt);
    params.add(ending.proof).add(ending.outcome.reference).add(ending.outcome.code).add(ending.outcome.httpStatus);
    params.add(ending.outcome.answer)
        .add(m_options.instance)
        .add(ending.asked)
        .add(ending.sentAfterUs)
        .add(ending.sentLate);
    if (fault::at(fault::RefundFinishBefore))
        return fault::away();
    const auto rows = connection.run(sql::refunds::finish, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::RefundFinishAfter))
        return fault::inDoubt();
    if (const auto& pause = ending.outcome.retryAfter; pause && ending.proof == "not_sent")
        if (const auto postponed = connection.run(sql::refunds::postpone,
                                                  db::Params().add(held->id).add(payments::milliseconds(*pause)));
            !postponed)
            return postponed.error();
    leave(held);
    return {};
}

} // namespace tekil::refunds
