// The one-line answer to "was the customer charged twice?" for one record, with the story behind it.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui::history {

struct ChargeAnswer {
    MessageBand::Kind kind = MessageBand::Kind::Quiet;
    QString sentence, story;
};

// `similarInvoice` names another payment of the customer that has the same amount and is less than a day apart.
ChargeAnswer chargeAnswerOf(const payments::PaymentRecord& record, const QString& similarInvoice, std::int64_t nowUs);

} // namespace tekil::ui::history
