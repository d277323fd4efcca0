// Sentences for cases: every kind that the database opens has a name, what happened, and what to do.
#pragma once

#include "ui/reconciliation/cases/case_record.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/tables/change_table.h"

namespace tekil::ui::reconciliation {

struct CaseWords {
    QString name;     // "Charged after it had failed"
    QString sentence; // what happened
    QString whatToDo;
};
CaseWords caseWords(const QString& kind); // of a kind that is not known: its code
QStringList knownCases(); // held equal to the database's list by a test

QString dayWord(const QString& isoDay); // 2026-03-05 | 05.03.2026
StateWord dueWord(const QString& isoDay, bool isOverdue, bool isOpen);
QString caseSubject(const CaseRecord& record); // "case 12, invoice 45982"

// What stands here beside what the provider tells, where both say something of the same.
QVector<ChangeRow> differencesOf(const CaseRecord& record);
// One line for each truth: "14:07:09 · day.csv, line 12 · charge BNK-7, 1,000.00 TRY".
QString factLine(const CaseFact& fact, const CaseRecord& record);

} // namespace tekil::ui::reconciliation
