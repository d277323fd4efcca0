// Every kind of case that the database opens has a name, what happened, and what to do.
#pragma once

#include <QStringList>

namespace tekil::ui::cases {

struct CaseWords {
    QString name;     // "Charged after failure"
    QString sentence; // what happened
    QString whatToDo;
};
CaseWords caseWords(const QString& kind); // of a kind that is not known: its code
QStringList knownCases(); // held equal to the database's list by a test

} // namespace tekil::ui::cases
