// The wording of transfers and withdrawals.
#pragma once

#include "ui/records/payments/payment_record.h"

namespace tekil::ui::transfers {

QString destinationText(const Operation& withdrawal);
QString withdrawalFailure(const QString& code);
QString movementAdvice(const payments::PaymentRecord& movement); // what its status means for the money; may be empty

// Of the facts of a key's events of the kinds `transfer` and `withdrawal`.
QString transferEventText(const QJsonObject& facts);
QString withdrawalEventText(const QJsonObject& facts, const QString& provider);

} // namespace tekil::ui::transfers
