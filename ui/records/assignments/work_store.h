// Assignment, notes and status inquiries for inbox items, one or a whole outage, as one action.
#pragma once

#include "ui/toolkit/db/acts.h"

#include <QMap>

namespace tekil::ui::recovery {

enum class Work : std::uint8_t { Take, GiveBack, HandOver, Note, AskNow, Dismiss };

// `text` is the note, or the login of who gets them. `subject` names them in the act's line: "invoice 45982".
Act workAct(Work work, const QStringList& operationIds, const QString& subject, const QString& text);

Act referAct(const QString& paymentId, const QString& subject, const QString& note);

Query peopleQuery(); // rows: login, role

// What became of the payments of one act.
struct Tally {
    int done = 0;
    QMap<QString, int> refused; // how many, by code
    QJsonObject facts;          // of the refusals
};
Tally tallyOf(const QJsonObject& answer);
// `queuedSinceUs`: when they were asked for, where no engine runs that asks; else 0.
QString tallySentence(Work work, const Tally& tally, std::int64_t queuedSinceUs);
QString tallyRefusals(const Tally& tally); // "2 not: operations2 works on it."

} // namespace tekil::ui::recovery
