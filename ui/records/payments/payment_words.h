// Codes become sentences here and nowhere else, in the reader's language.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/panels/entries_block.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::payments {

using ui::Problem;
using ui::problemOf;

QString codeSentence(const QString& code); // empty if the code is not known
QString reasonWords(const QString& code); // why payments are unknown, of many at once
QString reasonInShort(const QString& code); // the same for a cell of a list
QString whyUnknown(const PaymentRecord& record); // "No answer within 5 s after the request was sent"
QString whyFailed(const PaymentRecord& record);
QString failureSentence(const QString& code); // of a decline's or a failure's code
QString attemptOutcome(const Attempt& attempt);
QVector<EntryLine> entryLines(const QVector<LedgerLine>& entries, bool withKind);

QString sourceText(const PaymentRecord& record); // "token", "wallet 102"
QString caseTitle(const Case& found); // "Case 3, open: Duplicate charge"
QVector<Fact> costFactsOf(const PaymentRecord& record); // none if it cost just its amount
QVector<Fact> factsOf(const PaymentRecord& record, std::int64_t nowUs);
QVector<Fact> requestFactsOf(const PaymentRecord& record);

// A clean text for a ticket: no customer, no description, no bodies.
QString ticketSummaryOf(const PaymentRecord& record);
QString sourceOfOutcome(const QString& code);

} // namespace tekil::ui::payments
