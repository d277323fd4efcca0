// Ledger entries, messages, cases and settlement lines belong to a payment, a withdrawal or a transfer. A link names
// which: a payment's id, "withdrawal/ID" or "transfer/ID". It is also the record's id on its page.
#pragma once

#include <QString>

namespace tekil::ui::transfers {

QString withdrawalLink(const QString& withdrawalId);
QString pageOfLink(const QString& link);
QString openLinkText(const QString& link); // "Open withdrawal"

} // namespace tekil::ui::transfers
