// Requests in sentences: what would happen, what state they are in, what the buttons say. Codes become words here
// alone.
#pragma once

#include "ui/records/actions/action_kinds.h"
#include "ui/records/actions/action_record.h"
#include "ui/toolkit/widgets/tables/change_table.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

namespace tekil::ui::actions {

QString kindWord(const QString& kind);       // "Reversal"
// The menu text of a resolution: "Mark as authorized…". The operation's kind, such as capture, may be empty.
QString outcomeText(const QString& kind, const QString& openOperationKind);
ActionFacts factsOf(const RequestHead& head);
QString kindWord(const RequestHead& head); // a resolution is named after the operation that it ends
bool isBulk(const QString& kind);
bool isAboutCase(const RequestHead& head);   // its object is a case's number
QString actOn(const RequestHead& head);      // "reversal of 1,250.00 TRY, invoice 45733"
QString decisionWords(const QString& decision, const RequestHead& head); // "approve reversal of …", for an act's line
QString decidedText(const QString& decision); // "You approved the request."
QString approveText(const RequestHead& head); // on the button
QString submittedText(); // the one confirmation of a request
QString effectSentence(const RequestHead& head);
QString objectLine(const RequestHead& head); // "invoice 45733 · shop"
QString makerLine(const RequestHead& head, std::int64_t serverNowUs); // "operations1, 18 min ago"
QString timeLeft(const RequestHead& head, std::int64_t serverNowUs);  // "3 h 42 min left"
QString expiryLine(const RequestHead& head, std::int64_t serverNowUs); // "expires 18:03 +03, in 3 h 42 min"

Shape shapeOf(RequestState state);
QString stateWord(RequestState state);
QString stateSentence(const RequestRecord& record); // where a decided request stands, and what to do
QString newsSentence(const RequestRecord& request); // "Executed: reversal of 1,250.00 TRY, invoice 45733"
QString otherLine(const RequestHead& other);        // "Reversal, 1,250.00 TRY, by operations1: Executed"
QString reasonWord(const QString& code);
QString entryKindWord(const QString& kind); // of a ledger transaction
QString evidenceWord(const QString& kind);
QString eventWords(const RequestEvent& event);
QString warningWords(const QString& code); // of a preview
QString approversText(const QJsonObject& preview); // who can approve, or how to add an approver
QString sizeWords(std::int64_t bytes); // "184 KiB"

// Short facts beside the sentence: two deciders, whole or part.
struct Mark {
    bool isWarning = false;
    QString text;
    friend bool operator==(const Mark&, const Mark&) = default;
};
QVector<Mark> marksOf(const RequestRecord& record);

} // namespace tekil::ui::actions
