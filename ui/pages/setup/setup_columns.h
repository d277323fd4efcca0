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
QVector<Column> webhookColumns();
QVector<QVariant> webhookCells(const SetupEntry& entry);

} // namespace tekil::ui::setup
