// Codes become sentences here and nowhere else, in the reader's language.
#pragma once

#include "ui/db/problem.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/records/payments/payment_record.h"
#include "ui/widgets/diagrams/timeline.h"
#include "ui/widgets/panels/facts_list.h"

namespace tekil::ui::payments {

using ui::Problem;
using ui::problemOf;

QString sentenceOf(const FilterProblem& problem);

QString reasonWords(const QString& code); // why payments are unknown, of many at once
QString reasonInShort(const QString& code); // the same for a cell of a list
QString whyUnknown(const PaymentRecord& record); // "No answer within 5 s after the request was sent"
QString whyFailed(const PaymentRecord& record);
QString failureSentence(const QString& code); // of a decline's or a failure's code
QString attemptOutcome(const Attempt& attempt);

QString sourceText(const PaymentRecord& record); // "token", "wallet 102"
QVector<Fact> factsOf(const PaymentRecord& record, std::int64_t nowUs);
QVector<Fact> requestFactsOf(const PaymentRecord& record);

enum class TimelineKind : std::uint8_t { Summary, History }; // History: every event, none folded, with its facts
QVector<TimelineGroup> timelineGroups();
QVector<TimelineEvent> timelineOf(const PaymentRecord& record, TimelineKind kind);

// A clean text for a ticket: no customer, no description, no bodies.
QString ticketSummaryOf(const PaymentRecord& record);

} // namespace tekil::ui::payments
