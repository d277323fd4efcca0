// The texts of authorizations and checkouts: their page, hold and steps.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::payments {

QString stepName(const QString& kind); // "Capture"
QString stepSentence(const PaymentRecord& record, const QJsonObject& facts); // of a key event of the kind step
QVector<Fact> stageFactsOf(const PaymentRecord& record); // none for a plain charge

} // namespace tekil::ui::payments
