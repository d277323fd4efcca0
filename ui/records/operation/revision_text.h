// The texts for outcomes that a provider has revised: held money, corrections and the reports behind them.
#pragma once

#include <QJsonObject>

namespace tekil::ui {

// Of a result of console.revision, followed by `advice` on a line of its own. Either may be empty.
QString revisionText(const QJsonObject& revision, const QString& advice = {});
// Of the events `report` and `correction` in a record's history.
QString reportEventText(const QJsonObject& facts, const QString& provider);
QString correctionEventText(const QJsonObject& facts);
// Why outgoing money was stopped before its first send. Empty for any other code.
QString obstacleText(const QString& code);

} // namespace tekil::ui
