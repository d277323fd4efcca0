#include "core/payments/pipeline/operation.h"

#include "core/base/clock.h"

namespace tekil::operations {

Outcome Outcome::of(providers::ChargeOutcome details, bool isFromInquiry)
{
    const auto as = [&](Kind kind) { return Outcome{kind, std::move(details), isFromInquiry}; };
    switch (details.proof) {
    case providers::Proof::Captured: return as(Kind::Captured);
    case providers::Proof::Declined: return as(Kind::Declined);
    case providers::Proof::Refused: return as(Kind::Refused);
    case providers::Proof::NotSent: return as(Kind::NotSent);
    case providers::Proof::Authorized: return as(Kind::Authorized);
    case providers::Proof::AwaitingCustomer: return as(Kind::AwaitingCustomer);
    case providers::Proof::Lapsed: return as(Kind::Lapsed);
    case providers::Proof::Returned: return as(Kind::Returned);
    case providers::Proof::Unknown: break;
    }
    return as(Kind::Unknown);
}

bool Outcome::isFinal() const
{
    return kind == Kind::Captured || kind == Kind::Declined || kind == Kind::Refused || kind == Kind::Authorized
           || kind == Kind::AwaitingCustomer || kind == Kind::Lapsed || kind == Kind::Returned;
}

std::string_view nameOf(Outcome::Kind kind)
{
    switch (kind) {
    case Outcome::Kind::Captured: return "captured";
    case Outcome::Kind::Declined: return "declined";
    case Outcome::Kind::Refused: return "refused";
    case Outcome::Kind::NotSent: return "not_sent";
    case Outcome::Kind::Expired: return "expired";
    case Outcome::Kind::NotFound: return "not_found";
    case Outcome::Kind::Left: return "left";
    case Outcome::Kind::Authorized: return "authorized";
    case Outcome::Kind::AwaitingCustomer: return "awaiting";
    case Outcome::Kind::Lapsed: return "lapsed";
    case Outcome::Kind::Returned: return "returned";
    case Outcome::Kind::Unknown: break;
    }
    return "unknown";
}

Operation::Operation(Uuid operationId, Submission submission, Origin cameFrom)
    : id(operationId), origin(cameFrom), started(bootTime()), isWaitOver(submission.wait.count() == 0),
      m_submission(std::move(submission)), m_hasResponded(!m_submission.onResponse)
{
}

providers::Subject Operation::subject() const
{
    return {.kind = request().kind,
            .operationId = id,
            .amount = request().amount,
            .reference = call.reference,
            .invoiceId = request().invoiceId,
            .method = request().method,
            .buyer = request().buyer,
            .paymentId = request().paymentId.value_or(Uuid()),
            .paymentReference = call.paymentReference,
            .spentKeys = call.spentKeys,
            .checkout = request().checkout.value_or(providers::Checkout()),
            .isOverdue = call.isOverdue,
            .destination = request().destination.value_or(""),
            .order = {.merchant = call.parties.merchant,
                      .accountId = call.parties.payer,
                      .creditAccountId = request().creditAccountId,
                      .customerId = request().customerId,
                      .description = request().description,
                      .metadata = request().metadata,
                      .paymentType = request().paymentType.value_or(std::string(kDefaultPaymentType))}};
}

std::size_t Operation::route() const
{
    if (request().paysByCard() || isRecovered())
        return std::hash<std::string>()(m_submission.key);
    return static_cast<std::size_t>(request().accountId.value_or(m_submission.merchantId));
}

bool Operation::isPageOverdue() const
{
    return isRequestedCheckout() && isWaitOver && bootTime() >= pageDueAt.load();
}

void Operation::respond(Response response)
{
    if (!m_hasResponded.exchange(true))
        std::exchange(m_submission.onResponse, nullptr)(std::move(response)); // also frees the client's connection
}

} // namespace tekil::operations
