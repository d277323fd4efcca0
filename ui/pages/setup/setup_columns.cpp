#include "ui/pages/setup/setup_columns.h"

#include "ui/records/actions/setup_text.h"
#include "ui/records/days/account_names.h"
#include "ui/toolkit/texts/setup_fields.h"

#include <QCoreApplication>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(SetupColumns)
};

Column column(const QString& id, int width, ColumnKind kind = ColumnKind::Text)
{
    return {id, setupField(id).label, kind, width};
}

Column statusColumn()
{
    return column(u"status"_s, 150, ColumnKind::State);
}

// The list beside a record is narrow, and keeps only the name and the status.
QVector<Column> besideRecord(QVector<Column> columns)
{
    for (int column = 2; column < columns.size(); ++column)
        columns[column].dropOrder = column;
    return columns;
}

QVariant cell(const SetupEntry& entry, const QString& id)
{
    return entry.settings[id].isNull() ? QVariant() : QVariant(setupValueText(id, entry.settings[id]));
}

QVariant statusCell(const SetupEntry& entry)
{
    return QVariant::fromValue(entry.status());
}

} // namespace

QVector<Column> merchantColumns()
{
    return besideRecord({column(u"name"_s, 130), statusColumn(), column(u"provider"_s, 140),
                         column(u"defaultAccountId"_s, 130), column(u"limit"_s, 130)});
}

QVector<QVariant> merchantCells(const SetupEntry& entry)
{
    return {entry.id, statusCell(entry), cell(entry, u"provider"_s), cell(entry, u"defaultAccountId"_s),
            cell(entry, u"limit"_s)};
}

QVector<Column> providerColumns()
{
    return besideRecord({column(u"name"_s, 130), statusColumn(), column(u"providerKind"_s, 160),
                         column(u"connection"_s, 150), column(u"url"_s, 220)});
}

QVector<QVariant> providerCells(const SetupEntry& entry)
{
    return {entry.id, statusCell(entry), cell(entry, u"providerKind"_s), cell(entry, u"connection"_s),
            cell(entry, u"url"_s)};
}

QVector<Column> accountColumns()
{
    return {column(u"accountId"_s, 120),
            statusColumn(),
            column(u"owner"_s, 140),
            column(u"accountKind"_s, 100),
            {u"available"_s, Texts::tr("Available"), ColumnKind::Money, 120},
            {u"currency"_s, {}, ColumnKind::Currency, 44}};
}

QVector<QVariant> accountCells(const SetupEntry& entry)
{
    const QJsonObject& s = entry.settings;
    const Amount available{s[u"availableMinor"_s].toInteger(), s[u"exponent"_s].toInt(), s[u"currency"_s].toString()};
    return {entry.id,
            statusCell(entry),
            s[u"accountKind"_s] == u"merchant"_s && s[u"owner"_s].isString()
                ? QVariant(collectionName(s[u"owner"_s].toString()))
                : cell(entry, u"owner"_s),
            cell(entry, u"accountKind"_s),
            QVariant::fromValue(available),
            available.currency};
}

QVector<Column> operatorColumns()
{
    return {column(u"login"_s, 220), statusColumn(), column(u"role"_s, 140)};
}

QVector<QVariant> operatorCells(const SetupEntry& entry)
{
    return {entry.id, statusCell(entry), cell(entry, u"role"_s)};
}

QVector<Column> limitColumns()
{
    return {{u"title"_s, Texts::tr("Limit"), ColumnKind::Text, 440}, column(u"value"_s, 130), statusColumn()};
}

QVector<QVariant> limitCells(const SetupEntry& entry)
{
    return {actions::limitTitle(entry.id), actions::limitValueText(entry.id, entry.settings[u"value"_s]),
            statusCell(entry)};
}

QVector<Column> channelColumns()
{
    return {column(u"name"_s, 130), statusColumn(), column(u"channelKind"_s, 130), column(u"connection"_s, 150),
            column(u"channelUrl"_s, 200)};
}

QVector<QVariant> channelCells(const SetupEntry& entry)
{
    return {entry.id, statusCell(entry), cell(entry, u"channelKind"_s), cell(entry, u"connection"_s),
            cell(entry, u"channelUrl"_s)};
}

QVector<Column> settingColumns()
{
    return {column(u"name"_s, 440),
            {u"kind"_s, Texts::tr("Kind"), ColumnKind::Text, 150},
            statusColumn(),
            {.id = u"value"_s, .title = setupField(u"value"_s).label, .width = 130, .dropOrder = 1}};
}

QVector<QVariant> settingCells(const SetupEntry& entry, const QString& kind)
{
    if (entry.noun == u"limit"_s)
        return {actions::limitTitle(entry.id), kind, statusCell(entry),
                actions::limitValueText(entry.id, entry.settings[u"value"_s])};
    return {entry.id, kind, statusCell(entry), cell(entry, entry.noun == u"operator"_s ? u"role"_s : u"channelUrl"_s)};
}

} // namespace tekil::ui::setup
