// Sentences for one case: its due day, its facts and how it was resolved.
#pragma once

#include "ui/records/cases/case_kinds.h"
#include "ui/records/cases/case_record.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/change_table.h"

namespace tekil::ui::reconciliation {

using cases::CaseWords;
using cases::caseWords;
using cases::knownCases;

QString dayWord(const QString& isoDay); // 2026-03-05 | 05.03.2026
StateWord dueWord(const QString& isoDay, bool isOverdue, bool isOpen);
QString caseSubject(const CaseRecord& record); // "case 12, invoice 45982"

// What stands here beside what the provider tells, where both say something of the same.
QVector<ChangeRow> differencesOf(const CaseRecord& record);
// One line for each truth: "14:07:09 · day.csv, line 12 · charge BNK-7, 1,000.00 TRY".
QString factLine(const CaseFact& fact, const CaseRecord& record);
// "Post the difference: requested by operations1, approved by finance1 on 2026-03-05 14:07"
QString resolutionLine(const CaseResolution& resolution);
StateWord refundDueWord();

} // namespace tekil::ui::reconciliation
