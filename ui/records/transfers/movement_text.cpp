#include "ui/records/transfers/movement_text.h"

#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/payment_words.h"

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
    return text + u": "_s + statusWord(facts[u"status"_s].toString()).word;
}

} // namespace

QString destinationText(const Operation& withdrawal)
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

QString movementAdvice(const payments::PaymentRecord& movement)
{
    if (movement.isPayment())
        return {};
    if (movement.shownStatus == u"AwaitingApproval"_s)
        return MovementText::tr("The amount is reserved. Nothing is sent until finance approves.");
    if (movement.shownStatus == u"Processing"_s)
        return MovementText::tr("The amount is reserved while the provider is called.");
    if (movement.nextAction == u"transit"_s)
        return MovementText::tr("In transit: the provider reports it as pending, which can take several days. The "
                                "amount stays reserved.");
    if (movement.isUnknown())
        return MovementText::tr("The provider may have paid it, so the amount stays reserved. Do not send it again. "
                                "Confirm the outcome with the provider.");
    if (movement.shownStatus == u"Returned"_s)
        return MovementText::tr("The bank returned it, and its entries were reversed.");
    if (movement.merchantStatus == u"Failed"_s)
        return MovementText::tr("%1. No money was moved.", "why it failed")
            .arg(movement.kind == u"transfer" ? withdrawalFailure(movement.failureCode)
                                              : payments::whyFailed(movement));
    return {};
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
    if (QString obstacle = obstacleText(facts[u"code"_s].toString()); !obstacle.isEmpty())
        return obstacle;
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
