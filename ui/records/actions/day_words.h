// Texts of the day close that its page and its requests share.
#pragma once

#include "ui/toolkit/widgets/tables/change_table.h"

#include <QJsonObject>

namespace tekil::ui::actions {

QString dayText(const QString& isoDay); // in the operator's date format
// "Fee, for 2026-03-05". The day is empty unless the entry was recorded on another one.
QString withLedgerDay(const QString& kind, const QString& ledgerDay);
QString dayItemTitle(const QString& kind); // of a checklist item
QVector<ChangeRow> dayCloseRows(const QJsonObject& effect);
QStringList dayCloseNotes(const QJsonObject& effect); // empty for any other effect
QString dayCloseProgress(const QJsonObject& progress); // a row of console.day_close_progress; empty without one

} // namespace tekil::ui::actions
