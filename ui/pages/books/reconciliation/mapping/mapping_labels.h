// The choices of the mapping dialog, in the user's language.
#pragma once

#include "ui/pages/books/reconciliation/mapping/choice_box.h"
#include "ui/pages/books/reconciliation/mapping/mapping.h"

namespace tekil::ui::reconciliation {

QVector<Choice> roleChoices();
QVector<Choice> meaningChoices(const QString& key); // see meaningKeyOf
QVector<Choice> titleRowChoices();
QVector<Choice> summaryRowChoices();
QVector<Choice> kindChoices();
QVector<Choice> signChoices();
QVector<Choice> feeSignChoices();
QVector<Choice> differenceChoices();
QVector<Choice> decimalChoices();
QVector<Choice> dateOrderChoices();
QVector<Choice> currencyChoices();
QVector<Choice> zoneChoices();

QString columnTitle(const MappedColumn& column, int index);
QString valueTitle(const MappedValue& value);

} // namespace tekil::ui::reconciliation
