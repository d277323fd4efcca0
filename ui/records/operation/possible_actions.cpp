#include "ui/records/operation/possible_actions.h"

#include "ui/toolkit/texts/act_words.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QVector<PossibleAction> possibleActionsOf(const QJsonArray& actions)
{
    QVector<PossibleAction> all;
    for (const QJsonValue one : actions)
        all << PossibleAction{.action = one[u"action"].toString(),
                              .objectId = one[u"objectId"].toString(),
                              .obstacle = one[u"obstacle"].toString(),
                              .isNextStep = one[u"step"].isString(),
                              .beside = one[u"beside"].toObject(),
                              .amountMinor = one[u"amountMinor"].toInteger()};
    return all;
}

QString actionObstacleText(const QString& code)
{
    static const QHash<QString, const char*> texts{
        {u"open_request"_s, QT_TRANSLATE_NOOP("Obstacles", "A request is already pending approval.")},
        {u"outcome_first"_s, QT_TRANSLATE_NOOP("Obstacles", "Resolve the Unknown outcome first.")},
        {u"money_held"_s, QT_TRANSLATE_NOOP("Obstacles", "An open case holds the money until it is resolved.")},
        {u"not_charged"_s, QT_TRANSLATE_NOOP("Obstacles", "The payment was corrected to not charged.")},
        {u"refund_open"_s, QT_TRANSLATE_NOOP("Obstacles", "A refund of the remaining amount is in progress.")},
        {u"charged_back"_s, QT_TRANSLATE_NOOP("Obstacles", "A dispute has taken the remaining amount.")},
        {u"fully_refunded"_s, QT_TRANSLATE_NOOP("Obstacles", "The payment is fully refunded.")},
        {u"no_change"_s, QT_TRANSLATE_NOOP("Obstacles", "It would change nothing.")},
        {u"page_not_cancelable"_s,
         QT_TRANSLATE_NOOP("Obstacles",
                           "This provider's page can be canceled only after a failed attempt. It expires by itself.")}};
    if (code.isEmpty())
        return {};
    return texts.contains(code) ? QCoreApplication::translate("Obstacles", texts.value(code))
                                : refusalWords(code, {}).sentence;
}

QString nextStepText(const QString& code)
{
    static const QHash<QString, const char*> texts{
        {u"approval"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the approval")},
        {u"await_approval"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the approval")},
        {u"approve"_s, QT_TRANSLATE_NOOP("NextSteps", "Approve or reject")},
        {u"revise"_s, QT_TRANSLATE_NOOP("NextSteps", "Revise the request")},
        {u"await_requester"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the requester")},
        {u"executing"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the engine")},
        {u"inquiry"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the status inquiry")},
        {u"wait_for_file"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the settlement file")},
        {u"contact_provider"_s, QT_TRANSLATE_NOOP("NextSteps", "Contact the provider")},
        {u"transit"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the provider")},
        {u"provider"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the provider")},
        {u"customer"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the customer")},
        {u"capture"_s, QT_TRANSLATE_NOOP("NextSteps", "Capture or cancel the hold")},
        {u"confirm_match"_s, QT_TRANSLATE_NOOP("NextSteps", "Confirm the match")},
        {u"check_line"_s, QT_TRANSLATE_NOOP("NextSteps", "Check the similar line")},
        {u"mark_executed"_s, QT_TRANSLATE_NOOP("NextSteps", "Mark as executed")},
        {u"mark_not_executed"_s, QT_TRANSLATE_NOOP("NextSteps", "Mark as not executed")},
        {u"resolve"_s, QT_TRANSLATE_NOOP("NextSteps", "Resolve the outcome")},
        {u"refund_extra"_s, QT_TRANSLATE_NOOP("NextSteps", "Refund the extra charge")},
        {u"refund_charge"_s, QT_TRANSLATE_NOOP("NextSteps", "Refund the extra charge")},
        {u"refund_again"_s, QT_TRANSLATE_NOOP("NextSteps", "Refund again")},
        {u"dismiss"_s, QT_TRANSLATE_NOOP("NextSteps", "Dismiss the failed refund")},
        {u"answer_support"_s, QT_TRANSLATE_NOOP("NextSteps", "Answer support")},
        {u"submit_evidence"_s, QT_TRANSLATE_NOOP("NextSteps", "Respond at the provider")},
        {u"await_issuer"_s, QT_TRANSLATE_NOOP("NextSteps", "Wait for the issuer")},
        {u"force_match"_s, QT_TRANSLATE_NOOP("NextSteps", "Find its match")},
        {u"book_difference"_s, QT_TRANSLATE_NOOP("NextSteps", "Post the difference")},
        {u"move_suspense"_s, QT_TRANSLATE_NOOP("NextSteps", "Move it to its owner")},
        {u"write_off"_s, QT_TRANSLATE_NOOP("NextSteps", "Decide on a write-off")},
        {u"close_case"_s, QT_TRANSLATE_NOOP("NextSteps", "Check, then close the case")},
        {u"trace_payout"_s, QT_TRANSLATE_NOOP("NextSteps", "Import the bank statement")},
        {u"apply_settlement"_s, QT_TRANSLATE_NOOP("NextSteps", "Request its approval")},
        {u"confirm_layout"_s, QT_TRANSLATE_NOOP("NextSteps", "Confirm or map its layout")},
        {u"import_again"_s, QT_TRANSLATE_NOOP("NextSteps", "Import a corrected file")},
        {u"resend"_s, QT_TRANSLATE_NOOP("NextSteps", "Resend")}};
    return texts.contains(code) ? QCoreApplication::translate("NextSteps", texts.value(code)) : QString();
}

} // namespace tekil::ui
