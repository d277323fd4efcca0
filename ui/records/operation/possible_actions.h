// What can be done about a record or a case, as the database lists it, and the wording of next steps and obstacles.
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace tekil::ui {

struct PossibleAction {
    QString action; // an action kind, or "ask" or "dismiss"
    QString objectId;
    QString obstacle; // a code; empty if it can be taken
    bool isNextStep = false; // the evidence asks for it
    QJsonObject beside; // for the request's evidence
    std::int64_t amountMinor = 0; // to prefill; 0: the form's own

    bool isOutcome() const { return action.startsWith(u"resolve_"); }
    bool answersReferral() const { return objectId.startsWith(u"referral/"); }
    friend bool operator==(const PossibleAction&, const PossibleAction&) = default;
};

QVector<PossibleAction> possibleActionsOf(const QJsonArray& actions);
QString actionObstacleText(const QString& code); // empty for an empty code
QString nextStepText(const QString& code); // of console.record_of and console.problem_items; empty if unknown

} // namespace tekil::ui
