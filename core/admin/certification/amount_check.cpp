// Checks that the bank books the amounts that were sent, even if its gateway repeats the request's in each response.
#include "core/admin/certification/checks.h"

namespace tekil::certify {

namespace {

Money wholeUnitsOf(Money amount)
{
    const std::int64_t unit = Money::fromDecimal("1", amount.currency())->minor();
    return {amount.minor() - (amount.minor() % unit), amount.currency()};
}

Reply refund(Run& run, const Subject& charge, Money amount)
{
    Subject refund = Probe::followUp(OperationKind::Refund, charge, amount);
    return run.probe.send(refund);
}

// Charges, and refunds all of it in two parts.
Finding chargeAndRefund(Run& run, Subject& charge, Money part)
{
    if (const Reply reply = run.probe.send(charge); reply.proof != Proof::Captured)
        return unexpected("a charge", reply);
    for (const Money amount : {part, charge.amount.minus(part).value()})
        if (const Reply reply = refund(run, charge, amount); reply.proof != Proof::Captured)
            return reply.isPending()
                       ? stillPending("refund")
                       : unexpected("all of a charge of " + charge.amount.decimal() + " to be refundable", reply);
    return held("");
}

} // namespace

// Only the charge or only its refund is awkward, so that two rounding errors cannot cancel out.
Finding checkAmounts(Run& run)
{
    Subject awkward = run.probe.newPayment(OperationKind::Charge, run.card);
    if (Finding finding = chargeAndRefund(run, awkward, wholeUnitsOf(run.part())); finding.verdict != Verdict::Held)
        return finding;
    Subject whole = run.probe.newPayment(OperationKind::Charge, run.card);
    whole.amount = wholeUnitsOf(whole.amount);
    if (Finding finding = chargeAndRefund(run, whole, run.part()); finding.verdict != Verdict::Held)
        return finding;
    if (refund(run, whole, Money(1, whole.amount.currency())).proof != Proof::Captured)
        return held("Charges can be refunded to the last minor unit, and no further.");
    if (refund(run, whole, whole.amount).proof == Proof::Captured)
        return notChecked("Refunds have no limit, so only the bank's extract shows what it booked.");
    return failed("Money was left after a whole charge was refunded: the bank booked other amounts than were sent.");
}

} // namespace tekil::certify
