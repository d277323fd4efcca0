#include "ui/records/actions/action_kinds.h"

#include "ui/widgets/text/metric_text.h"

#include <QCoreApplication>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ActionKinds)
};

ActionText forceMatch(const ActionFacts& f)
{
    return {
        .name = Text::tr("Match by hand"),
        .effect = f.invoice.isEmpty()
                      ? Text::tr("Take the %1 that came to the bank account as the payout of %2.", "an amount, a case")
                            .arg(f.money, f.object)
                      : Text::tr("Take the charge of %1 at %2 that case %3 is about as that of invoice %4.")
                            .arg(f.money, f.provider, f.objectId, f.invoice),
        .caseButton = f.caseKind.startsWith(u"payout"_s) ? Text::tr("Match to a deposit…")
                                                         : Text::tr("Match to a payment…"),
        .formTitle = Text::tr("Request a match"),
        .formSubtitle
        = Text::tr("%1 at %2 belongs to %3.", "an amount, a provider, a reference").arg(f.money, f.provider, f.object),
        .formButton = Text::tr("Request match of %1").arg(f.money)};
}

ActionText returnCharge(const ActionFacts& f)
{
    return {
        .name = Text::tr("Charge given back"),
        .effect = Text::tr(
                      "Take the charge of %1 that case %2 is about as given back by its provider. Nothing is posted.")
                      .arg(f.money, f.objectId),
        .caseButton = Text::tr("It was given back…"),
        .formTitle = Text::tr("Request: the charge was given back"),
        .formSubtitle
        = Text::tr("%1 has given back the charge that this case is about. No payment here is changed.").arg(f.provider),
        .formButton = Text::tr("Request: it was given back")};
}

ActionText resolveCharged(const ActionFacts& f)
{
    return {.name = Text::tr("Resolve as charged"),
            .effect = Text::tr("Take invoice %1 as charged at %2: %3 goes from account %4 to %5 collection (%6).")
                          .arg(f.invoice, f.provider, f.money, f.payer, f.merchant, f.collection),
            .summary = Text::tr("%1 as charged, %2", "an amount, an invoice").arg(f.money, f.object),
            .caseButton = Text::tr("Resolve as charged…"),
            .formTitle = Text::tr("Request: it was charged"),
            .formButton = Text::tr("Request: %1 was charged").arg(f.money)};
}

ActionText resolveNotCharged(const ActionFacts& f)
{
    return {.name = Text::tr("Resolve as not charged"),
            .effect
            = Text::tr("Take invoice %1 as not charged at %2: the payment fails, and %3 on account %4 is free again.")
                  .arg(f.invoice, f.provider, f.money, f.payer),
            .summary = Text::tr("%1 as not charged, %2", "an amount, an invoice").arg(f.money, f.object),
            .caseButton = Text::tr("Resolve as not charged…"),
            .formTitle = Text::tr("Request: it was not charged"),
            .formButton = Text::tr("Request: %1 was not charged").arg(f.money)};
}

ActionText reversePayment(const ActionFacts& f)
{
    return {.name = Text::tr("Reversal"),
            .effect = Text::tr("Refund %1 of invoice %2 at %3, and move it from %4 collection (%5) back to account %6.")
                          .arg(f.money, f.invoice, f.provider, f.merchant, f.collection, f.payer),
            .summary = Text::tr("reversal of %1, %2", "an amount, an invoice").arg(f.money, f.object),
            .caseButton = Text::tr("Reverse the payment…"),
            .formTitle = Text::tr("Request reversal"),
            .formButton = Text::tr("Request reversal of %1").arg(f.money)};
}

ActionText refundResolution(const ActionFacts& f, const QString& name, const QString& effect)
{
    return {.name = name,
            .effect = effect.arg(f.money, f.invoice, f.provider),
            .caseButton = name + u'…',
            .formTitle = name,
            .formSubtitle = Text::tr("Refund %1 of invoice %2, sent to %3.").arg(f.objectId, f.invoice, f.provider),
            .formButton = Text::tr("Request approval")};
}

ActionText resolveRefunded(const ActionFacts& f)
{
    return refundResolution(f, Text::tr("Mark as refunded"),
                            Text::tr("Mark the %1 refund of invoice %2 as refunded by %3, and post it."));
}

ActionText resolveNotRefunded(const ActionFacts& f)
{
    return refundResolution(
        f, Text::tr("Mark as not refunded"),
        Text::tr("Mark the %1 refund of invoice %2 as not refunded by %3. The amount can be refunded again."));
}

ActionText bookDifference(const ActionFacts& f)
{
    return {
        .name = Text::tr("Book the difference"),
        .effect = Text::tr("Post %1 for case %2, so that the ledger matches the provider. The provider is not called.")
                      .arg(f.money, f.objectId),
        .caseButton = Text::tr("Book the difference…"),
        .formTitle = Text::tr("Book the difference"),
        .formSubtitle
        = Text::tr("The entries below make the ledger match %1. The provider is not called.").arg(f.provider),
        .formButton = Text::tr("Request approval")};
}

ActionText writeOff(const ActionFacts& f)
{
    const bool undoes = f.caseKind == u"charge_found"_s;
    QString meaning = Text::tr("%1 at %2: this money will not come.");
    if (undoes)
        meaning = Text::tr("%1 at %2 was written off, and was charged after all: it is no loss.");
    else if (f.caseKind == u"payout_over"_s)
        meaning = Text::tr("%1 at %2 came beyond what was expected. It makes up for what was written off of it; "
                           "the rest is owed to somebody yet unknown.");
    return {.name = Text::tr("Write-off"),
            .caseButton = undoes ? Text::tr("Take the write-off back…") : Text::tr("Write off…"),
            .formTitle = Text::tr("Request a write-off"),
            .formSubtitle = meaning.arg(f.money, f.provider),
            .formButton = Text::tr("Request write-off of %1").arg(f.money)};
}

ActionText undoArrival(const ActionFacts& f)
{
    return {.name = Text::tr("Match taken back"),
            .effect
            = Text::tr("Take back that %1 on the bank account were this payout. It is looked for again.").arg(f.money),
            .caseButton = Text::tr("Take the match back…"),
            .formTitle = Text::tr("Request to take a match back"),
            .formSubtitle = Text::tr("What came to the bank account is not this payout of %1. It is looked for again.")
                                .arg(f.provider),
            .formButton = Text::tr("Request to take it back")};
}

ActionText undoMatch(const ActionFacts& f)
{
    ActionText text = undoArrival(f);
    text.effect = Text::tr("Take back that the charge of %1 at %2 that case %3 is about is that of invoice %4. "
                           "The case is open again.")
                      .arg(f.money, f.provider, f.objectId, f.invoice);
    text.formSubtitle
        = Text::tr("This charge at %1 is not that of the payment it was matched to. Its case will be open again.")
              .arg(f.provider);
    return text;
}

ActionText closeCase(const ActionFacts& f)
{
    return {.name = Text::tr("Case closed with a reason"),
            .effect = Text::tr("Close case %1 for the reason that is given. Nothing is posted.").arg(f.objectId),
            .caseButton = Text::tr("Close with a reason…"),
            .formTitle = Text::tr("Request to close a case"),
            .formSubtitle = Text::tr(
                "Nothing is posted. Say what was found out: the person who decides has only your words."),
            .formButton = Text::tr("Request to close it")};
}

ActionText applySettlement(const ActionFacts& f)
{
    return {.name = Text::tr("Apply a settlement file"),
            .effect
            = Text::tr("Let settlement file %1 take effect: what it proves ends the payments below.").arg(f.objectId),
            .summary = Text::tr("release of %1", "a file").arg(f.object),
            .formTitle = Text::tr("Request the release of a file"),
            .formSubtitle
            = Text::tr("%1 of %2. What it proves waits until another person has decided.").arg(f.object, f.provider),
            .formButton = Text::tr("Request release")};
}

ActionText changeLimit(const ActionFacts& f)
{
    const bool isThreshold = !metricOfLimit(f.objectId).isEmpty();
    return {.name = Text::tr("Change of a limit"),
            .effect = isThreshold ? Text::tr("Change the threshold of the alarm “%1”.").arg(f.object) : QString()};
}

ActionText changeOperator(const ActionFacts&)
{
    return {Text::tr("Change of a person")};
}

} // namespace

const QVector<ActionKind>& actionKinds()
{
    using enum ActionObject;
    static const QVector<ActionKind> kinds{
        {u"force_match"_s, Case, true, forceMatch},
        {u"return_charge"_s, Case, true, returnCharge},
        {u"resolve_charged"_s, Payment, true, resolveCharged},
        {u"resolve_not_charged"_s, Payment, true, resolveNotCharged},
        {u"reverse_payment"_s, Payment, false, reversePayment},
        {u"resolve_refunded"_s, Refund, true, resolveRefunded},
        {u"resolve_not_refunded"_s, Refund, true, resolveNotRefunded},
        {u"book_difference"_s, Case, false, bookDifference},
        {u"write_off"_s, Case, true, writeOff},
        {u"undo_arrival"_s, Arrival, false, undoArrival},
        {u"undo_match"_s, Case, false, undoMatch},
        {u"close_case"_s, Case, false, closeCase},
        {u"apply_settlement"_s, File, false, applySettlement},
        {u"change_limit"_s, Limit, false, changeLimit},
        {u"change_operator"_s, Operator, false, changeOperator},
    };
    return kinds;
}

const ActionKind& actionKind(const QString& code)
{
    static const ActionKind unknown{{}, ActionObject::Unknown, true, [](const ActionFacts&) { return ActionText(); }};
    const auto found = std::ranges::find(actionKinds(), code, &ActionKind::code);
    return found == actionKinds().end() ? unknown : *found;
}

} // namespace tekil::ui::actions
