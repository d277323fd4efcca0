// Sentences for the evidence that the database found about a payment or refund: provider reports and settlement lines.
#pragma once

#include <QJsonObject>
#include <QStringList>

namespace tekil::ui::actions {

// One sentence for each item of the member providerEvidence of an effect, or of a refusal's facts.
QStringList evidenceLines(const QJsonObject& source);

// The members amountMinor and currency as money.
QString moneyIn(const QJsonObject& source);

} // namespace tekil::ui::actions
