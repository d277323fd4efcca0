#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"

#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"
#include "ui/pages/books/reconciliation/mapping/profile_draft.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

using Place = MappingGap::Place;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MappingRules)
};

void checkColumns(const Mapping& mapping, QVector<MappingGap>& gaps)
{
    const QStringList repeatable = QStringList{u"ignore"_s, u"fees"_s,    u"deductions"_s, u"status"_s,
                                               u"type"_s,   u"remarks"_s, u"texts"_s}
                                   + mapping.base[u"columns"][u"first_filled"].toVariant().toStringList();
    for (int i = 0; i < mapping.columns.size(); ++i) {
        const MappedColumn& column = mapping.columns.at(i);
        QString message;
        if (column.role.isEmpty())
            message = Text::tr("Column “%1” may change what a row means. Choose its role, or ignore it.");
        else if (!repeatable.contains(column.role)
                 && std::ranges::count(mapping.columns, column.role, &MappedColumn::role) > 1)
            message = Text::tr("Column “%1” has the same role as another column. Change one of them.");
        else if (column.hasMoreValues && !meaningKeyOf(column.role).isEmpty())
            message = Text::tr("Column “%1” has too many different values for this role.");
        else if (isDateRole(column.role) && column.hasText && column.datePatterns.isEmpty())
            message = Text::tr("Column “%1” has no dates in a supported format. Month names cannot be read.");
        if (!message.isEmpty())
            gaps << MappingGap{Place::Column, message.arg(columnTitle(column, i)), i};
    }
    const bool hasTwoAmounts = mapping.has(u"gross_debit"_s) || mapping.has(u"gross_credit"_s);
    if (mapping.has(u"gross"_s) == hasTwoAmounts)
        gaps << MappingGap{Place::Columns, Text::tr("Choose either an amount column, or debit and credit columns.")};
    if (std::ranges::none_of(mapping.columns, isDateRole, &MappedColumn::role))
        gaps << MappingGap{Place::Columns, Text::tr("Choose a date column.")};
}

void checkValues(const Mapping& mapping, QVector<MappingGap>& gaps)
{
    QMap<QString, QString> chosen; // a profile has one list of words for all columns of a role
    for (int i = 0; i < mapping.columns.size(); ++i) {
        const MappedColumn& column = mapping.columns.at(i);
        const QString key = meaningKeyOf(column.role);
        for (const MappedValue& value : column.values) {
            if (!needsMeaning(column, value))
                continue;
            const QString meaning = value.meanings.value(key);
            QString& first = chosen[key + u' ' + comparable(value.text)];
            QString message;
            if (meaning.isEmpty())
                message = Text::tr("Choose what “%1” means in column “%2”.");
            else if (!first.isEmpty() && first != meaning)
                message = Text::tr("“%1” in column “%2” must mean the same as in the other column.");
            if (!message.isEmpty())
                gaps << MappingGap{Place::Value, message.arg(valueTitle(value), columnTitle(column, i)), i};
            first = meaning;
        }
    }
    for (const MappedRow& row : mapping.titleRows + mapping.summaryRows)
        if (row.use.isEmpty())
            gaps << MappingGap{Place::Row, Text::tr("Choose how to read the row “%1”.").arg(row.text)};
}

void checkFormats(const Mapping& mapping, QVector<MappingGap>& gaps)
{
    if (mapping.kind.isEmpty())
        gaps << MappingGap{Place::Kind, Text::tr("Choose whether a provider or a bank wrote this file.")};
    if (asksForDifference(mapping) && mapping.difference.isEmpty())
        gaps << MappingGap{Place::Difference, Text::tr("Choose what the difference between amount and net amount is.")};
    if (mapping.decimal.isEmpty())
        gaps << MappingGap{Place::Decimal, fittingDecimals(mapping).isEmpty()
                                               ? Text::tr("The amounts use both decimal marks. Choose one.")
                                               : Text::tr("The amounts fit more than one format. Choose one.")};
    const QStringList orders = fittingDateOrders(mapping);
    if (mapping.dateOrder.isEmpty() || (mapping.dateOrder == u"year"_s && !orders.contains(u"year"_s)))
        gaps << MappingGap{Place::DateOrder, Text::tr("The dates do not show whether the day or the month comes first. "
                                                      "Choose one.")};
    const bool hasTwoAmounts = mapping.has(u"gross_debit"_s) || mapping.has(u"gross_credit"_s);
    if ((mapping.sign == u"debit_credit"_s) != hasTwoAmounts
        || (mapping.sign == u"letter"_s && !mapping.has(u"direction"_s))
        || (mapping.sign == u"kind"_s && !mapping.has(u"type"_s)))
        gaps << MappingGap{Place::Sign, Text::tr("This sign rule does not fit the chosen columns.")};
    else if ((hasTwoAmounts || mapping.sign == u"kind"_s) && mapping.has(u"direction"_s))
        gaps << MappingGap{Place::Sign,
                           Text::tr("This sign rule does not use the debit/credit column. Ignore that column.")};
    if (mapping.currency.isEmpty() && !mapping.has(u"currency"_s))
        gaps << MappingGap{Place::Currency, Text::tr("The file does not state one currency. Choose it.")};
}

} // namespace

bool needsMeaning(const MappedColumn& column, const MappedValue& value)
{
    const QString key = meaningKeyOf(column.role);
    return !key.isEmpty() && (!value.text.isEmpty() || key == u"status"_s || key == u"type"_s);
}

QVector<MappingGap> gapsOf(const Mapping& mapping)
{
    QVector<MappingGap> gaps;
    if (mapping.headerHoldsData)
        gaps << MappingGap{
            Place::HeaderRow,
            Text::tr("This row holds data. Choose the row with the column names, or add one to the file.")};
    checkColumns(mapping, gaps);
    checkFormats(mapping, gaps);
    checkValues(mapping, gaps);
    return gaps;
}

} // namespace tekil::ui::reconciliation
