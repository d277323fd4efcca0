// Checks that one key takes effect once, and that each operation has a reference of its own.
#include "core/admin/certification/checks.h"

namespace tekil::certify {

namespace {

// Sends an operation twice, and returns the replies.
using Repeat = std::array<Reply, 2> (*)(Probe& probe, const Subject& subject);

// From its first step, as a takeover would.
std::array<Reply, 2> oneAfterTheOther(Probe& probe, const Subject& subject)
{
    Subject first = subject, second = subject;
    return {probe.send(first), probe.send(second)};
}

// One of the two may say that the other is in progress. Like an engine, this then sends it again.
std::array<Reply, 2> bothAtOnce(Probe& probe, const Subject& subject)
{
    std::array<Reply, 2> replies = probe.sendTwiceAtOnce(subject);
    for (Reply& reply : replies)
        if (Subject again = subject;
            !reply.isPending() && (reply.proof == Proof::Unknown || reply.proof == Proof::NotSent))
            reply = probe.send(again);
    return replies;
}

Finding expectReplay(Probe& probe, Repeat repeat, Subject& subject, const std::string& what)
{
    const auto [first, second] = repeat(probe, subject);
    if (first.proof != Proof::Captured && !first.isPending())
        return unexpected("a " + what, first);
    if (second.proof != Proof::Captured && !second.isPending())
        return unexpected("a repeated key to replay its " + what, second);
    if (first.isPending() || second.isPending())
        return stillPending(what);
    subject.reference = first.reference.value_or("");
    if (first.reference != second.reference)
        return failed("A repeated key made a second " + what + ": " + subject.reference + " and "
                      + second.reference.value_or("") + ".");
    return held("");
}

// References may be missing or derived from the key, so the amount that is left to refund is tested too.
Finding expectRest(Run& run, const Subject& charge)
{
    Subject rest = Probe::followUp(OperationKind::Refund, charge, charge.amount.minus(run.part()).value());
    if (const Reply reply = run.probe.send(rest); reply.proof != Proof::Captured)
        return reply.isPending() ? stillPending("refund")
                                 : unexpected("the rest to be refundable after a repeated refund", reply);
    Subject excess = Probe::followUp(OperationKind::Refund, charge, charge.amount);
    if (run.probe.send(excess).proof == Proof::Captured)
        return failed("A repeated charge could be refunded twice: it was booked twice, or refunds have no limit.");
    return held("");
}

Finding expectOneEffect(Run& run, Repeat repeat, const std::string& success)
{
    if (!run.probe.row().canIdempotent)
        return notChecked("The provider has no idempotency keys, so Tekil never re-sends to it.");
    Subject charge = run.probe.newPayment(OperationKind::Charge, run.card);
    if (Finding replay = expectReplay(run.probe, repeat, charge, "charge"); replay.verdict != Verdict::Held)
        return replay;
    Subject refund = Probe::followUp(OperationKind::Refund, charge, run.part());
    Finding finding = expectReplay(run.probe, repeat, refund, "refund");
    if (finding.verdict == Verdict::Held)
        finding = expectRest(run, charge);
    if (finding.verdict == Verdict::NotChecked)
        finding.detail.insert(0, "The charge kept its reference. ");
    return finding.verdict == Verdict::Held ? held(success) : finding;
}

} // namespace

Finding checkRepeatedKey(Run& run)
{
    return expectOneEffect(run, oneAfterTheOther, "A repeated charge and a repeated refund each took effect once.");
}

Finding checkSimultaneousKey(Run& run)
{
    return expectOneEffect(run, bothAtOnce, "A charge and a refund, each sent twice at once, took effect once.");
}

Finding checkReferences(Run& run)
{
    const std::string& first = run.charge->reference;
    if (first.empty())
        return notChecked("The charge has no providerReference.");
    Subject charge = run.probe.newPayment(OperationKind::Charge, run.card);
    if (const Reply reply = run.probe.send(charge); reply.proof != Proof::Captured)
        return unexpected("a charge", reply);
    return charge.reference == first
               ? failed("Two charges have the reference " + first + ", so a report cannot tell them apart.")
               : held("Each charge has a reference of its own.");
}

} // namespace tekil::certify
