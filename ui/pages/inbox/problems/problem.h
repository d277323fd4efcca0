// One row of the inbox, and its wording.
#pragma once

#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>

namespace tekil::ui::inbox {

enum class Urgency : std::uint8_t { Overdue, DueToday, Later };

// Items are named as in console.inbox: "kind/id".
struct InboxProblem {
    QString id;
    QString subjectId, requestId; // the item that names it, and the request that would end it
    QStringList itemIds; // at most 1,000
    int count = 1; // more than one for an outage or parked messages
    QString kind, detail, cause, step; // of the subject; see console.problem_items
    QString reference, merchant, provider, key;
    std::optional<Amount> amount;
    std::int64_t openedUs = 0, lastUs = 0, deadlineUs = 0; // no deadline: it is resolved
    QString assignee, role;
    bool isCritical = false, isReferred = false;

    QString panelId() const; // the item whose panel shows it
    QStringList workIds() const; // the items that an assignment applies to
    friend bool operator==(const InboxProblem&, const InboxProblem&) = default;
};

InboxProblem problemFrom(const QJsonObject& row); // of sql/console/inbox/problems.sql

QString problemTitle(const InboxProblem& problem);
QString problemSubtitle(const InboxProblem& problem, std::int64_t nowUs);
QString problemOwner(const InboxProblem& problem);
QString problemCause(const InboxProblem& problem);
QString deadlineText(const InboxProblem& problem, std::int64_t nowUs); // "2 d late", "6 h left"
Shape problemShape(const InboxProblem& problem);
Urgency urgencyOf(const InboxProblem& problem, std::int64_t nowUs);
QString urgencyText(Urgency urgency);
std::int64_t dayEndUs(std::int64_t nowUs);

// All that a row may say about an item with this label: "kind detail step cause".
QString wordingOf(const QString& label);

} // namespace tekil::ui::inbox

Q_DECLARE_METATYPE(tekil::ui::inbox::InboxProblem)
