#include "ui/pages/books/reconciliation/mapping/toml_writer.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QString quoted(const QString& text)
{
    QString out = u"\""_s;
    for (const QChar c : text) {
        if (c == u'"' || c == u'\\')
            out += u"\\"_s + c;
        else if (c.category() == QChar::Other_Control || c == QChar::LineSeparator || c == QChar::ParagraphSeparator)
            out += u"\\u%1"_s.arg(static_cast<int>(c.unicode()), 4, 16, QChar(u'0'));
        else
            out += c;
    }
    return out + u'"';
}

QString keyOf(const QString& name)
{
    static const QRegularExpression bare(u"\\A[A-Za-z0-9_-]+\\z"_s);
    return bare.match(name).hasMatch() ? name : quoted(name);
}

QString valueOf(const QJsonValue& value)
{
    if (value.isString())
        return quoted(value.toString());
    if (value.isBool())
        return value.toBool() ? u"true"_s : u"false"_s;
    if (!value.isArray())
        return QString::number(value.toInteger());
    QStringList items;
    const QJsonArray array = value.toArray();
    for (const QJsonValue item : array)
        items << valueOf(item);
    return u'[' + items.join(u", "_s) + u']';
}

bool isTableArray(const QJsonValue& value)
{
    return value.isArray() && value[0].isObject();
}

QString pairsOf(const QJsonObject& table)
{
    QString out;
    for (auto pair = table.begin(); pair != table.end(); ++pair)
        if (!pair->isObject() && !isTableArray(*pair))
            out += keyOf(pair.key()) + u" = "_s + valueOf(*pair) + u'\n';
    return out;
}

} // namespace

QString tomlOf(const QJsonObject& settings)
{
    QString out = pairsOf(settings);
    for (auto entry = settings.begin(); entry != settings.end(); ++entry) {
        if (entry->isObject() && !entry->toObject().isEmpty())
            out += u"\n["_s + keyOf(entry.key()) + u"]\n"_s + pairsOf(entry->toObject());
        const QJsonArray tables = isTableArray(*entry) ? entry->toArray() : QJsonArray();
        for (const QJsonValue table : tables)
            out += u"\n[["_s + keyOf(entry.key()) + u"]]\n"_s + pairsOf(table.toObject());
    }
    return out;
}

} // namespace tekil::ui::reconciliation
