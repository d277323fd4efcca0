#include "ui/records/setup/setup_columns.h"

#include "ui/records/actions/setup_text.h"
#include "ui/records/days/account_names.h"
#include "ui/toolkit/texts/setup_fields.h"

#include <QCoreApplication>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ColumnText {
    Q_DECLARE_TR_FUNCTIONS(SetupColumns)
};

Column setting(const char* id, int width)
{
    const QString name = QString::fromLatin1(id);
    return Column{name, setupField(name).label, name == u"status" ? ColumnKind::State : ColumnKind::Text, width}.from(
        id);
}

QString settingText(const SetupEntry& entry, const QString& id)
{
    return entry.settings[id].isNull() ? QString() : setupValueText(id, entry.settings[id]);
}

// What the list of settings shows as an entry's value.
QString mainSetting(const SetupEntry& entry)
{
    if (entry.noun == u"limit")
        return actions::limitValueText(entry.id, entry.settings[u"value"_s]);
    return settingText(entry, entry.noun == u"operator" ? u"role"_s : entry.noun + u"Url"_s);
}

Cell entryCell(const SetupEntry& entry, const Column& column)
{
    const QJsonObject& settings = entry.settings;
    const char* name = column.field;
    if (column.id == u"status")
        return {name, entry.status()};
    if (column.id == u"kind")
        return {name, setupNoun(entry.noun).title};
    if (column.id == u"value")
        return {name, mainSetting(entry)};
    if (column.id == u"available")
        return {name, Amount{settings[u"availableMinor"].toInteger(), settings[u"exponent"].toInt(),
                             settings[u"currency"].toString()}};
    if (column.id == u"owner" && settings[u"accountKind"] == u"merchant"_s && settings[u"owner"].isString())
        return {name, collectionName(settings[u"owner"].toString())};
    return {name, settingText(entry, column.id)};
}

} // namespace

// The list beside a merchant's or a provider's record is narrow, and keeps only the name and the status.
QVector<Column> entryColumns(const QString& list)
{
    const Column status = setting("status", 150), connection = setting("connection", 150);
    const QHash<QString, QVector<Column>> columns{
        {u"merchant"_s,
         {setting("name", 130), status, setting("provider", 140).dropped(2),
          setting("defaultAccountId", 130).dropped(3), setting("limit", 130).dropped(4)}},
        {u"provider"_s,
         {setting("name", 130), status, setting("providerKind", 160).dropped(2), connection.dropped(3),
          setting("url", 220).dropped(4)}},
        {u"account"_s,
         {setting("accountId", 120), status, setting("owner", 140), setting("accountKind", 100),
          Column{u"available"_s, ColumnText::tr("Available"), ColumnKind::Money}.from("available"),
          currencyColumn().from("currency")}},
        {u"operator"_s, {setting("login", 220), status, setting("role", 140)}},
        {u"limit"_s, {Column{u"title"_s, ColumnText::tr("Limit")}.from("title"), setting("value", 130), status}},
        {u"webhook"_s, {setting("merchant", 160), status, connection, setting("webhookUrl", 220)}},
        {u"channel"_s,
         {setting("name", 130), status, setting("channelKind", 130), connection, setting("channelUrl", 200)}},
        {u"settings"_s,
         {setting("name", 440), Column{u"kind"_s, ColumnText::tr("Kind"), ColumnKind::Text, 150}.from("kind"), status,
          setting("value", 130).dropped(1)}}};
    return columns.value(list);
}

// The first column names the entry.
Cells entryCells(const SetupEntry& entry, const QVector<Column>& columns)
{
    Cells cells{{columns.front().field, entry.noun == u"limit" ? actions::limitTitle(entry.id) : entry.id}};
    for (const Column& column : columns.mid(1))
        cells << entryCell(entry, column);
    return cells;
}

} // namespace tekil::ui::setup
