// The columns of the Setup page's lists, and the cells that go with them.
#pragma once

#include "ui/pages/setup/setup_nouns.h"

namespace tekil::ui::setup {

QVector<Column> merchantColumns();
QVector<QVariant> merchantCells(const SetupEntry& entry);
QVector<Column> providerColumns();
QVector<QVariant> providerCells(const SetupEntry& entry);
QVector<Column> accountColumns();
QVector<QVariant> accountCells(const SetupEntry& entry);
QVector<Column> operatorColumns();
QVector<QVariant> operatorCells(const SetupEntry& entry);
QVector<Column> limitColumns();
QVector<QVariant> limitCells(const SetupEntry& entry);
QVector<Column> channelColumns();
QVector<QVariant> channelCells(const SetupEntry& entry);
// Operators, limits and channels in one list. Their own columns are those of their exports.
QVector<Column> settingColumns();
QVector<QVariant> settingCells(const SetupEntry& entry, const QString& kind);

} // namespace tekil::ui::setup
