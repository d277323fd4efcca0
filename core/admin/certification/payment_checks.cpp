// Checks of the credentials, and of charges and refunds.
#include "core/admin/certification/checks.h"
#include "core/providers/http_provider.h"

#include <future>

namespace tekil::certify {

namespace {

// The result code of `provider test`, and its detail.
std::pair<std::string, std::string> testConnection(const providers::Sender& sender)
{
    const auto tested = std::make_shared<std::promise<std::pair<std::string, std::string>>>();
    auto result = tested->get_future();
    sender.testConnection(
        [tested](std::string code, std::string detail) { tested->set_value({std::move(code), std::move(detail)}); });
    return result.get();
}

Finding expectCharge(Run& run, Subject& charge)
{
    const Reply reply = run.probe.send(charge);
    if (reply.proof != Proof::Captured)
        return unexpected("a charge", reply);
    return held("Charged " + charge.amount.decimal() + " " + std::string(charge.amount.currency().code())
                + (charge.reference.empty() ? "" : " as " + charge.reference) + ".");
}

// Holds with `detail` unless an inquiry contradicts the refusal, or cannot confirm it.
Finding expectNoCharge(Run& run, const Subject& charge, const std::string& detail)
{
    if (!run.probe.row().canInquiry)
        return held(detail);
    const Reply found = run.probe.inquire(charge);
    return found.notFound || found.isRefusal() || found.code == "unconfirmed"
               ? held(detail)
               : unexpected("an inquiry to find no charge", found);
}

} // namespace

Finding checkConnection(Run& run)
{
    const auto [result, detail] = testConnection(run.probe.sender());
    run.isConnected = result == "passed" || result == "reachable";
    if (run.isConnected)
        return held(result == "passed" ? "An inquiry about an unknown payment returns \"not found\"."
                                       : "The provider responds.");
    Subject unknown = run.probe.newPayment(OperationKind::Charge, {});
    unknown.reference = "0";
    const std::string message = result == "unreachable" ? "" : run.probe.inquire(unknown).message;
    return failed(result + ": " + (message.empty() ? detail : message));
}

Finding checkWrongSecret(Run& run)
{
    const auto row = std::make_shared<providers::ProviderRow>(run.probe.row());
    if (row->credentials.apiSecret.empty() || !row->canInquiry)
        return notChecked("It needs a provider with a secret and with inquiries.");
    row->credentials.apiSecret = "wrong:secret";
    http::Loop loop({.name = "wrong secret"});
    const auto provider = providers::makeHttpProvider(loop, run.probe.sender().adapter(), row);
    if (!provider)
        return notChecked(provider.error().detail);
    const auto [result, detail] = testConnection(providers::Sender(loop, row, *provider, nullptr));
    if (result == "unauthorized")
        return held("A wrong secret is rejected.");
    return failed(result == "passed" ? "The provider accepted a wrong secret." : result + ": " + detail);
}

Finding checkCharge(Run& run)
{
    const auto card = run.cards.methodOf(run.cards.list().paying);
    if (!card)
        return failed(card.error().detail);
    run.card = *card;
    Subject charge = run.probe.newPayment(OperationKind::Charge, run.card);
    Finding finding = expectCharge(run, charge);
    if (finding.verdict == Verdict::Held)
        run.charge = charge;
    else if (run.card.empty())
        finding.detail += ". It had no paymentMethod; name a test card with --token.";
    return finding;
}

Finding checkDebitCard(Run& run)
{
    const auto card = run.cards.methodOf(TestCards::kIyzicoDebit);
    if (!card)
        return notChecked(card.error().detail);
    Subject charge = run.probe.newPayment(OperationKind::Charge, *card);
    return expectCharge(run, charge);
}

Finding checkSavedCard(Run& run)
{
    if (run.savedCard.empty())
        return notChecked("No card was saved. Run with --pay, and save the card on the page.");
    Subject charge = run.probe.newPayment(OperationKind::Charge, run.savedCard);
    return expectCharge(run, charge);
}

Finding checkDeclines(Run& run)
{
    const bool isGuess = run.probe.sender().adapter().speaksTekilProtocol() && run.options.declinedToken.empty();
    const CardList cards = run.cards.list();
    std::string codes;
    for (const std::string& card : cards.declined) {
        const auto method = run.cards.methodOf(card);
        if (!method)
            return notChecked(method.error().detail + " Name a stored card with --declined-token and --customer.");
        Subject charge = run.probe.newPayment(OperationKind::Charge, *method);
        const Reply reply = run.probe.send(charge);
        if (reply.proof != Proof::Declined)
            return isGuess ? notChecked(card + " was not declined. Name a token with --declined-token.")
                           : unexpected("a decline of " + card, reply);
        if (Finding none = expectNoCharge(run, charge, ""); none.verdict != Verdict::Held)
            return none;
        codes.append(codes.empty() ? "" : ", ").append(reply.code.value_or(""));
    }
    return held("Declined with " + codes + ".");
}

Finding checkUnknownToken(Run& run)
{
    Subject charge = run.probe.newPayment(OperationKind::Charge, tokenMethod("no_such_token", run.card["customer"]));
    const Reply reply = run.probe.send(charge);
    return reply.isRefusal() ? expectNoCharge(run, charge, "An unknown token is refused.")
                             : unexpected("a refusal", reply);
}

Finding checkAuthentication(Run& run)
{
    Subject charge = run.probe.newPayment(OperationKind::Charge, tokenMethod(TestCards::kStripeAuthentication, ""));
    const Reply reply = run.probe.send(charge);
    if (reply.proof != Proof::Declined || reply.code != "authentication_required")
        return unexpected("the decline authentication_required", reply);
    return expectNoCharge(run, charge, "A card that needs 3-D Secure is declined.");
}

Finding checkSendBefore(Run& run)
{
    Subject charge = run.probe.newPayment(OperationKind::Charge, run.card);
    const Reply reply = run.probe.send(charge, -std::chrono::minutes(1));
    if (!reply.isRefusal() && (reply.proof != Proof::NotSent || reply.httpStatus != 409))
        return unexpected("409 send-before-passed for a late request", reply);
    return expectNoCharge(run, charge, "A request after its Send-Before time is not booked.");
}

Finding checkUnconfirmedIntent(Run& run)
{
    Subject kept = run.probe.newPayment(OperationKind::Charge, run.card);
    Subject dropped = run.probe.newPayment(OperationKind::Charge, run.card);
    for (Subject* intent : {&kept, &dropped}) {
        if (const Reply reply = run.probe.prepare(*intent); !reply.reference)
            return unexpected("an intent", reply);
        if (const Reply found = run.probe.inquire(*intent); found.code != "unconfirmed")
            return unexpected("an inquiry to find the intent unconfirmed", found);
    }
    if (const Reply reply = run.probe.abandon(dropped); reply.proof != Proof::Declined)
        return unexpected("the intent to be canceled", reply);
    if (const Reply reply = run.probe.send(kept); reply.proof != Proof::Captured)
        return unexpected("a later confirmation to charge", reply);
    run.probe.send(dropped);
    return expectNoCharge(run, dropped, "An intent can be confirmed later, but not after its cancellation.");
}

Finding checkInquiry(Run& run)
{
    if (!run.probe.row().canInquiry)
        return notChecked("The provider has no status inquiry.");
    if (const Reply found = run.probe.inquire(*run.charge); found.proof != Proof::Captured)
        return unexpected("an inquiry to find the charge", found);
    const Reply found = run.probe.recover(*run.charge);
    if (found.notFound && found.httpStatus != 200 && run.probe.sender().needsPreparation(*run.charge))
        return held("An inquiry finds the charge by its reference. The account has no search: " + found.message);
    return found.proof == Proof::Captured ? held("An inquiry finds the charge, also without its reference.")
                                          : unexpected("an inquiry to find the charge without its reference", found);
}

Finding checkRefund(Run& run)
{
    Subject refund = Probe::followUp(OperationKind::Refund, *run.charge, run.part());
    return run.probe.sendAndRecover(refund, Proof::Captured, "partial refund");
}

} // namespace tekil::certify
