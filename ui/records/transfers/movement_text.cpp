#include "ui/records/transfers/movement_text.h"

#include "ui/records/payments/payment_words.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

namespace {

struct MovementText {
    Q_DECLARE_TR_FUNCTIONS(MovementText)
};

QString providerOutcome(const QJsonObject& facts, const QString& provider)
{
    const QString status = facts[u"status"_s].toString(), code = facts[u"code"_s].toString();
    if (status == u"Completed"_s)
        return MovementText::tr("Paid by %1", "a provider").arg(provider);
    if (status == u"Unknown"_s)
        return payments::reasonWords(code.isEmpty() ? u"no_answer"_s : code);
    if (facts[u"proof"_s] == u"returned"_s)
        return withdrawalFailure(u"returned"_s);
    if (facts[u"proof"_s] == u"declined"_s)
        return withdrawalFailure(code.isEmpty() ? u"declined"_s : code);
    return withdrawalFailure(u"not_paid"_s);
}

QString resolutionText(const QJsonObject& facts)
{
    const QString cause = facts[u"cause"_s].toString();
    if (cause == u"settlement"_s)
        return MovementText::tr("Resolved by a settlement file");
    if (!cause.startsWith(u"request "_s))
        return MovementText::tr("Not sent, and the amount was released");
    return facts[u"status"_s] == u"Completed"_s ? MovementText::tr("Marked as paid, with maker-checker approval")
                                                : MovementText::tr("Marked as not paid, with maker-checker approval");
}

QString withStatus(const QString& text, const QJsonObject& facts)
{
    return text + u": "_s + movementState(facts[u"status"_s].toString()).word;
}

} // namespace

StateWord movementState(const QString& status)
{
    if (status == u"AwaitingApproval"_s)
        return {Shape::Waiting, MovementText::tr("Awaiting approval"), status};
    if (status == u"Returned"_s)
        return {Shape::Warning, MovementText::tr("Returned", "a withdrawal, by the bank"), status};
    const std::optional<Shape> shape = statusFromName(status);
    return {shape.value_or(Shape::Processing), shape ? wordOf(*shape) : status, status};
}

QString movementTitle(const Movement& movement)
{
    return (movement.isWithdrawal() ? MovementText::tr("Withdrawal %1") : MovementText::tr("Transfer %1"))
        .arg(movement.reference);
}

QString amountText(const Amount& amount)
{
    return formatter().money(amount.minor, amount.exponent, amount.currency);
}

QString timeText(std::int64_t us)
{
    return formatter().date(us) + u' ' + formatter().shortTime(us);
}

QString destinationText(const Movement& withdrawal)
{
    return withdrawal.destination.isEmpty() ? MovementText::tr("Default bank account") : withdrawal.destination;
}

QString withdrawalFailure(const QString& code)
{
    static const QHash<QString, const char*> reasons{
        {u"rejected"_s, QT_TRANSLATE_NOOP("MovementText", "Rejected by an approver")},
        {u"approval_expired"_s, QT_TRANSLATE_NOOP("MovementText", "Not approved in time")},
        {u"not_approved"_s, QT_TRANSLATE_NOOP("MovementText", "The approval request became outdated")},
        {u"not_paid"_s, QT_TRANSLATE_NOOP("MovementText", "Not paid by the provider")},
        {u"returned"_s, QT_TRANSLATE_NOOP("MovementText", "Returned by the bank")}};
    return reasons.contains(code) ? MovementText::tr(reasons.value(code)) : payments::failureSentence(code);
}

QString nextStepText(const Movement& unknown, std::int64_t nowUs)
{
    if (unknown.isResolutionRequested)
        return MovementText::tr("Resolution requested");
    if (!unknown.canAsk)
        return MovementText::tr("Contact the provider");
    return MovementText::tr("Inquiry at %1").arg(momentText(std::max(unknown.inquiryUs, nowUs), nowUs));
}

QString movementAdvice(const Movement& movement)
{
    if (movement.status == u"AwaitingApproval"_s)
        return MovementText::tr("The amount is reserved. Nothing is sent until finance approves.");
    if (movement.status == u"Processing"_s)
        return MovementText::tr("The amount is reserved while the provider is called.");
    if (movement.isInTransit)
        return MovementText::tr("In transit: the provider reports it as pending, which can take several days. The "
                                "amount stays reserved.");
    if (movement.isUnknown())
        return MovementText::tr("The provider may have paid it, so the amount stays reserved. Do not send it again. "
                                "Confirm the outcome with the provider.");
    if (movement.status == u"Returned"_s)
        return MovementText::tr("The bank returned it, and its entries were reversed.");
    if (movement.status == u"Failed"_s)
        return MovementText::tr("%1. No money was moved.", "why it failed")
            .arg(withdrawalFailure(movement.failureCode));
    return {};
}

QVector<Fact> movementFacts(const Movement& movement, std::int64_t nowUs)
{
    QVector<Fact> facts;
    const auto add = [&facts](const QString& label, const QString& value, bool isKey = false) {
        if (!value.isEmpty())
            facts << Fact{label, value, false, isKey};
    };
    if (movement.isUnknown()) {
        add(MovementText::tr("Cause"), payments::reasonWords(movement.unknownReason));
        add(MovementText::tr("Next step"), nextStepText(movement, nowUs));
    }
    if (movement.isWithdrawal())
        add(MovementText::tr("Destination"), destinationText(movement), !movement.destination.isEmpty());
    add(MovementText::tr("Description"), movement.description);
    add(MovementText::tr("Provider reference"), movement.providerReference, true);
    add(MovementText::tr("Idempotency key"), movement.key, true);
    add(MovementText::tr("ID"), movement.id, true);
    add(MovementText::tr("Created"), timeText(movement.createdUs));
    if (movement.isWithdrawal() && movement.completedUs != 0)
        add(MovementText::tr("Ended"), timeText(movement.completedUs));
    if (movement.returnedUs != 0)
        add(MovementText::tr("Returned on"), timeText(movement.returnedUs));
    add(MovementText::tr("Return code"), movement.returnCode);
    return facts;
}

QString transferEventText(const QJsonObject& facts)
{
    return withStatus(facts[u"status"_s] == u"Completed"_s ? MovementText::tr("Transfer posted")
                                                           : withdrawalFailure(u"insufficient_funds"_s),
                      facts);
}

QString withdrawalEventText(const QJsonObject& facts, const QString& provider)
{
    const QString step = facts[u"step"_s].toString();
    if (step == u"accepted"_s)
        return facts.contains(u"needsApproval"_s) ? MovementText::tr("Amount reserved, approval required")
                                                  : MovementText::tr("Amount reserved");
    if (step == u"approved"_s)
        return MovementText::tr("Approved for sending");
    if (step == u"rejected"_s)
        return withdrawalFailure(step);
    if (step == u"expired"_s || step == u"stale"_s)
        return withdrawalFailure(step == u"stale"_s ? u"not_approved"_s : u"approval_expired"_s);
    if (step == u"returned"_s)
        return withdrawalFailure(step);
    if (step == u"declined"_s)
        return withStatus(withdrawalFailure(facts[u"code"_s].toString()), facts);
    if (step == u"resolved"_s)
        return withStatus(resolutionText(facts), facts);
    if (step == u"answer"_s || step == u"inquiry"_s)
        return withStatus(providerOutcome(facts, provider), facts);
    return step == u"return_voided"_s ? MovementText::tr("The return was undone, because its file was voided") : step;
}

} // namespace tekil::ui::transfers
