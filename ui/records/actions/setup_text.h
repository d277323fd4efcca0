// Setup changes in words: for forms, and for the approver.
#pragma once

#include "ui/toolkit/widgets/tables/change_table.h"

#include <QJsonObject>

namespace tekil::ui::actions {

QString setupChangeTitle(const QString& kind, const QString& change); // "Rotate API key"; empty if there is none
QString limitTitle(const QString& limitId);
QString limitValueText(const QString& limitId, const QJsonValue& value); // with its unit

QVector<ChangeRow> setupRows(const QJsonObject& effect);
QStringList setupNotes(const QJsonObject& effect); // values that the approver must read in full

} // namespace tekil::ui::actions
