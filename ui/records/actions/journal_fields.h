// The form of journal_entry.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// `entry` is what the form starts with, as the evidence's member of that name.
RequestSubject journalSubject(Session* session, const QJsonObject& entry = {}, const QString& voucher = {});

// A provider's clearing account against opening balances.
QJsonObject openingEntry();
// An entry that ends an open clearing item. The operator chooses the other account.
QJsonObject entryForItem(const QString& itemId, const QString& provider, const Amount& amount);

} // namespace tekil::ui::actions
