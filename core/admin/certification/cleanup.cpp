// Refunds the test charges, releases the holds, closes the pages and deletes the stored cards.
#include "core/admin/certification/checks.h"

#include <algorithm>

namespace tekil::certify {

namespace {

// What is left of the payment; empty if nothing is. The probe's calls update `payment`.
std::string undo(Probe& probe, const TestPayment& payment)
{
    const Subject& subject = payment.subject;
    if ((payment.state == Proof::Unknown || payment.state == Proof::AwaitingCustomer) && probe.row().canInquiry) {
        const Reply found = probe.inquire(subject);
        if (found.code == "unconfirmed")
            probe.abandon(subject);
        if (found.notFound && payment.state == Proof::Unknown)
            return {};
    }
    if (payment.state == Proof::Unknown)
        return "its outcome is unknown";
    const Money left(payment.capturedMinor - payment.refundedMinor - payment.pendingMinor, subject.amount.currency());
    const bool isOpen = payment.state == Proof::Authorized
                        || (payment.state == Proof::AwaitingCustomer && probe.sender().adapter().kind().cancelsPages);
    if (!isOpen && left.minor() <= 0)
        return {};
    Subject step = isOpen ? Probe::followUp(OperationKind::Cancellation, subject, subject.amount)
                          : Probe::followUp(OperationKind::Refund, subject, left);
    const Reply reply = probe.send(step);
    return reply.proof == Proof::Captured || (reply.isPending() && !isOpen)
               ? ""
               : "its " + std::string(nameOf(step.kind)) + " got " + reply.text();
}

} // namespace

Finding cleanUp(Run& run)
{
    std::string left;
    for (std::size_t place = 0; place < run.probe.payments().size(); ++place) { // an inquiry may add a payment
        const TestPayment& payment = run.probe.payments()[place];
        const Subject& subject = payment.subject;
        if (const std::string problem = undo(run.probe, payment); !problem.empty())
            left += " " + (subject.reference.empty() ? subject.operationId.text() : subject.reference) + ", " + problem
                    + ";";
    }
    if (const auto deleted = run.cards.deleteStored(); !deleted)
        left += " the stored test cards, " + deleted.error().detail + ";";
    if (left.empty() && std::ranges::any_of(run.probe.payments(), [](const TestPayment& payment) {
            return payment.pendingMinor > 0;
        }))
        return stillPending("refund of a test charge");
    if (left.empty())
        return held("No test charge or hold is left.");
    left.back() = '.';
    return failed("Undo these at the provider:" + left);
}

} // namespace tekil::certify
