// The wording of inbox items.
#pragma once

#include <QJsonObject>
#include <QStringList>

namespace tekil::ui::recovery {

QStringList itemKinds(); // as console.inbox names them
QString itemKindText(const QString& kind);
// Of a row of console.inbox.
QString itemCauseText(const QJsonObject& item);
QString itemAdvice(const QJsonObject& item); // for the kinds that are no operation

} // namespace tekil::ui::recovery
