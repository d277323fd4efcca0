// Reads the JSON of core/reconciliation/readers/survey/survey_json.cpp.
#include "ui/pages/books/reconciliation/mapping/mapping.h"

#include <QJsonArray>
#include <QTimeZone>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QStringList textsOf(const QJsonValue& list)
{
    return list.toVariant().toStringList();
}

template <class Read>
auto listOf(const QJsonValue& list, Read read)
{
    QVector<decltype(read(list))> items;
    const QJsonArray array = list.toArray();
    for (const QJsonValue item : array)
        items << read(item);
    return items;
}

MappedValue valueOf(const QJsonValue& json)
{
    MappedValue value{json[u"text"].toString(), json[u"count"].toInteger(), {}};
    for (const QString& key : {u"status"_s, u"type"_s, u"direction"_s, u"currency"_s})
        value.meanings.insert(key, json[key].toString());
    return value;
}

MappedColumn columnOf(const QJsonValue& json)
{
    MappedColumn column{json[u"header"].toString(), json[u"name"].toString(), json[u"role"].toString()};
    column.values = listOf(json[u"values"], valueOf);
    column.hasMoreValues = json[u"hasMoreValues"].toBool();
    column.hasFractions = json[u"hasFractions"].toBool();
    column.negatives = json[u"negatives"].toInteger();
    column.positives = json[u"positives"].toInteger();
    column.hasText = json[u"hasText"].toBool();
    column.fitsPoint = json[u"fitsPoint"].toBool();
    column.fitsComma = json[u"fitsComma"].toBool();
    column.fitsDayFirst = json[u"fitsDayFirst"].toBool();
    column.fitsMonthFirst = json[u"fitsMonthFirst"].toBool();
    column.datePatterns = textsOf(json[u"datePatterns"]);
    column.numberFlags = textsOf(json[u"numberFlags"]);
    return column;
}

MappedRow rowOf(const QJsonValue& json)
{
    return {json[u"label"].toString(), json[u"text"].toString(), json[u"isPrefix"].toBool(), json[u"count"].toInteger(),
            json[u"use"].toString()};
}

// A saved profile settles what this file leaves open, because a person chose it for the same source.
void chooseFormats(Mapping& mapping)
{
    const bool isSaved = mapping.baseVersion > 0;
    const QStringList decimals = fittingDecimals(mapping), orders = fittingDateOrders(mapping);
    if (decimals.size() == 1)
        mapping.decimal = decimals.front();
    const bool hasTextAmounts = std::ranges::any_of(
        mapping.columns, [](const MappedColumn& column) { return isAmountRole(column.role) && column.hasText; });
    if (isSaved && (decimals.size() != 1 || !hasTextAmounts))
        mapping.decimal = mapping.base.value(u"number")[u"decimal"].toString(u"."_s);
    if (mapping.base.value(u"number")[u"minor_units"].toBool() && (isSaved || decimals.contains(u"minor"_s)))
        mapping.decimal = u"minor"_s;
    if (orders.size() == 1)
        mapping.dateOrder = orders.front();
    else if (isSaved)
        for (const QString& pattern : textsOf(mapping.base.value(u"dates")))
            if (!pattern.startsWith(u'y'))
                mapping.dateOrder = pattern.startsWith(u'M') ? u"month"_s : u"day"_s;
}

QString suggestedZone(const Mapping& mapping)
{
    if (mapping.baseVersion > 0 || mapping.base.value(u"zone") == u"UTC"_s)
        return mapping.base.value(u"zone").toString(u"UTC"_s);
    const bool isInLira = std::ranges::any_of(mapping.columns, [](const MappedColumn& column) {
        return column.role == u"currency"_s && !column.values.isEmpty()
               && column.values.front().meanings.value(u"currency"_s) == u"TRY"_s;
    });
    if (isInLira || mapping.currency == u"TRY"_s)
        return u"Europe/Istanbul"_s;
    return mapping.base.value(u"zone").toString(QString::fromUtf8(QTimeZone::systemTimeZoneId()));
}

} // namespace

bool Mapping::has(const QString& role) const
{
    return std::ranges::any_of(columns, [&](const MappedColumn& column) { return column.role == role; });
}

Mapping mappingOf(const QJsonObject& survey)
{
    Mapping mapping;
    mapping.charset = survey[u"charset"].toString();
    mapping.separator = survey[u"separator"].toString();
    mapping.sheet = survey[u"sheet"].toString();
    mapping.sheets = textsOf(survey[u"sheets"]);
    mapping.headerRow = survey[u"headerRow"].toInt(1);
    mapping.headerHoldsData = survey[u"headerHoldsData"].toBool();
    mapping.hasShortRows = survey[u"hasShortRows"].toBool();
    mapping.dataRows = survey[u"dataRows"].toInteger();
    mapping.grid = listOf(survey[u"grid"], textsOf);
    mapping.columns = listOf(survey[u"columns"], columnOf);
    mapping.titleRows = listOf(survey[u"titleRows"], rowOf);
    mapping.summaryRows = listOf(survey[u"summaryRows"], rowOf);
    mapping.kind = survey[u"kind"].toString();
    mapping.sign = survey[u"sign"].toString();
    mapping.currency = survey[u"currency"].toString();
    mapping.baseName = survey[u"base"][u"name"].toString();
    mapping.baseVersion = survey[u"base"][u"version"].toInt();
    mapping.base = survey[u"base"][u"settings"].toObject();
    mapping.difference = mapping.base.value(u"difference").toString();
    mapping.zone = suggestedZone(mapping);
    mapping.feeSign = fittingFeeSign(mapping);
    chooseFormats(mapping);
    return mapping;
}

void keepChoices(Mapping& mapping, const Mapping& before)
{
    qsizetype kept = 0;
    for (MappedColumn& column : mapping.columns) {
        const auto old = std::ranges::find_if(before.columns, [&](const MappedColumn& other) {
            return other.name == column.name && other.header == column.header && !other.header.isEmpty();
        });
        if (old == before.columns.end())
            continue;
        ++kept;
        column.role = old->role;
        for (MappedValue& value : column.values)
            if (const auto same = std::ranges::find(old->values, value.text, &MappedValue::text);
                same != old->values.end())
                value.meanings = same->meanings;
    }
    if (kept * 2 <= mapping.columns.size())
        return;
    for (const auto choice : {&Mapping::kind, &Mapping::sign, &Mapping::currency, &Mapping::zone, &Mapping::decimal,
                              &Mapping::dateOrder, &Mapping::feeSign, &Mapping::difference})
        if (!(before.*choice).isEmpty() && (choice != &Mapping::currency || mapping.currency.isEmpty()))
            mapping.*choice = before.*choice;
}

bool asksForDifference(const Mapping& mapping)
{
    const bool hasNet = mapping.has(u"net"_s) || mapping.has(u"net_credit"_s) || mapping.has(u"net_debit"_s);
    return hasNet && mapping.kind != u"statement"_s && !mapping.has(u"fees"_s);
}

bool isAmountRole(const QString& role)
{
    return role.startsWith(u"gross"_s) || role == u"net"_s || role == u"net_debit"_s || role == u"net_credit"_s
           || role == u"original_gross"_s || role == u"fees"_s || role == u"balance"_s || role == u"payout_amount"_s
           || role == u"reserve"_s || role == u"deductions"_s;
}

bool isDateRole(const QString& role)
{
    return role == u"event_at"_s || role == u"booking_date"_s || role == u"value_date"_s || role == u"payout_date"_s
           || role == u"reserve_until"_s;
}

QString meaningKeyOf(const QString& role)
{
    for (const QString& key : {u"status"_s, u"type"_s, u"direction"_s, u"currency"_s})
        if (role.endsWith(key))
            return key;
    return {};
}

QStringList fittingDecimals(const Mapping& mapping)
{
    QStringList marks{u"."_s, u","_s, u"minor"_s};
    bool hasAmounts = false, hasText = false;
    for (const MappedColumn& column : mapping.columns) {
        if (!isAmountRole(column.role))
            continue;
        hasAmounts = true;
        hasText = hasText || column.hasText;
        if (column.hasFractions)
            marks.removeAll(u"minor"_s);
        if (!column.fitsPoint)
            marks.removeAll(u"."_s);
        if (!column.fitsComma)
            marks.removeAll(u","_s);
    }
    return hasAmounts && !hasText ? QStringList{u"."_s} : marks;
}

QStringList fittingDateOrders(const Mapping& mapping)
{
    QStringList orders{u"day"_s, u"month"_s};
    bool matters = false;
    for (const MappedColumn& column : mapping.columns) {
        if (!isDateRole(column.role))
            continue;
        matters = matters
                  || std::ranges::any_of(column.datePatterns, [](const QString& p) { return p.startsWith(u'd'); });
        if (!column.fitsDayFirst)
            orders.removeAll(u"day"_s);
        if (!column.fitsMonthFirst)
            orders.removeAll(u"month"_s);
    }
    return matters ? orders : QStringList{u"year"_s};
}

// Most fees are costs; the few with the other sign are returned with refunds.
QString fittingFeeSign(const Mapping& mapping)
{
    qint64 balance = 0;
    for (const MappedColumn& column : mapping.columns)
        balance += column.role == u"fees"_s ? column.positives - column.negatives : 0;
    const bool isKnown = mapping.base[u"columns"].toObject().contains(u"fees");
    return (isKnown ? mapping.base[u"fee_negated"].toBool() : balance < 0) ? u"negative"_s : u"positive"_s;
}

QString fittingSign(const Mapping& mapping)
{
    if (mapping.has(u"gross_debit"_s) || mapping.has(u"gross_credit"_s))
        return u"debit_credit"_s;
    const bool isSigned = std::ranges::any_of(
        mapping.columns, [](const MappedColumn& column) { return column.role == u"gross"_s && column.negatives > 0; });
    if (!isSigned && mapping.has(u"direction"_s))
        return u"letter"_s;
    return !isSigned && mapping.has(u"type"_s) ? u"kind"_s : u"signed"_s;
}

} // namespace tekil::ui::reconciliation
