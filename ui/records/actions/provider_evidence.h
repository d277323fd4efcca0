// Sentences for the evidence that the database found about a payment, refund or withdrawal.
#pragma once

#include <QJsonObject>
#include <QStringList>

namespace tekil::ui::actions {

QString evidenceSentence(const QJsonObject& item); // of console.outcome_evidence
// One sentence for each item of the member `evidence` of a preview, a bulk item or a refusal's facts.
QStringList evidenceLines(const QJsonObject& source);

// The members amountMinor and currency as money.
QString moneyIn(const QJsonObject& source);

} // namespace tekil::ui::actions
