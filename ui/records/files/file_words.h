// Words for settlement files: how far one is proved and settled, what its lines are, and what follows from it.
#pragma once

#include "ui/records/files/file_record.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/change_table.h"

namespace tekil::ui::reconciliation {

QString proofWord(const QString& proof); // "Proved"
QString proofSentence(const FileReport& report);
// Kept aside, held, open or settled: what a person looks for first.
StateWord standingWord(const QString& state, const QString& consequences, std::int64_t open);
QString channelWord(const QString& channel); // "by hand"
QString lineKindWord(const QString& kind);   // "charge"
QString ruleName(const QString& rule);       // "reference", in a list
QString ruleWord(const QString& rule);       // "by our id or the provider's reference"
QString outcomeWord(const QString& outcome); // of what is open: a case's name, or that it waits
QString periodWords(const FileRecord& record);

QVector<ChangeRow> proofRows(const FileReport& report); // what the file says, what its lines say
QStringList noteTexts(const FileReport& report); // unknown columns, unchecked totals, sheets left out
QVector<Fact> sumFacts(const FileReport& report);
QVector<Fact> ruleFacts(const FileReport& report);
QVector<Fact> followFacts(const QMap<QString, std::int64_t>& follows);
QVector<Fact> readingFacts(const FileReport& report); // profile, charset, separator
QVector<Fact> originFacts(const FileRecord& record);  // when, by whom, how

} // namespace tekil::ui::reconciliation
