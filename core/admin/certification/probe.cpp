#include "core/admin/certification/probe.h"

#include "core/base/clock.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/order_number.h"
#include "core/reconciliation/fetch/provider_reader.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <thread>

namespace tekil::certify {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view kBuyer
    = R"({"name":"Test","surname":"Buyer","identityNumber":"11111111110",)"
      R"("email":"buyer@example.com","registrationAddress":"1 Example Street","city":"Istanbul",)"
      R"("gsmNumber":"+905350000000","country":"Turkey","ip":"192.0.2.1"})";

bool isPayment(const Subject& subject)
{
    return subject.kind == OperationKind::Charge || startsStages(subject.kind);
}

std::string timeAfter(std::chrono::seconds span)
{
    return rfc3339(wallClockUs() + std::chrono::microseconds(span).count());
}

Reply unsent(std::string why)
{
    return {{.proof = Proof::NotSent}, std::move(why)};
}

} // namespace

std::string Reply::text() const
{
    const std::string name(proof == Proof::Captured ? "success" : nameOf(proof));
    return name + (code ? " (" + *code + ")" : "") + (message.empty() ? "" : ": " + message);
}

Finding unexpected(const std::string& wanted, const Reply& reply)
{
    return failed("Expected " + wanted + ", but got " + reply.text());
}

Finding stillPending(const std::string& what)
{
    return notChecked("The " + what + " is still pending. Check that it completes, or run again with a longer --wait.");
}

std::string errorTextOf(const providers::Adapter& adapter, const http::Outcome& outcome)
{
    const auto* response = std::get_if<http::Answered>(&outcome);
    const auto failure = fetch::failureOf(adapter, outcome);
    if (!failure || (response && response->status == 201))
        return {};
    std::string text = failure->detail;
    if (!response)
        return text;
    if (const auto problem = parseJson(response->body))
        for (const char* name : {"title", "detail", "message"})
            if (!problem->textOf(name).empty())
                text.append(": ").append(problem->textOf(name));
    const std::string* request = response->headers.find("Request-Id");
    return request ? text + " [" + http::percentEncode(*request) + "]" : text;
}

Subject Probe::newPayment(OperationKind kind, providers::TextFields method) const
{
    const Uuid id = Uuid::next();
    Subject payment{.kind = kind,
                    .operationId = id,
                    .amount = m_options.amount,
                    .invoiceId = "certify-" + id.text(),
                    .method = std::move(method),
                    .buyer = providers::TextFields::fromJson(kBuyer),
                    .order = {.merchant = "certify", .paymentType = "sale"}};
    if (kind == OperationKind::Checkout) { // no engine knows the payment, so the customer returns to a reserved domain
        payment.checkout.returnUrl = "https://example.com/";
        payment.checkout.engineUrl = "https://example.com";
    }
    return payment;
}

Subject Probe::followUp(OperationKind kind, const Subject& payment, Money amount)
{
    return {.kind = kind,
            .operationId = Uuid::next(),
            .amount = amount,
            .invoiceId = payment.invoiceId,
            .buyer = payment.buyer,
            .paymentId = payment.operationId,
            .paymentReference = payment.reference,
            .order = payment.order};
}

Reply Probe::prepare(Subject& subject)
{
    if (const auto begun = begin(subject); !begun)
        return unsent(begun.error().detail);
    const providers::Adapter& adapter = m_sender.adapter();
    Reply reply = exchange(adapter.flowOf(subject).prepare(subject).value(), [&](const http::Outcome& outcome) {
        return Reply{providers::classifyPreparation(adapter, outcome, subject)};
    });
    subject.reference = reply.reference.value_or("");
    return reply;
}

Reply Probe::send(Subject& subject, std::chrono::seconds deadline)
{
    if (const auto begun = begin(subject); !begun)
        return unsent(begun.error().detail);
    if (subject.reference.empty() && m_sender.needsPreparation(subject))
        if (Reply prepared = prepare(subject); !prepared.reference)
            return prepared;
    const auto request = m_sender.adapter().flowOf(subject).request(subject, timeAfter(deadline));
    if (!request)
        return unsent("the provider gave the payment no reference");
    return followToEnd(subject, exchange(*request, classifierOf(subject)));
}

std::array<Reply, 2> Probe::sendTwiceAtOnce(const Subject& subject)
{
    if (const auto begun = begin(subject); !begun)
        return {unsent(begun.error().detail), unsent(begun.error().detail)};
    const http::OutRequest request = m_sender.adapter().flowOf(subject).request(subject, timeAfter(5min)).value();
    std::array outcomes{start(request), start(request)};
    outcomes[1].wait(); // no inquiry may overtake it
    Subject first = subject, second = subject;
    return {followToEnd(first, replyOf(outcomes[0].get(), classifierOf(subject))),
            followToEnd(second, replyOf(outcomes[1].get(), classifierOf(subject)))};
}

Probe::Classify Probe::classifierOf(const Subject& subject) const
{
    return [this, subject](const http::Outcome& outcome) {
        return Reply{providers::classify(m_sender.adapter(), outcome, {subject, {}, {}}, row())};
    };
}

// Waits for a pending operation, and notes what it has done to its payment.
Reply Probe::followToEnd(Subject& subject, Reply reply)
{
    subject.reference = reply.reference.value_or(subject.reference);
    const bool isRefund = subject.kind == OperationKind::Refund;
    if (reply.isPending() && row().canInquiry && (m_waitsForRefunds || !isRefund))
        waitUntil([&] {
            reply = inquire(subject);
            return reply.proof != Proof::Unknown;
        });
    if (isRefund && reply.isPending())
        m_waitsForRefunds = false;
    subject.reference = reply.reference.value_or(subject.reference);
    if (isPayment(subject))
        trackPayment(subject, reply);
    else
        trackFollowUp(subject, reply);
    return reply;
}

Reply Probe::inquire(const Subject& subject)
{
    Reply reply = read(m_sender.adapter().flowOf(subject).inquiry(subject), subject);
    if (isPayment(subject) && (reply.proof != Proof::Unknown || reply.code == "amount_mismatch"))
        trackPayment(subject, reply);
    return reply;
}

Reply Probe::abandon(const Subject& prepared)
{
    Reply reply = read(m_sender.adapter().flowOf(prepared).cancellation(prepared).value(), prepared);
    trackPayment(prepared, reply);
    return reply;
}

Reply Probe::recover(Subject subject)
{
    subject.reference.clear();
    Reply reply;
    waitUntil([&] {
        reply = inquire(subject);
        return !reply.notFound && reply.code != "pending" && reply.code != "unconfirmed";
    });
    return reply;
}

Finding Probe::sendAndRecover(Subject& subject, Proof wanted, const std::string& what)
{
    if (const Reply reply = send(subject); reply.proof != wanted)
        return reply.isPending() && subject.kind == OperationKind::Refund ? stillPending(what)
                                                                          : unexpected("a " + what, reply);
    const std::string done = "A " + what + " of " + subject.amount.decimal() + " succeeded";
    if (!row().canInquiry)
        return held(done + ".");
    // A prepared operation's reference is stored before it is sent, so a lost response does not lose it.
    const Reply found = m_sender.needsPreparation(subject) ? inquire(subject) : recover(subject);
    return found.proof == wanted ? held(done + ", and an inquiry finds it.")
                                 : unexpected("an inquiry to find the " + what, found);
}

http::Outcome Probe::call(const http::OutRequest& request) const
{
    return start(request).get();
}

std::future<http::Outcome> Probe::start(const http::OutRequest& request) const
{
    const auto promise = std::make_shared<std::promise<http::Outcome>>();
    std::future<http::Outcome> outcome = promise->get_future();
    // No call here counts for the circuit breaker, so only the rate limit refuses one.
    while (!m_sender.read(request, [promise](http::Outcome result) { promise->set_value(std::move(result)); }))
        std::this_thread::sleep_for(200ms);
    return outcome;
}

bool Probe::waitUntil(const std::function<bool()>& isDone, std::optional<std::chrono::milliseconds> limit) const
{
    const auto end = bootTime() + limit.value_or(m_options.wait);
    for (auto pause = 50ms; !isDone(); pause = std::min(2 * pause, 3'000ms)) {
        if (bootTime() >= end || m_options.isStopping())
            return false;
        std::this_thread::sleep_for(pause);
    }
    return true;
}

// An event can arrive before the response, so the id is stored first. A refund or release goes ahead without that.
Result<void> Probe::begin(const Subject& subject)
{
    if (std::ranges::count(m_operations, subject.operationId, &Subject::operationId) > 0)
        return {};
    if (auto valid = providers::checkSubject(row().adapterName, subject); !valid)
        return valid;
    if (auto stored = remember(subject.operationId.text()); !stored && isPayment(subject))
        return stored;
    m_operations.push_back(subject);
    if (m_sender.adapter().speaksTekilProtocol())
        std::ignore = remember(providers::orderNumberOf(subject.operationId));
    return isPayment(subject) ? remember(subject.invoiceId) : Result<void>();
}

Result<void> Probe::remember(const std::string& reference)
{
    const auto stored = m_owner.run(sql::certification::addReference, db::Params().add(row().id).add(reference));
    if (stored)
        return {};
    spdlog::warn("cannot mark {} as a test operation: {}", reference, stored.error().detail);
    return stored.error();
}

Reply Probe::replyOf(const http::Outcome& outcome, const Classify& classify)
{
    Reply reply = classify(outcome);
    reply.message = errorTextOf(m_sender.adapter(), outcome);
    if (reply.reference)
        std::ignore = remember(*reply.reference);
    for (const auto* references : {&reply.aliases, &reply.bank.others})
        for (const std::string& reference : *references)
            std::ignore = remember(reference);
    return reply;
}

// Only a request that the provider's rate limit kept from executing is repeated.
Reply Probe::exchange(const http::OutRequest& request, const Classify& classify)
{
    Reply reply;
    waitUntil([&] {
        reply = replyOf(call(request), classify);
        return reply.backoff != providers::BreakerCause::RateLimited;
    });
    return reply;
}

Reply Probe::read(const http::OutRequest& request, const Subject& subject)
{
    return exchange(request, [&](const http::Outcome& outcome) {
        const auto found = providers::classifyInquiry(m_sender.adapter(), outcome, subject,
                                                      row().credentials.apiSecret);
        return Reply{found.charge, {}, found.notFound};
    });
}

// A second charge of one operation is a payment of its own, so that it is refunded too.
void Probe::trackPayment(const Subject& subject, const Reply& reply)
{
    const std::string reference = reply.reference.value_or(subject.reference);
    const auto known = std::ranges::find_if(m_payments, [&](const TestPayment& payment) {
        return payment.subject.operationId == subject.operationId
               && (payment.state != Proof::Captured || reply.proof != Proof::Captured || reference.empty()
                   || payment.subject.reference == reference);
    });
    TestPayment& payment = known == m_payments.end() ? m_payments.emplace_back(TestPayment{subject}) : *known;
    if (payment.state == Proof::Captured)
        return;
    payment.subject.reference = reference;
    const std::int64_t whole = reply.proof == Proof::Captured ? subject.amount.minor() : 0;
    payment.capturedMinor = reply.stage ? reply.stage->chargedMinor.value_or(whole) : whole;
    payment.state = payment.capturedMinor > 0 ? Proof::Captured : reply.proof;
}

void Probe::trackFollowUp(const Subject& subject, const Reply& reply)
{
    const auto payment = std::ranges::find_if(m_payments, [&subject](const TestPayment& known) {
        return known.subject.operationId == subject.paymentId && known.subject.reference == subject.paymentReference;
    });
    if (payment == m_payments.end())
        return;
    if (reply.proof != Proof::Captured && !(reply.isPending() && subject.kind == OperationKind::Refund)) {
        if (reply.proof == Proof::Unknown && payment->state == Proof::Authorized)
            payment->state = Proof::Unknown;
    } else if (subject.kind == OperationKind::Capture) {
        payment->state = Proof::Captured;
        payment->capturedMinor += subject.amount.minor();
    } else if (subject.kind == OperationKind::Cancellation) {
        payment->state = Proof::Lapsed;
    } else if (const std::pair refund(subject.operationId, subject.reference);
               std::ranges::count(m_refunds, refund) == 0) {
        m_refunds.push_back(refund);
        (reply.isPending() ? payment->pendingMinor : payment->refundedMinor) += subject.amount.minor();
    }
}

} // namespace tekil::certify
