// Ledger entries, messages, cases and settlement lines belong to a payment, a withdrawal or a transfer. A link names
// which: a payment's id, "withdrawal/ID" or "transfer/ID". The record page opens any of them.
#pragma once

#include <QString>

namespace tekil::ui::transfers {

QString withdrawalLink(const QString& withdrawalId);
QString openLinkText(const QString& link); // "Open withdrawal"

} // namespace tekil::ui::transfers
