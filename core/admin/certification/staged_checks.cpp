// Checks of holds and payment pages.
#include "core/admin/certification/checks.h"
#include "core/base/clock.h"
#include "core/base/instant.h"
#include "core/providers/generic/generic_adapter.h"

namespace tekil::certify {

namespace {

// As in recovery, an inquiry decides what the response leaves open.
Reply sendToEndedHold(Run& run, OperationKind kind, const Subject& hold)
{
    Subject step = Probe::followUp(kind, hold, hold.amount);
    Reply reply = run.probe.send(step);
    if (reply.proof != Proof::Unknown || !run.probe.row().canInquiry)
        return reply;
    Reply found = run.probe.inquire(step);
    return found.proof == Proof::Unknown ? reply : found;
}

// With every option that the provider supports.
Subject newPage(const Run& run)
{
    Subject subject = run.probe.newPayment(OperationKind::Checkout, {});
    if (run.probe.row().adapterName == providers::genericAdapter(providers::Protocol::V1).name())
        return subject;
    providers::PageOptions& page = subject.checkout.page;
    const std::int64_t part = run.part().minor();
    page.locale = "en";
    page.email = subject.buyer["email"];
    page.items = {{.name = "Test item", .quantity = 2, .priceMinor = part, .isPhysical = true},
                  {.name = "Test service", .priceMinor = subject.amount.minor() - (2 * part)}};
    if (run.probe.row().kind == "stripe") {
        subject.checkout.paymentMethods = run.paymentMethods;
        page.cancelUrl = subject.checkout.returnUrl + "?canceled";
        page.expiresIn = 1'800;
    } else if (subject.amount.currency().code() == "TRY") {
        subject.checkout.offersInstalments = true;
        page.instalments = {1, 3};
    }
    return subject;
}

bool isUnpaid(const Reply& page)
{
    return page.proof == Proof::AwaitingCustomer || page.code == "pending";
}

} // namespace

Finding checkHold(Run& run)
{
    Subject hold = run.probe.newPayment(OperationKind::Authorization, run.card);
    Finding finding = run.probe.sendAndRecover(hold, Proof::Authorized, "hold");
    if (finding.verdict != Verdict::Held)
        return finding;
    run.hold = hold;
    if (run.probe.row().kind == "stripe")
        if (const Reply found = run.probe.inquire(hold); !found.stage || found.stage->until.empty())
            return failed("The hold has no capture_before, so Tekil would have to guess when it ends.");
    return finding;
}

Finding checkPartialCapture(Run& run)
{
    if (!run.hold)
        return notChecked("The hold check failed.");
    Subject capture = Probe::followUp(OperationKind::Capture, *run.hold, run.part());
    Finding finding = run.probe.sendAndRecover(capture, Proof::Captured, "partial capture");
    if (finding.verdict == Verdict::Held)
        run.capturedHold = run.hold;
    return finding;
}

Finding checkCancellation(Run& run)
{
    if (!run.hold)
        return notChecked("The hold check failed.");
    Subject hold = run.probe.newPayment(OperationKind::Authorization, run.card);
    if (const Reply reply = run.probe.send(hold); reply.proof != Proof::Authorized)
        return unexpected("a hold", reply);
    Subject cancellation = Probe::followUp(OperationKind::Cancellation, hold, hold.amount);
    Finding finding = run.probe.sendAndRecover(cancellation, Proof::Captured, "cancellation");
    if (finding.verdict == Verdict::Held)
        run.canceledHold = hold;
    return finding;
}

Finding checkEndedHolds(Run& run)
{
    if (!run.capturedHold || !run.canceledHold)
        return notChecked("It needs a captured and a canceled hold.");
    // Stripe's refusal is a decline only if it comes with the intent.
    const std::string& kind = run.probe.row().kind;
    const auto isRefused = [&kind](const Reply& reply) {
        return kind == "stripe" ? reply.proof == Proof::Declined : reply.isRefusal();
    };
    if (const Reply reply = sendToEndedHold(run, OperationKind::Capture, *run.canceledHold); !isRefused(reply))
        return unexpected("the capture of a canceled hold to be declined", reply);
    if (const Reply reply = sendToEndedHold(run, OperationKind::Capture, *run.capturedHold); !isRefused(reply))
        return unexpected("a second capture to be declined", reply);
    if (kind != "iyzico") // there, a cancellation also reverses a sale of the same day
        if (const Reply reply = sendToEndedHold(run, OperationKind::Cancellation, *run.capturedHold); !isRefused(reply))
            return unexpected("the cancellation of a captured hold to be declined", reply);
    return held("A captured or canceled hold cannot be captured.");
}

Finding checkCheckout(Run& run)
{
    const providers::Adapter& adapter = run.probe.sender().adapter();
    Subject page = newPage(run);
    const Reply opened = run.probe.send(page);
    if (opened.proof != Proof::AwaitingCustomer)
        return unexpected("a payment page", opened);
    const std::string& until = opened.stage->until;
    if (until.empty() ? !adapter.speaksTekilProtocol() : parseRfc3339(until).value_or(0) <= wallClockUs())
        return failed("The page has no plausible expiry: \"" + until + "\".");
    if (run.probe.row().canInquiry)
        if (const Reply found = run.probe.inquire(page); !isUnpaid(found))
            return unexpected("an inquiry to find the page unpaid", found);
    if (!adapter.kind().cancelsPages)
        return held("A page opens, and is unpaid until " + until + ".");
    Subject closing = Probe::followUp(OperationKind::Cancellation, page, page.amount);
    if (const Reply reply = run.probe.send(closing); reply.proof != Proof::Captured)
        return unexpected("the page to be closed", reply);
    if (run.probe.row().canInquiry)
        if (const Reply found = run.probe.inquire(page); found.proof != Proof::Lapsed)
            return unexpected("an inquiry to find the page closed", found);
    return held("A page opens and can be closed.");
}

Finding checkPaidCheckout(Run& run)
{
    if (!run.probe.row().canInquiry)
        return notChecked("The provider has no status inquiry. Pay a checkout through an engine.");
    if (!run.options.onPage)
        return notChecked("It needs a browser. Run with --pay.");
    Subject page = newPage(run);
    page.checkout.saveMethod = true;
    page.checkout.paymentMethods.clear(); // only a card can be saved
    Reply reply = run.probe.send(page);
    if (reply.proof != Proof::AwaitingCustomer)
        return unexpected("a payment page that saves the card", reply);
    run.options.onPage(reply.stage->redirectUrl);
    std::string decline;
    const auto hasEnded = [&] {
        reply = run.probe.inquire(page);
        if (reply.stage && !reply.stage->lastDeclineCode.empty())
            decline = reply.stage->lastDeclineCode;
        return !isUnpaid(reply) && !reply.unreached;
    };
    if (!run.probe.waitUntil(hasEnded, std::chrono::minutes(10)) || reply.proof == Proof::Lapsed)
        return notChecked("The page was not paid.");
    if (reply.proof != Proof::Captured)
        return unexpected("the page to be paid", reply);
    run.savedCard = reply.stage->method;
    page.reference = reply.reference.value_or(page.reference);
    if (!run.charge)
        run.charge = page;
    std::string detail = "An inquiry finds the page paid";
    if (reply.stage->instalments > 1)
        detail += " in " + std::to_string(reply.stage->instalments) + " instalments";
    return held(detail + (decline.empty() ? "." : ", after the decline " + decline + "."));
}

Finding checkReturningCustomer(Run& run)
{
    Subject page = newPage(run);
    page.checkout.page.customer = (run.savedCard.empty() ? run.card : run.savedCard)["customer"];
    if (page.checkout.page.customer.empty())
        return notChecked("No customer has a saved card. Run with --pay.");
    const Reply reply = run.probe.send(page);
    return reply.proof == Proof::AwaitingCustomer ? held("A page opens for a customer with a saved card.")
                                                  : unexpected("a payment page", reply);
}

} // namespace tekil::certify
