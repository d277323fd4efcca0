// The wording of transfers and withdrawals.
#pragma once

#include "ui/records/transfers/movement.h"
#include "ui/widgets/panels/facts_list.h"

#include <QJsonObject>

namespace tekil::ui::transfers {

StateWord movementState(const QString& status);
QString movementTitle(const Movement& movement); // "Withdrawal W-17"
QString amountText(const Amount& amount);
QString timeText(std::int64_t us);
QString destinationText(const Movement& withdrawal);
QString withdrawalFailure(const QString& code);
QString nextStepText(const Movement& unknown, std::int64_t nowUs);
QString movementAdvice(const Movement& movement); // what its status means for the money; may be empty
QVector<Fact> movementFacts(const Movement& movement, std::int64_t nowUs);

// Of the facts of a key's events of the kinds `transfer` and `withdrawal`.
QString transferEventText(const QJsonObject& facts);
QString withdrawalEventText(const QJsonObject& facts, const QString& provider);

} // namespace tekil::ui::transfers
