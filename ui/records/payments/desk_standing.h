// How a payment stands on the desk: what was tried to prove an unknown one, who works on it, and what people noted.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

#include <QJsonObject>

namespace tekil::ui::payments {

struct PaymentRecord;

struct DeskStanding {
    int asked = 0;                           // how often its provider was asked
    std::int64_t askedUs = 0, againUs = 0;   // when last, when again; askedUs is 0 where it never was
    bool canAsk = true, isAsking = false;    // its provider can be asked; an engine works on it
    bool engineAsks = true;                  // an engine runs that asks providers
    QString takenBy;                         // empty where nobody has it
    bool isTakerAway = false;                // that person is not signed in
    friend bool operator==(const DeskStanding&, const DeskStanding&) = default;
};

struct DeskNote {
    std::int64_t atUs = 0;
    QString who, text; // the text is empty where the role does not read it
    friend bool operator==(const DeskNote&, const DeskNote&) = default;
};

Query notesQuery(const QString& kinds, const QString& objectId); // the kinds are separated by commas
DeskStanding deskStandingOf(const QJsonObject& item, bool engineAsks, bool isAssigneeAway); // of console.inbox
QVector<DeskNote> deskNotesOf(const Rows& rows);

// "14:21:30", "now", "queued since 14:20:01: no engine runs that asks", …
QString asksAgainWords(const DeskStanding& standing, std::int64_t nowUs);
QString takerWords(const QString& login, bool isAway);
QVector<Fact> standingFactsOf(const PaymentRecord& record, std::int64_t nowUs); // none unless it is in the inbox

} // namespace tekil::ui::payments
