// The wording of disputes.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::disputes {

QString disputeReason(const QString& reason); // a provider's code in words, or its text
QStringList disputeReasonsWith(const QString& word); // the codes whose text has a word with this beginning
QString disputeAdvice(const payments::PaymentRecord& dispute, std::int64_t nowUs);
QVector<Fact> disputeFacts(const payments::PaymentRecord& dispute);

} // namespace tekil::ui::disputes
