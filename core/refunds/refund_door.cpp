#include "core/refunds/refund_door.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/payments/batch.h"
#include "core/providers/adapters.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::refunds {

using namespace payments;

namespace {

using namespace std::chrono_literals;

constexpr auto kPoll = 50ms; // one statement for all that wait
constexpr auto kPatience = 2s;
constexpr int kAskAgain = 1;        // seconds, of one under way
constexpr int kAskAgainUnknown = 5; // of one whose end the provider is asked for

bool isSame(std::string_view stored, const Sha256& hash)
{
    return std::equal(stored.begin(), stored.end(), hash.begin(), hash.end(),
                      [](char a, std::uint8_t b) { return static_cast<std::uint8_t>(a) == b; });
}

int statusCode(std::string_view state)
{
    return state == "Completed" ? 201 : state == "Failed" ? 402 : 202;
}

int askAgainAfter(std::string_view state)
{
    return state == "Unknown" ? kAskAgainUnknown : kAskAgain;
}

} // namespace

RefundDoor::RefundDoor(http::Loop& loop, Pipeline& pipeline, RefundJournal& journal, std::string dsn, Uuid instance,
                       int niceness)
    : m_loop(loop), m_pipeline(pipeline), m_journal(journal), m_instance(instance),
      m_lane({.name = "refund-door",
              .dsn = std::move(dsn),
              .niceness = niceness,
              .maxBatch = 16,
              .capacity = 2'000,
              .patience = kPatience,
              .settle = [&pipeline](db::Connection& connection) { return pipeline.settle(connection); }})
{
}

void RefundDoor::stop()
{
    m_stopped = true;
    m_lane.stop();
}

void RefundDoor::finish(const AskedPtr& asked, Answer answer) const
{
    answer.paymentId = asked->submission.paymentId;
    if (const OnAnswer told = std::exchange(asked->submission.onAnswer, nullptr))
        told(std::move(answer));
}

void RefundDoor::refuse(const AskedPtr& asked, const Error& error) const
{
    finish(asked, {.kind = Answer::Kind::Refused, .error = error});
}

void RefundDoor::submit(RefundSubmission submission)
{
    const auto asked = std::make_shared<Asked>(std::move(submission));
    asked->until = bootTime() + asked->submission.wait;
    const auto failed = [this, asked](const Error& error) {
        const bool cannotBe = error.code == ErrorCode::ConstraintViolated;
        refuse(asked, cannotBe ? Error{ErrorCode::RequestInvalid, "the ledger refused the refund"} : error);
    };
    if (!m_lane.push(
            jobs::Chore{[this, asked](db::Connection& connection) { return begin(connection, asked); }, failed}))
        failed(Error{ErrorCode::Overloaded, "too many refunds are queued; retry later"});
}

Result<void> RefundDoor::begin(db::Connection& connection, const AskedPtr& asked)
{
    if (m_pipeline.halted()) {
        refuse(asked, {ErrorCode::DatabaseUnavailable, "the database has lost committed data"});
        return {};
    }
    const RefundSubmission& submission = asked->submission;
    const auto rows = connection.run(
        sql::refunds::target, db::Params().add(submission.merchantId).add(submission.paymentId).add(submission.key),
        db::Mode::Reads);
    if (!rows)
        return rows.error();
    // A key that was used gets its stored response, whatever has changed since.
    const bool isUsedKey = rows->count() > 0 && rows->boolean(0, 3);
    if (!isUsedKey && (rows->count() == 0 || !rows->boolean(0, 0))) {
        refuse(asked,
               {ErrorCode::Forbidden, "API refunds are off for this merchant; operators request them in the console"});
        return {};
    }
    if (rows->isNull(0, 1)) {
        refuse(asked, {ErrorCode::NotFound, "this merchant has no such payment"});
        return {};
    }
    const auto currency = Currency::fromCode(rows->text(0, 1));
    TEKIL_CHECK(currency.ok());
    const auto amount = amountOf(submission.request, *currency);
    if (!amount) {
        refuse(asked, amount.error());
        return {};
    }
    const providers::Subject subject{.kind = OperationKind::Refund, .operationId = asked->id, .amount = *amount};
    if (const auto taken = providers::checkSubject(rows->text(0, 4), subject); !taken && !isUsedKey) {
        refuse(asked, taken.error());
        return {};
    }
    asked->amountMinor = amount->minor();
    asked->hash = canonicalHash(submission.request, submission.paymentId.text(), *amount);
    if (auto refusal = isUsedKey ? std::nullopt : m_pipeline.notTakenOn(rows->int64(0, 2))) {
        finish(asked, *std::move(refusal));
        return {};
    }
    return start(connection, asked);
}

Result<void> RefundDoor::start(db::Connection& connection, const AskedPtr& asked)
{
    const RefundSubmission& submission = asked->submission;
    db::Params params;
    params.add(submission.merchantId).add(submission.key).add(asked->id).add(submission.paymentId);
    params.add(asked->amountMinor).add(submission.request.reason).add(kHashVersion);
    params.add(std::span<const std::uint8_t>(asked->hash)).add(m_instance);
    if (fault::at(fault::RefundStartBefore))
        return fault::away();
    const auto rows = connection.run(sql::refunds::startMerchant, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::RefundStartAfter))
        return fault::inDoubt();
    const std::string_view outcome = rows->text(0, 0);
    if (outcome == "started") {
        m_started();
        awaitEnd(asked);
    } else if (outcome == "declined" || outcome == "known") {
        return answerKnown(connection, asked);
    } else if (outcome == "expired") {
        finish(asked, {.kind = Answer::Kind::Expired, .operationId = rows->uuid(0, 1)});
    } else if (outcome == "mismatch") {
        finish(asked, {.kind = Answer::Kind::Mismatch});
    } else if (outcome == "key_refused") {
        const auto why = connection.run(sql::storage::keyRefusal, db::Params().add(submission.key), db::Mode::Reads);
        if (!why)
            return why.error();
        refuse(asked, {ErrorCode::KeyInvalid,
                       std::string(why->optionalText(0, 0).value_or("the key's time is out of range"))});
    } else if (outcome == "forbidden") {
        refuse(asked,
               {ErrorCode::Forbidden, "API refunds are off for this merchant; operators request them in the console"});
    } else if (outcome == "not_completed") {
        refuse(asked, {ErrorCode::NotRefundable, "only a Completed payment can be refunded"});
    } else if (outcome == "exceeds") {
        refuse(asked, {ErrorCode::RefundExceeds, "amount: exceeds the refundable amount, counting open refunds"});
    } else {
        refuse(asked, {ErrorCode::NotFound, "this merchant has no such payment"});
    }
    return {};
}

Result<void> RefundDoor::answerKnown(db::Connection& connection, const AskedPtr& asked)
{
    const RefundSubmission& submission = asked->submission;
    const auto rows = connection.run(sql::refunds::record, db::Params().add(submission.merchantId).add(submission.key),
                                     db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0) {
        refuse(asked, {ErrorCode::Overloaded, "a request with this key is being processed; retry"});
        return {};
    }
    const Uuid first = rows->uuid(0, 0);
    const bool own = first == asked->id; // ours, just declined, or started by a try whose answer was lost
    const std::string_view state = rows->text(0, 3);
    if (rows->int64(0, 2) != kHashVersion || !isSame(rows->bytes(0, 1), asked->hash)) {
        m_pipeline.note(submission.merchantId, submission.key, first, "mismatch");
        finish(asked, {.kind = Answer::Kind::Mismatch});
    } else if (rows->boolean(0, 6)) {
        finish(asked, {.kind = Answer::Kind::Expired, .operationId = first});
    } else if (!rows->isNull(0, 5)) {
        if (!own)
            m_pipeline.note(submission.merchantId, submission.key, first, "replay");
        finish(asked, {.kind = Answer::Kind::Ended,
                       .status = static_cast<int>(rows->int64(0, 4)),
                       .body = std::string(rows->text(0, 5)),
                       .replayed = !own,
                       .operationId = first});
    } else if (own) {
        m_started();
        awaitEnd(asked);
    } else {
        m_pipeline.note(submission.merchantId, submission.key, first, "duplicate");
        finish(asked,
               {.kind = Answer::Kind::InFlight, .operationId = first, .retryAfterSeconds = askAgainAfter(state)});
    }
    return {};
}

void RefundDoor::awaitEnd(const AskedPtr& asked)
{
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.emplace(asked->id, asked);
        if (std::exchange(m_polls, true))
            return;
    }
    m_loop.post([this] { poll(); });
}

void RefundDoor::poll()
{
    if (m_stopped)
        return;
    const auto again = [this] { m_loop.after(kPoll, [this] { poll(); }); };
    const auto failed = [this, again](const Error& error) {
        // Whoever has waited long enough is told to come again; its key knows the rest.
        std::map<Uuid, AskedPtr> due;
        {
            const std::lock_guard lock(m_mutex);
            for (auto at = m_waiting.begin(); at != m_waiting.end();)
                at = bootTime() >= at->second->until ? (due.insert(*at), m_waiting.erase(at)) : std::next(at);
        }
        for (const auto& [id, asked] : due)
            refuse(asked, error);
        again();
    };
    if (!m_lane.push(jobs::Chore{[this, again](db::Connection& connection) -> Result<void> {
                                     if (const auto told = tellEnded(connection); !told)
                                         return told;
                                     const std::lock_guard lock(m_mutex);
                                     m_polls = !m_waiting.empty();
                                     if (m_polls)
                                         again();
                                     return {};
                                 },
                                 failed}))
        failed(Error{ErrorCode::Overloaded, "the queue is full"});
}

Result<void> RefundDoor::tellEnded(db::Connection& connection)
{
    std::vector<Uuid> ids;
    {
        const std::lock_guard lock(m_mutex);
        for (const auto& [id, asked] : m_waiting)
            ids.push_back(id);
    }
    const auto rows = connection.run(sql::refunds::states, db::Params().add(ids), db::Mode::Reads);
    if (!rows)
        return rows.error();
    const auto now = bootTime();
    for (int row = 0; row < rows->count(); ++row) {
        const std::string_view state = rows->text(row, 1);
        m_journal.remember(rows->uuid(row, 0), rows->text(row, 3)); // before its client hears of it
        const bool ended = state == "Completed" || state == "Failed";
        AskedPtr asked;
        {
            const std::lock_guard lock(m_mutex);
            const auto found = m_waiting.find(rows->uuid(row, 0));
            // Unknown may last: its client need not wait for it.
            if (found == m_waiting.end() || !(ended || m_draining || now >= found->second->until || state == "Unknown"))
                continue;
            asked = found->second;
            m_waiting.erase(found);
        }
        fault::at(fault::ReplyBefore);
        finish(asked, {.kind = ended ? Answer::Kind::Ended : Answer::Kind::Pending,
                       .status = statusCode(state),
                       .body = std::string(rows->text(row, 2)),
                       .operationId = asked->id,
                       .retryAfterSeconds = ended ? 0 : askAgainAfter(state)});
    }
    return {};
}

} // namespace tekil::refunds
